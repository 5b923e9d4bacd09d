/** Each reader of a kernel file or of a table of ipvsadm gets the largest values that the format of its writer allows. */
import { expect, test } from 'vitest'
import { readCounters } from '../../../lib/checks/lvs-realserver/path/gather/counters.ts'
import { readOpenFiles } from '../../../lib/checks/lvs-realserver/path/gather/open-files.ts'
import { countSockets, readGroupUse } from '../../../lib/cluster/agent/resources/measure.ts'
import { parseLimitSettings } from '../../../lib/cluster/agent/settings/parse/limits.ts'
import { parseQueues } from '../../../lib/host/firewall/queues.ts'
import { parseTemplates } from '../../../lib/host/ipvs/parse/connections.ts'
import { parseServiceCounters } from '../../../lib/host/ipvs/parse/counters.ts'
import { parseDaemons, parseThresholds, parseTimeouts } from '../../../lib/host/ipvs/parse/limits.ts'
import { parseTable } from '../../../lib/host/ipvs/parse/parse-table.ts'
import { findSyncDaemons } from '../../../lib/host/ipvs/parse/sync-sockets.ts'
import {
  readConnections,
  readLiveStatistics,
  readProcTable,
  readStatistics,
} from '../../../lib/host/ipvs/probe/table.ts'
import { parseCounters6 } from '../../../lib/host/network/parse/counters.ts'
import {
  parseAnswered,
  parseProcSockets,
  parseSctpEndpoints,
  parseVrrpSockets,
} from '../../../lib/host/network/parse/parse-sockets.ts'
import { readDevices } from '../../../lib/host/network/probe/devices.ts'
import { readLink } from '../../../lib/host/network/probe/link.ts'
import { readLocalAddresses } from '../../../lib/host/network/probe/local-addresses.ts'
import { readRoutesFor } from '../../../lib/host/network/probe/routes.ts'
import { readSysctl } from '../../../lib/host/network/probe/sysctl.ts'
import { formats, type OutputFormat } from '../../../lib/host/probes/formats.ts'
import { failure, type Outcome, success } from '../../../lib/host/probes/outcome.ts'
import type { Probes } from '../../../lib/host/probes/probes.ts'
import { readKernelFile } from '../../../lib/host/probes/sources.ts'
import { countProcessors, parseLoadAverages } from '../../../lib/host/system/parse/load.ts'
import { parseMounts } from '../../../lib/host/system/parse/mounts.ts'
import { readProcess, readProcessStatus, readUptime } from '../../../lib/host/system/probe/processes.ts'
import { formatMetric } from '../../../lib/plugin/result/metric.ts'
import { probesThatAnswer } from '../../support/probes.ts'

const [int, uint, ulong] = [2 ** 31 - 1, 2 ** 32 - 1, 2n ** 64n - 1n]
/** What remains of `ulong` in a double. */
const huge: number = 2 ** 64

/** The printf of C. A number without an argument gets its widest value: the largest one, or the smallest one with a sign. */
function printf(format: string, ...values: (string | number | bigint | undefined)[]): string {
  return format.replace(/%(-?)(0?)(\d*)([lL]*)([sduxX])/g, (_, left, zero, width, long, type) => {
    const bits: number = long ? 64 : 32
    const value = values.shift() ?? (type === 'd' ? 1n << BigInt(bits - 1) : ulong)
    const cut = type === 'd' ? BigInt.asIntN : BigInt.asUintN
    const text: string =
      type === 's' ? `${value}` : cut(bits, BigInt(value)).toString(/x/i.test(type) ? 16 : 10)
    const cased: string = type === 'X' ? text.toUpperCase() : text
    return left ? cased.padEnd(Number(width)) : cased.padStart(Number(width), zero || ' ')
  })
}

function unwrap<T>(outcome: Outcome<T>): T {
  if (!outcome.ok) throw new Error(outcome.text)
  return outcome.value
}

type Read = (probes: Probes, path: string) => unknown

/** Checks the format as the readers do, and then parses the text. */
function parsed(parse: (text: string) => unknown, format?: OutputFormat): Read {
  return async (probes, path) =>
    parse(unwrap(await readKernelFile(path, 1_000_000, format ?? { subject: '', line: /./ }, probes)))
}

const _ = undefined
const address6 = '2001:0db8:ffff:ffff:ffff:ffff:ffff:ffff'
const short6 = '2001:db8:ffff:ffff:ffff:ffff:ffff:ffff'
const digits6 = address6.replaceAll(':', '')
const device = 'bond0.4094-long'
const version = printf('IP Virtual Server version 1.2.1 (size=%d)\n', 2 ** 27)
const allHuge = { connections: huge, packetsIn: huge, packetsOut: huge, bytesIn: huge, bytesOut: huge }
const totals = '%8LX %8LX %8LX %16LX %16LX\n'
const titles = (first: string, second: string) =>
  `${first}   Total Incoming Outgoing         Incoming         Outgoing\n${second}   Conns  Packets  Packets            Bytes            Bytes\n`
const connections = 'Pro FromIP   FPrt ToIP     TPrt DestIP   DPrt State       Origin Expires\n'
const connection = '%-3s %s %04X %s %04X %s %04X %-11s %-6s %7lu\n'
const sockets =
  '  sl  local_address rem_address   st tx_queue rx_queue tr tm->when retrnsmt   uid  timeout inode\n'
const socket = '%4d: %s:%04X %s:%04X %02X %08X:%08X %02X:%08lX %08X %5u %8d %lu %d %016lx %u\n'
const limits = `Limit                     Soft Limit           Hard Limit           Units     \n${['Max open files', 'Max realtime priority'].map(name => printf('%-25s %-20lu %-20lu %-10s\n', name, _, _, 'files')).join('')}`
const largeNumbers = printf(' %llu %llu %llu %llu %llu\n')
const cgroup = '/sys/fs/cgroup/system.slice/a.service'

/** The source, its text, the reader and the result. A comment names the function that prints the text. */
const cases: [path: string, text: string, read: Read, expected: unknown][] = [
  // ip_vs_stats_show
  ...[2 ** 28 - 1, 2 ** 28, 2 ** 32, 2 ** 53 + 2, ulong].map((value): (typeof cases)[number] => [
    '/proc/net/ip_vs_stats',
    `${titles('', '')}${printf(totals, value)}\n`,
    async probes => unwrap(await readStatistics(undefined, probes)),
    { ...allHuge, connections: Number(value) },
  ]),
  // ip_vs_stats_percpu_show
  [
    '/proc/net/ip_vs_stats_percpu',
    `${titles('    ', 'CPU ')}${printf(`%3X ${totals}%3X ${totals}  ~ ${totals}`, 0, 1, 0, 0, 0, 0, 8_191)}\n`,
    async probes => unwrap(await readLiveStatistics(undefined, probes)),
    allHuge,
  ],
  // ip_vs_info_seq_show
  [
    '/proc/net/ip_vs',
    `${version}Prot LocalAddress:Port Scheduler Flags\n  -> RemoteAddress:Port Forward Weight ActiveConn InActConn\n${printf('FWM  %08X lblcr ops persistent %d %08X\n  -> [%s]:%04X      %-7s %-6d %-10d %-10d\n', _, uint, _, address6, 65_535, 'Tunnel', int, int)}`,
    async probes => {
      const found = unwrap(await readProcTable(undefined, probes))
      return found === 'no-module' ? found : [...found.table.services.values()]
    },
    [
      {
        service: { mark: uint },
        persistence: { timeout: uint },
        servers: [{ address: short6, port: 65_535, weight: int, active: int, inactive: 0 }],
      },
    ],
  ],
  // ip_vs_conn_sync_seq_show. Older kernels divide a negative difference of jiffies as an unsigned one.
  [
    '/proc/net/ip_vs_conn_sync',
    `${connections}${[uint, ulong / 1_000n].map(left => printf(connection, 'TCP', address6, 65_535, address6, 80, 'FFFFFFFF', 80, 'ESTABLISHED', 'LOCAL', left)).join('')}`,
    async probes => unwrap(await readConnections(undefined, probes)).map(({ left }) => left),
    [uint, 0],
  ],
  [
    '/proc/net/ip_vs_conn_sync',
    `${connections}${printf(connection, 'IP', address6, 0, address6, 0, address6, 0, 'ASSURED', 'SYNC', ulong / 250n)}`,
    parsed(parseTemplates, formats.connections),
    [{ server: address6, left: 0 }],
  ],
  // snmp_seq_show, netstat_seq_show, snmp6_seq_show, ct_cpu_seq_show
  ...[
    [
      'snmp',
      printf('Ip: Forwarding OutNoRoutes\nIp: %d %llu\nTcp: MaxConn CurrEstab\nTcp: %ld %lu\n'),
      'CurrEstab',
      huge,
    ] as const,
    [
      'netstat',
      printf('TcpExt: ListenDrops IPReversePathFilter\nTcpExt: %lu %lu\n'),
      'IPReversePathFilter',
      huge,
    ] as const,
    [
      'snmp6',
      printf('%-32s\t%llu\n%-32s\t%lu\n', 'Ip6OutNoRoutes', _, 'Icmp6OutNeighborAdvertisements'),
      'Ip6OutNoRoutes',
      huge,
    ] as const,
    [
      'stat/nf_conntrack',
      `entries  insert_failed drop early_drop\n${printf('%08x  %08x %08x %08x\n').repeat(8_192)}`,
      'drop',
      8_192 * uint,
    ] as const,
  ].map(([file, text, name, value]): (typeof cases)[number] => [
    `/proc/net/${file}`,
    text,
    async probes => (await readCounters(probes, [name])).get(name),
    value,
  ]),
  // xfrm_statistics_seq_show
  [
    '/proc/net/xfrm_stat',
    printf('%-24s\t%lu\n', 'XfrmInStateProtoError'),
    parsed(text => [...parseCounters6(text).values()], formats.ipsecDrops),
    [huge],
  ],
  // dev_seq_printf_stats. Older kernels print no blank after the colon.
  [
    '/proc/net/dev',
    `Inter-|   Receive\n face |bytes    packets\n${printf('%6s: %7llu %7llu %4llu\n%6s:%8llu %7llu %4llu\n', device, _, _, _, 'lo', _, 7)}`,
    async probes => [...unwrap(await readDevices('/proc/net', probes))],
    [
      [device, huge],
      ['lo', 7],
    ],
  ],
  // fib_route_seq_show
  [
    '/proc/net/route',
    `Iface\tDestination\tGateway \tFlags\n${printf('%s\t%08X\t%08X\t%04X\t%d\t%u\t%d\t%08X\t%d\t%u\t%u\n', device, 0, _, 3, 0, _, uint, 0)}`,
    probes => readRoutesFor([], probes),
    [{ network: '0.0.0.0/0', device }],
  ],
  // ipv6_route_native_seq_show
  [
    '/proc/net/ipv6_route',
    printf(
      '%s %02x %s %02x %s %08x %08x %08x %08x %8s\n',
      digits6,
      128,
      digits6,
      128,
      digits6,
      _,
      _,
      _,
      3,
      device,
    ),
    probes => readRoutesFor(['::'], probes),
    [{ network: `${short6}/128`, device }],
  ],
  // fib_trie_seq_show
  [
    '/proc/net/fib_trie',
    printf(
      'Id %d:\n  +-- 0.0.0.0/0 %u %u %u\n     |-- 10.0.0.0\n        /8 scope=252 UNICAST tos=252\nLocal:\n  |-- 198.51.100.254\n     /32 host LOCAL\n',
    ),
    async probes => unwrap(await readLocalAddresses('/proc/net', probes)),
    ['198.51.100.254'],
  ],
  // fib_triestat_seq_show
  [
    '/proc/net/fib_triestat',
    printf(
      'Basic info: size of leaf: 48 bytes\nId %d:\n\tLeaves:         %u\nNull ptrs: %u\n\nCounters:\n---------\ngets = %u\n',
    ),
    parsed(() => 'accepted', formats.routingTables),
    'accepted',
  ],
  // if6_seq_show
  [
    '/proc/net/if_inet6',
    printf('%s %02x %02x %02x %02x %8s\n', digits6, int, 128, 0xf0, _, device),
    async probes => unwrap(await readLocalAddresses('/proc/net', probes)),
    [short6],
  ],
  // get_tcp4_sock, get_tcp6_sock, udp4_format_sock, raw_sock_seq_show
  [
    '/proc/net/tcp',
    sockets + printf(socket, int, 'FE6433C6', 65_535, '00000000', 0, 10),
    parsed(text => parseProcSockets(text, 'TCP'), formats.sockets),
    [{ address: '198.51.100.254', port: 65_535, waiting: uint }],
  ],
  [
    '/proc/net/tcp6',
    sockets + printf(socket, int, 'F'.repeat(32), 65_535, 'F'.repeat(32), 65_535, 1),
    parsed(parseAnswered, formats.sockets),
    [{ port: 65_535, peerPort: 65_535 }],
  ],
  [
    '/proc/net/udp',
    sockets + printf(socket, 65_535, '510000E0', 8848, '00000000', 0, 7, _, _, 0, _, _, 0),
    parsed(text => findSyncDaemons(text, '224.0.0.81', 8848), formats.sockets),
    ['backup'],
  ],
  [
    '/proc/net/raw',
    sockets + printf(socket, 255, 'FE6433C6', 112, '00000000', 0, 7),
    parsed(parseVrrpSockets, formats.sockets),
    ['198.51.100.254'],
  ],
  // sctp_eps_seq_show
  [
    '/proc/net/sctp/eps',
    ` ENDPT     SOCK   STY SST HBKT LPORT   UID INODE LADDRS\n${printf('%016lx %016lx %-3d %-3d %-4d %-5d %5u %5lu %s \n', _, _, 2, 10, 65_535, 65_535, _, _, address6)}`,
    parsed(parseSctpEndpoints),
    [{ address: short6, port: 65_535 }],
  ],
  // sockstat_seq_show
  [
    '/proc/net/sockstat',
    printf(
      'sockets: used %d\nTCP: inuse %d orphan %d tw %d alloc %d mem %ld\nFRAG: inuse %u memory %lu\n',
      _,
      int,
      _,
      int,
    ),
    countSockets,
    { open: int, closed: int },
  ],
  // seq_show in nfnetlink_queue.c. Older kernels print the port id with a sign.
  [
    '/proc/net/netfilter/nfnetlink_queue',
    printf('%5u %6u %5u\n%5d %6d %5d\n', 65_535, _, _, 7),
    parsed(text => [...parseQueues(text)]),
    [65_535, 7],
  ],
  // do_task_stat
  [
    '/proc/4194304/stat',
    printf(
      `%d (%s) S %d${' %d'.repeat(4)} %u${' %lu'.repeat(6)}${' %ld'.repeat(6)} %llu %lu\n`,
      2 ** 22,
      ') S 1 (\n) R 2 (',
      2 ** 22,
    ),
    async probes => unwrap(await readProcess(2 ** 22, probes)),
    { pid: 2 ** 22, parent: 2 ** 22, state: 'S', started: huge / 100 },
  ],
  // task_state
  [
    '/proc/1/status',
    `${printf('Uid:\t%u\t%u\t%u\t%u\n')}Groups:\t${printf('%u ').repeat(65_536)}\nNSpid:${'\t4194304'.repeat(33)}\n`,
    probes => readProcessStatus(1, probes),
    { user: uint, groups: { length: 65_536 }, depth: 33 },
  ],
  // proc_pid_limits
  ['/proc/1/limits', limits, probes => readOpenFiles(1, probes), { most: huge }],
  ['/proc/1/limits', limits, parsed(parseLimitSettings), [{ value: `${ulong}` }, { value: `${ulong}` }]],
  // show_mountinfo
  [
    '/proc/1/mountinfo',
    printf('%d %d %u:%u / /var rw shared:%d - ext4 /dev/sda rw\n', int, int, 4_095, 2 ** 20 - 1, int),
    parsed(parseMounts, formats.mounts),
    [{ place: '/var', device: '4095:1048575' }],
  ],
  // uptime_proc_show, loadavg_proc_show
  ['/proc/uptime', printf('%lu.00 %lu.99\n'), async probes => unwrap(await readUptime(probes)), huge],
  ['/proc/loadavg', printf('%lu.00 %lu.00 %lu.00 %u/%d %d\n'), parsed(parseLoadAverages), [huge, huge, huge]],
  ['/sys/devices/system/cpu/online', '0-4095,4097-8191\n', parsed(countProcessors), 8_191],
  // proc_dointvec, proc_doulongvec_minmax
  ...['%d', '%u', '%lu'].map((format): (typeof cases)[number] => [
    '/proc/sys/net/setting',
    printf(`${format}\n`),
    async probes => unwrap(await readSysctl(['net', 'setting'], probes)),
    Number(printf(format)),
  ]),
  // netstat_show and speed_show in net-sysfs.c
  [
    '/sys/class/net/eth0/statistics/tx_bytes',
    printf('%llu\n'),
    probes => readLink('eth0', 'statistics/tx_bytes', probes),
    `${ulong}`,
  ],
  ['/sys/class/net/eth0/speed', '-1\n', probes => readLink('eth0', 'speed', probes), '-1'],
  // pids_current_read, memory_events_show, memory_max_show
  [
    `${cgroup}/pids.current`,
    printf('%lld\n', 2 ** 22),
    probes => readGroupUse(1, probes),
    { tasks: { used: 2 ** 22 } },
  ],
  [
    `${cgroup}/memory.events`,
    printf('max %lu\noom_kill %lu\n'),
    probes => readGroupUse(1, probes),
    { kills: huge },
  ],
  [
    `${cgroup}/memory.max`,
    '9223372036854771712\n',
    probes => readGroupUse(1, probes),
    { memoryLimit: undefined },
  ],

  // print_service_entry, list_timeout and list_daemon in ipvsadm.c
  [
    'ipvsadm -Ln',
    `${version}Prot LocalAddress:Port Scheduler Flags\n  -> RemoteAddress:Port           Forward Weight ActiveConn InActConn\n${printf('FWM  %d IPv6 lblcr persistent %u\n  -> %-28s %-7s %-6d %-10u %-10u\n', uint, _, `[${short6}]:65535`, 'Tunnel', int, int)}`,
    parsed(text => [...(parseTable(text).table?.services.values() ?? [])]),
    [
      {
        service: { mark: uint },
        persistence: { timeout: uint },
        servers: [{ weight: int, active: int, inactive: 0 }],
      },
    ],
  ],
  [
    'ipvsadm -Ln --stats --exact',
    `${version}Prot LocalAddress:Port               Conns   InPkts  OutPkts  InBytes OutBytes\n  -> RemoteAddress:Port\n${[printf('FWM  %d IPv6', uint), `SCTP [${short6}]:65535`, `  -> [${short6}]:65535`].map(name => printf('%-33s', name) + largeNumbers).join('')}`,
    parsed(text =>
      [...(parseServiceCounters(text) ?? [])].map(([key, { traffic, servers }]) => [
        key,
        traffic,
        ...servers.values(),
      ]),
    ),
    [
      [`FWM ${uint} IPv6`, allHuge],
      [`SCTP [${short6}]:65535`, allHuge, allHuge],
    ],
  ],
  [
    'ipvsadm -Ln --thresholds',
    `${version}Prot LocalAddress:Port            Uthreshold Lthreshold ActiveConn InActConn \n  -> RemoteAddress:Port\n${printf('FWM  %d IPv6 rr\n  -> %-28s %-10u %-10u %-10u %-10u\n', uint, `[${short6}]:65535`)}`,
    parsed(
      text => parseThresholds(text).get(`FWM ${uint} IPv6`)?.get(`[${short6}]:65535`),
      formats.thresholds,
    ),
    { upper: uint, lower: uint },
  ],
  [
    'ipvsadm -L --timeout',
    printf('Timeout (tcp tcpfin udp): %d %d %d\n', int, int, int),
    parsed(parseTimeouts, formats.timeouts),
    { tcp: int, tcpfin: int, udp: int },
  ],
  [
    'ipvsadm -L --daemon',
    `master sync daemon (mcast=${device}, syncid=255, maxlen=65535, group=${short6}, port=65535, ttl=255)\n`,
    parsed(parseDaemons, formats.syncDaemons),
    [{ interface: device, id: 255, maxlen: 65_535, group: short6, port: 65_535, ttl: 255 }],
  ],
]

/** Some readers need these before they read the file of a case. */
const otherFiles: Readonly<Record<string, string>> = {
  '/proc/net/fib_trie': 'Local:\n',
  '/proc/1/cgroup': '0::/system.slice/a.service\n',
  [`${cgroup}/pids.max`]: '4194304\n',
}

test.each(cases)('%s (%#)', async (path, text, read, expected) => {
  const gaps: unknown[] = []
  const readFile = async (asked: string, limit: number): Promise<Outcome<Buffer>> => {
    const content: string | undefined = asked === path ? text : otherFiles[asked]
    if (content === undefined) return failure('missing', asked)
    return content.length > limit ? failure('malformed', 'too long') : success(Buffer.from(content))
  }
  const probes: Probes = {
    ...probesThatAnswer(failure('missing', 'not asked')),
    readFile,
    readFileStart: readFile,
    listDirectory: async () => success([]),
    noteGap: gap => gaps.push(gap),
  }
  expect({ result: await read(probes, path), gaps }).toMatchObject({ result: expected, gaps: [] })
})

test.each([
  [2 ** 32, '4294967296'],
  [2 ** 53 + 2, '9007199254740994'],
  [huge, '18446744073709551616'],
  // The sum of many virtual servers.
  [2 ** 100, '1267650600228229401496703205376'],
])('performance data has all digits of the counter %d', (value, digits) => {
  expect(formatMetric({ label: 'conns', value, unit: 'c' })).toBe(`conns=${digits}c`)
})
