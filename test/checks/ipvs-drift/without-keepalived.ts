import { failure, success } from '../../../lib/host/probes/outcome.ts'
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

/** A Debian director whose boot loads this file. It resolves web1, and gets two addresses for `pool`. */
function withBootFile(text: string, table: string, files: Record<string, string> = {}) {
  const all = { ...debian, '/etc/ipvsadm.rules': text, '/etc/services': 'http 80/tcp www\n', ...files }
  const { argv, probes } = withFiles(vrrp, table, all)
  const answers: Record<string, string[]> = { web1: ['192.0.2.11'], pool: ['192.0.2.11', '192.0.2.12'] }
  const resolve = async (name: string) =>
    answers[name] ? success(answers[name]) : failure('unresolved', 'the name servers do not answer')
  return { argv, probes: probes && { ...probes, resolve } }
}

/** The user of the check may not read the file of the boot. */
function withDeniedFile(table: string) {
  const { argv, probes } = withBootFile(webUp, table)
  if (probes === undefined) throw new Error('the host has no probes')
  const readFile: typeof probes.readFile = async (path, ...rest) =>
    path === '/etc/ipvsadm.rules' ? failure('denied', `cannot read ${path}`) : probes.readFile(path, ...rest)
  return { argv, probes: { ...probes, readFile } }
}

const commented = webUp.replace('\n', '\n  # web servers\n')
const withPaths = webUp.replace(/^-/gm, '/sbin/ipvsadm -')
const named = webUp.replaceAll(':80', ':http').replace('192.0.2.11', 'web1')
const allDrained = kernel(`-t ${vip} -s rr`, drained(first), drained(second))
const enabledUnit = { '/etc/systemd/system/multi-user.target.wants/ipvsadm.service': '' }
const debian13 = { '/usr/lib/systemd/system/ipvsadm.service': '' }

/** ipvsadm-restore does not load all that people write. */
const faultyFiles: Scenarios = {
  'the boot stops at an indented comment': {
    ...withBootFile(commented, webUp),
    state: 'WARNING',
    rules: ['rules-file-error'],
    names: ['stops at /etc/ipvsadm.rules:2', 'first column'],
  },
  'the boot has stopped at an indented comment': {
    ...withBootFile(commented, kernel(`-t ${vip} -s rr`)),
    state: 'CRITICAL',
    rules: ['no-real-server', 'rules-file-error'],
  },
  'the boot has stopped at the path of ipvsadm, although the file looks like a script': {
    ...withBootFile(`#!/bin/sh\n${withPaths}`, ''),
    state: 'CRITICAL',
    rules: ['virtual-server-missing', 'rules-file-error'],
  },
  'the boot skips a rule with a mistyped option': {
    ...withBootFile(webUp.replace('-w', '--wieght'), webUp),
    state: 'WARNING',
    rules: ['rules-file-error'],
    names: ['does not load /etc/ipvsadm.rules:2', '--wieght'],
  },
  'the kernel refuses a scheduler of the rules file': {
    ...withBootFile(webUp.replace('rr', 'RR'), webUp),
    state: 'WARNING',
    rules: ['scheduler-differs', 'rules-file-error'],
  },
  'a patched kernel has the scheduler of the rules file': {
    ...withBootFile(webUp.replace('rr', 'conhash'), webUp.replace('rr', 'conhash')),
    state: 'OK',
  },
  'a rules file repeats and removes rules': {
    ...withBootFile(`-A -f 9\n-C\n-D -f 8\n${webUp}${webUp}-d -t ${vip} -r ${second}\n`, onlyFirst),
    state: 'OK',
  },
  'a rules file has names': { ...withBootFile(named, webUp), state: 'OK' },
  'a rules file has names, and no real server is usable': {
    ...withBootFile(named, allDrained),
    state: 'CRITICAL',
    rules: ['no-real-server'],
  },
  'a host name of the rules file has several addresses': {
    ...withBootFile(named.replace('web1', 'pool'), webUp),
    state: 'UNKNOWN',
    rules: ['config-error'],
    names: ['/etc/ipvsadm.rules:2', 'several addresses'],
  },
  'a host name of the rules file is unknown, and no real server is usable': {
    ...withBootFile(named.replace('web1', 'web9'), allDrained),
    state: 'CRITICAL',
    rules: ['no-real-server', 'config-error'],
  },
  'the rules file is unreadable': {
    ...withDeniedFile(webUp),
    state: 'UNKNOWN',
    rules: ['config-unreadable'],
  },
  'the rules file is unreadable, and no real server is usable': {
    ...withDeniedFile(allDrained),
    state: 'CRITICAL',
    rules: ['no-real-server', 'config-unreadable'],
  },
  'a rules file has no-break spaces': {
    ...withBootFile(webUp.replaceAll(' ', '\u00a0'), webUp),
    state: 'WARNING',
    rules: ['rules-file-error'],
    names: ['no-break space'],
  },
  '--config names a rules file with typographic dashes': {
    ...withTable(Buffer.from(webUp.replaceAll('-', '\u2013')).toString('latin1'), webUp),
    state: 'WARNING',
    rules: ['rules-file-error'],
    names: [':1', 'typographic dash'],
  },
  '--config names a shell script': { ...withTable(`#!/bin/sh\n  # web\n${withPaths}`, webUp), state: 'OK' },
  '--config names a shell script with harmless commands': {
    ...withTable(
      `#!/bin/bash\nset -euo pipefail\n/sbin/modprobe ip_vs # first\necho 1 >/proc/sys/net/ipv4/ip_forward\necho "a; b"\n${withPaths}`,
      webUp,
    ),
    state: 'OK',
  },
  '--config names a shell script that pipes a rule to ipvsadm': {
    ...withTable(`#!/bin/sh\necho "-A -t ${vip}:81" | ipvsadm -R\n${withPaths}`, webUp),
    state: 'UNKNOWN',
    rules: ['config-error'],
    names: [':2', 'shell command'],
    hints: ['plain call of ipvsadm'],
  },
  '--config names a shell script with variables': {
    ...withTable(`#!/bin/sh\nVIP=${vip}\n${withPaths.replaceAll(vip, '$VIP')}`, webUp),
    state: 'UNKNOWN',
    rules: ['config-error'],
    names: [':2', 'variables'],
  },
  'the rules file of Red Hat has a mistake': {
    ...withFiles(vrrp, webUp, { ...enabledUnit, '/etc/sysconfig/ipvsadm': commented }),
    state: 'WARNING',
    rules: ['rules-file-error'],
    hints: ['overwrites'],
  },
  'the unit of Debian 13 does not load the file of Red Hat': {
    ...withBootFile(webUp, webUp, { ...debian13, ...enabledUnit, '/etc/sysconfig/ipvsadm': onlyFirst }),
    state: 'OK',
    names: ['/etc/ipvsadm.rules'],
  },
  'the unit of Debian 13 is disabled': {
    ...withBootFile(commented, webUp, debian13),
    state: 'OK',
    names: ['table alone'],
  },
}

/** ipvsadm, a script or ldirectord fills the table. */
export const withoutKeepalived: Scenarios = {
  ...faultyFiles,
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
