import { appendFileSync, readFileSync, writeFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { addBackends, backendLogs, findFailures, readLog, startBackends } from '../../support/backends.ts'
import type { Run } from '../../support/binary.ts'
import { makeCertificates } from '../../support/certificates.ts'
import { type Host, hideLoad } from '../../support/hosts/host.ts'
import { hosts, type Lan, makeLan, vips } from '../../support/lan.ts'
import { need } from '../../support/need.ts'
import { sceneNeeds } from '../../support/scene.ts'
import { allowKey, makeRootKey, prepareForSsh, sshNeeds, startSshd, trustHost } from '../../support/sshd.ts'
import { byTier } from '../../support/sweep.ts'
import { until } from '../../support/until.ts'
import { startKeepalived, untilBound, vrrpConfig } from '../../support/vrrp.ts'
import { startNrpe } from '../monitoring-systems/nrpe.ts'

const looks = byTier(20, 200)
/** 7306 is MariaDB too, and 9443 is nginx with TLS. */
const tcpPorts = [25, 3306, 5432, 6379, 7306, 9443]
const [vip, r1] = [vips[4], hosts.r1[4]]
const keepalivedConfig = (priority: number): string =>
  vrrpConfig({ state: priority === 255 ? 'MASTER' : 'BACKUP', priority, addresses: [vip] }).replace(
    'advert_int 0.2',
    'advert_int 1\n  down_timer_adverts 100',
  )

const forward = (port: number, to = port, more = ''): string =>
  `listen port${port}\n  bind :${port}\n  server r1 ${r1}:${to}\n${more}`
const late = (ms: number): string =>
  `  tcp-request inspect-delay ${ms}\n  tcp-request content accept if WAIT_END\n`
/** The defaults are those of Debian. */
const proxyConfig = `global
  log /dev/log local0
  nbthread 1
  maxconn 500
  daemon
defaults
  log global
  option tcplog
  option dontlognull
  timeout connect 5s
  timeout client 50s
  timeout server 50s
listen www
  mode http
  option httplog
  bind :80
  bind :443,:8443 ssl crt /run/server.pem
  server r1 ${r1}:80
${[25, 5432, 6379].map(port => forward(port, port, '  no option dontlognull\n')).join('')}
${forward(3306, 3306, late(1_200))}${forward(7306, 3306, late(200))}${forward(7022, 22)}${forward(7379, 6379)}${forward(9443, 443)}`

/** As users have written it for earlier versions. */
const site = `cluster: shop
transport: ssh
ssh: { user: root }
directors:
  - { name: d1, address: ${hosts.d1[4]}, config: /run/d1.conf }
  - { name: d2, address: ${hosts.d2[4]}, config: /run/d2.conf }
services:
  "${vip}:443": { check: https }
${tcpPorts.map(port => `  "${vip}:${port}": { check: tcp }\n`).join('')}`

/** The lines of a log that match none of the patterns. */
function findOthers(log: string, ...usual: readonly RegExp[]): string[] {
  return (log.match(/.+/g) ?? []).filter(line => !usual.some(each => each.test(line))).slice(0, 10)
}

// The tests share their hosts, and each continues where the one before has ended.
need(
  ...sceneNeeds,
  ...sshNeeds,
  'haproxy',
  'nginx',
  'nrpe',
  'backEnds',
)('probes do no harm to real servers', () => {
  let lan: Lan
  const certificates = makeCertificates()
  const starts = new Map<string, number>()
  /** The lines since all servers have started. */
  const newLog = (host: Host, file: string = backendLogs.syslog): string =>
    readLog(host, file).slice(starts.get(host.path(file)))
  const linesOf = (host: Host, program: string): string =>
    (newLog(host).match(new RegExp(`^.* ${program}\\S*\\[\\d+\\]: .*\n`, 'gm')) ?? []).join('')
  const onMonitor = (...words: string[]): Promise<Run> =>
    lan.m.run(['env', 'PATH=/usr/local/bin:/usr/bin', ...words], { seconds: 150 })
  const repeat = async (count: number, ...words: string[]): Promise<string[]> => {
    const script: string = fileURLToPath(new URL('look-often.ts', import.meta.url))
    const { stdout, stderr } = await onMonitor(process.execPath, script, `${count}`, ...words)
    expect(stdout.match(/.+/g) ?? [], stderr).toHaveLength(count)
    return stdout.match(/.+/g) ?? []
  }
  const askDatabase = (director: string): Promise<Run> =>
    lan.x.run(`mariadb --no-defaults -h ${director} -P 7306 -u app -px -Ne select(1)`.split(' '))

  beforeAll(async () => {
    lan = await makeLan()
    const { m, d1, d2, r1, x } = lan
    await Promise.all([r1, x].map(addBackends))
    await Promise.all([m, d1, d2, r1].map(prepareForSsh))
    const key: string = await makeRootKey(m)
    for (const name of ['d1', 'd2', 'm', 'x'] as const)
      appendFileSync(r1.path('/etc/hosts'), `${hosts[name][4]} ${name}\n`)
    const startDirector = async (name: 'd1' | 'd2', priority: number) => {
      const host: Host = lan[name]
      await Promise.all([allowKey(host, 'root', key), startSshd(host), hideLoad(host)])
      writeFileSync(host.path('/run/server.pem'), certificates.valid.key + certificates.valid.cert)
      writeFileSync(host.path('/run/haproxy.cfg'), proxyConfig)
      writeFileSync(m.path(`/run/${name}.conf`), keepalivedConfig(priority))
      await host.shell('nice -n -10 haproxy -f /run/haproxy.cfg >/dev/null')
      await trustHost(m, host, hosts[name][4])
      await startKeepalived(host, keepalivedConfig(priority))
      await untilBound(true, [vip], d1)
    }
    await Promise.all([
      startBackends(r1, certificates.valid).then(() => startSshd(r1)),
      startDirector('d1', 255).then(() => startDirector('d2', 100)),
    ])
    writeFileSync(m.path('/run/shop.yaml'), site)
    const logs = [d1.path(backendLogs.syslog), d2.path(backendLogs.syslog)]
    for (const path of [...logs, ...Object.values(backendLogs).map(file => r1.path(file))])
      starts.set(path, readFileSync(path, 'utf8').length)
  }, 120_000)
  afterAll(async () => {
    certificates.remove()
    await lan[Symbol.asyncDispose]()
  })

  test(`${looks} looks reach each service through both directors, and do not connect to sshd`, async () => {
    const lines: string[] = await repeat(looks, 'check_lvs_cluster', '--site', '/run/shop.yaml')
    expect(lines.filter(line => / (?:WARNING|CRITICAL) - /.test(line))).toEqual([])
    for (const director of [lan.d1, lan.d2]) {
      const count = (name: string): number => newLog(director).split(` ${name}/r1 `).length - 1
      for (const name of ['www', ...tcpPorts.map(port => `port${port}`)])
        await until(`${name} in the log of ${director.name}`, () => count(name) >= looks || undefined)
      expect(linesOf(director, 'sshd')).toBe('')
    }
  }, 400_000)

  test('the built program asks the agents, finds the services, and runs the calls of older files', async () => {
    const status: Run = await onMonitor('lvs-checks', 'status', '--site', '/run/shop.yaml', '-t', '90')
    expect(status.stdout).toMatch(
      /^shop is WARNING: .*d1 and d2 serve \S+:80, but no test request covers this port/,
    )
    expect(status.stdout).not.toContain('fault 2')
    for (const call of [
      `check_lvs_director -H ${hosts.d1[4]} -p 22`,
      `check_lvs_realserver -H ${r1} -n 0 -p 22,25,80,443,465,3306,5432,6379`,
      `check_vip_service --tcp ${vip}:7022`,
      `check_vip_service --tcp ${vip}:8443`,
      `check_vip_service --tcp ${vip}:7306 -e MariaDB`,
      `check_vip_service -H ${vip} -S --no-verify -C 14`,
    ])
      expect((await onMonitor(...call.split(' '))).stdout).toMatch(/^[A-Z ]+ OK - /)
    expect((await onMonitor('check_vip_service', '-H', vip, '-S')).stdout).toMatch(/does not trust/)
    const words = [hosts.d1[4], hosts.d2[4], '--ssh', '-o', '/run/new.yaml']
    const init: Run = await onMonitor('lvs-checks', 'init', ...words)
    const checks = {
      25: 'smtp',
      3306: 'mysql',
      5432: 'postgresql',
      6379: 'redis',
      7306: 'mysql',
      7379: 'redis',
    }
    for (const [port, check] of Object.entries(checks))
      expect(readLog(lan.m, '/run/new.yaml'), init.stdout).toContain(`:${port}": { check: ${check} }`)
  }, 200_000)

  test('the protocol handshakes work with and without a login, more often than MariaDB forgives', async () => {
    writeFileSync(lan.m.path('/run/app'), 'app:x\n')
    for (const [port, protocol, login] of [
      [25, 'smtp'],
      [5432, 'postgresql'],
      [5432, 'postgresql', '--auth-file=/run/app'],
      [6379, 'redis'],
      [7306, 'mysql'],
      [7306, 'mysql', '--auth-file=/run/app'],
    ]) {
      const call = `check_vip_service --tcp ${vip}:${port} --protocol ${protocol} -t 60 --connections 4 ${login ?? ''}`
      expect((await onMonitor(...call.trim().split(' '))).stdout).toMatch(/^VIP SERVICE OK - /)
    }
  }, 200_000)

  test('NRPE logs no error for a check that only connects', async () => {
    await using nrpe = await startNrpe({
      files: {},
      host: lan.r1,
      address: r1,
      port: 5666,
      allowed: hosts.m[4],
    })
    expect((await onMonitor('check_vip_service', '--tcp', `${r1}:5666`)).exitCode).toBe(0)
    await nrpe.call('_NRPE_CHECK', { inside: lan.m.enter })
    expect(nrpe.log()).not.toMatch(/error|could not/i)
  })

  test('the database still accepts the clients of both directors', async () => {
    for (const name of ['d1', 'd2'] as const)
      expect(await askDatabase(hosts[name][4])).toMatchObject({ stdout: '1\n', stderr: '' })
  })

  test('the logs have only the lines that the manual lists', () => {
    const { d1, d2, r1 } = lan
    const ofSshd = [
      /: probed from /,
      /: Connection closed by \S+ port \d+$/,
      /: Accepted /,
      / by user$/,
      / from user /,
    ]
    expect({
      haproxy: [d1, d2].flatMap(each => findOthers(linesOf(each, 'haproxy'), / -{2,4} \d/, / port7379 /)),
      sshd: [d1, d2, r1].flatMap(each => findOthers(linesOf(each, 'sshd'), ...ofSshd)),
      postfix: findOthers(
        linesOf(r1, 'postfix'),
        /: connect from /,
        /: disconnect from \S+ quit=1 commands=1$/,
      ),
      mariadb: findOthers(
        newLog(r1, backendLogs.mariadb),
        /Access denied for user ''@'\w+' \(using password: NO\)$/,
      ),
      postgresql: findOthers(newLog(r1, backendLogs.postgresql)),
      redis: findOthers(newLog(r1, backendLogs.redis)),
      nginx: findOthers(
        newLog(r1, backendLogs.nginx),
        /\[info\] .* closed (?:keepalive connection|connection while waiting for request)/,
      ),
    }).toEqual({ haproxy: [], sshd: [], postfix: [], mariadb: [], postgresql: [], redis: [], nginx: [] })
  })

  test('fail2ban counts the failures of a rude client, but none of ours', async () => {
    const { d1, d2, r1, x } = lan
    await x.shell(`for port in 22 25; do bash --norc -c "head -n 1 </dev/tcp/${hosts.r1[4]}/$port"; done
      ssh -o BatchMode=yes -o StrictHostKeyChecking=no -o UserKnownHostsFile=/dev/null stranger@${hosts.r1[4]} || true
      mariadb --no-defaults -h ${hosts.r1[4]} -u app -pwrong || true`)
    await until(
      'Postfix to log it',
      () => /lost connection after \w+ from \S*192.0.2.66/.exec(newLog(r1)) ?? undefined,
    )
    const syslog: string = [d1, d2, r1].map(each => linesOf(each, '(?:sshd|postfix)')).join('')
    const filters = [
      ...['normal', 'ddos', 'aggressive'].map(mode => `sshd[mode=${mode}]`),
      'postfix[mode=aggressive]',
    ]
    for (const filter of filters) expect(await findFailures(x, filter, syslog), filter).toEqual([hosts.x[4]])
    expect(await findFailures(x, 'mysqld-auth', newLog(r1, backendLogs.mariadb))).toEqual(['x'])
  }, 120_000)
})
