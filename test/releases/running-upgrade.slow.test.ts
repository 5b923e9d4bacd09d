/** Follows docs/upgrade.md on booted hosts that run the package of an earlier release. */
import { setTimeout as sleep } from 'node:timers/promises'
import { expect, test } from 'vitest'
import { helperWorkerStateDirectory } from '../../lib/checks/core/privileged-helper.ts'
import { type BootedHost, bootNeeds } from '../support/hosts/systemd.ts'
import { need } from '../support/need.ts'
import { until } from '../support/until.ts'
import { keepStyleSheet, startClients } from './running/clients.ts'
import { makeReleasePackage, type Release } from './running/package.ts'
import { expectMail, expectQuiet, upgradeDirectors, upgradeMonitor } from './running/steps.ts'
import { site, systems, vip, WatchedPair } from './running/watched-pair.ts'

type Outage = (pair: WatchedPair, isBroken: boolean) => Promise<unknown>

/** Closes the ports of all other back ends, and waits for HAProxy. */
async function keepBackEnds({ web, directors }: WatchedPair, count: number): Promise<void> {
  await web.shell('iptables -F INPUT')
  for (const port of [8081, 8082].slice(count))
    await web.shell(`iptables -A INPUT -p tcp --dport ${port} -j REJECT --reject-with tcp-reset`)
  for (const host of directors) {
    const ask = () => host.shell(`journalctl -u haproxy -o cat | grep 'Server web/' | tail -1`)
    await until(
      `HAProxy of ${host.name}`,
      async () => (await ask()).includes(` ${count} active`) || undefined,
      60,
    )
  }
}

const stopBackEnds: Outage = (pair, isBroken) => keepBackEnds(pair, isBroken ? 0 : 2)

/** Its lasting fix has quotes and `>`. The other hosts still reach the master at its own address. */
const ignoreArp: Outage = async ({ monitor, web, directors: [master, ...others] }, isBroken) => {
  const mac = (await master?.shell('cat /sys/class/net/eth0/address'))?.trim()
  // An entry that stays on the standby would make the next failover doubtful.
  const entry: string = `${master?.address} lladdr ${mac} dev eth0 nud ${isBroken ? 'permanent' : 'reachable'}`
  for (const host of [monitor, web, ...others]) await host.shell(`ip neigh replace ${entry}`)
  await master?.shell(`sysctl -w net.ipv4.conf.all.arp_ignore=${isBroken ? 8 : 0}`)
  await monitor.shell(`ip neigh flush to ${vip}`)
}

/** Returns the mail about the problem, and the output of `status` meanwhile. */
async function playOutage(pair: WatchedPair, outage: Outage): Promise<{ mail: string; status: string }> {
  await outage(pair, true)
  const mail: string = await expectMail(pair, /^.*PROBLEM.*Clients.* CRITICAL/)
  const status: string = await pair.ask('status')
  await outage(pair, false)
  await expectMail(pair, /^.*RECOVERY.*Clients/)
  return { mail, status }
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

function defineAlarmTests(release: Release): void {
  test.concurrent.for([
    ['Nagios', 'monitoring host', upgradeWithObjects, upgradeDirectors],
    ['Icinga 2', 'directors', upgradeDirectors, upgradeWithObjects],
  ] as const)(
    'keeps the history, the changes, the traffic and an open alarm: %s, %s first',
    { timeout },
    async ([name, , first, second]) => {
      await using pair = new WatchedPair(systems[name])
      await pair.setUp(await makeReleasePackage(release))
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
      expect(visitors.length > 0).toBe(release !== '0.12.0')

      for (const step of [first, second, openDoors]) {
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
}

need(...bootNeeds, 'debian13')('the upgrade of a running 0.14.0', () => defineAlarmTests('0.14.0'))

need(...bootNeeds, 'debian13')('the upgrade of a running 0.13.0', () => {
  defineAlarmTests('0.13.0')

  // The failover only counts while the checksums of the settings are the same, whichever versions send and compute them.
  test.concurrent.for([
    ['monitoring host', upgradeWithObjects, upgradeDirectors],
    ['directors', upgradeDirectors, upgradeWithObjects],
  ] as const)('keeps a tested failover: %s first', { timeout }, async ([, first, second]) => {
    await using pair = new WatchedPair(systems.Nagios)
    await pair.setUp(await makeReleasePackage('0.13.0'))
    await pair.expectGreen()
    await playFailover(pair)
    const predict = (): Promise<string> => pair.ask(`what-if --stop ${pair.master.name}`)
    const proof: string = `because: ${pair.standby.name} served all 3 services`
    expect(await predict()).toContain(proof)
    for (const step of [first, second, openDoors]) {
      await step(pair)
      expect(await predict(), step.name).toContain(proof)
    }
  })
})

need(...bootNeeds, 'debian13')('the upgrade of a running 0.12.0', () => defineAlarmTests('0.12.0'))

need(...bootNeeds, 'debian13')('the upgrade of a running 0.11.0', () => {
  test.concurrent.for([
    ['Nagios', 'directors', upgradeDirectors, upgradeWithObjects],
    ['Icinga 2', 'monitoring host', upgradeWithObjects, upgradeDirectors],
  ] as const)(
    'sends no mail and loses nothing: %s, %s first',
    { timeout },
    async ([name, , first, second]) => {
      await using pair = new WatchedPair(systems[name])
      await pair.setUp(await makeReleasePackage('0.11.0'))
      await pair.expectGreen()
      const services: string[] = await pair.listServices()
      await playOutage(pair, stopBackEnds)
      const [old] = (await readHistory(pair)).incidents

      await first(pair)
      const mixed = await playOutage(pair, ignoreArp)
      for (const text of [mixed.mail, mixed.status]) {
        expect(text).toContain('sysctl -w net.ipv4.conf.all.arp_ignore=0')
        expect(text).not.toContain('›')
      }
      await second(pair)
      await openDoors(pair)

      expect(await pair.listServices()).toEqual(expect.arrayContaining(services))
      // Each version writes the sentence of a saved snapshot in its own words.
      const same = { ...old, sentence: expect.stringMatching(/web1 and web2: connection refused/) }
      expect(await readHistory(pair)).toMatchObject({ incidents: [same, { outcome: 'ended' }], changes: [] })
      expect(await pair.ask(`status --at ${old?.start}`)).toMatch(/is CRITICAL: .*web1/)

      const { mail, status } = await playOutage(pair, ignoreArp)
      expect(mail).toMatch(/changed (?:at|between) .*arp_ignore/)
      expect(mail).not.toMatch(/›|for the next check/)
      expect(status).toContain("echo 'net.ipv4.conf.all.arp_ignore = 0' > /etc/sysctl.d/")
      expect((await readHistory(pair)).changes).not.toEqual([])
    },
  )

  test.concurrent('neither repeats nor ends an open alarm', { timeout }, async () => {
    await using pair = new WatchedPair(systems.Nagios)
    await pair.setUp(await makeReleasePackage('0.11.0'))
    await pair.expectGreen()
    await keepBackEnds(pair, 1)
    await expectMail(pair, /^.*PROBLEM.*Redundancy/)
    for (const step of [upgradeWithObjects, upgradeDirectors, openDoors]) await step(pair, 'Redundancy')
    await keepBackEnds(pair, 2)
    await expectMail(pair, /^.*RECOVERY.*Redundancy/)
    expect((await readHistory(pair)).incidents).toHaveLength(1)
  })
})
