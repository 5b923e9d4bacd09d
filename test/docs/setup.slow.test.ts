import { expect, test } from 'vitest'
import { quoteWord } from '../../lib/plugin/text/shell-word.ts'
import { bootNeeds } from '../support/hosts/systemd.ts'
import { need } from '../support/need.ts'
import { type Answers, password, typeAsAdmin } from './admin.ts'
import {
  allGreen,
  blocksIn,
  byHand,
  describeHosts,
  expectAlarmAndRecovery,
  expectGreenAfterReboot,
  expectServed,
  installAsAdmin,
  page,
  readPage,
  step,
  stepSeconds,
  typeStep,
} from './guide.ts'
import { checkOnce, icinga, type MonitoringSystem, nagios } from './monitoring-system.ts'
import { makeStockCluster, type StockCluster } from './stock-cluster.ts'

const setUp = (more = ''): string => `${step(3, 'setup').trimEnd()} ${more}`
const site = '/etc/lvs-checks/shop.yaml'

async function type(
  { monitor }: StockCluster,
  lines: string,
  exitCode: number,
  answers?: Answers,
): Promise<string> {
  const typed = await typeAsAdmin(monitor, lines, answers)
  expect(typed.exitCode, typed.screen).toBe(exitCode)
  return typed.screen
}

async function expectNoChangeWithoutConsent(cluster: StockCluster, before: readonly string[]): Promise<void> {
  const plan: string = await type(cluster, setUp('--dry-run'), 0)
  expect(plan).toMatch(/1\. Install \S+\.deb on lvs1\n/)
  expect(plan).not.toMatch(/password/i)
  expect(await type(cluster, setUp(), 3, [[/Continue.* $/, '']])).toContain('nothing has changed')
  expect(await type(cluster, 'lvs-checks setup lvs1 lvs2 --yes', 3)).toContain(
    'lvs1 lacks nagios-plugins-lvs',
  )
  // The administrator knows the host keys only by name.
  expect(await type(cluster, setUp('192.0.2.3 --yes'), 3)).toContain('Host key verification failed')
  expect(await type(cluster, setUp('--yes'), 3, [[/assword.*: $/, 'wrong']])).toContain(
    'cannot become root on this host',
  )
  expect(await describeHosts(cluster, false)).toEqual(before)
}

/** The installer fails on lvs2, and then somebody else has broken a file. The monitoring system keeps its process. */
async function failHalfway(cluster: StockCluster, { unit }: MonitoringSystem): Promise<void> {
  const { monitor, directors } = cluster
  const findProcess = () => monitor.shell(`systemctl show -p MainPID -p ActiveState ${unit}`)
  const running: string = await findProcess()
  await directors[1]?.shell(`echo 'DPkg::Pre-Invoke { "false"; };' >/etc/apt/apt.conf.d/failing`)
  expect(await type(cluster, setUp(), 3)).toMatch(
    /on lvs2, this step has failed: install .*DPkg::Pre-Invoke/s,
  )
  await directors[1]?.shell('rm /etc/apt/apt.conf.d/failing')
  const broken = `/etc/${unit}/conf.d/broken.${unit === 'icinga2' ? 'conf' : 'cfg'}`
  await monitor.shell(`echo 'define mistake {' >${broken}`)
  const screen: string = await type(cluster, setUp(), 3)
  expect(screen).not.toMatch(/Install \S+ on lvs1/)
  expect(screen).toContain(broken)
  expect(await findProcess()).toBe(running)
  await monitor.shell(`rm ${broken}`)
}

/** lvs2 gets a password of its own. A second run keeps the edits of the site file and of a key, and leaves serve off. */
async function repeatAfterEdits(cluster: StockCluster, { unit }: MonitoringSystem): Promise<void> {
  const { monitor, directors } = cluster
  await directors[1]?.shell('echo admin:another-secret | chpasswd')
  await directors[0]?.shell(`sed -i 's/^restrict,/&from="192.0.2.1",/' ~lvs-checks/.ssh/authorized_keys`)
  await monitor.shell(`echo '# my remark' >>${site}; chgrp nagios ${site}; chmod 640 ${site}
    systemctl disable -q --now lvs-checks@nagios`)
  const reloads = () => monitor.shell(`journalctl -q -t systemd -u ${unit} | wc -l`)
  const before = [await describeHosts(cluster, true), await reloads()]
  const screen: string = await type(cluster, 'lvs-checks setup lvs1 lvs2', 0, [
    [/on lvs2 has rejected.*: $/, 'another-secret'],
  ])
  expect(screen).toContain('nothing has changed')
  expect([await describeHosts(cluster, true), await reloads()]).toEqual(before)
  await directors[1]?.shell(`echo ${quoteWord(`admin:${password}`)} | chpasswd`)
  await monitor.shell(`chmod 644 ${site}; systemctl enable -q --now lvs-checks@nagios`)
  expect(await type(cluster, 'lvs-checks status', 3)).toContain('Try this command with sudo')
  // A script has no terminal.
  await monitor.shell(`echo ${quoteWord(password)} >/run/password`)
  const script = 'setsid -w lvs-checks setup lvs1 lvs2 --yes </run/password'
  expect(await type(cluster, script, 0, [[/assword.*: $/, '']])).toContain('nothing has changed')
}

/** The key works for its owner, but not inside serve. The look of a moment ago must not hide that. */
async function failWithoutResults(cluster: StockCluster, system: MonitoringSystem): Promise<void> {
  const { monitor } = cluster
  const folder = '/run/systemd/system/lvs-checks@nagios.service.d'
  const restart = 'systemctl daemon-reload; systemctl restart lvs-checks@nagios'
  await checkOnce(monitor, system, 'shop-cluster!Clients')
  await monitor.shell(
    `mkdir ${folder}; printf '[Service]\\nInaccessiblePaths=/usr/bin/ssh\\n' >${folder}/ssh.conf; ${restart}`,
  )
  expect(await type(cluster, setUp(), 3)).toMatch(/does not get a result from each agent\n +lvs1: .*UNKNOWN/)
  await monitor.shell(`rm -r ${folder}; ${restart}`)
  expect(await type(cluster, byHand('Replace the key', 'setup'), 0)).toContain(
    'has got a result from lvs1 and lvs2',
  )
}

async function expectPasswordNowhere({ monitor, directors }: StockCluster): Promise<void> {
  const search = `{ journalctl -o export | grep -aF 'ecret'; grep -rlsF -e '$ecret' -e another-secret /etc /home /root /tmp /var/{cache/lvs*,lib/lvs*,log,tmp}; } || true`
  for (const host of [monitor, ...directors]) expect(await host.shell(search), host.name).toBe('')
}

async function undo(
  cluster: StockCluster,
  { unit }: MonitoringSystem,
  before: readonly string[],
): Promise<void> {
  const { monitor } = cluster
  await type(cluster, byHand('Undo it', '--undo'), 0)
  await monitor.shell(
    `grep -q 'my remark' ${site}.undone; rm -r /etc/lvs-checks; systemctl -q is-active ${unit}`,
  )
  expect((await describeHosts(cluster, false)).map(withoutReader)).toEqual(before)
}

const withoutReader = (text: string): string => text.replace(/^reader:.*\n/gm, '')

/** The monitoring host plays the real server, and a second director that only keepalived.conf names. */
const addStrangers = `cat >>/etc/keepalived/keepalived.conf <<'END'
virtual_server 192.0.2.10 8080 {
  lb_kind DR
  protocol TCP
  real_server 192.0.2.21 8080 {
  }
}
END
sed -i '/virtual_router_id/a unicast_peer {\\n192.0.2.22\\n}' /etc/keepalived/conf.d/shop.conf`

test('the guide needs at most five commands from the package to the test mail', () => {
  const lines = ['2\\.', '3\\.', '4\\.'].flatMap(title =>
    blocksIn(page, title).join('').trimEnd().split('\n'),
  )
  expect(lines.filter(line => !line.includes('icinga2')).length).toBeLessThanOrEqual(5)
})

need(...bootNeeds, 'debian13')('lvs-checks setup, without a login for root', () => {
  const timeout: number = 10_000 * stepSeconds

  test.for([
    ['debian-12', nagios],
    ['debian-13', icinga],
  ] as const)('goes from the package to a mail, and back, on %s', { timeout }, async ([name, system]) => {
    await using cluster = await makeStockCluster(name)
    const { monitor } = cluster
    await installAsAdmin(cluster, system)
    const before: string[] = await describeHosts(cluster, false)
    await expectNoChangeWithoutConsent(cluster, before)
    await failHalfway(cluster, system)
    expect(await typeStep(monitor, 3, 'setup')).toMatch(/^shop is OK: /m)
    await expectGreenAfterReboot(cluster, system, allGreen('Agent'))
    await expectServed(monitor, system, allGreen('Agent'))
    expect(await monitor.shell('ss -Hltn')).not.toContain(':5665')
    await repeatAfterEdits(cluster, system)
    await expectAlarmAndRecovery(monitor, system, 'admin')
    await failWithoutResults(cluster, system)
    await expectPasswordNowhere(cluster)
    await undo(cluster, system, before)
  })

  test('is complete although Icinga cannot reach serve, and the cluster has a fault', {
    timeout,
  }, async () => {
    await using cluster = await makeStockCluster('debian-13', false)
    const { monitor } = cluster
    await installAsAdmin(cluster, { ...icinga, connect: '' })
    await monitor.shell('iptables -A OUTPUT -p tcp --dport 5668 -j REJECT; systemctl stop nginx')
    const listFeatures = (): Promise<string> => monitor.shell('ls /etc/icinga2/features-enabled')
    const features: string = await listFeatures()
    expect(await type(cluster, setUp(), 2)).toMatch(/^The setup is complete\.\nNote: Icinga 2 cannot reach/m)
    expect(await monitor.shell('systemctl is-enabled lvs-checks@nagios || true')).toBe('disabled\n')
    expect(await listFeatures()).toBe(features)
  })

  test('uses the configuration of ssh, and logs in to no host that only a director names', {
    timeout,
  }, async () => {
    await using cluster = await makeStockCluster('debian-12', false)
    const { monitor, directors } = cluster
    await installAsAdmin(cluster, nagios)
    for (const host of directors) await host.shell(addStrangers)
    await directors[1]?.shell('echo Port 2222 >/etc/ssh/sshd_config.d/port.conf; systemctl restart ssh')
    await monitor.shell(`cd ~admin/.ssh; cp id_ed25519.pub authorized_keys
      printf '%s\\n' 'Host lvs2' 'Port 2222' 'HostKeyAlias lvs2' 'Host web1' 'HostName 192.0.2.21' >config
      echo "192.0.2.21,192.0.2.22 $(cat /etc/ssh/ssh_host_ed25519_key.pub)" >>known_hosts
      printf 'define host {\\nuse linux-server\\nhost_name lvs1\\naddress 192.0.2.2\\n}\\n' >/etc/nagios4/conf.d/own.cfg
      systemctl restart nagios4`)
    const listLogins = () =>
      monitor.shell('journalctl -q -u ssh -o cat | grep -E "Accepted|Connection|preauth" || true')
    const run = async (words: string) =>
      (await typeAsAdmin(monitor, `lvs-checks setup ${words} --cluster shop`)).screen

    expect(await run('lvs1')).toContain('Name every director on the command line')
    expect(await run('lvs1 lvs2')).toMatch(/^The setup is complete\.\nNote: .*192\.0\.2\.21 has no agent/m)
    const text: string = await monitor.shell(`cat ${site}`)
    expect(text).toContain('ports: { lvs2: 2222 }')
    expect(text).toContain('existing-hosts: [ lvs1 ]')
    expect(text).toContain('unreachable-hosts')
    expect(await run('lvs1 lvs2 --real-servers --dry-run')).toContain('the real server web1 (192.0.2.21)')
    expect(await listLogins()).toBe('')

    expect(await run('lvs1 lvs2 --real-servers')).toContain('The setup is complete.')
    expect(await monitor.shell(`cat ${site}`)).not.toContain('unreachable-hosts')
    expect(await listLogins()).toMatch(/for admin .*for lvs-checks /s)
    expect(await run('lvs1 lvs2 --undo')).toContain('Use --real-servers')
    expect(await run('lvs1 lvs2 --undo --real-servers')).toContain('The undo is complete.')
    await monitor.shell('test -z "$(getent passwd lvs-checks)"; test ! -e /etc/lvs-checks')

    // An undo keeps a setup by hand, and a later run keeps a privileged helper closed.
    await run('lvs1 lvs2')
    await monitor.shell('rm -r /var/lib/lvs-checks-monitoring')
    await directors[0]?.shell('lvs-checks door --close --user lvs-checks')
    expect(await run('lvs1 lvs2 --no-door')).toContain('keepalived.conf')
    await run('lvs1 lvs2')
    await directors[0]?.shell('test ! -e /etc/lvs-checks-door')
    expect(await run('lvs1 lvs2 --undo')).toContain('The undo has kept the objects and the agents')
    await monitor.shell(`ls ${site} /etc/nagios4/conf.d/lvs-shop.cfg /var/lib/lvs-checks-ssh/key`)
  })

  test('gets through a jump host with the steps of the manual', { timeout }, async () => {
    await using cluster = await makeStockCluster('debian-12', false)
    const { monitor } = cluster
    await installAsAdmin(cluster, nagios)
    // The monitoring host plays the jump host.
    await monitor.shell(`cd ~admin/.ssh; cp id_ed25519.pub authorized_keys
      printf '%s\\n' 'Host lb*' 'ProxyJump gate' 'Host gate' 'HostName 192.0.2.22' >config
      for n in 1 2; do printf '%s\\n' "Host lb$n" "HostName 192.0.2.$((n + 1))" "HostKeyAlias lvs$n"; done >>config
      echo "192.0.2.22 $(cat /etc/ssh/ssh_host_ed25519_key.pub)" >>known_hosts`)
    const command = 'lvs-checks setup lb1 lb2'
    const screen: string = await type(cluster, command, 3)
    expect(screen).toContain('Nagios will use your jump host admin@192.0.2.22')
    const [limits] = /^restrict,port-forwarding\S+/m.exec(readPage('setup')) ?? []
    await monitor.shell(
      `echo '${limits}' $(cat /var/lib/lvs-checks-ssh/key.pub) >>~admin/.ssh/authorized_keys`,
    )
    const [accept] = /ssh -o UserKnownHostsFile.*/.exec(screen) ?? expect.fail(screen)
    await typeAsAdmin(monitor, `sudo ${accept} || true`, [
      [/\(yes\/no\S*\)\? $/, 'yes'],
      [/'s password: $/, password],
    ])
    expect(await type(cluster, command, 0)).toMatch(/^lvs is OK: lb1 holds/m)
  })
})
