import type { Scenarios } from '../../support/scenario.ts'

import {
  first,
  inhibiting,
  kernel,
  onDirector,
  onHost,
  range,
  real,
  refused,
  second,
  secure,
  titles,
  vip,
  virtual,
  web,
  webUp,
  withSorry,
  withTable,
} from './situations.ts'

export const outages: Scenarios = {
  'all is as configured': {
    ...onDirector(web, webUp),
    state: 'OK',
    names: ['1 virtual server', '2 real servers', '/etc/keepalived/keepalived.conf'],
  },
  'only a real server that is not configured is in the table': {
    ...onDirector(web, kernel(`-t ${vip} -s rr`, '192.0.2.13:80')),
    state: 'CRITICAL',
    rules: ['no-real-server', 'real-server-stray'],
    names: ['none of the configured real servers'],
  },
  'the sorry server answers, although the table has its quorum': {
    ...onDirector(
      withSorry.replace('sorry_server', 'quorum 2\nsorry_server'),
      kernel(`-t ${vip} -s rr`, first, second, '192.0.2.99:80'),
    ),
    state: 'CRITICAL',
    rules: ['sorry-server-active'],
    names: ['192.0.2.99:80, although all real servers are up'],
  },
  'one of two real servers is missing': {
    ...onDirector(web, kernel(`-t ${vip} -s rr`, first)),
    state: 'WARNING',
    rules: ['real-server-missing'],
    names: [vip, second, '1 of 2', '50 %', '100 %'],
    hints: ['192.0.2.12', 'TCP_CHECK', `ipvsadm -a -t ${vip} -r ${second} -g -w 1`],
  },
  'one of two is missing, expected are 75 %': {
    ...onDirector(web, kernel(`-t ${vip} -s rr`, first), '-c', '75:'),
    state: 'CRITICAL',
    rules: ['real-server-missing'],
    names: ['50 %', '75 %'],
  },
  'one of two is missing, and -w allows it': {
    ...onDirector(web, kernel(`-t ${vip} -s rr`, first), '-w', '50:'),
    state: 'OK',
  },
  'the health check of the missing one asks another port': {
    ...onDirector(
      virtual(
        '192.0.2.10 80',
        real('192.0.2.11 80', 'TCP_CHECK {', 'connect_port 81', '}'),
        real('192.0.2.12 80'),
      ),
      kernel(`-t ${vip} -s rr`, second),
    ),
    state: 'WARNING',
    rules: ['real-server-missing'],
    hints: ['192.0.2.11', 'TCP_CHECK on port 81'],
  },
  'a host is missing from two virtual servers': {
    ...onDirector(
      web + virtual('192.0.2.10 443', real('192.0.2.11 443'), real('192.0.2.12 443')),
      kernel(`-t ${vip} -s rr`, first) + kernel('-t 192.0.2.10:443 -s rr', '192.0.2.11:443'),
    ),
    state: 'WARNING',
    rules: ['real-server-missing'],
    names: ['192.0.2.12', '2 virtual servers'],
  },
  'two real servers of four are missing': {
    ...onDirector(
      virtual('192.0.2.10 80', ...[11, 12, 13, 14].map(host => real(`192.0.2.${host} 80`))),
      kernel(`-t ${vip} -s rr`, first, second),
    ),
    state: 'WARNING',
    rules: ['real-server-missing'],
    names: ['192.0.2.13:80', '192.0.2.14:80', '2 of 4'],
  },
  'no real server is left': {
    ...onDirector(web, kernel(`-t ${vip} -s rr`)),
    state: 'CRITICAL',
    rules: ['no-real-server'],
    names: [vip, first, second],
  },
  'one is missing, the other has weight 0': {
    ...onDirector(inhibiting, kernel(`-t ${vip} -s rr`, `${second} -g -w 0`)),
    state: 'CRITICAL',
    rules: ['no-real-server'],
    names: [first, second, 'weight 0'],
  },
  'a health check has set weight 0': {
    ...onDirector(inhibiting, kernel(`-t ${vip} -s rr`, `${first} -g -w 0`, second)),
    state: 'WARNING',
    rules: ['real-server-inhibited'],
    names: [vip, first, 'weight 0'],
  },
  'somebody has set weight 0': {
    ...onDirector(web, kernel(`-t ${vip} -s rr`, first, `${second} -g -w 0`)),
    state: 'WARNING',
    rules: ['weight-differs'],
    names: [vip, second, 'weight 0'],
    hints: [`ipvsadm -e -t ${vip} -r ${second} -g -w 1`],
  },
  'weight 0 is configured': {
    ...onDirector(
      virtual('192.0.2.10 80', real('192.0.2.11 80', 'weight 0'), real('192.0.2.12 80')),
      kernel(`-t ${vip} -s rr`, `${first} -g -w 0`, second),
    ),
    state: 'OK',
  },
  'weight 0 is configured for all': {
    ...onDirector(
      virtual('192.0.2.10 80', real('192.0.2.11 80', 'weight 0')),
      kernel(`-t ${vip} -s rr`, `${first} -g -w 0`),
    ),
    state: 'CRITICAL',
    rules: ['no-real-server'],
    names: [vip, first],
    hints: ['keepalived.conf:5', 'systemctl reload keepalived'],
  },
  'the sorry server is in use': {
    ...onDirector(withSorry, kernel(`-t ${vip} -s rr`, '192.0.2.99:80')),
    state: 'CRITICAL',
    rules: ['sorry-server-active'],
    names: [vip, '192.0.2.99:80', first, second],
  },
  'the sorry server is in use, as a quorum of 2 is lost': {
    ...onDirector(
      withSorry.replace('sorry_server', 'quorum 2\nsorry_server'),
      kernel(`-t ${vip} -s rr`, '192.0.2.99:80'),
    ),
    state: 'CRITICAL',
    rules: ['sorry-server-active'],
    names: ['192.0.2.99:80'],
  },
  'the sorry server is in use, and all real servers are up': {
    ...onDirector(withSorry, kernel(`-t ${vip} -s rr`, first, second, '192.0.2.99:80')),
    state: 'CRITICAL',
    rules: ['sorry-server-active'],
    names: ['192.0.2.99:80'],
  },
  'the sorry server waits with weight 0': {
    ...onDirector(
      withSorry.replace('192.0.2.99 80', '192.0.2.99 80\nsorry_server_inhibit'),
      kernel(`-t ${vip} -s rr`, first, second, '192.0.2.99:80 -g -w 0'),
    ),
    state: 'OK',
  },
  'the sorry server is a real server, too': {
    ...onDirector(withSorry.replace('192.0.2.99', '192.0.2.12'), webUp),
    state: 'OK',
  },
  'the quorum is lost': {
    ...onDirector(
      virtual(
        '192.0.2.10 80',
        'quorum 3',
        real('192.0.2.11 80', 'weight 2'),
        real('192.0.2.12 80', 'weight 2'),
      ),
      kernel(`-t ${vip} -s rr`, `${second} -g -w 2`),
    ),
    state: 'CRITICAL',
    rules: ['quorum-lost'],
    names: [vip, first, '2', '3'],
  },
  'below the quorum, but within the hysteresis': {
    ...onDirector(
      virtual(
        '192.0.2.10 80',
        ...['quorum 3', 'hysteresis 1'],
        ...[real('192.0.2.11 80', 'weight 2'), real('192.0.2.12 80', 'weight 2')],
      ),
      kernel(`-t ${vip} -s rr`, `${second} -g -w 2`),
    ),
    state: 'WARNING',
    rules: ['real-server-missing'],
  },
}

export const services: Scenarios = {
  'a virtual server is missing': {
    ...onDirector(web + secure, webUp),
    state: 'CRITICAL',
    rules: ['virtual-server-missing'],
    names: ['192.0.2.10:443 TCP', 'keepalived.conf:14', '1 real server'],
    hints: ['systemctl restart keepalived'],
  },
  'a virtual server is missing from a saved table': {
    ...withTable(web + secure, webUp),
    state: 'CRITICAL',
    rules: ['virtual-server-missing'],
  },
  'the table is empty': {
    ...onDirector(web + secure, ''),
    state: 'CRITICAL',
    rules: ['virtual-server-missing'],
    names: ['2 virtual servers', '/etc/keepalived/keepalived.conf'],
    hints: ['systemctl start keepalived'],
  },
  'the table is empty, one virtual server is selected': {
    ...onDirector(web + secure, '', '--virtual-server', vip),
    state: 'CRITICAL',
    rules: ['virtual-server-missing'],
    names: [`${vip} TCP`, 'keepalived.conf:1'],
  },
  'the table is empty and the configuration has an error': {
    ...onDirector(web + refused, ''),
    state: 'CRITICAL',
    rules: ['virtual-server-missing', 'config-error'],
  },
  'UDP is not TCP': {
    ...onDirector(web, kernel(`-u ${vip} -s rr`, first, second)),
    state: 'CRITICAL',
    rules: ['virtual-server-missing', 'virtual-server-stray'],
    names: [`${vip} TCP`],
  },
  'a virtual server is not configured': {
    ...onDirector(web, webUp + kernel('-t 198.51.100.1:443 -s wlc', '198.51.100.2:443')),
    state: 'WARNING',
    rules: ['virtual-server-stray'],
    names: ['198.51.100.1:443 TCP', '1 real server', '/etc/keepalived/keepalived.conf'],
    hints: ['ipvsadm -D -t 198.51.100.1:443'],
  },
  'a firewall mark is not configured': {
    ...onDirector(web, webUp + kernel('-f 7 -s wlc')),
    state: 'WARNING',
    rules: ['virtual-server-stray'],
    names: ['FWM 7'],
    hints: ['ipvsadm -D -f 7'],
  },
  'a virtual server is not configured, or hidden by an error': {
    ...onDirector(web + refused, webUp + kernel('-t 198.51.100.1:443 -s wlc', '198.51.100.2:443')),
    state: 'UNKNOWN',
    rules: ['config-error', 'virtual-server-stray'],
  },
  'what --ignore names is not reported': {
    ...onDirector(web, webUp + kernel('-t 198.51.100.1:443 -s wlc'), '--ignore', '198.51.100.1'),
    state: 'OK',
  },
  'a group with a range and a mark is four virtual servers': {
    ...onDirector(
      range,
      [10, 11, 12].map(host => kernel(`-t 192.0.2.${host}:80 -s rr`, '192.0.2.21:80')).join('') +
        kernel('-f 5 -s rr', '192.0.2.21:0'),
    ),
    state: 'OK',
    names: ['4 virtual servers', '4 real servers'],
  },
  'one address of a range is missing': {
    ...onDirector(
      range,
      [10, 12].map(host => kernel(`-t 192.0.2.${host}:80 -s rr`, '192.0.2.21:80')).join('') +
        kernel('-f 5 -s rr', '192.0.2.21:0'),
    ),
    state: 'CRITICAL',
    rules: ['virtual-server-missing'],
    names: ['192.0.2.11:80 TCP'],
  },
  'nftables_ipvs makes a group one mark, whose number may be from before a reload': {
    ...onDirector(
      `global_defs {\nnftables_ipvs\n}\n${range.replace('fwmark 5\n', '')}`,
      kernel('-f 1003 -s rr', '192.0.2.21:0'),
    ),
    state: 'OK',
  },
}

const waiting = virtual('192.0.2.20 80', 'ha_suspend', 'alpha', real('192.0.2.11 80'))
const withAddress = (address: string) => ({
  '/proc/net/fib_trie': `Local:\n  +-- 0.0.0.0/0 3 0 5\n     |-- ${address}\n        /32 host LOCAL\n`,
})
const suspended = (files: Record<string, string>, table = kernel('-t 192.0.2.20:80 -s rr')) =>
  onHost(
    {
      config: waiting + web,
      files: { '/proc/net/ip_vs': titles, ...files },
      commands: { 'ipvsadm -Sn': { stdout: table + webUp } },
    },
    '--ipvsadm',
  )

export const haSuspend: Scenarios = {
  'ha_suspend: the VIP is on the other director': {
    ...suspended(withAddress('192.0.2.2')),
    state: 'OK',
  },
  'ha_suspend: the VIP is here': {
    ...suspended(withAddress('192.0.2.20')),
    state: 'CRITICAL',
    rules: ['no-real-server'],
    names: ['192.0.2.20:80 TCP'],
  },
  'ha_suspend: where the VIP is cannot be read': { ...suspended({}), state: 'OK' },
  'ha_suspend: the virtual server itself is missing': {
    ...suspended(withAddress('192.0.2.2'), ''),
    state: 'CRITICAL',
    rules: ['virtual-server-missing'],
    names: ['192.0.2.20:80 TCP'],
  },
}
