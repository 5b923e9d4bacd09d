import type { Host } from '../../support/drift.ts'
import type { Scenarios } from '../../support/scenario.ts'
import {
  first,
  kernel,
  onDirector,
  onHost,
  real,
  second,
  titles,
  vip,
  virtual,
  web,
  webUp,
} from './situations.ts'

const tunnel = (kind: string, ...lines: string[]) =>
  virtual('192.0.2.10 80', `lb_kind TUN type ${kind}`, real('192.0.2.11 80', ...lines), real('192.0.2.12 80'))
const table = (...servers: string[]) => kernel(`-t ${vip} -s rr`, ...servers)
const gre = '-i -w 1 --tun-type gre --tun-nocsum'
const gue = '-i -w 1 --tun-type gue --tun-port 6080 --tun-remcsum'

export const procOfWeb = `${titles}TCP  C000020A:0050 rr
  -> C000020B:0050      Route   1      2          3
  -> C000020C:0050      Route   1      2          3
`

const thresholds = (upper: number) => `IP Virtual Server version 1.2.1 (size=4096)
Prot LocalAddress:Port            Uthreshold Lthreshold ActiveConn InActConn 
  -> RemoteAddress:Port
TCP  192.0.2.10:80 rr
  -> 192.0.2.11:80                ${upper}        0          2          3         
  -> 192.0.2.12:80                0          0          2          3         
`

/** The check runs as root and without options. */
export function asRoot(config: string, commands: Host['commands'] = {}): ReturnType<typeof onHost> {
  const files = { '/proc/net/ip_vs': procOfWeb, '/proc/self/status': 'CapEff:\t000001ffffffffff\n' }
  const usual = { 'ipvsadm -Sn': { stdout: webUp }, 'ipvsadm -Ln --thresholds': { stdout: thresholds(0) } }
  return onHost({ config, files, commands: { ...usual, ...commands } })
}

export const withGlobal = (line: string): string => `global_defs {\n${line}\n}\n${web}`
const timeouts = { 'ipvsadm -L --timeout': { stdout: 'Timeout (tcp tcpfin udp): 900 120 30\n' } }
const daemon = {
  'ipvsadm -L --daemon': {
    stdout: 'backup sync daemon (mcast=eth0, syncid=7, maxlen=1024, group=224.0.0.81, port=8848, ttl=1)\n',
  },
}

/** The settings that /proc/net/ip_vs lacks. */
export const settings: Scenarios = {
  'a real server with GUE is missing': {
    ...onDirector(
      tunnel('gue port 6080 remcsum', 'uthreshold 90', 'lthreshold 9'),
      table(`${second} ${gue}`),
    ),
    state: 'WARNING',
    rules: ['real-server-missing'],
    hints: [`ipvsadm -a -t ${vip} -r ${first} ${gue} -x 90 -y 9`],
  },
  'a tunnel is IPIP, not GRE': {
    ...onDirector(tunnel('gre'), table(`${first} -i -w 1 --tun-type ipip`, `${second} ${gre}`)),
    state: 'CRITICAL',
    rules: ['forward-differs'],
    names: [first, 'tunnel type ipip', 'expected gre'],
    hints: [`ipvsadm -e -t ${vip} -r ${first} -i -w 1 --tun-type gre`],
  },
  'a real server has a tunnel of its own': {
    ...onDirector(
      tunnel('gre', 'lvs_method TUN'),
      table(`${first} -i -w 1 --tun-type ipip`, `${second} ${gre}`),
    ),
    state: 'OK',
  },
  'a tunnel has another checksum': {
    ...onDirector(tunnel('gre'), table(`${first} ${gre.replace('nocsum', 'csum')}`, `${second} ${gre}`)),
    state: 'WARNING',
    rules: ['flags-differ'],
    names: ['tunnel checksum csum', 'expected nocsum'],
  },
  'the command keeps the weight that a health check has set': {
    ...onDirector(
      tunnel('gre', 'MISC_CHECK {', 'misc_path /bin/load', 'misc_dynamic', '}'),
      table(`${first} -g -w 40`, `${second} ${gre}`),
    ),
    state: 'CRITICAL',
    rules: ['forward-differs'],
    hints: [`-r ${first} -i -w 40 --tun-type gre`],
  },
  'the kernel refuses a tunnel to the other family, because a sync daemon runs': {
    ...onDirector(
      `global_defs {\nlvs_sync_daemon eth0\n}\n${tunnel('gre').replace('192.0.2.11', '2001:db8::11')}`,
      table(`${second} ${gre}`),
    ),
    state: 'WARNING',
    rules: ['real-server-missing'],
    hints: ['Use an IPv4 address', 'lvs_sync_daemon'],
  },
  'root sees a threshold': {
    ...asRoot(web, { 'ipvsadm -Ln --thresholds': { stdout: thresholds(100) } }),
    state: 'WARNING',
    rules: ['threshold-differs'],
    names: [first, 'uthreshold 100', 'expected 0'],
    hints: [`ipvsadm -e -t ${vip} -r ${first} -g -w 1`],
  },
  'root sees a threshold that ipvsadm-save has omitted from the rules file': {
    ...asRoot(webUp, { 'ipvsadm -Ln --thresholds': { stdout: thresholds(100) } }),
    state: 'OK',
  },
  'root sees another threshold than the rules file has': {
    ...asRoot(webUp.replace(`-r ${first}`, '$& -x 50'), {
      'ipvsadm -Ln --thresholds': { stdout: thresholds(100) },
    }),
    state: 'WARNING',
    rules: ['threshold-differs'],
    names: ['uthreshold 100', 'expected 50'],
  },
  'root sees a scheduler flag': {
    ...asRoot(web, { 'ipvsadm -Sn': { stdout: webUp.replace('-s rr', '-s rr -b flag-1') } }),
    state: 'WARNING',
    rules: ['flags-differ'],
  },
  'a timeout differs from lvs_timeouts': {
    ...asRoot(withGlobal('lvs_timeouts tcp 3600 udp 30'), timeouts),
    state: 'WARNING',
    rules: ['timeouts-differ'],
    names: ['tcp is 900 s, expected 3600 s'],
    hints: ['ipvsadm --set 3600 0 30'],
  },
  'lvs_timeouts sets only one timeout': {
    ...asRoot(withGlobal('lvs_timeouts tcp 0 udp 30'), timeouts),
    state: 'OK',
  },
  'the sync daemon has other options': {
    ...asRoot(withGlobal('lvs_sync_daemon eth0 id 7 port 9000 ttl 2'), daemon),
    state: 'WARNING',
    rules: ['sync-daemon-differs'],
    names: ['port 8848 and ttl 1, expected port 9000 and ttl 2'],
    hints: ['--start-daemon backup --mcast-interface eth0 --syncid 7 --mcast-port 9000 --mcast-ttl 2'],
  },
  'the kernel has raised the maxlen of the sync daemon': {
    ...asRoot(withGlobal('lvs_sync_daemon eth0 id 7 maxlen 500'), daemon),
    state: 'OK',
  },
}
