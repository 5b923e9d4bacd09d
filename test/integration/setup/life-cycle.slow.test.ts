/** An administrator sets up an old and a hardened host, and takes everything back. site.ts describes the hosts. */
import { expect, test } from 'vitest'
import { typeAsAdmin } from '../../docs/admin.ts'
import { allGreen } from '../../docs/guide.ts'
import { expectStates, nagios } from '../../docs/monitoring-system.ts'
import { makeHostPackage } from '../../support/host-package.ts'
import { type BootedHost, bootNeeds } from '../../support/hosts/systemd.ts'
import { need } from '../../support/need.ts'
import { listChanges } from './changes.ts'
import { makeSite, type Site } from './site.ts'
import { type Snapshot, takeSnapshot } from './snapshot.ts'

const install: string = 'sudo apt-get install -y ./nagios-plugins-lvs_*.deb'
const setup: string =
  'lvs-checks setup lvs1 lvs2 --cluster shop --package nagios-plugins-lvs_*.deb --mail admin@localhost'
const undo: string = 'lvs-checks setup lvs1 lvs2 --undo'
const purge: string = 'sudo apt-get purge -y nagios-plugins-lvs'

need(
  ...bootNeeds,
  'debian11',
  'debian13',
)('on Debian 11 and on a hardened host', () => {
  test('the setup announces each change, and each can be taken back', { timeout: 3_600_000 }, async () => {
    await using site: Site = await makeSite((await makeHostPackage()).deb)
    const { lvs1, lvs2, monitor1, monitor2 } = site
    const stock: Snapshots = await takeSnapshots(lvs1, lvs2, monitor1, monitor2)
    for (const monitor of [monitor1, monitor2]) await type(monitor, install)
    const installed: Snapshots = await takeSnapshots(lvs1, lvs2, monitor1, monitor2)

    await setUpDespiteAllowGroups(site)
    await expectGreen(monitor1)
    await findClosedPort(monitor1, lvs1, 'CRITICAL')
    await findClosedPort(monitor1, lvs2, 'WARNING')
    await addSecondMonitor(site)
    await replaceKey(site)
    await undoBoth(site, installed)
    await purgeBeforeUndo(site)

    for (const monitor of [monitor1, monitor2]) await type(monitor, purge)
    await lvs2.shell(forgetHint)
    await expectOnlyNamedChanges('at the end', stock, '')
  })
})

/** The administrator's own edit is the second line of this file. */
const loginFile: string = '/etc/ssh/sshd_config.d/logins.conf'
const forgetHint: string = `sed -i 2d ${loginFile}`

async function setUpDespiteAllowGroups({ lvs1, lvs2, monitor1 }: Site): Promise<void> {
  const before: Snapshots = await takeSnapshots(lvs1, lvs2, monitor1)
  await type(monitor1, `${setup} --dry-run`)
  await expectOnlyNamedChanges('after a dry run', before, '')

  const refused: string = await type(monitor1, setup, 3)
  expect(refused).not.toContain('The setup is complete')
  expect(refused).toContain(`AllowGroups in ${loginFile}`)
  const plan: string = cutPlan(refused)
  await expectOnlyNamedChanges('after the refusal', before, plan)

  const [, line] = /Add this line below it, and reload sshd: (.*)/.exec(refused) ?? expect.fail(refused)
  await lvs2.shell(`echo '${line}' >>${loginFile}; systemctl reload ssh`)
  const screen: string = await type(monitor1, setup)
  expect(screen).toContain('The setup is complete')
  expect(screen).toMatch(/^shop is OK: /m)
  await expectOnlyNamedChanges('after the setup', before, `${plan} ${loginFile}`)

  // The comparison can fail: the plan of 0.12.0 did not name this file.
  const incomplete: string = plan.replaceAll('/etc/fstab', '')
  expect(await listUnnamedChanges(before, incomplete)).toContain('lvs2: changed file /etc/fstab')

  // The host is still hardened, and the agent survives a boot with the edited fstab.
  await lvs2.reboot()
  expect(await lvs2.shell('runuser -u lvs-checks -- ps -e; command -v arping || true')).not.toMatch(
    /keepalived|arping/,
  )
}

/** Only root can read the packet filter, so the agent needs its door to name the rule. */
async function findClosedPort(monitor: BootedHost, director: BootedHost, state: string): Promise<void> {
  const rule: string = 'INPUT -d 192.0.2.10/32 -p tcp -m tcp --dport 80 -j DROP'
  await director.shell(`iptables -A ${rule}`)
  const { screen } = await typeAsAdmin(monitor, 'sudo lvs-checks status -t 60')
  expect(screen).toContain(`shop is ${state}`)
  expect(screen).toContain(`fix it on ${director.name}: Remove the rule: iptables -D ${rule}`)
  await director.shell(`iptables -D ${rule}`)
}

async function addSecondMonitor({ lvs1, lvs2, monitor2 }: Site): Promise<void> {
  const before: Snapshots = await takeSnapshots(lvs1, lvs2, monitor2)
  await expectOnlyNamedChanges('after the second setup', before, cutPlan(await type(monitor2, setup)))
}

async function replaceKey({ lvs1, lvs2, monitor1, monitor2 }: Site): Promise<void> {
  await monitor1.shell(`cp -r ${keyFolder} /run/old-keys`)
  expect(await tryKeys(monitor1, '/run/old-keys')).toEqual(['checked', 'checked'])
  const before: Snapshots = await takeSnapshots(lvs1, lvs2, monitor1)
  const plan: string = cutPlan(await type(monitor1, 'lvs-checks setup lvs1 lvs2 --replace-key'))
  // The checks go on writing to the stores that the first plan has announced.
  const stores: string = '/var/cache/lvs-checks /var/cache/lvs-checks-reader'
  await expectOnlyNamedChanges('after the new key', before, `${plan} ${stores}`)

  expect(await tryKeys(monitor1, '/run/old-keys')).toEqual(['refused', 'refused'])
  expect(await tryKeys(monitor2)).toEqual(['checked', 'checked'])
  await expectGreen(monitor1)
}

async function undoBoth({ monitor1, monitor2 }: Site, before: Snapshots): Promise<void> {
  await monitor2.shell(`cp -r ${keyFolder} /run/old-keys`)
  await type(monitor2, undo)
  expect(await tryKeys(monitor2, '/run/old-keys')).toEqual(['refused', 'refused'])
  await expectGreen(monitor1)

  // The undo keeps the history on the monitoring host, and must say so.
  expect.soft(await type(monitor1, undo)).toMatch(/\/var\/cache\/lvs-checks(?!-)/)
  const history: RegExp = /^monitor\d: added file \/var\/cache\/lvs-checks(?:\/|$)/
  const changes: string[] = await listUnnamedChanges(before, loginFile)
  const unreverted: string[] = changes.filter(change => !history.test(change))
  expect.soft(unreverted, 'after the undo').toEqual([])
}

/** A purge ends our services for good. The user of the agent and its key stay until the undo. */
async function purgeBeforeUndo({ lvs1, lvs2, monitor1 }: Site): Promise<void> {
  await type(monitor1, setup)
  for (const host of [lvs1, lvs2, monitor1]) {
    expect(await host.shell(listOurServices), host.name).toContain('running')
    await type(host, purge)
    expect.soft(await host.shell(listOurServices), host.name).toBe('')
  }
  expect(await tryKeys(monitor1)).not.toContain('checked')
  await type(monitor1, install)
  await type(monitor1, undo)
}

const listOurServices: string = `systemctl list-units --no-legend 'lvs-checks*'
find /etc/systemd /run -name 'lvs-checks*' ! -path '/run/systemd/*'
find /etc -name 'lvs-checks-door*'
find /proc/[0-9]*/exe -lname '*lvs-checks*' 2>/dev/null || true`

/** Returns the screen. */
async function type(host: BootedHost, command: string, expectedCode: number = 0): Promise<string> {
  const { exitCode, screen } = await typeAsAdmin(host, command)
  expect(exitCode, `${host.name}$ ${command}\n${screen}`).toBe(expectedCode)
  return screen
}

/** Only the text before the question announces anything. */
function cutPlan(screen: string): string {
  return /^The plan .*?^Continue\?/ms.exec(screen)?.[0] ?? expect.fail(screen)
}

/** Nagios checks each host and each service again. */
function expectGreen(monitor: BootedHost): Promise<void> {
  return expectStates(monitor, nagios, allGreen('Agent'), new Date())
}

const keyFolder: string = '/var/lib/lvs-checks-ssh'

/** Calls a check on lvs1 and lvs2 with plain ssh, and offers each private key of the folder. */
function tryKeys(monitor: BootedHost, folder: string = keyFolder): Promise<string[]> {
  const ssh: string = `ssh -n -o BatchMode=yes -o UpdateHostKeys=no -o UserKnownHostsFile=~admin/.ssh/known_hosts \
    $(grep -rl 'PRIVATE KEY' ${folder} | sed 's/^/-i /')`
  const call = async (name: string): Promise<string> => {
    const output: string = await monitor.shell(`${ssh} lvs-checks@${name} check_lvs_director 2>&1 || true`)
    if (/^LVS DIRECTOR /m.test(output)) return 'checked'
    return output.includes('Permission denied (publickey') ? 'refused' : output
  }
  return Promise.all(['lvs1', 'lvs2'].map(call))
}

type Snapshots = readonly { readonly host: BootedHost; readonly snapshot: Snapshot }[]

function takeSnapshots(...hosts: readonly BootedHost[]): Promise<Snapshots> {
  return Promise.all(hosts.map(async host => ({ host, snapshot: await takeSnapshot(host) })))
}

async function listUnnamedChanges(before: Snapshots, text: string): Promise<string[]> {
  const lists = before.map(async ({ host, snapshot }) =>
    listChanges(snapshot, await takeSnapshot(host), text).map(change => `${host.name}: ${change}`),
  )
  return (await Promise.all(lists)).flat()
}

/** The test continues after a failure, so that one run shows all differences. */
async function expectOnlyNamedChanges(when: string, before: Snapshots, text: string): Promise<void> {
  expect.soft(await listUnnamedChanges(before, text), `${when}\n${text}`).toEqual([])
}
