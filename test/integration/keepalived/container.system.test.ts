import { mkdirSync, writeFileSync } from 'node:fs'
import { dirname } from 'node:path'
import { expect, test } from 'vitest'
import type { Host } from '../../support/hosts/host.ts'
import { makeHost } from '../../support/hosts/namespaces.ts'
import { need } from '../../support/need.ts'
import { until } from '../../support/until.ts'

const id = 'ab'.repeat(32)
const mounted = '/run/kolla/keepalived/keepalived.conf'

function write(host: Host, path: string, text: string, mode = 0o644): void {
  mkdirSync(dirname(host.path(path)), { recursive: true })
  writeFileSync(host.path(path), text, { mode })
}

const configOf = (number: number, before: string, inside = '') => `${before}
vrrp_instance VI_${number} {
  interface eth0
  virtual_router_id ${number}
  priority 255
  virtual_ipaddress {
    192.0.2.${number}
  }
  ${inside}
}
`

async function makeDirector(): Promise<Host> {
  const host = await makeHost('lvs1')
  await host.shell(`ip link add eth0 type veth peer name eth1; ip link set eth1 up; ip link set eth0 up
ip addr add 192.0.2.1/24 dev eth0`)
  return host
}

const waitForLine = (host: Host, file: string, line: string) =>
  until(line, async () => (await host.run(['grep', '-q', line, file])).exitCode === 0 || undefined, 30)

const asRoot = { user: undefined }

need(
  'netns',
  'keepalived',
  'busybox',
)('keepalived is not alone, or not on the host', () => {
  test('a container that copies its file from a mount', async () => {
    await using host = await makeDirector()
    // The test breaks this script below. If it ran again, keepalived would release the VIP.
    const script = `vrrp_script alive {
  script /opt/alive
  user boxer
  interval 3600
}
include /etc/more/*.conf`
    write(host, mounted, configOf(10, script, 'track_script {\n    alive\n  }'))
    write(host, '/run/image/opt/real', '#!/bin/sh\n', 0o755)
    write(host, '/run/image/etc/more/a.conf', 'global_defs {\n  router_id lvs1\n}\n')
    write(host, '/run/image/etc/passwd', 'root:x:0:0::/:/bin/sh\nboxer:x:900:900::/:/bin/sh\n')
    write(
      host,
      '/run/start',
      `mount -t tmpfs -o mode=755 none /run/root; cd /run/root; cp -a /run/image/. .
mkdir -p usr proc dev run tmp old config etc/keepalived; ln -s usr/bin usr/sbin usr/lib usr/lib64 .; ln -s /opt/real opt/alive
mount --bind /usr usr; mount -t proc proc proc; mount --bind ${dirname(mounted)} config
: >dev/null; mount --bind /dev/null dev/null; pivot_root . old; umount -l /old
cp /config/keepalived.conf /etc/keepalived; exec keepalived -nl`,
    )
    await host.shell('mkdir /run/root; unshare -m -p -f sh -e /run/start >/dev/null 2>/run/output &')
    await waitForLine(host, '/run/output', 'Entering MASTER')
    const pid = (await host.shell('pgrep -o -x keepalived')).trim()
    await host.shell(
      `echo 0::/system.slice/docker-${id}.scope >/run/cgroup; mount --bind /run/cgroup /proc/${pid}/cgroup`,
    )

    const [director, lint, closed, partly, byPidFile] = await Promise.all([
      host.check('check_lvs_director', [], asRoot),
      host.check('check_keepalived_config', [], asRoot),
      host.check('check_keepalived_config', []),
      host.check('check_lvs_director', ['--config', mounted, '--no-log']),
      host.check('check_lvs_director', ['--pid-file', '/run/keepalived.pid'], asRoot),
    ])
    expect(director.stdout).toContain('OK - VI_10 MASTER, keepalived is running in a container')
    expect(director.stdout).toContain(`no errors in /proc/${pid}/fd/2`)
    expect(lint.stdout).toContain('OK - the file /etc/keepalived/keepalived.conf is correct')
    expect(closed).toMatchObject({ exitCode: 3, stdout: expect.stringContaining(`--config ${mounted}`) })
    expect(byPidFile.stdout).toContain('OK - VI_10 MASTER, keepalived is running in a container')
    expect(partly).toMatchObject({
      exitCode: 3,
      stdout: expect.stringContaining('Mount it into the container'),
    })
    expect((await host.check('check_keepalived_config', [mounted])).stdout).not.toContain('does not exist')

    const lintDraft = async (program: string) => {
      write(host, '/run/draft.conf', configOf(12, '', `notify_master "${program}" root`))
      return (await host.check('check_keepalived_config', ['/run/draft.conf'], asRoot)).stdout
    }
    expect(await lintDraft('/run/image/opt/real')).toMatch(/^KEEPALIVED CONFIG OK .*not checked: scripts/)
    expect(await lintDraft('/opt/nowhere')).toContain("script '/opt/nowhere' does not exist")

    // The host has the target of this link, but the container does not.
    await host.shell(`nsenter -t ${pid} -m -r ln -sf /run/image/opt/real /opt/alive`)
    expect((await host.check('check_keepalived_config', [mounted], asRoot)).stdout).toContain(
      "script '/opt/alive' does not exist (in the container)",
    )

    await host.shell(`kill -9 ${pid}`)
    await until(
      'its end',
      async () => (await host.run(['pgrep', '-x', 'keepalived'])).exitCode === 1 || undefined,
    )
    const [dead, stopped] = await Promise.all([
      host.check('check_lvs_director', ['--config', mounted]),
      host.check('check_keepalived_config', [mounted]),
    ])
    expect(dead.stdout).toContain('CRITICAL - keepalived is not running, but this host still answers')
    expect(dead.stdout).toContain('docker start abababababab')
    expect(dead.stdout).not.toContain('systemctl')
    expect(stopped.stdout).toContain('not checked')
    expect(stopped.stdout).not.toContain('does not exist')
  })

  test('one of two instances ends', async () => {
    await using host = await makeDirector()
    write(host, '/etc/keepalived/keepalived.conf', configOf(10, ''))
    write(host, '/etc/keepalived/mail.conf', configOf(11, 'instance mail', 'bogus'))
    await host.shell('chmod 644 /var/log/messages; keepalived; keepalived -f /etc/keepalived/mail.conf')
    await waitForLine(host, '/var/log/messages', 'VI_10) Entering MASTER')
    await waitForLine(host, '/var/log/messages', 'VI_11) Entering MASTER')
    const check = (name: string) =>
      host.check('check_lvs_director', ['--config', `/etc/keepalived/${name}.conf`])
    expect((await check('mail')).stdout).toContain('WARNING - keepalived reports an error')

    await host.shell('pid=$(cat /run/keepalived/keepalived_mail.pid); kill $pid')
    await waitForLine(host, '/var/log/messages', 'Stopped Keepalived')
    await until(
      'its end',
      async () => (await host.run(['pgrep', '-f', 'mail.conf'])).exitCode === 1 || undefined,
    )
    const [usual, mail] = await Promise.all([check('keepalived'), check('mail')])
    expect(usual.stdout).toContain('OK - VI_10 MASTER')
    expect(mail.stdout).toContain('CRITICAL - keepalived is not running with /etc/keepalived/mail.conf')
    expect(mail.stdout).toContain('keepalived -f /etc/keepalived/mail.conf')
  })

  test('a keepalived with -s ends beside the usual one', async () => {
    await using host = await makeDirector()
    const [red, copy] = ['/etc/keepalived/red.conf', '/etc/keepalived/copy.conf']
    write(host, '/etc/keepalived/keepalived.conf', configOf(10, ''))
    for (const file of [red, copy]) write(host, file, configOf(11, '').replace('192.0.2.', '198.51.100.'))
    await host.shell(`ip netns add red; ip -n red link add eth0 up type veth peer name eth1; ip -n red link set eth1 up
ip -n red addr add 198.51.100.2/24 dev eth0; keepalived; keepalived -s red -f ${red}`)
    await waitForLine(host, '/var/log/messages', 'VI_10) Entering MASTER')
    await waitForLine(host, '/var/log/messages', 'VI_11) Entering MASTER')
    const check = (file: string) => host.check('check_lvs_director', ['--config', file], asRoot)
    const [running, unused, conflict] = await Promise.all([
      check(red),
      check(copy),
      host.check('check_vip_conflict', ['--config', red], asRoot),
    ])
    expect(running.stdout).toContain('OK - VI_11 MASTER')
    expect(unused.stdout).toContain(`keepalived runs with /etc/keepalived/keepalived.conf, not with ${copy}`)
    expect(conflict).toMatchObject({ exitCode: 3, stdout: expect.stringContaining('ip netns exec red') })

    await host.shell('kill $(cat /run/keepalived/red/keepalived.pid)')
    await until('its end', async () => (await host.run(['pgrep', '-f', red])).exitCode === 1 || undefined)
    const { stdout } = await check(red)
    expect(stdout).toContain(`CRITICAL - keepalived is not running with ${red}`)
    expect(stdout).toContain(`keepalived -f ${red} -s red`)
  })

  test('two containers have the same path inside', async () => {
    await using host = await makeDirector()
    for (const number of [10, 11]) {
      write(host, `/run/${number}/keepalived.conf`, configOf(number, ''))
      await host.shell(`unshare -m -p -f --mount-proc sh -ec 'mount --bind /run/${number} /etc/keepalived
mount -t tmpfs run /run; exec keepalived -nl' >/dev/null 2>/run/${number}/output &`)
    }
    for (const number of [10, 11]) await waitForLine(host, `/run/${number}/output`, 'Entering MASTER')
    const check = (file: string) => host.check('check_lvs_director', ['--config', file], asRoot)
    const [inside, second] = await Promise.all([
      check('/etc/keepalived/keepalived.conf'),
      check('/run/11/keepalived.conf'),
    ])
    expect(inside.stdout).toMatch(/^LVS DIRECTOR UNKNOWN - several keepaliveds run, with \S+ and \S+$/m)
    expect(second.stdout).toContain('OK - VI_11 MASTER')
  })
})
