import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { afterAll, beforeAll, expect, test } from 'vitest'
import type { Run } from '../../support/binary.ts'
import { type Host, hideLoad } from '../../support/hosts/host.ts'
import { hosts, type Lan, makeLan, vips } from '../../support/lan.ts'
import { need } from '../../support/need.ts'
import { sceneNeeds } from '../../support/scene.ts'
import {
  allowKey,
  countMails,
  makeRootKey,
  prepareForSsh,
  sshNeeds,
  startSshd,
  trustHost,
} from '../../support/sshd.ts'
import { until } from '../../support/until.ts'
import { startKeepalived, untilBound, vrrpConfig } from '../../support/vrrp.ts'
import { verifyIcinga } from '../monitoring-systems/icinga.ts'
import { startNagios } from '../monitoring-systems/nagios.ts'
import { serve } from '../monitoring-systems/scene.ts'

const config = (priority: number): string =>
  `${vrrpConfig({ state: priority === 255 ? 'MASTER' : 'BACKUP', priority, addresses: [vips[4]] }).replace('advert_int 0.2', 'advert_int 1\n  down_timer_adverts 100')}
virtual_server ${vips[4]} 80 {
  lb_algo rr
  lb_kind DR
  protocol TCP
  real_server ${hosts.r1[4]} 80 {
    TCP_CHECK {
    }
  }
}
`
/** The kernel of this machine may lack IPVS. */
const table = `-A -t ${vips[4]}:80 -s rr\n-a -t ${vips[4]}:80 -r ${hosts.r1[4]}:80 -g -w 1\n`
const site = `cluster: shop
transport: ssh
ssh: { user: root }
contacts: { users: [on-call] }
directors:
  - { name: d1, address: ${hosts.d1[4]} }
  - { name: d2, address: ${hosts.d2[4]} }
real-servers: { r1: [${hosts.r1[4]}] }
options:
  check_ipvs_drift: { table: "/run/it's a table" }
  check_lvs_director: { no-ping: true, extra-opts: director@/run/plugins.ini }
`
const shop = '/etc/lvs-checks/shop.yaml'
const realServer = `check_lvs_realserver --vip ${vips[4]} -p 80 --firewall --state firewall-unreadable=ok`
const closePort =
  "nft 'add table inet wall; add chain inet wall input { type filter hook input priority 0; }; add rule inet wall input iifname eth0 tcp dport 80 reject with tcp reset'"

// The tests share their hosts, and each continues where the one before has ended.
need(
  ...sceneNeeds,
  ...sshNeeds,
  'pgrep',
  'nagios4',
  'icinga2',
)('ssh as the transport', () => {
  let lan: Lan
  const onMonitor = (words: readonly string[], user = 'root'): Promise<Run> =>
    lan.m.run(['runuser', '-u', user, '--', 'env', 'PATH=/usr/local/bin:/usr/bin', ...words], { seconds: 60 })
  const status = (...words: string[]) => onMonitor(['lvs-checks', 'status', '--site', shop, '-v', ...words])
  const relay = (name: keyof typeof hosts, words: readonly string[] = [], user = 'root') =>
    onMonitor(['check_lvs_cluster', '--relay', '--site', shop, '--on', hosts[name][4], ...words], user)
  const as = (user: string): string[] => ['--ssh-option', `User=${user}`]
  /** Runs the command of a hint as root. */
  const follow = async (
    host: Host,
    { stdout }: Run,
    pattern: RegExp,
    change = (command: string) => command,
  ) => {
    const command: string = change(pattern.exec(stdout)?.[0] ?? expect.fail(stdout))
    const run: Run = await host.run(['sh', '-c', `PATH=$PATH:/usr/local/bin; ${command}`], { seconds: 80 })
    expect(run.exitCode, run.stdout + run.stderr).toBe(0)
    return run.stdout
  }

  beforeAll(async () => {
    lan = await makeLan()
    const { m, d1, d2, r1, x } = lan
    await Promise.all([m, d1, d2, r1, x].map(prepareForSsh))
    const key: string = await makeRootKey(m)
    await Promise.all(
      [d1, d2, r1, x].map(async host => {
        for (const user of ['root', 'admin', 'bob']) await allowKey(host, user, key)
        await host.shell(`usermod -aG sudo admin; echo 'admin ALL=(ALL) NOPASSWD: ALL' >/etc/sudoers.d/admin
          echo 'Permission denied (really): No such file' >/run/banner; chmod 600 /var/log/messages`)
        await startSshd(host, 'Banner /run/banner')
        await Promise.all([serve(host), hideLoad(host)])
      }),
    )
    for (const name of ['d1', 'd2', 'r1'] as const) await trustHost(m, lan[name], hosts[name][4])
    mkdirSync(m.path('/etc/lvs-checks'), { recursive: true })
    writeFileSync(m.path(shop), site)
    for (const [host, priority] of [
      [d1, 255],
      [d2, 100],
    ] as const) {
      writeFileSync(host.path("/run/it's a table"), table)
      writeFileSync(host.path('/run/plugins.ini'), '[director]\nstate=ip-vs-missing=ok\n')
      await startKeepalived(host, config(priority), 0o600)
      await untilBound(true, [vips[4]], d1)
    }
  }, 90_000)
  afterAll(() => lan[Symbol.asyncDispose]())

  test('a user with sudo gets full results without any setup, also of the firewall', async () => {
    await lan.r1.shell(closePort)
    const { stdout } = await status(...as('admin'))
    await lan.r1.shell('nft delete table inet wall')
    expect(stdout).toMatch(/r1.*the firewall blocks/)
    expect(stdout).not.toMatch(/UNKNOWN|not checked|permission/)
    expect([lan.d1, lan.d2, lan.r1].map(countMails)).toEqual([0, 0, 0])
  })

  test('hosts that only a jump host reaches are not called down', async () => {
    const wall = `add table inet wall; add chain inet wall input { type filter hook input priority 0; }
      add rule inet wall input ip saddr ${hosts.m[4]} icmp type echo-request drop
      add rule inet wall input ip saddr ${hosts.m[4]} tcp dport 22 drop`
    const onBoth = (rules: string) => Promise.all([lan.d2, lan.r1].map(host => host.shell(`nft '${rules}'`)))
    // A later test needs the host key of x to be unknown.
    const jump = `ProxyCommand=ssh -o StrictHostKeyChecking=no -o UserKnownHostsFile=/dev/null -q -W %h:%p ${hosts.x[4]}`
    await onBoth(wall)
    const { stdout, exitCode } = await status('--ssh-option', jump)
    await onBoth('delete table inet wall')
    for (const name of ['d2', 'r1'])
      expect(stdout).toContain(`${name} does not answer ping, but its agent answers, so it is up`)
    expect(stdout).not.toMatch(/down|cut off|CRITICAL|is running/)
    expect(exitCode, stdout).toBe(1)
  })

  test('with sudo: false, the agent keeps the rights of this user', async () => {
    writeFileSync(lan.m.path('/run/plain.yaml'), 'ssh: { user: admin, sudo: false }')
    const words = [
      '--relay',
      '--site',
      '/run/plain.yaml',
      '--on',
      hosts.d1[4],
      '--call',
      'check_keepalived_config',
    ]
    expect((await onMonitor(['check_lvs_cluster', ...words])).stdout).toContain(
      'as user admin: permission denied',
    )
  })

  test('a user without sudo causes no mail, and the hint grants files, log and firewall', async () => {
    const director = [
      ...as('bob'),
      '--call',
      'check_lvs_director --no-ping --firewall --state ip-vs-missing=ok',
    ]
    const before: Run = await relay('d1', director)
    expect(before).toMatchObject({
      exitCode: 3,
      stdout: expect.stringContaining('as user bob: permission denied'),
    })
    await follow(lan.d1, before, /lvs-checks permissions --ssh --user bob/, command => `${command} | sh`)
    const after: Run = await relay('d1', director)
    expect(after.stdout).toMatch(/^LVS DIRECTOR OK - /)
    expect(after.stdout).not.toMatch(/not checked|permission/)
    expect(countMails(lan.d1)).toBe(0)
  })

  test('a firewall that is not granted is not checked, and status shows the way out', async () => {
    await lan.r1.shell(closePort)
    const call = [...as('bob'), '--call', realServer]
    const before: Run = await relay('r1', call)
    expect(before.stdout).toMatch(/^LVS REALSERVER OK - (?!the firewall)/)
    expect(before.stdout).toMatch(/the firewall was not checked.*permissions --ssh --user bob/)
    const whole: Run = await status(...as('bob'))
    expect(whole.stdout).toMatch(/the firewall of (?:d2 and )?r1 was not checked/)
    await follow(lan.r1, whole, /lvs-checks permissions --ssh --user bob/, command => `${command} | sh`)
    expect(await relay('r1', call)).toMatchObject({
      exitCode: 2,
      stdout: expect.stringContaining('the firewall blocks'),
    })
    await lan.r1.shell('nft delete table inet wall')
    expect([lan.d2, lan.r1].map(countMails)).toEqual([0, 0])
  })

  test('a user whose sudo needs a password causes only one mail', async () => {
    await lan.d2.shell('usermod -aG sudo bob')
    for (let run = 0; run < 3; run++)
      await relay('d2', [...as('bob'), '--call', 'check_lvs_director --no-ping --firewall'])
    await until('the mail', () => (countMails(lan.d2) > 0 ? true : undefined))
    expect(countMails(lan.d2)).toBe(1)
  })

  test('an unknown host key, a changed one and a refused login have hints that help', async () => {
    const accept = (command: string) => command.replace('ssh ', 'ssh -o StrictHostKeyChecking=accept-new ')
    const unknown: Run = await relay('x')
    expect(unknown).toMatchObject({ exitCode: 3, stdout: expect.stringContaining('its host key is unknown') })
    await follow(lan.m, unknown, /ssh \S+ true/, accept)
    expect((await relay('x')).exitCode).toBe(0)
    await startSshd(lan.x, 'Banner /run/banner')
    const changed: Run = await relay('x')
    expect(changed.stdout).toContain('its host key has changed')
    await follow(lan.m, changed, /ssh-keygen .*/)
    await follow(lan.m, await relay('x'), /ssh \S+ true/, accept)
    expect((await relay('x', as('carol'))).stdout).toMatch(/the login is refused[\s\S]*ssh-copy-id carol@/)
  })

  test('a banner and a chatty profile change no result', async () => {
    await lan.x.shell(
      `printf '%s\\n' 'echo "conda: not found" >&2' 'echo "DISK OK - welcome"; printf ready' >~bob/.bashrc`,
    )
    const call = ['--call', 'check_lvs_realserver --method NAT -p 81', ...as('bob')]
    const direct: Run = await lan.x.check('check_lvs_realserver', ['--method', 'NAT', '-p', '81'])
    expect(direct.stdout).toMatch(/^LVS REALSERVER CRITICAL - .* \| /)
    expect(await relay('x', call)).toMatchObject({ exitCode: 2, stdout: direct.stdout })
    await lan.r1.shell('echo "echo hello; printf ready" >~admin/.bashrc')
    expect((await status(...as('admin'))).stdout).not.toContain('no results')
  })

  test('a missing package is named', async () => {
    await lan.x.shell('rm /usr/local/bin/check_lvs_cluster')
    expect((await relay('x', as('bob'))).stdout).toMatch(
      /UNKNOWN - .* cannot run check_lvs_cluster\nhint: Install the current package/,
    )
  })

  test('a host that hangs, before or after the login, is UNKNOWN and leaves no process here', async () => {
    await lan.x.shell("echo 'touch seen; sleep 60' >~bob/.bashrc")
    const late: Promise<Run> = relay('x', [...as('bob'), '-t', '5'])
    await until('the login', async () =>
      (await lan.x.run(['sh', '-c', 'test -e ~bob/seen'])).exitCode === 0 ? true : undefined,
    )
    await lan.x.shell('kill -STOP $(cat /run/sshd.pid)')
    for (const run of await Promise.all([late, relay('x', ['-t', '5'])]))
      expect(run).toMatchObject({ exitCode: 3, stdout: expect.stringContaining('no answer in time') })
    expect((await lan.m.run(['pidof', 'ssh'])).stdout).toBe('')
  })

  test('an ssh server that greets late gets a second try', async () => {
    const running: Promise<Run> = relay('x', as('carol'))
    const list = async () => (await lan.m.run(['pgrep', '-f', 'ConnectTimeout=1[5]'])).stdout || undefined
    await until('the second try', list, 40)
    await lan.x.shell('kill -CONT $(cat /run/sshd.pid)')
    expect((await running).stdout).toContain('the login is refused')
  })

  test('the monitoring system has no key until its hint runs ssh-setup', async () => {
    const before: Run = await relay('d1', [], 'nagios')
    expect(before.exitCode).toBe(3)
    const printed: string = await follow(
      lan.m,
      before,
      /lvs-checks ssh-setup .*/,
      command => `${command} --login admin 2>&1`,
    )
    expect(printed.match(/LVS PERMISSIONS OK/g), printed).toHaveLength(3)
    const { stdout, exitCode } = await onMonitor(['lvs-checks', 'status', '--site', shop, '-v'], 'nagios')
    expect(exitCode, stdout).toBe(0)
    expect(stdout).not.toContain('not checked')
    expect(await lan.d1.shell('cat ~root/.ssh/authorized_keys ~admin/.ssh/authorized_keys')).not.toContain(
      'restrict',
    )
    expect([lan.d1, lan.r1].map(countMails)).toEqual([0, 0])
  })

  test('the privileged helper of the first user has stayed', async () => {
    expect((await relay('r1', [...as('bob'), '--call', realServer])).stdout).toMatch(
      /^LVS REALSERVER OK(?![\s\S]*not checked)/,
    )
  })

  test('a key of the site file that is missing is named', async () => {
    writeFileSync(lan.m.path('/run/own.yaml'), 'ssh: { user: carol, key: /run/no-key }')
    const words = ['check_lvs_cluster', '--relay', '--site', '/run/own.yaml', '--on', hosts.d1[4]]
    expect((await onMonitor(words)).stdout).toContain("cannot read the key '/run/no-key'")
  })

  test.each([
    ['', 'only runs the agent'],
    ['touch open; check_lvs_director', "not 'touch'"],
    ['check_keepalived_config -f /etc/passwd', 'config=/etc/passwd'],
    ['check_lvs_cluster --agent --call "check_ipvs_drift --run-scripts"', "option 'run-scripts'"],
  ])('the restricted key refuses %j', async (command, reason) => {
    const folder = '/var/lib/lvs-checks-ssh'
    const { exitCode, stdout } = await onMonitor(
      [
        'ssh',
        '-T',
        '-i',
        `${folder}/key`,
        '-o',
        `UserKnownHostsFile=${folder}/${hosts.d1[4]}+lvs-checks`,
        `lvs-checks@${hosts.d1[4]}`,
        command,
      ],
      'nagios',
    )
    expect(stdout).toMatch(new RegExp(`^LVS SSH UNKNOWN - .*${reason}`))
    expect(exitCode).toBe(3)
  })

  test('ssh-setup records a changed host key, and keeps one line for its key', async () => {
    await startSshd(lan.r1)
    await trustHost(lan.m, lan.r1, hosts.r1[4])
    const changed: Run = await relay('r1')
    expect(changed.stdout).toContain('its host key has changed')
    await follow(lan.m, changed, /lvs-checks ssh-setup .*/)
    expect((await relay('r1')).exitCode).toBe(0)
    expect(await lan.r1.shell('cat ~lvs-checks/.ssh/authorized_keys')).toMatch(/^restrict,command=.*\n$/)
  })

  const again = ['ssh-setup', '--site', shop, '--run'] as const
  // ssh-setup only writes a file that is outdated.
  test.each([
    {
      host: 'm',
      folder: '/etc/lvs-checks',
      outdate: ':',
      words: ['init', hosts.d1[4], '--ssh', '-o', shop, '--replace'],
    },
    { host: 'm', folder: '/var/lib/lvs-checks-ssh', outdate: 'sed -i 1d *hosts*', words: again },
    {
      host: 'r1',
      folder: '~lvs-checks/.ssh',
      outdate: 'sed -i s/^restrict,// authorized_keys',
      words: again,
    },
  ] as const)(
    '$words.0 fails and keeps the old files if $folder is full',
    async ({ host, folder, outdate, words }) => {
      const listFiles = () => lan[host].shell(`cd ${folder}; sha256sum *`)
      await lan[host].shell(`cp -a ${folder} /run/kept; mount -t tmpfs -o size=256k none ${folder}
      cp -aT /run/kept ${folder}; rm -r /run/kept; cd ${folder}; ${outdate}; ! cat /dev/zero >.fill`)
      try {
        const before: string = await listFiles()
        const { exitCode, stdout, stderr } = await onMonitor(['lvs-checks', ...words])
        expect(exitCode, stdout + stderr).toBe(3)
        expect(stdout + stderr).toMatch(/cannot write|no space/i)
        expect(await listFiles()).toBe(before)
      } finally {
        await lan[host].shell(`umount ${folder}`)
      }
    },
  )

  test('ssh-setup does not trust the last known descriptions', async () => {
    const { stdout } = await onMonitor(['lvs-checks', 'ssh-setup', '--site', shop, '--login', 'carol'])
    expect(stdout).toContain('No director has reported its configuration')
    expect(stdout).not.toContain(hosts.r1[4])
  })

  const generate = async (format: string, prefix = ''): Promise<Record<string, string>> => {
    const folder = `/run/${format}`
    await lan.m.shell(
      `mkdir ${folder}; /usr/local/bin/lvs-checks objects ${format} --site ${shop} -o ${folder}`,
    )
    const names: string[] = readdirSync(lan.m.path(folder)).filter(name => name.startsWith('lvs-'))
    const files = Object.fromEntries(
      names.map(name => [prefix + name, readFileSync(lan.m.path(`${folder}/${name}`), 'utf8')]),
    )
    expect(files[`${prefix}lvs-shop.${format === 'nagios' ? 'cfg' : 'conf'}`]).not.toMatch(/nrpe|5666/i)
    return files
  }

  test('Nagios runs the generated services and host checks as its own user', async () => {
    const files = await generate('nagios')
    // The services of the whole cluster cost more than all others, and status has shown their result.
    files['lvs-shop.cfg'] =
      files['lvs-shop.cfg']?.replace(/^ +host_name +shop-cluster$/gm, '$&\n    active_checks_enabled 0') ?? ''
    await using nagios = await startNagios({
      files,
      host: lan.m,
      user: 'nagios',
    })
    expect(nagios.complaints).toEqual([])
    const list = () =>
      [...nagios.status().hosts, ...nagios.status().services].filter(({ host }) => host !== 'shop-cluster')
    await until(
      'all results',
      () => (list().every(({ hasBeenChecked }) => hasBeenChecked) ? true : undefined),
      80,
    )
    expect(
      list().flatMap(({ host, service, state, output }) =>
        state === 0 ? [] : `${host} ${service}: ${output}`,
      ),
    ).toEqual([])
    expect(nagios.find('r1', 'Agent').output).toContain('ssh reaches the agent')
    expect(nagios.find('d1', 'IPVS table')).toMatchObject({
      output: expect.stringMatching(/^IPVS DRIFT OK/),
      perfdata: expect.stringContaining('='),
    })
  })

  test('Icinga 2 accepts them', async () => {
    const { isGood, complaints, run } = await verifyIcinga({ files: await generate('icinga2', 'conf.d/') })
    expect({ isGood, complaints }, run.stdout).toEqual({ isGood: true, complaints: [] })
  })
})
