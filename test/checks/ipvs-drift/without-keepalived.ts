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
  vrrp,
  web,
  webUp,
  withTable,
} from './situations.ts'

const rules = `# ipvsadm.rules\n${webUp}`
const debian = { '/etc/default/ipvsadm': 'AUTO="true"\n', '/etc/ipvsadm.rules': rules }
const onlyFirst = kernel(`-t ${vip} -s rr`, first)
const drained = (server: string) => `${server} -g -w 0`

function withFiles(config: string, table: string, files: Record<string, string>, ...argv: string[]) {
  const inodes = Object.fromEntries(Object.keys(files).map(path => [path, 1]))
  const commands = { 'ipvsadm -Sn': { stdout: table } }
  return onHost(
    { config, files: { '/proc/net/ip_vs': titles, ...files }, inodes, commands },
    '--ipvsadm',
    ...argv,
  )
}

const names = virtual(
  '192.0.2.10 53',
  real('192.0.2.11 53', 'notify_up "/sbin/ipvsadm -a -u 192.0.2.10:53 -r 192.0.2.11:53"'),
)
const overTcp = kernel('-t 192.0.2.10:53 -s rr', '192.0.2.11:53')

/** ipvsadm, a script or ldirectord fills the table. */
export const withoutKeepalived: Scenarios = {
  '--config names a rules file': { ...onDirector(rules, webUp), state: 'OK' },
  'a rules file as people write it': {
    ...onDirector(
      `ipvsadm -C\r\nipvsadm -A -t ${vip} -s rr\r\nipvsadm -a -t ${vip} -r 192.0.2.11 -g\r\nipvsadm -a -t ${vip} -r 192.0.2.12:8080`,
      webUp,
    ),
    state: 'OK',
  },
  'a rules file has a firewall mark with ports': {
    ...onDirector(kernel('-f 1 -s rr', first), kernel('-f 1 -s rr', first)),
    state: 'OK',
  },
  'nobody has filled the rules file of Debian': {
    ...onDirector('# emtpy rules file for ipvsadm\n', webUp),
    state: 'UNKNOWN',
    rules: ['nothing-configured', 'virtual-server-stray'],
  },
  'a rules file has host names': {
    ...onDirector('-A -t shop:http -s rr\n', webUp),
    state: 'UNKNOWN',
    rules: ['config-unreadable'],
    hints: ['ipvsadm-save -n'],
  },
  'the table lacks a real server of the rules file': {
    ...withFiles(vrrp, onlyFirst, debian),
    state: 'WARNING',
    rules: ['real-server-missing'],
    hints: [`ipvsadm -a -t ${vip} -r ${second} -g -w 1`, '/etc/ipvsadm.rules'],
  },
  'the table is empty, but the boot loads the rules file of Red Hat': {
    ...withFiles(
      '',
      '',
      { '/etc/systemd/system/multi-user.target.wants/ipvsadm.service': '', '/etc/sysconfig/ipvsadm': webUp },
      '--no-keepalived',
    ),
    state: 'CRITICAL',
    rules: ['virtual-server-missing'],
    names: ['/etc/sysconfig/ipvsadm'],
    hints: [`ipvsadm -A -t ${vip} -s rr`],
  },
  'the rules file lacks a virtual server of the table': {
    ...withFiles(vrrp, webUp + kernel('-t 192.0.2.10:443 -s rr', '192.0.2.11:443'), debian),
    state: 'WARNING',
    rules: ['virtual-server-stray'],
    hints: ['ipvsadm-save -n'],
  },
  'the boot does not load a stale rules file': {
    ...withFiles(vrrp, onlyFirst, { ...debian, '/etc/default/ipvsadm': 'AUTO="false"\n' }),
    state: 'OK',
    names: ['table alone'],
  },
  'keepalived.conf has virtual servers, so a stale rules file does not count': {
    ...withFiles(virtual('192.0.2.10 80', real('192.0.2.11 80')), onlyFirst, debian),
    state: 'OK',
    names: ['keepalived.conf'],
  },
  '--table-only ignores both files': { ...withFiles(web, onlyFirst, debian, '--table-only'), state: 'OK' },
  '--table-only with a saved table whose virtual server has no real server': {
    ...withTable('', kernel(`-t ${vip} -s rr`), '--table-only'),
    state: 'CRITICAL',
    rules: ['no-real-server'],
  },
  'ldirectord has given one real server weight 0': {
    ...withFiles('', kernel(`-t ${vip} -s rr -p 600`, first, drained(second)), {}, '--no-keepalived'),
    state: 'WARNING',
    rules: ['real-server-inhibited'],
    hints: ['192.0.2.12'],
  },
  'ldirectord uses its fallback server': {
    ...withFiles(vrrp, kernel(`-t ${vip} -s rr`, drained(first), drained(second), '127.0.0.1:80'), {}),
    state: 'CRITICAL',
    rules: ['sorry-server-active'],
  },
  'a director without keepalived has an empty table': {
    ...withFiles('', '', {}, '--no-keepalived'),
    state: 'UNKNOWN',
    rules: ['nothing-configured'],
  },
  'a notify line keeps a UDP service in the table': {
    ...onDirector(names, overTcp + kernel('-u 192.0.2.10:53 -s rr', '192.0.2.11:53')),
    state: 'OK',
  },
  'the UDP service of a notify line has lost its real servers': {
    ...onDirector(names, overTcp + kernel('-u 192.0.2.10:53 -s rr')),
    state: 'CRITICAL',
    rules: ['no-real-server'],
  },
}
