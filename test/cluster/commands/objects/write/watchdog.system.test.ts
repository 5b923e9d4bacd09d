/** The check of the host shop-cluster, under a real Nagios that runs only the checks that a test forces. */
import { existsSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { renderFiles } from '../../../../../lib/cluster/commands/objects/write/render.ts'
import { makeClusterPlan } from '../../../../../lib/cluster/load/plan/make-cluster-plan.ts'
import { type Nagios, startNagios } from '../../../../integration/monitoring-systems/nagios.ts'
import { need } from '../../../../support/need.ts'
import { checks, pair, siteOf } from '../../../../support/plan.ts'
import { until } from '../../../../support/until.ts'

const site = siteOf('{ cluster: shop, contacts: { groups: [admins] } }')
const plan = makeClusterPlan(pair, site, { site: '/etc/lvs-checks/shop.yaml' })
const files = Object.fromEntries(
  renderFiles('nagios', plan, site, checks).map(({ path, text }) => [path, text]),
)
const host: string = 'shop-cluster'

function start(): Promise<Nagios> {
  return startNagios({
    files,
    settings: { interval_length: '60', execute_service_checks: '0', execute_host_checks: '0' },
  })
}

/** Gives a service a result that is so many seconds old. */
async function setAge(nagios: Nagios, service: string, seconds: number): Promise<void> {
  const time: number = Math.floor(Date.now() / 1000) - seconds
  const result = `[${time}] PROCESS_SERVICE_CHECK_RESULT;${host};${service};0;OK\n`
  writeFileSync(join(nagios.folder, 'rw/nagios.cmd'), result)
  await until('the result', () => nagios.find(host, service).lastCheck === time || undefined, 30)
}

/** Runs the check of the host, and returns the services that it has scheduled. */
async function runWatchdog(nagios: Nagios): Promise<string[]> {
  const before: number = nagios.log().length
  expect(await nagios.force(host)).toMatchObject({
    state: 0,
    output: 'The service Cluster shows the state of the cluster',
  })
  // Nagios reads its commands in order.
  nagios.command('DISABLE_FLAP_DETECTION')
  const readNew = (): string => nagios.log().slice(before)
  await until('the commands', () => readNew().includes('DISABLE_FLAP_DETECTION') || undefined, 30)
  return readNew().match(/(?<=COMMAND: SCHEDULE_SVC_CHECK;shop-cluster;)[^;]+(?=;\d+$)/gm) ?? []
}

need('nagios4')('the watchdog of the services that notify', () => {
  test('schedules a service whose result is overdue or from the future, and no other', async () => {
    await using nagios = await start()
    expect(await runWatchdog(nagios)).toEqual([])

    await Promise.all([setAge(nagios, 'Clients', 125), setAge(nagios, 'Redundancy', 70)])
    expect(await runWatchdog(nagios)).toEqual(['Clients'])

    await Promise.all([setAge(nagios, 'Clients', 0), setAge(nagios, 'Redundancy', -3_600)])
    expect(await runWatchdog(nagios)).toEqual(['Redundancy'])
  }, 120_000)

  test('keeps its host up without the pipe for external commands, and creates no file there', async () => {
    await using nagios = await start()
    await setAge(nagios, 'Clients', 125)
    const pipe: string = join(nagios.folder, 'rw/nagios.cmd')
    const time: number = Math.floor(Date.now() / 1000) + 3
    nagios.command(`SCHEDULE_FORCED_HOST_CHECK;${host};${time}`)
    await until('the command', () => nagios.log().includes('SCHEDULE_FORCED_HOST_CHECK') || undefined, 30)
    rmSync(pipe)
    await until('a check of the host', () => nagios.find(host).lastCheck >= time || undefined, 60)
    expect([nagios.find(host).state, existsSync(pipe)]).toEqual([0, false])
  }, 120_000)
})
