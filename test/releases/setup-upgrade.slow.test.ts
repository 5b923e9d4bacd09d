/** Booted hosts that `lvs-checks setup` of a release has set up get today's package. Then today's program undoes that setup. */
import { expect, test } from 'vitest'
import { version } from '../../lib/checks/version.ts'
import { renderUnit, unitFile } from '../../lib/cluster/commands/door/unit.ts'
import { setupKey } from '../../lib/objects/site/ssh-login.ts'
import { type BootedHost, bootNeeds } from '../support/hosts/systemd.ts'
import { need } from '../support/need.ts'
import { until } from '../support/until.ts'
import { listChanges, takeInventory } from './running/inventory.ts'
import { makeReleasePackage, type Release } from './running/package.ts'
import { checkDuring, expectMail, expectQuiet, upgradeDirectors, upgradeMonitor } from './running/steps.ts'
import { packageFile, systems, vip, WatchedPair } from './running/watched-pair.ts'

const door: string = 'lvs-checks-door@lvs-checks'
/** A copy of the key that the release has made. */
const oldKey: string = '/run/old-key'

type Inventories = ReadonlyMap<BootedHost, ReadonlySet<string>>

/** Returns what the hosts had before. */
async function setUpRelease(pair: WatchedPair, release: Release): Promise<Inventories> {
  await pair.prepareSetup(await makeReleasePackage(release))
  const before = new Map<BootedHost, ReadonlySet<string>>()
  for (const host of [pair.monitor, ...pair.directors]) before.set(host, await takeInventory(host))
  await pair.runSetup(`--package ${packageFile}`)
  await pair.monitor.shell(`cp ${setupKey} ${oldKey}`)
  expect(await askWithOldKey(pair, pair.master)).toContain(release)
  await pair.expectGreen()
  return before
}

function askWithOldKey({ monitor }: WatchedPair, { name }: BootedHost): Promise<string> {
  const ssh: string = `ssh -n -o BatchMode=yes -o IdentitiesOnly=yes -i ${oldKey} lvs-checks@${name}`
  return monitor.shell(`${ssh} check_lvs_cluster --version 2>&1 || true`)
}

/** Only the privileged helper shows this fault: the standby gets no request for the VIP, and only root may read its firewall. */
async function blockStandby(pair: WatchedPair): Promise<void> {
  await pair.standby.shell(`iptables -A INPUT -p tcp -d ${vip} --dport 80 -j DROP`)
  expect(await expectMail(pair, /^.*PROBLEM.*Redundancy/)).toMatch(/iptables|firewall/)
}

async function repairStandby(pair: WatchedPair): Promise<void> {
  await pair.standby.shell('iptables -F INPUT')
  await expectMail(pair, /^.*RECOVERY.*Redundancy/)
}

/** The old process ends by itself. Until then, it shows its program as deleted. */
async function expectNewProcess(host: BootedHost, unit: string): Promise<void> {
  await host.shell(`systemctl is-enabled ${unit}`)
  const findProgram = () =>
    host.shell(`readlink /proc/$(systemctl show --value -p MainPID ${unit})/exe || true`)
  const isNew = async () => (await findProgram()).endsWith('/lvs-checks\n') || undefined
  await until(`${unit} of ${host.name} to restart`, isNew, 120)
}

async function expectUpgraded(pair: WatchedPair): Promise<void> {
  await expectNewProcess(pair.monitor, 'lvs-checks@nagios')
  for (const host of pair.directors) {
    await expectNewProcess(host, door)
    expect(await askWithOldKey(pair, host)).toContain(version)
  }
  expect(await pair.ask('status')).not.toContain('not checked')
}

async function expectUndone(pair: WatchedPair, before: Inventories): Promise<void> {
  expect(await pair.runSetup('--undo')).toContain('The undo is complete.')
  const left: string[] = []
  for (const [host, inventory] of before) {
    // The store stays as long as the package does.
    const mayStay = (line: string): boolean =>
      host !== pair.master && /^\+ file \/var\/cache\/lvs-checks[ /]/.test(line)
    for (const line of await listChanges(host, inventory))
      if (!mayStay(line)) left.push(`${host.name}: ${line}`)
  }
  expect(left).toEqual([])
  await pair.monitor.shell(`systemctl is-active ${pair.system.unit}`)
  expect(pair.takeMails()).toEqual([])
}

function defineTests(release: Release): void {
  const timeout: number = 1_800_000

  test.concurrent('send no mail for the upgrade, a second setup, a new key and the undo', {
    timeout,
  }, async () => {
    await using pair = new WatchedPair(systems['Icinga 2'])
    const before: Inventories = await setUpRelease(pair, release)
    await upgradeMonitor(pair)
    await upgradeDirectors(pair)
    await expectUpgraded(pair)
    await blockStandby(pair)
    await repairStandby(pair)

    expect(await pair.runSetup()).toContain('The setup is complete.')
    await expectQuiet(pair, 'the second setup')
    for (const host of pair.directors)
      expect(await host.shell(`cat ${unitFile}`)).toBe(renderUnit('/usr/lib/nagios/plugins/lvs-checks'))
    await expectUpgraded(pair)

    await checkDuring(pair, pair.runSetup('--replace-key'))
    await expectQuiet(pair, 'the new key')
    for (const host of pair.directors) expect(await askWithOldKey(pair, host)).toContain('Permission denied')
    await expectUndone(pair, before)
  })

  test.concurrent('keep an alarm of the privileged helper open, and can be undone without a second setup', {
    timeout,
  }, async () => {
    await using pair = new WatchedPair(systems.Nagios)
    const before: Inventories = await setUpRelease(pair, release)
    await blockStandby(pair)
    await upgradeMonitor(pair, 'Redundancy')
    await upgradeDirectors(pair, 'Redundancy')
    await repairStandby(pair)
    await expectUpgraded(pair)
    await expectUndone(pair, before)
  })
}

for (const release of ['0.12.0', '0.13.0'] as const)
  need(...bootNeeds, 'debian13')(`hosts that ${release} has set up`, () => defineTests(release))
