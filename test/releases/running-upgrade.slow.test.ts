/** Follows docs/upgrade.md on booted hosts that run the package of an earlier release. */
import { setTimeout as sleep } from 'node:timers/promises'
import { expect, test } from 'vitest'
import { helperWorkerStateDirectory } from '../../lib/host/system/privileged-helper.ts'
import { type BootedHost, bootNeeds } from '../support/hosts/systemd.ts'
import { need } from '../support/need.ts'
import { until } from '../support/until.ts'
import { keepStyleSheet, startClients } from './running/clients.ts'
import { makeReleasePackage } from './running/package.ts'
import { expectMail, expectQuiet, upgradeDirectors, upgradeMonitor } from './running/steps.ts'
import { site, systems, vip, WatchedPair } from './running/watched-pair.ts'

type Outage = (pair: WatchedPair, isBroken: boolean) => Promise<unknown>

/** Its lasting fix has quotes and `>`. The other hosts still reach the master at its own address. */
const ignoreArp: Outage = async ({ monitor, web, directors: [master, ...others] }, isBroken) => {
  const mac = (await master?.shell('cat /sys/class/net/eth0/address'))?.trim()
  // An entry that stays on the standby would make the next failover doubtful.
  const entry: string = `${master?.address} lladdr ${mac} dev eth0 nud ${isBroken ? 'permanent' : 'reachable'}`
  for (const host of [monitor, web, ...others]) await host.shell(`ip neigh replace ${entry}`)
  await master?.shell(`sysctl -w net.ipv4.conf.all.arp_ignore=${isBroken ? 8 : 0}`)
  await monitor.shell(`ip neigh flush to ${vip}`)
}

async function playOutage(pair: WatchedPair, outage: Outage): Promise<void> {
  await outage(pair, true)
  await expectMail(pair, /^.*PROBLEM.*Clients.* CRITICAL/)
  await outage(pair, false)
  await expectMail(pair, /^.*RECOVERY.*Clients/)
}

async function upgradeWithObjects(pair: WatchedPair, alarm?: string): Promise<void> {
  await upgradeMonitor(pair, alarm)
  await pair.generateObjects()
  await expectQuiet(pair, 'the new objects', alarm)
}

async function openDoors(pair: WatchedPair, alarm?: string): Promise<void> {
  await pair.monitor.shell(`lvs-checks ssh-setup --site ${site} --run`)
  for (const host of pair.directors) await host.shell('systemctl is-active lvs-checks-door@lvs-checks')
  await expectQuiet(pair, 'the privileged helpers', alarm)
}

async function readHistory(
  pair: WatchedPair,
): Promise<{ incidents: { start: string; state: string }[]; changes?: unknown[] }> {
  const { histories } = JSON.parse(await pair.ask('status --history --output json'))
  expect(histories).toHaveLength(1)
  return histories[0]
}

/** Real clients must be hurt for a while before a mail, and served for a while before a RECOVERY. */
async function waitForClients(pair: WatchedPair, isAffected: boolean): Promise<void> {
  const hasChanged = async (): Promise<true | undefined> => {
    const { state } = await pair.checkService('Clients')
    return state === (isAffected ? 2 : 0) || sleep(5_000, undefined)
  }
  await until(isAffected ? 'the alarm about real clients' : 'the proof of the repair', hasChanged, 600)
}

/** In a container, the privileged helper needs a line of keepalived in the journal. The reload writes some. */
async function emptyJournal({ master }: WatchedPair): Promise<void> {
  await master.shell('journalctl --rotate; sleep 2; journalctl --vacuum-time=1s; systemctl reload keepalived')
}

/** The files in which the agent of the master keeps the visitors of HAProxy. `filter` has further tests for find. */
async function listVisitorFiles({ master }: WatchedPair, filter: string = ''): Promise<string[]> {
  return (
    (await master.shell(`find ${helperWorkerStateDirectory} -name 'visitors-*' ${filter}`)).match(/.+/g) ?? []
  )
}

/** Stops keepalived on the master, and starts it again. Meanwhile only Clients runs, so nothing notifies. */
async function playFailover(pair: WatchedPair): Promise<void> {
  const moveVip = async (verb: string, to: BootedHost): Promise<void> => {
    await pair.master.shell(`systemctl ${verb} keepalived`)
    const findVip = async () => (await to.shell(`ip -o address show to ${vip}`)) || undefined
    await until(`the VIP on ${to.name}`, findVip, 60)
    // The first run may begin too soon after the move to prove anything.
    for (let run = 0; run < 2; run++) await pair.checkService('Clients')
  }
  await moveVip('stop', pair.standby)
  await moveVip('start', pair.master)
}

const timeout: number = 1_800_000

/** The documented order. */
const steps = [upgradeWithObjects, upgradeDirectors, openDoors]

need(...bootNeeds, 'debian13')('the upgrade of a running 0.14.0', () => {
  test.concurrent.for(['Nagios', 'Icinga 2'] as const)(
    'keeps the history, the changes, the traffic and an open alarm: %s',
    { timeout },
    async name => {
      await using pair = new WatchedPair(systems[name])
      await pair.setUp(await makeReleasePackage('0.14.0'))
      await startClients(pair)
      await pair.expectGreen()
      const services: string[] = await pair.listServices()
      await playOutage(pair, ignoreArp)

      await keepStyleSheet(pair, false)
      await waitForClients(pair, true)
      await expectMail(pair, /^.*PROBLEM.*Clients.* CRITICAL/)
      // A 404 only counts for a page that has worked. Without the log, only the stored traffic shows that.
      await emptyJournal(pair)
      const { incidents, changes = [] } = await readHistory(pair)
      expect(JSON.stringify(changes)).toContain('arp_ignore')
      const visitors: string[] = await listVisitorFiles(pair)
      expect(visitors).not.toEqual([])

      for (const step of steps) {
        await step(pair, 'Clients')
        expect(await pair.ask('status'), step.name).toMatch(/is CRITICAL: .*in the last .*404/)
      }
      await pair.master.shell('touch /run/upgraded')
      await keepStyleSheet(pair, true)
      await waitForClients(pair, false)
      await expectMail(pair, /^.*RECOVERY.*Clients/)
      await expectQuiet(pair, 'the repair')

      expect(await pair.listServices()).toEqual(expect.arrayContaining(services))
      expect(await listVisitorFiles(pair, '-newer /run/upgraded')).toEqual(expect.arrayContaining(visitors))
      expect(await readHistory(pair)).toMatchObject({
        incidents: incidents.map(({ start, state }) => ({ start, state })),
        changes,
      })
      const outage = incidents.find(({ state }) => state === 'CRITICAL')
      expect(await pair.ask(`status --at ${outage?.start}`)).toMatch(/is CRITICAL: .*arp_ignore/s)
    },
  )

  // The failover only counts while the checksums of the settings are the same, whichever versions send and compute them.
  test.concurrent('keeps a tested failover', { timeout }, async () => {
    await using pair = new WatchedPair(systems.Nagios)
    await pair.setUp(await makeReleasePackage('0.14.0'))
    await pair.expectGreen()
    await playFailover(pair)
    const predict = (): Promise<string> => pair.ask(`what-if --stop ${pair.master.name}`)
    const proof: string = `because: ${pair.standby.name} served all 3 services`
    expect(await predict()).toContain(proof)
    for (const step of steps) {
      await step(pair)
      expect(await predict(), step.name).toContain(proof)
    }
  })
})
