import { readFileSync, writeFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { type Host, replaceFile } from '../../../support/hosts/host.ts'
import { namespaces } from '../../../support/hosts/namespaces.ts'
import { Network } from '../../../support/hosts/network.ts'
import { need } from '../../../support/need.ts'
import {
  allowKey,
  makeRootKey,
  prepareForSsh,
  sshNeeds,
  startSshd,
  trustHost,
} from '../../../support/sshd.ts'
import { byTier } from '../../../support/sweep.ts'
import { until } from '../../../support/until.ts'
import { holderOf, startKeepalived } from '../../../support/vrrp.ts'
import { breakConfig, haproxyCfg, keepalivedConf, siteOptions, webServer } from './files.ts'
import { listLeaks } from './markers.ts'
import {
  capture,
  type Emitted,
  generate,
  keepFiles,
  moreOnDirector,
  moreOnMonitor,
  onDirector,
  onMonitor,
  runAll,
  site,
} from './play.ts'

const config: string = keepalivedConf('lvs1', 255)
const siteFile: string = `cluster: shop
transport: ssh
ssh: { user: root }
directors: [{ name: lvs1, address: 192.0.2.2 }]
unreachable-hosts: [web1]
real-servers: { web1: [192.0.2.21, 192.0.2.22] }
${siteOptions}`

/** Writes the arguments of each program that a command starts into a file. */
const trace: string =
  'strace --seccomp-bpf -f -qq -A -e trace=execve -e signal=none -s 9999 -o /run/out/arguments'

/** This kernel has no IPVS. So check_ipvs_drift gets a table without real servers, and repeats each health check. */
const withTable: string = `unshare -m sh -c 'cp -r /proc/self/net/. /run/net 2>/dev/null
for pid in $$ $(pidof keepalived); do mount --bind /run/net /proc/$pid/net; done; exec "$@"' -`
const table: string = `IP Virtual Server version 1.2.1 (size=4096)
Prot LocalAddress:Port Scheduler Flags
  -> RemoteAddress:Port Forward Weight ActiveConn InActConn
${['50', '51', '52', '53', '54'].map(port => `TCP  C000020A:00${port} rr  \n`).join('')}`

async function startWebServer(host: Host): Promise<void> {
  writeFileSync(host.path('/run/web.conf'), webServer)
  await host.shell('mount -t tmpfs none /var/lib/nginx; nginx -e /dev/null -c /run/web.conf')
}

/** Runs the generated commands of the test requests as Nagios does, with its user. Returns their first lines. */
async function runGenerated(emitted: Emitted, phase: string, monitor: Host): Promise<string> {
  const objects: string = readFileSync(monitor.path('/run/out/nagios/lvs-shop.cfg'), 'utf8')
  const lines: string[] = [...objects.matchAll(/check_command +\S*vip[_-]service(\S*?)!(.*)/g)].map(
    ([, mode, words]) => `check_vip_service ${mode ? '--tcp -H' : '-I'} 192.0.2.10 ${words} -vvv`,
  )
  await runAll(
    emitted,
    phase,
    monitor,
    lines,
    `${trace} setpriv --reuid=nagios --regid=nagios --clear-groups`,
  )
  return lines.map(line => emitted.get(`${phase}, monitor: ${line}`)?.split('\n', 1)).join('\n')
}

need(
  ...sshNeeds,
  'keepalived',
  'haproxy',
  'nginx',
  'nagios4',
  'tcpdump',
  'strace',
  'setpriv',
)('a cluster with a marker in each place for a secret', () => {
  test('no output, argument, file or packet has one', { timeout: 900_000 }, async () => {
    await using network = new Network(namespaces, {
      monitor: '192.0.2.100',
      lvs1: '192.0.2.2',
      web1: { links: [{ addresses: ['192.0.2.21/24', '192.0.2.22/24'] }] },
    })
    const { monitor, lvs1, web1 } = await network.bootAll()
    await Promise.all([monitor, lvs1].map(prepareForSsh))
    await Promise.all([lvs1, web1].map(startWebServer))
    await allowKey(lvs1, 'root', await makeRootKey(monitor))
    await startSshd(lvs1)
    for (const name of ['192.0.2.2', 'lvs1']) await trustHost(monitor, lvs1, name)
    using _ = replaceFile(monitor, '/etc/resolv.conf', 'nameserver 192.0.2.21\n')
    const formats: string[] = byTier(['nagios'], ['nagios', 'icinga2', 'sudoers', 'prometheus', 'grafana'])
    await monitor.shell(
      `mkdir -p /etc/lvs-checks /run/out; cd /run/out; mkdir ${formats.join(' ')}; echo 192.0.2.2 lvs1 >>/etc/hosts`,
    )
    await lvs1.shell('mkdir /run/out /run/net')
    writeFileSync(monitor.path(site), siteFile, { mode: 0o600 })
    writeFileSync(monitor.path('/run/out/copy.conf'), config, { mode: 0o600 })
    writeFileSync(lvs1.path('/run/net/ip_vs'), table)
    writeFileSync(lvs1.path('/run/haproxy.cfg'), haproxyCfg, { mode: 0o600 })
    await lvs1.shell('haproxy -D -f /run/haproxy.cfg')
    const keepalived = await startKeepalived(lvs1, config, 0o600)
    await holderOf('192.0.2.10', lvs1)
    using packets = await capture(monitor)

    const emitted: Emitted = new Map()
    const play = async (phase: string): Promise<string> => {
      // The gate mostly runs the commands during the fault, because they show more then.
      const count: number = phase === 'healthy' ? 1 : Infinity
      const local: readonly string[] = byTier(onDirector.slice(0, count), [...onDirector, ...moreOnDirector])
      const remote: readonly string[] = byTier(onMonitor.slice(0, 1), [...onMonitor, ...moreOnMonitor])
      await runAll(emitted, phase, lvs1, local, withTable)
      await runAll(emitted, phase, monitor, remote, trace)
      const results: string = await runGenerated(emitted, phase, monitor)
      for (const host of [monitor, lvs1])
        await keepFiles(
          emitted,
          phase,
          host,
          '/run/out /etc/lvs-checks /var/cache/lvs-checks /var/tmp/lvs-checks*',
        )
      return results
    }
    await runAll(emitted, 'healthy', monitor, generate(formats, '/run/out/copy.conf'), trace)
    expect.soft((await play('healthy')).match(/^VIP SERVICE \w+/gm)).toEqual(Array(6).fill('VIP SERVICE OK'))

    await Promise.all([lvs1, web1].map(host => host.shell(': >/run/failing')))
    await keepalived.reload(breakConfig(config))
    const isDown = async () =>
      (await lvs1.shell('busybox wget -qO- 127.0.0.1:8080 2>&1 || :')).includes('503') || undefined
    await until('HAProxy to remove its server', isDown)
    expect.soft(await play('failing')).toMatch(/CRITICAL.*500/)
    packets.keep(emitted)

    expect.soft(listLeaks(emitted)).toEqual([])
    const drift: string | undefined = emitted.get(`failing, lvs1: ${onDirector[1]}`)
    for (const path of ['/HealthCheck', '/health/…', '/health', '/…'])
      expect.soft(drift).toContain(` ${path} answers 500`)
  })
})
