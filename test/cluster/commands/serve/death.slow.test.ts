/** The default setup of a pair, with serve. systemd, the monitoring system and its mails are real. */
import { appendFileSync, readFileSync, writeFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { helperDirectory } from '../../../../lib/host/system/privileged-helper.ts'
import { Hosts } from '../../../../scripts/bench/footprint/hosts.ts'
import { icinga } from '../../../../scripts/bench/footprint/icinga.ts'
import {
  askServe,
  type MonitoringSystem,
  startServe,
} from '../../../../scripts/bench/footprint/monitoring.ts'
import { nagios } from '../../../../scripts/bench/footprint/nagios.ts'
import { followSetup } from '../../../../scripts/bench/footprint/setups.ts'
import {
  askLivestatus,
  type MonitoringSystem as CommandReader,
  force,
  icinga as icingaCommands,
  nagios as nagiosCommands,
} from '../../../docs/monitoring-system.ts'
import { readOrNothing } from '../../../integration/monitoring-systems/daemon.ts'
import { useCheapKeyExchange } from '../../../support/booted-ssh.ts'
import { type BootedHost, bootNeeds } from '../../../support/hosts/systemd.ts'
import { need } from '../../../support/need.ts'
import { until } from '../../../support/until.ts'

const patience: number = 300
const site: string = '/etc/lvs-checks/shop0.yaml'
const unit: string = 'lvs-checks@nagios'
const helperUnit: string = 'lvs-checks-door@lvs-checks'
const pace: string = 'notify: { clients: { check: { interval: 10, retry: 5, attempts: 3 } } }\n'

/** Both systems call it as `mail -s SUBJECT RECIPIENT`. */
const mail: string = '#!/bin/sh\ncat >>/run/bodies\necho "$2" >>/run/mails\n'

/** `PROBLEM Clients CRITICAL` for each mail. */
function readMails(monitor: BootedHost): string[] {
  const subjects: string[] = readFileSync(monitor.path('/run/mails'), 'utf8').match(/.+/g) ?? []
  const word =
    /\b(?:PROBLEM|RECOVERY|(?:Clients|Redundancy|Certificates)(?: \d)?|OK|WARNING|CRITICAL|UNKNOWN)\b/g
  return subjects.map(subject => subject.match(word)?.join(' ') ?? subject)
}

async function startMonitoring(hosts: Hosts, system: MonitoringSystem): Promise<void> {
  await hosts.boot(system.debian)
  const { monitor } = hosts
  useCheapKeyExchange(monitor)
  await system.install(monitor)
  await followSetup(hosts, system)
  appendFileSync(monitor.path(site), pace)
  writeFileSync(monitor.path('/root/mail'), mail)
  await monitor.shell(`lvs-checks objects ${system.format} --site ${site} -o ${system.objectFolder}
    rm -f /usr/bin/mail; install mail /usr/bin/mail; install -m 666 /dev/null /run/mails; cp -p /run/mails /run/bodies
    mkdir /etc/systemd/system/${unit}.service.d
    printf '[Service]\\nRestart=no\\n' >/etc/systemd/system/${unit}.service.d/stay-dead.conf
    systemctl daemon-reload`)
  await system.prepare?.(monitor)
  await startServe(monitor)
  await system.startChecks(monitor)
}

/** Waits for a result of Clients with this state, from a check that begins after this call. */
async function untilClients(monitor: BootedHost, system: MonitoringSystem, state: number): Promise<void> {
  const since: number = Date.now() / 1000
  const find = async () =>
    (await system.readResults(monitor)).find(
      each => each.name.endsWith('!Clients') && each.state === state && each.lastCheck > since,
    )
  await until(`Clients to have the state ${state}`, find, patience)
}

/** What the test needs to control the schedule of a monitoring system. */
interface Scheduler {
  readonly commands: CommandReader
  /** True if the system only runs forced checks. */
  isPaused(monitor: BootedHost): Promise<boolean>
}

const schedulers: Readonly<Record<string, Scheduler>> = {
  nagios: {
    commands: nagiosCommands,
    isPaused: async monitor =>
      readOrNothing(monitor.path('/var/lib/nagios4/status.dat')).includes('active_service_checks_enabled=0'),
  },
  icinga2: {
    commands: icingaCommands,
    isPaused: async monitor =>
      Number((await askLivestatus(monitor, 'status', 'execute_service_checks'))?.[0]?.[0]) === 0,
  },
}

const killProcess: string = `kill -KILL $(systemctl show --value -p MainPID ${unit})`
const freezeAll: string = `systemctl kill --signal=STOP ${unit}`

/**
 * Runs `kill` while serve waits for a director in a snapshot of Clients. A process of ssh does not prove that: serve keeps
 * its sessions between snapshots, and other services take snapshots too. So only a forced check of Clients runs, and the
 * privileged helper of a director holds its call.
 * @param before runs while no check does
 */
async function killDuringSnapshot(
  { monitor, directors: [director = expect.fail()] }: Hosts,
  system: MonitoringSystem,
  { kill = killProcess, before }: { kill?: string; before?: () => Promise<unknown> } = {},
): Promise<void> {
  const { commands, isPaused } = schedulers[system.format] ?? expect.fail()
  const schedule = (verb: 'START' | 'STOP'): string =>
    `printf "[$(date +%s)] ${verb}_EXECUTING_%s_CHECKS\\n" HOST SVC >${commands.commandFile}`
  await monitor.shell(schedule('STOP'))
  await until('the schedule to stop', async () => (await isPaused(monitor)) || undefined, patience)
  const isIdle = async () => (await askServe(monitor)).includes(' running=0 waiting=0 ') || undefined
  await until('the running checks to end', isIdle, 60)
  await before?.()

  const helper: string = (await director.shell(`systemctl show --value -p MainPID ${helperUnit}`)).trim()
  await director.shell(`kill -STOP ${helper}`)
  await force(monitor, commands, 'shop0-cluster!Clients')
  // The third column is the number of callers that the helper has not accepted.
  const findCaller = async () =>
    (await director.shell(`ss -Hxl | awk '$5 ~ "^${helperDirectory}/" && $3 > 0'`)) || undefined
  await until('the call of Clients', findCaller, 60)
  const status: string = await monitor.shell(
    `lvs-checks serve --status || true\n${kill}\n${schedule('START')}`,
  )
  await director.shell(`kill -CONT ${helper}`)
  expect(status).toContain(' running=1 ')
}

need(...bootNeeds, 'debian13')('if serve is killed during a snapshot', () => {
  test.concurrent.for([
    { name: 'Nagios', system: nagios, duringAlarm: [] },
    // Icinga gets no answer for the snapshot. A service that already alarms has no retries.
    {
      name: 'Icinga 2.14',
      system: icinga,
      duringAlarm: ['PROBLEM Clients UNKNOWN', 'PROBLEM Clients CRITICAL'],
    },
  ])('$name mails an outage and its end', { timeout: 1_800_000 }, async ({ system, duringAlarm }) => {
    await using hosts = new Hosts(1)
    await startMonitoring(hosts, system)
    const { monitor, web } = hosts
    const mails: string[] = []
    const expectMails = async (state: number, added: readonly string[]): Promise<void> => {
      mails.push(...added)
      await until('the mails', () => readMails(monitor).length >= mails.length || undefined, patience)
      await untilClients(monitor, system, state)
      expect(readMails(monitor), readFileSync(monitor.path('/run/bodies'), 'utf8')).toEqual(mails)
    }
    await expectMails(0, [])

    // The cluster is healthy.
    await killDuringSnapshot(hosts, system)
    await expectMails(0, [])

    await startServe(monitor)
    await killDuringSnapshot(hosts, system, { kill: freezeAll })
    // Meanwhile, each service that notifies becomes due. No process survives to answer for them.
    await monitor.shell(`sleep 25; systemctl kill --signal=KILL ${unit} || true`)
    await expectMails(0, [])

    // The outage has begun, but the monitoring system has not confirmed it.
    await startServe(monitor)
    await killDuringSnapshot(hosts, system, { before: () => web.shell('systemctl stop nginx') })
    await expectMails(2, ['PROBLEM Clients CRITICAL'])

    // The outage already alarms.
    await startServe(monitor)
    await killDuringSnapshot(hosts, system)
    await expectMails(2, duringAlarm)

    await web.shell('systemctl start nginx')
    await expectMails(0, ['RECOVERY Clients OK'])
    expect(await askServe(monitor)).toContain('is not running')
  })
})
