import { expect, test } from 'vitest'
import type { factSources } from '../../../lib/checks/runtime/permissions.ts'
import { registry } from '../../../lib/cluster/registry.ts'
import type { openSources } from '../../../scripts/generate/open-sources.ts'
import { type HostName, hosts, makeLan, vips } from '../../support/lan.ts'
import { need } from '../../support/need.ts'
import { allOptions, type Expected, expectVerdict, sceneNeeds } from '../../support/scene.ts'
import { ask, type Verdict } from '../../support/verdict.ts'
import { startPair } from '../../support/vrrp.ts'

type Sources = typeof factSources
/** The sources that every user may read, according to docs/reference/permissions.md. */
type OpenSource =
  | keyof typeof openSources
  | {
      [Id in keyof Sources]: Sources[Id] extends { restricted: true } ? never : Id
    }[keyof Sources]

const site = 'echo OK > /run/index.html; busybox httpd -p 80 -h /run'
const keepalivedFile = '/etc/keepalived/keepalived.conf'

/** Commands that read these sources on a director. */
const readings: Readonly<Record<OpenSource, readonly string[]>> = {
  'keepalived.conf': [`cat ${keepalivedFile}`],
  ping: ['ping -n -c 1 -w 5 127.0.0.1', 'ping -n -c 1 -w 5 ::1'],
  connections: ['busybox wget -q -O - http://127.0.0.1/'],
  'keepalived -t': [`keepalived -t -f ${keepalivedFile}`],
  'ip_vs table': ['cat /proc/net/ip_vs'],
  'ip_vs connections': ['cat /proc/net/ip_vs_conn_sync'],
  routes: ['cat /proc/net/route /proc/net/ipv6_route /proc/net/fib_triestat'],
  processes: [
    'cat /run/keepalived.pid /run/vrrp.pid /proc/uptime',
    'for each in $(cat /run/keepalived.pid /run/vrrp.pid); do cd /proc/$each; cat stat status cmdline net/dev; done',
  ],
  'raw sockets': ['cat /proc/net/raw /proc/net/raw6'],
  'udp sockets': ['cat /proc/net/udp /proc/net/udp6'],
  'systemctl show': ['systemctl show keepalived.service'],
  'journald settings': ['cat /etc/systemd/journald.conf /proc/cmdline'],
  accounts: ['cat /etc/passwd /etc/group', 'getent passwd root', 'getent group root'],
  interfaces: ['cat /proc/self/net/dev'],
  'ip address': ['ip -j -d address show'],
  'ip fou': ['ip -j fou show 2>&1 | grep -E "^\\[|No such file"'],
  'ip route': ['-4', '-6'].flatMap(family => [
    `ip ${family} -j route show table local type local`,
    `ip ${family} -j route show default`,
  ]),
  'ip route get': Object.values(vips).map(vip => `ip -j route get ${vip}`),
  'link speed': ['tc -j qdisc show', 'ls /sys/class/net'],
  clients: ['ss -Hton state syn-recv', 'ip tcp_metrics show'],
  counters: ['cat /proc/net/snmp /proc/net/netstat /proc/net/snmp6', 'cat /proc/net/stat/nf_conntrack'],
  'filter signs': ['cat /proc/modules', 'ip -4 -j route show table all type local'],
  'ip neighbour': ['ip -j neigh show'],
  sysctls: [
    'cd /proc/sys/net/ipv4; cat ip_forward conf/*/arp_ignore conf/*/arp_announce conf/*/rp_filter',
    'cat /proc/sys/net/ipv6/conf/all/forwarding',
    'cat /proc/sys/net/netfilter/nf_conntrack_count /proc/sys/net/netfilter/nf_conntrack_max',
    'cat /proc/sys/net/ipv4/vs/expire_nodest_conn /proc/sys/net/ipv4/vs/backup_only',
  ],
  sockets: [
    'netstat -lntuW',
    'ss -Hlntu',
    'ss -Htn state established',
    'cat /proc/net/tcp /proc/net/udp /proc/net/tcp6 /proc/net/udp6',
    'cat /proc/net/sctp/eps',
  ],
  units: ['ss -Hlntp', 'systemctl show --all "*.service"', 'ls /etc'],
  proxy: ['cat /proc/1/cmdline /proc/1/cgroup'],
  'proxy test': ['haproxy -v', 'nginx -v'],
  load: ['cat /proc/loadavg /sys/devices/system/cpu/online'],
}

/** Missing for root too, if the kernel or the host lacks it. */
const mayBeAbsent = /ip_vs|\/vs\/|nf_conntrack|sctp|systemctl|\/proc\/modules/

/** A check that lacks a permission, and the command that its hint shows. */
interface Closed {
  readonly check: string
  readonly argv: readonly string[]
  readonly on: HostName
  /** Takes the permission away, as root. */
  readonly close: string
  readonly names?: readonly string[]
  readonly rule: string
  /** The command in the hint. */
  readonly grant: RegExp
  /** The result after this command. */
  readonly after: Expected
}

const noPing = `ping=$(command -v ping)
  cp $ping /run/ping
  mount --bind /run/ping $ping`
const noArping = `cp $(command -v arping) /run
  chmod 755 /run/arping`
const closedConfig = {
  argv: [],
  on: 'd1',
  close: `chmod 640 ${keepalivedFile}`,
  rule: 'config-unreadable',
  names: [keepalivedFile, 'nobody'],
  grant: /setfacl -m u:nobody:r,m::r .*/,
} as const
const closedPing = {
  on: 'm',
  close: noPing,
  rule: 'not-permitted',
  names: ['pings'],
  grant: /setcap \S+ \$\(.*?\)/,
} as const

/** permissions.system.test.ts has more of them. */
const closed: readonly Closed[] = [
  {
    ...closedConfig,
    check: 'check_keepalived_config',
    after: { state: 'OK' },
  },
  {
    ...closedConfig,
    check: 'check_ipvs_drift',
    // This file has no virtual servers: they need a kernel with IPVS, as in the lab.
    after: { state: 'UNKNOWN', rule: 'nothing-configured' },
  },
  {
    ...closedConfig,
    check: 'check_lvs_cluster',
    argv: ['--call', 'check_keepalived_config'],
    after: { state: 'OK' },
  },
  {
    ...closedConfig,
    check: 'check_lvs_failover',
    argv: [`${hosts.d1[4]}=${keepalivedFile}`, '--check-nrpe', '/bin/false'],
    rule: 'cluster-unreadable',
    // It then reads the file, but no agent answers.
    after: { state: 'UNKNOWN', rule: 'cannot-predict' },
  },
  { ...closedConfig, check: 'check_lvs_director', after: { state: 'OK', names: ['VI_1', 'MASTER'] } },
  {
    ...closedPing,
    check: 'check_lvs_director',
    argv: ['-H', hosts.d1[4], '-p', '80'],
    rule: 'cannot-ask',
    after: { state: 'OK', names: ['80'] },
  },
  {
    ...closedPing,
    check: 'check_lvs_realserver',
    argv: ['-H', hosts.d1[6], '-p', '80'],
    after: { state: 'OK', names: ['0 %', '80'] },
  },
  {
    check: 'check_vip_conflict',
    on: 'm',
    argv: [...allOptions, '--arping', '/run/arping'],
    close: noArping,
    rule: 'not-permitted',
    names: [vips[4], '/run/arping'],
    grant: /setcap \S+ [\w/]+/,
    after: { state: 'OK', names: ['d1'] },
  },
  {
    ...closedPing,
    check: 'check_vip_ping',
    argv: ['-H', vips[4], '-H', vips[6]],
    rule: 'not-permitted',
    after: { state: 'OK', names: ['2 targets'] },
  },
  {
    check: 'check_vip_service',
    on: 'm',
    argv: ['-H', vips[6], '--auth-file', '/run/secret'],
    close: 'echo user:password > /run/secret; chmod 400 /run/secret',
    rule: 'cannot-ask',
    names: ['/run/secret'],
    grant: /setfacl -m u:\w+:r,m::r [\w/]+/,
    after: { state: 'OK', names: ['200'] },
  },
]

/** The command in the first hint, for the user nobody: hints name the usual user of an agent. */
function commandIn({ problems, stdout }: Verdict, grant: RegExp): string {
  const command = grant.exec(problems[0]?.hint ?? '')?.[0]
  expect(command, stdout).toBeDefined()
  return `${command}`.replace('u:nagios:', 'u:nobody:')
}

need(
  ...sceneNeeds,
  'ping',
  'netstat',
  'setcap',
  'setfacl',
)('as nobody', () => {
  test.concurrent('the user nobody reads the same as root from all open sources', async () => {
    await using lan = await makeLan()
    const { d1 } = lan
    await startPair(lan)
    await d1.shell(site)
    const commands = Object.values(readings).flat()
    const absent: string[] = []
    for (const command of commands) {
      const [root, nobody] = await Promise.all([
        d1.run(['sh', '-ec', command]),
        d1.run(['sh', '-ec', command], { user: 'nobody' }),
      ])
      expect(nobody.stderr, command).toBe(root.stderr)
      expect(nobody.exitCode, command).toBe(root.exitCode)
      expect(nobody.stderr, command).not.toMatch(/denied|not permitted/i)
      expect(nobody.stdout === '', command).toBe(root.stdout === '')
      if (nobody.exitCode !== 0) absent.push(command)
    }
    expect(absent.filter(command => !mayBeAbsent.test(command))).toEqual([])
  })

  test('every check is tested', () => {
    expect([...new Set(closed.map(({ check }) => check))].sort()).toEqual(Object.keys(registry).sort())
  })

  test.concurrent.each(closed)(
    '$check $argv: a missing permission is UNKNOWN, and its hint grants it',
    async each => {
      await using lan = await makeLan()
      await startPair(lan)
      await lan.d1.shell(site)
      const host = lan[each.on]
      await host.shell(each.close)
      const seen = await ask(host, each.check, each.argv)
      expectVerdict(seen, { state: 'UNKNOWN', rule: each.rule, names: each.names, hint: each.grant })
      await host.shell(commandIn(seen, each.grant))
      expectVerdict(await ask(host, each.check, each.argv), each.after)
    },
  )
})
