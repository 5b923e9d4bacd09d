import type { Host } from '../../support/drift.ts'
import type { Scenarios } from '../../support/scenario.ts'
import { kernel, onHost, real, titles, vip, virtual, web, webUp, withTable } from './situations.ts'

/** A real server in /proc/net/ip_vs, by the last byte of its address. */
export const server = (host: string, active: number, weight = 1, inactive = 3) =>
  `  -> C00002${host}:0050      Route   ${weight}      ${active}          ${inactive}\n`
export const tableOf = (...servers: string[]) => `${titles}TCP  C000020A:0050 rr\n${servers.join('')}`
const idle: string = tableOf(server('0B', 0), server('0C', 0))
export const busy: string = tableOf(server('0B', 60), server('0C', 40))

const instance = (lines = '') =>
  `vrrp_instance VI_1 {\ninterface eth0\nvirtual_router_id 51\n${lines}\nvirtual_ipaddress {\n192.0.2.10\n}\n}\n`

/** @param device the interface that has the VIP */
function holding(device: string | undefined, config: string, table: string): Host {
  const links = [...new Set(['lo', 'eth0', device ?? 'lo'])].map(ifname => ({
    ifname,
    flags: ['UP'],
    addr_info: ifname === device ? [{ family: 'inet', local: '192.0.2.10', prefixlen: 32 }] : [],
  }))
  const address: string = device === undefined ? '192.0.2.2' : '192.0.2.10'
  const routes = `Main:\n  +-- 0.0.0.0/0 3 0 5\n     |-- ${address}\n        /32 host LOCAL\n`
  return {
    config,
    files: { '/proc/net/ip_vs': table, '/proc/net/fib_trie': routes },
    commands: { 'ip -j -d address show': { stdout: JSON.stringify(links) } },
  }
}

export const withProc = (config: string, table: string, ...argv: string[]) =>
  onHost({ config, files: { '/proc/net/ip_vs': table } }, ...argv)

const four: string = virtual('192.0.2.10 80', ...[11, 12, 13, 14].map(end => real(`192.0.2.${end} 80`)))
const up = ['--up-warning', '3:', '--up-critical', '2:']
const someClients = ['--connections-warning', '1:500']
const byMark: string = virtual('fwmark 5', real('192.0.2.11 80'))
const markTable = `${titles}FWM  00000005 rr\n  -> C000020B:0000      Route   1      0          0\n`
const tooFew = { state: 'WARNING', rules: ['connection-count'], names: ['no open connections'] } as const
const ports: number[] = Array.from({ length: 700 }, (_, at) => at + 1)

const totals = `   Total Incoming Outgoing         Incoming         Outgoing
   Conns  Packets  Packets            Bytes            Bytes
      10       70        0             2000                0

 Conns/s   Pkts/s   Pkts/s          Bytes/s          Bytes/s
       0        0        0                0                0
`
const counters = `IP Virtual Server version 1.2.1 (size=4096)
Prot LocalAddress:Port               Conns   InPkts  OutPkts  InBytes OutBytes
  -> RemoteAddress:Port
TCP  192.0.2.10:80                      14       91        0     5819        0
  -> 192.0.2.11:80                       9       56        0     3584        0
  -> 192.0.2.12:80                       5       35        0     2235        0
`
export const counting: Host = {
  config: web,
  files: { '/proc/net/ip_vs': busy, '/proc/net/ip_vs_stats': totals },
  commands: { 'ipvsadm -Sn': { stdout: webUp }, 'ipvsadm -Ln --stats --exact': { stdout: counters } },
}

/** The thresholds for the numbers of real servers and connections. */
export const load: Scenarios = {
  'three of four real servers are enough': {
    ...withProc(four, tableOf(...['0B', '0C', '0D'].map(host => server(host, 1))), ...up),
    state: 'OK',
  },
  'three of four real servers are enough, but not for -w': {
    ...withProc(four, tableOf(...['0B', '0C', '0D'].map(host => server(host, 1))), ...up, '-w', '100:'),
    state: 'WARNING',
    rules: ['real-server-missing'],
  },
  'one of four real servers is up': {
    ...withProc(four, tableOf(server('0B', 1)), ...up),
    state: 'CRITICAL',
    rules: ['servers-up'],
    names: ['1 of 4 real servers up, expected at least 2'],
  },
  'a drained real server does not count as up': {
    ...withProc(
      virtual('192.0.2.10 80', real('192.0.2.11 80'), real('192.0.2.12 80', 'weight 0')),
      tableOf(server('0B', 1), server('0C', 0, 0)),
      ...['--up-warning', '2:', '--server-connections-warning', '10'],
    ),
    state: 'WARNING',
    rules: ['servers-up'],
  },
  'an outage explains the number of real servers': {
    ...withProc(web, tableOf(), ...up),
    state: 'CRITICAL',
    rules: ['no-real-server'],
  },
  'a virtual server has as many connections as it may have': {
    ...withProc(web, busy, '--connections-warning', '100'),
    state: 'OK',
  },
  'a virtual server has too many connections': {
    ...withProc(web, busy, '--connections-warning', '50', '--connections-critical', '99'),
    state: 'CRITICAL',
    rules: ['connection-count'],
    names: [vip, '100 open connections, expected at most 99'],
  },
  'a real server has too many connections': {
    ...withProc(web, busy, '--server-connections-warning', '50'),
    state: 'WARNING',
    rules: ['connection-count'],
    names: ['192.0.2.11:80 has 60 open connections'],
  },
  'both real servers have too many connections': {
    ...withProc(web, busy, '--server-connections-warning', '30'),
    state: 'WARNING',
    rules: ['connection-count'],
    names: ['and 1 similar case'],
  },
  'a virtual server has too many UDP flows': {
    ...withProc(
      web.replace('protocol TCP', 'protocol UDP'),
      idle.replace('TCP', 'UDP'),
      ...['--connections-warning', '5'],
    ),
    state: 'WARNING',
    rules: ['connection-count'],
    names: ['6 flows'],
  },
  'the MASTER has no connections': {
    ...onHost(holding('eth0', instance() + web, idle), ...someClients),
    ...tooFew,
  },
  'the MASTER has no connections, with use_vmac': {
    ...onHost(holding('vrrp.51', instance('use_vmac') + web, idle), ...someClients),
    ...tooFew,
  },
  'the MASTER has no connections for a firewall mark': {
    ...onHost(holding('eth0', instance() + byMark, markTable), ...someClients),
    ...tooFew,
  },
  'a director without VRRP has no connections': {
    ...onHost(holding('lo', web, idle), ...someClients),
    ...tooFew,
  },
  'the standby has no connections': {
    ...onHost(
      holding(undefined, instance() + web, idle),
      ...someClients,
      '--server-connections-critical',
      '@0',
    ),
    state: 'OK',
  },
  'the standby has no connections for a firewall mark': {
    ...onHost(holding(undefined, instance() + byMark, markTable), ...someClients),
    state: 'OK',
  },
  'the standby has no connections, but the VIP as a real server': {
    ...onHost(holding('lo', instance() + web, idle), ...someClients),
    state: 'OK',
  },
  'the standby has too many connections': {
    ...onHost(holding(undefined, instance() + web, busy), '--connections-warning', '1:50'),
    state: 'WARNING',
    rules: ['connection-count'],
    names: ['expected at most 50'],
  },
  'a drained real server of the MASTER has no connections': {
    ...onHost(
      holding(
        'eth0',
        instance() + virtual('192.0.2.10 80', real('192.0.2.11 80'), real('192.0.2.12 80', 'weight 0')),
        tableOf(server('0B', 5), server('0C', 0, 0)),
      ),
      ...['--server-connections-warning', '1:'],
    ),
    state: 'OK',
  },
  'a lower limit for connections, but unknown addresses': {
    ...withProc(web, idle, ...someClients),
    state: 'UNKNOWN',
    rules: ['connections-unknown'],
  },
  'a lower limit for the connections of a saved table': {
    ...withTable(web, idle, ...someClients),
    state: 'UNKNOWN',
    rules: ['connections-unknown'],
  },
  'a threshold for connections, but a table without them': {
    ...withTable(web, webUp, '--connections-warning', '100'),
    state: 'UNKNOWN',
    rules: ['connections-unknown'],
    hints: ['ipvsadm -Ln'],
  },
  '--per-real-server and --counters': {
    ...onHost(counting, '--per-service', '--per-real-server', '--counters', '--ipvsadm'),
    state: 'OK',
  },
  'more perfdata than NRPE carries': {
    ...withTable(
      ports
        .map(port => virtual(`192.0.2.10 ${port}`, real(`192.0.2.11 ${port}`), real(`192.0.2.12 ${port}`)))
        .join(''),
      ports
        .map(port => kernel(`-t 192.0.2.10:${port} -s rr`, `192.0.2.11:${port}`, `192.0.2.12:${port}`))
        .join(''),
      '--per-real-server',
    ),
    state: 'OK',
    rules: ['perfdata-too-long'],
    names: ['NRPE'],
    hints: ['--virtual-server'],
  },
}
