/** The role for Ansible installs the package and the NRPE commands on a booted host, by ssh and sudo. */
import { cpSync, mkdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { parse } from 'yaml'
import { root } from '../../../scripts/build/bundle.ts'
import { readPage } from '../../docs/guide.ts'
import { type Run, runProgram } from '../../support/binary.ts'
import { galleryRoot } from '../../support/gallery-root.ts'
import { makeHostPackage } from '../../support/host-package.ts'
import { hostRootOf } from '../../support/host-root.ts'
import { Network } from '../../support/hosts/network.ts'
import { type BootedHost, bootNeeds, systemd } from '../../support/hosts/systemd.ts'
import { need } from '../../support/need.ts'
import { allowKey } from '../../support/sshd.ts'
import { makeDirectory, type TemporaryDirectory } from '../../support/temporary.ts'

type Variables = Readonly<Record<string, unknown>>

/** Returns the variables of the playbook on a page of the manual. */
const readPlaybook = (page: string): Variables =>
  parse(
    readPage(page)
      .match(/(?<=^```yaml\n)[^`]*/gm)
      ?.find(block => block.includes('lvs_checks_agent')) ?? '',
  )[0].roles[0]

const printed: Variables = readPlaybook('nrpe')

/** Only root may read the configuration. The container has no IPVS, so it has no virtual server. */
const startKeepalived = `umask 077
cd /etc/keepalived
mkdir conf.d
echo 'include conf.d/*.conf' >keepalived.conf
echo 'key' >tls.key
cat >conf.d/vrrp.conf <<'END'
${readFileSync(join(root, 'test/scenarios/shapes/dr-handbook/lvs1.conf'), 'utf8').replace(/^virtual_server.*/ms, '')}END
systemctl start keepalived`

const timeout = 1_800_000

need(
  ...bootNeeds,
  'galleryRoot',
  'ansible',
  'nrpe',
  'setfacl',
)('the role for Ansible, with NRPE', () => {
  const stack = new AsyncDisposableStack()
  let folder: TemporaryDirectory
  let network: Network<'monitor' | 'lvs1' | 'lvs2', BootedHost, object>
  let monitor: BootedHost

  beforeAll(async () => {
    folder = stack.use(makeDirectory())
    network = stack.use(
      new Network(systemd, { monitor: '192.0.2.100', lvs1: '192.0.2.2', lvs2: '192.0.2.3' }),
    )
    monitor = await network.boot('monitor', { isStock: true })
    mkdirSync(join(folder.path, 'files'))
    cpSync((await makeHostPackage()).deb, join(folder.path, 'files/nagios-plugins-lvs.deb'))
    await runProgram(['ssh-keygen', '-q', '-t', 'ed25519', '-N', '', '-f', join(folder.path, 'key')])
    // Only the root of the gallery has Python, and only the usual root can install NRPE without a network.
    for (const path of ['var/lib/apt/lists', 'var/cache/apt/archives'])
      cpSync(join(hostRootOf(), path), join(folder.path, 'layer', path), { recursive: true })
    cpSync('/usr/bin/setfacl', join(folder.path, 'layer/usr/bin/setfacl'))
  }, timeout)
  afterAll(() => stack.disposeAsync())

  const readKey = (): string => readFileSync(join(folder.path, 'key.pub'), 'utf8').trim()

  async function bootDirector(name: 'lvs1' | 'lvs2'): Promise<BootedHost> {
    const host = await network.boot(name, {
      isStock: true,
      root: galleryRoot,
      layer: join(folder.path, 'layer'),
    })
    await allowKey(host, 'admin', readKey())
    await host.shell(`echo 'admin ALL=(ALL) NOPASSWD: ALL' >/etc/sudoers.d/admin\n${startKeepalived}`)
    return host
  }

  /** Runs a program of this machine in the network of the monitoring host. */
  const runOnMonitor = (words: readonly string[], env: Record<string, string> = {}): Promise<Run> =>
    runProgram(words, { inside: ['nsenter', '--target', `${monitor.pid}`, '--net', '--'], env, seconds: 900 })

  async function play(host: BootedHost, variables: Variables, ...options: string[]): Promise<string> {
    const roles = [{ role: 'lvs_checks_agent', ...variables }]
    const playbook: string = folder.write(
      'play.yml',
      JSON.stringify([{ hosts: 'all', gather_facts: false, roles }]),
    )
    const login = ['-i', `${host.address},`, '-u', 'admin', '--key-file', join(folder.path, 'key')]
    const { stdout, stderr } = await runOnMonitor(['ansible-playbook', ...login, ...options, playbook], {
      HOME: folder.path,
      LC_ALL: 'C.UTF-8',
      ANSIBLE_ROLES_PATH: join(root, 'packaging/ansible'),
      ANSIBLE_PIPELINING: '1',
      ANSIBLE_SSH_ARGS:
        '-o ControlMaster=auto -o ControlPersist=5 -o StrictHostKeyChecking=no -o UserKnownHostsFile=/dev/null',
    })
    return stdout + stderr
  }

  const changes = / changed=[1-9]\d* +unreachable=0 +failed=0 /
  const changesNothing = / changed=0 +unreachable=0 +failed=0 /

  const ask = async ({ address }: BootedHost, command: string): Promise<string> =>
    (await runOnMonitor(['/usr/lib/nagios/plugins/check_nrpe', '-H', address, '-t', '30', '-c', command]))
      .stdout
  const expectAnswer = (host: BootedHost, command: string, pattern: RegExp): Promise<void> =>
    expect.poll(() => ask(host, command), { interval: 1_000, timeout: 90_000 }).toMatch(pattern)
  const readPid = (host: BootedHost): Promise<string> =>
    host.shell('systemctl show -p MainPID nagios-nrpe-server')

  /** Since NRPE 4.2, only the last of these lines counts. */
  const readAllowedHosts = (host: BootedHost): Promise<string> =>
    host.shell("grep -rh --include='*.cfg' ^allowed_hosts= /etc/nagios")
  const oneLine = 'allowed_hosts=127.0.0.1,::1,192.0.2.100\n'

  test('without the helper, the checks work, and only a change restarts NRPE', { timeout }, async () => {
    await using host = await bootDirector('lvs1')
    expect(await play(host, printed, '--check')).toMatch(changes)
    await host.shell(
      '! ls -d /usr/bin/lvs-checks /usr/sbin/nrpe /var/cache/nagios-plugins-lvs 2>/dev/null | grep .',
    )

    expect(await play(host, printed)).toMatch(changes)
    await expectAnswer(host, 'check_lvs_director', /^LVS DIRECTOR OK - VI_1 MASTER/)
    expect(await ask(host, 'check_lvs_director')).not.toMatch(/not checked.*\b(log|journal)\b/)
    await expectAnswer(host, 'check_vip_conflict', /^VIP CONFLICT OK - only this host holds 192\.0\.2\.10/)
    await expectAnswer(host, 'check_ipvs_drift', /keepalived\.conf has no virtual server/)
    await host.shell('test ! -e /etc/lvs-checks-door; runuser -u nagios -- test ! -r /etc/keepalived/tls.key')
    expect(await readAllowedHosts(host)).toBe(oneLine)
    const pid: string = await readPid(host)
    expect(await play(host, printed)).toMatch(changesNothing)
    expect(await play(host, printed, '--check')).toMatch(changesNothing)

    const wrong: readonly Variables[] = [
      { check_lvs_director: ['--log', 'a\ncommand[b]=id'] },
      { check_lvs_director: '--log a' },
      { check_lvs_director: ['--log', 'ä'.repeat(1_000)] },
      { lvs_director: [] },
    ]
    for (const commands of wrong)
      expect(await play(host, { lvs_checks_agent_nrpe_commands: commands })).toMatch(
        /"assertion".* failed=1 /s,
      )
    expect(await readPid(host)).toBe(pid)

    const name = `/run/it's "$HOME" $ARG1$ $$ \`id\`; #ä! \\ *`
    await host.run(['install', '-m', '644', '/etc/keepalived/conf.d/vrrp.conf', name])
    const commands: Variables = { check_vip_conflict: ['--config', name, '-t', 20], check_lvs_director: null }
    expect(await play(host, { ...printed, lvs_checks_agent_nrpe_commands: commands })).toMatch(changes)
    await expectAnswer(host, 'check_vip_conflict', /^VIP CONFLICT OK/)
    await expectAnswer(host, 'check_ipvs_drift', /not defined/)

    const bySsh: Variables = { lvs_checks_agent_helper: false, lvs_checks_agent_keys: [readKey()] }
    expect(await play(host, bySsh, '--check')).toMatch(changes)
    expect(await play(host, bySsh)).toMatch(changes)
    expect(await host.shell('runuser -u lvs-checks -- check_lvs_director -t 60')).toMatch(/^LVS DIRECTOR OK/)

    await host.shell('install -m 600 /etc/keepalived/conf.d/vrrp.conf /srv/other.conf')
    const withConfig: Variables = { ...bySsh, lvs_checks_agent_config: '/srv/other.conf' }
    expect(await play(host, withConfig)).toMatch(changes)
    await host.shell('runuser -u lvs-checks -- test -r /srv/other.conf')
    expect(await play(host, withConfig)).toMatch(changesNothing)
  })

  test('by default, NRPE and ssh get the helper, also with a file of commands', { timeout }, async () => {
    await using host = await bootDirector('lvs2')
    const file: string = folder.write(
      'lvs2.cfg',
      'allowed_hosts=192.0.2.100\ncommand[check_lvs_director]=/usr/lib/nagios/plugins/check_lvs_director\n',
    )
    const variables: Variables = {
      lvs_checks_agent_package: printed.lvs_checks_agent_package,
      lvs_checks_agent_nrpe_file: file,
      lvs_checks_agent_keys: [readKey()],
    }
    expect(await play(host, variables, '--check')).toMatch(changes)
    expect(await play(host, variables)).toMatch(changes)
    expect(await readAllowedHosts(host)).toBe(oneLine)
    await expectAnswer(host, 'check_lvs_director', /^LVS DIRECTOR OK - VI_1 MASTER/)
    await host.shell('runuser -u nagios -- test ! -r /etc/keepalived/keepalived.conf')
    expect(await host.shell('ls /etc/lvs-checks-door')).toBe('lvs-checks\nnagios\n')
    expect(await play(host, variables)).toMatch(changesNothing)

    // The host has another version now.
    await host.shell(
      "sed -i '/^Package: nagios-plugins-lvs$/,/^$/s/^Version: .*/Version: 0.1.0-1/' /var/lib/dpkg/status",
    )
    expect(await play(host, variables)).toMatch(changes)
    expect(await host.shell('dpkg-query --show nagios-plugins-lvs')).not.toContain('0.1.0-1')
  })

  test('each host gets its file from the output of objects --classic', { timeout }, async () => {
    await using host = await bootDirector('lvs1')
    const variables: Variables = readPlaybook('classic')
    const output: string = join(folder.path, 'lvs/nrpe')
    cpSync(join(root, 'nagios-cfg/classic/nrpe'), output, { recursive: true })
    const listFiles = (): Promise<string> => host.shell('ls /etc/nagios/nrpe.d')

    // The inventory only has the address of this director, and 192.0.2.21 begins with it.
    expect(await play(host, variables)).toMatch(/has no file for 192\.0\.2\.2\b.* changed=0 .* failed=1 /s)
    const named: Variables = { ...variables, lvs_checks_agent_name: 'lvs1' }
    expect(await play(host, named, '--check')).toMatch(changes)
    expect(await play(host, named)).toMatch(changes)
    await expectAnswer(host, 'check_lvs_director', /^LVS DIRECTOR OK - VI_1 MASTER/)
    expect(await ask(host, 'check_lvs_director')).not.toMatch(/not checked.*\b(log|journal|firewall)\b/)
    expect(await host.shell('cat /etc/nagios/nrpe.d/lvs-checks-lvs-lvs1.cfg')).toBe(
      readFileSync(join(output, 'lvs1.cfg'), 'utf8').replace(/^allowed_hosts=/m, '#$&'),
    )
    expect(await readAllowedHosts(host)).toBe(oneLine)
    await host.shell('test ! -e /etc/lvs-checks-door')
    const pid: string = await readPid(host)
    expect(await play(host, named)).toMatch(changesNothing)
    expect(await readPid(host)).toBe(pid)

    // The host becomes a real server, whose file is named after a second address.
    await host.shell('ip address add 192.0.2.21/24 dev eth0')
    expect(await play(host, variables)).toMatch(changes)
    expect(await listFiles()).toBe('lvs-checks-lvs-lvs-rs-192.0.2.21.cfg\nlvs-checks-lvs-lvs1.cfg.old\n')
    await expectAnswer(host, 'check_lvs_realserver', /^LVS REALSERVER /)
    await expectAnswer(host, 'check_lvs_director', /not defined/)
  })
})
