import { describe, expect, test } from 'vitest'
import { runCommand } from '../../../lib/core/action.ts'
import { type Finding, metricsOf } from '../../../lib/core/finding.ts'
import { failure } from '../../../lib/probe/outcome.ts'
import { run } from '../../../lib/runtime/run.ts'
import { check } from '../../../plugins/check_ipvs_drift.ts'
import { sourceFile, sourcesOf } from '../../support/config-sources.ts'
import { makeHost } from '../../support/drift.ts'
import { parseOutput } from '../../support/output.ts'
import { judge, type Scenarios, testScenarios } from '../../support/scenario.ts'
import { problemsOf } from '../../support/verdict.ts'
import { alike } from './alike.ts'
import { hashing } from './hashing.ts'
import { health } from './health.ts'
import { recorded, recordedTwice } from './recorded.ts'
import { kernel, onDirector, onHost, real, titles, virtual, withTable } from './situations.ts'

const [vip, first, second] = ['192.0.2.10:80', '192.0.2.11:80', '192.0.2.12:80'] as const
const web = virtual('192.0.2.10 80', real('192.0.2.11 80'), real('192.0.2.12 80'))
const webUp = kernel(`-t ${vip} -s rr`, first, second)
const inhibiting = virtual(
  '192.0.2.10 80',
  real('192.0.2.11 80', 'inhibit_on_failure'),
  real('192.0.2.12 80', 'inhibit_on_failure'),
)
const withSorry = virtual(
  '192.0.2.10 80',
  'sorry_server 192.0.2.99 80',
  real('192.0.2.11 80'),
  real('192.0.2.12 80'),
)
const secure = virtual('192.0.2.10 443', real('192.0.2.11 443'))
const range = `virtual_server_group WEB {\n192.0.2.10-12 80\nfwmark 5\n}\n${virtual('group WEB', real('192.0.2.21 80'))}`
const refused = virtual('192.0.2.300 80', real('192.0.2.11 80'))
const vrrp = 'vrrp_instance VI_1 {\ninterface eth0\nvirtual_router_id 1\n}\n'

const outages: Scenarios = {
  'all is as configured': {
    ...onDirector(web, webUp),
    state: 'OK',
    names: ['1 virtual server', '2 real servers', '/etc/keepalived/keepalived.conf'],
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

const services: Scenarios = {
  'a virtual server is missing': {
    ...onDirector(web + secure, webUp),
    state: 'CRITICAL',
    rules: ['virtual-server-missing'],
    names: ['192.0.2.10:443 TCP', 'keepalived.conf:14', '1 real server'],
    hints: ['systemctl reload keepalived', 'systemctl restart keepalived'],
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
    hints: ['systemctl reload keepalived', 'ipvsadm -D -t 198.51.100.1:443'],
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

const differences: Scenarios = {
  'a real server is not configured': {
    ...onDirector(web, kernel(`-t ${vip} -s rr`, first, second, '192.0.2.13:80 -g -w 4')),
    state: 'WARNING',
    rules: ['real-server-stray'],
    names: [vip, '192.0.2.13:80', 'weight 4', 'keepalived.conf:1'],
    hints: ['systemctl reload keepalived', `ipvsadm -d -t ${vip} -r 192.0.2.13:80`],
  },
  'a real server is not configured, or hidden by an error': {
    ...onDirector(web + refused, kernel(`-t ${vip} -s rr`, first, second, '192.0.2.13:80')),
    state: 'UNKNOWN',
    rules: ['config-error', 'real-server-stray'],
  },
  'another forwarding method': {
    ...onDirector(web, kernel(`-t ${vip} -s rr`, first, `${second} -m -w 1`)),
    state: 'CRITICAL',
    rules: ['forward-differs'],
    names: [vip, second, 'NAT', 'DR'],
    hints: [`ipvsadm -e -t ${vip} -r ${second} -g -w 1`],
  },
  'a real server is the director itself': {
    ...withTable(
      virtual('192.0.2.10 80', real('192.0.2.11 80')),
      `${titles}TCP  C000020A:0050 rr\n  -> C000020B:0050      Local   1      2          3\n`,
    ),
    state: 'OK',
  },
  'another port': {
    ...onDirector(
      virtual('192.0.2.10 80', 'lb_kind NAT', real('192.0.2.11 8080'), real('192.0.2.12 8080')),
      kernel(`-t ${vip} -s rr`, '192.0.2.11:8080 -m -w 1', '192.0.2.12:8081 -m -w 1'),
    ),
    state: 'WARNING',
    rules: ['port-differs'],
    names: ['192.0.2.12', '8081', '8080'],
    hints: [`ipvsadm -a -t ${vip} -r 192.0.2.12:8080`, `ipvsadm -d -t ${vip} -r 192.0.2.12:8081`],
  },
  'DR uses the port of the virtual server, whatever is configured': {
    ...onDirector(virtual('192.0.2.10 80', real('192.0.2.11 8080'), real('192.0.2.12 80')), webUp),
    state: 'OK',
  },
  'another weight': {
    ...onDirector(web, kernel(`-t ${vip} -s rr`, first, `${second} -g -w 7`)),
    state: 'WARNING',
    rules: ['weight-differs'],
    names: [vip, second, '7', '1'],
  },
  'other weights of four real servers': {
    ...onDirector(
      virtual('192.0.2.10 80', ...[11, 12, 13, 14].map(host => real(`192.0.2.${host} 80`))),
      kernel(`-t ${vip} -s rr`, ...[11, 12, 13, 14].map(host => `192.0.2.${host}:80 -g -w 9`)),
    ),
    state: 'WARNING',
    rules: ['weight-differs'],
    names: ['192.0.2.14:80'],
    hints: ['systemctl restart keepalived'],
  },
  'another weight, which a health check may set': {
    ...onDirector(
      virtual(
        '192.0.2.10 80',
        real('192.0.2.11 80', 'MISC_CHECK {', 'misc_path "/bin/true"', 'misc_dynamic', '}'),
        real('192.0.2.12 80'),
      ),
      kernel(`-t ${vip} -s rr`, `${first} -g -w 77`, second),
    ),
    state: 'OK',
  },
  'another scheduler': {
    ...onDirector(web, webUp.replace('-s rr', '-s wrr')),
    state: 'WARNING',
    rules: ['scheduler-differs'],
    names: [vip, 'wrr', 'rr'],
    hints: [`ipvsadm -E -t ${vip} -s rr`],
  },
  'persistence that is not configured': {
    ...onDirector(web, webUp.replace('-s rr', '-s rr -p 60')),
    state: 'WARNING',
    rules: ['persistence-differs'],
    names: [vip, '60 s'],
    hints: [`ipvsadm -E -t ${vip} -s rr`],
  },
  'persistence is missing': {
    ...onDirector(web.replace('lb_algo', 'persistence_timeout 60\nlb_algo'), webUp),
    state: 'WARNING',
    rules: ['persistence-differs'],
    names: [vip, '60 s'],
  },
  'another persistence timeout': {
    ...onDirector(
      web.replace('lb_algo', 'persistence_timeout 60\nlb_algo'),
      webUp.replace('-s rr', '-s rr -p 600'),
    ),
    state: 'WARNING',
    rules: ['persistence-differs'],
    names: ['600 s', '60 s'],
  },
  'another persistence engine': {
    ...onDirector(
      web.replace('lb_algo', 'persistence_timeout 60\npersistence_engine sip\nlb_algo'),
      webUp.replace('-s rr', '-s rr -p 60'),
    ),
    state: 'WARNING',
    rules: ['persistence-differs'],
    names: ['sip'],
  },
  'another netmask of persistence': {
    ...onDirector(
      web.replace('lb_algo', 'persistence_timeout 60\npersistence_granularity 255.255.255.0\nlb_algo'),
      webUp.replace('-s rr', '-s rr -p 60'),
    ),
    state: 'WARNING',
    rules: ['netmask-differs'],
    names: ['255.255.255.0', '255.255.255.255'],
  },
  'one-packet scheduling is configured but off': {
    ...onDirector(
      web.replace('lb_algo', 'protocol UDP\nops\nlb_algo').replace('protocol TCP\n', ''),
      webUp.replaceAll('-t ', '-u '),
    ),
    state: 'WARNING',
    rules: ['flags-differ'],
  },
  'one-packet scheduling is on but not configured': {
    ...onDirector(
      web.replace('protocol TCP', 'protocol UDP'),
      webUp.replaceAll('-t ', '-u ').replace('-s rr', '-s rr -o'),
    ),
    state: 'WARNING',
    rules: ['flags-differ'],
  },
  'other flags of the scheduler, which the command sets with all the rest': {
    ...onDirector(
      virtual(
        '192.0.2.10 80',
        ...['lb_algo sh', 'sh-port', 'persistence_timeout 60', 'persistence_granularity 255.255.255.0'],
        real('192.0.2.11 80', 'weight 3', 'uthreshold 100', 'lthreshold 50'),
      ),
      kernel(`-t ${vip} -s sh -p 60 -M 255.255.255.0`, `${first} -g -w 2`),
    ),
    state: 'WARNING',
    rules: ['flags-differ', 'weight-differs'],
    names: ['sh-port'],
    hints: [`ipvsadm -E -t ${vip} -s sh -b sh-port -p 60 -M 255.255.255.0`],
  },
}

/** `/proc/net/ip_vs`, which has persistence timeouts in jiffies: of ports 80, 81 and so on, one real server each. */
const inJiffies = (...timeouts: readonly number[]) =>
  titles +
  timeouts
    .map((jiffies, at) => {
      const port = (80 + at).toString(16).padStart(4, '0')
      return `TCP  C000020A:${port} rr persistent ${jiffies} FFFFFFFF\n  -> C000020B:${port}      Route   1      0          0\n`
    })
    .join('')
const persistent = (...timeouts: readonly number[]) =>
  timeouts
    .map((seconds, at) =>
      virtual(`192.0.2.10 ${80 + at}`, `persistence_timeout ${seconds}`, real(`192.0.2.11 ${80 + at}`)),
    )
    .join('')

const jiffies: Scenarios = {
  'persistence timeouts that no kernel can have together': {
    ...onHost({ config: persistent(60, 120), files: { '/proc/net/ip_vs': inJiffies(6_000, 30_000) } }),
    state: 'WARNING',
    rules: ['persistence-differs'],
    names: ['192.0.2.10:80 TCP', '192.0.2.10:81 TCP'],
  },
  'a persistence timeout in jiffies, whose length the other virtual servers show': {
    ...onHost(
      { config: persistent(60, 120, 60), files: { '/proc/net/ip_vs': inJiffies(6_000, 12_000, 15_000) } },
      ...['--virtual-server', '192.0.2.10:82'],
    ),
    state: 'WARNING',
    rules: ['persistence-differs'],
    names: ['192.0.2.10:82 TCP', '150 s', '60 s'],
  },
}

/** Its health checks wait while its VIP is on another host: until then its real server is not in the table. */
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

const haSuspend: Scenarios = {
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

const saved = { '/table': webUp }
const ofSources = (sources: ReturnType<typeof sourcesOf>) =>
  onHost({ sources, files: saved }, '--table', '/table')
const denied = failure('denied', 'cannot read keepalived.conf: permission denied', [
  runCommand('setfacl -m u:nagios:r'),
])

const unclear: Scenarios = {
  'no virtual server is configured': {
    ...onDirector(vrrp, ''),
    state: 'UNKNOWN',
    rules: ['nothing-configured'],
    names: ['/etc/keepalived/keepalived.conf'],
  },
  'the virtual servers are those of another id': {
    ...onDirector(`${vrrp}@director2 ${web.replaceAll('\n', '\n@director2 ')}\n`, ''),
    state: 'UNKNOWN',
    rules: ['nothing-configured'],
    hints: ['director1', '--config-id'],
  },
  'no virtual server is selected': {
    ...onDirector(web, webUp, '--virtual-server', '203.0.113.1'),
    state: 'UNKNOWN',
    rules: ['nothing-configured'],
    names: ['/etc/keepalived/keepalived.conf'],
  },
  'keepalived refuses one virtual server': {
    ...onDirector(web + refused, webUp),
    state: 'UNKNOWN',
    rules: ['config-error'],
    names: ['192.0.2.300'],
  },
  'keepalived refuses one virtual server, another has no real server': {
    ...onDirector(web + refused, kernel(`-t ${vip} -s rr`)),
    state: 'CRITICAL',
    rules: ['no-real-server', 'config-error'],
  },
  'keepalived refuses five virtual servers': {
    ...onDirector(web + refused.repeat(5), webUp),
    state: 'UNKNOWN',
    rules: Array.from({ length: 4 }, () => 'config-error'),
  },
  'an unknown block in a virtual server': {
    ...onDirector(
      virtual('192.0.2.10 80', real('192.0.2.11 80'), real('192.0.2.12 80', 'NO_CHECK {', '}')),
      webUp,
    ),
    state: 'UNKNOWN',
    rules: ['config-error'],
    names: ['NO_CHECK'],
  },
  'an unknown block in a vrrp_instance hides no virtual server': {
    ...onDirector(vrrp.replace('interface', 'no_such {\nx\n}\ninterface') + web, webUp),
    state: 'OK',
  },
  'an unknown keyword hides no virtual server': {
    ...onDirector(`${web}virtual_serverX\n`, webUp),
    state: 'OK',
  },
  'the configuration is UTF-16': {
    ...ofSources(sourcesOf(`\xff\xfe${web.replace(/./gs, character => `${character}\0`)}`)),
    state: 'UNKNOWN',
    rules: ['config-error', 'virtual-server-stray'],
    names: ['UTF-16'],
  },
  'the configuration is binary': {
    ...ofSources(sourcesOf('\x7fELF\x02\x01\0\0\0')),
    state: 'UNKNOWN',
    rules: ['config-error', 'virtual-server-stray'],
  },
  'the configuration begins with a byte order mark': {
    ...ofSources(sourcesOf(`\xef\xbb\xbf${web}`)),
    state: 'UNKNOWN',
    rules: ['config-error', 'virtual-server-stray'],
    names: ['byte order mark'],
  },
  'a byte order mark before a comment hides nothing': {
    ...ofSources(sourcesOf(`\xef\xbb\xbf# d1\n${web}`)),
    state: 'OK',
  },
  'the configuration is executable': {
    ...ofSources({ ...sourcesOf(''), main: [sourceFile('keepalived.conf', '', 'executable')] }),
    state: 'UNKNOWN',
    rules: ['config-error', 'virtual-server-stray'],
    names: ['executable'],
  },
  'an included file is missing': {
    ...ofSources(sourcesOf(`${web}include more.conf\n`, { 'more.conf': [] })),
    state: 'UNKNOWN',
    rules: ['config-error'],
    names: ['more.conf'],
  },
  'the configuration cannot be read': {
    probes: { ...makeHost({}).probes, configFiles: () => Promise.resolve(denied) },
    state: 'UNKNOWN',
    rules: ['config-unreadable'],
    names: [denied.text],
    hints: ['setfacl -m u:nagios:r'],
  },
  'the table cannot be read': {
    ...withTable(web, webUp.slice(0, -4)),
    state: 'UNKNOWN',
    rules: ['table-unreadable'],
    names: ['/table:3'],
  },
  'the table cannot be read, and the configuration has an error': {
    ...withTable(web + refused, webUp.slice(0, -4)),
    state: 'UNKNOWN',
    rules: ['table-unreadable', 'config-error'],
  },
}

const server = (host: string) => `  -> C00002${host}:0050      Route   1      2          3\n`
const proc = (...hosts: string[]) => `${titles}TCP  C000020A:0050 rr\n${hosts.map(server).join('')}`

testScenarios(check, import.meta.dirname, {
  ...outages,
  ...services,
  ...differences,
  ...jiffies,
  ...haSuspend,
  ...health,
  ...hashing,
  ...alike,
  ...unclear,
  ...recorded,
  '--per-service': { ...withTable(web, proc('0B', '0C'), '--per-service'), state: 'OK' },
})

test.each(recordedTwice)('%s shows the same problems as ipvsadm -Ln', async (_, table, list) => {
  const [problems, expected] = [await judge(check, table), await judge(check, list)].map(problemsOf)
  expect(problems?.map(({ text }) => text)).toEqual(expected?.map(({ text }) => text))
})

describe('--state', () => {
  test.each([
    ['real-server-missing', kernel(`-t ${vip} -s rr`, first)],
    ['no-real-server', kernel(`-t ${vip} -s rr`)],
    ['virtual-server-stray', webUp + kernel('-t 198.51.100.1:443 -s wlc')],
    ['virtual-server-missing', ''],
  ])('%s', async (rule, table) => {
    for (const state of ['OK', 'UNKNOWN']) {
      const finding = await judge(check, onDirector(web, table, '--state', `${rule}=${state}`))
      expect(finding.state).toBe(state)
    }
  })
})

test('an error that quotes a password is shown without it', async () => {
  const secret = `${web}virtual_server 192.0.2.10 81 {\nauth_pass "s3cret" {\n}\n}\n`
  const finding = await judge(check, ofSources(sourcesOf(secret)))
  expect(finding.state).toBe('UNKNOWN')
  expect(JSON.stringify(finding)).not.toContain('s3cret')
})

describe('performance data', () => {
  const valuesOf = (finding: Finding) =>
    Object.fromEntries(metricsOf(finding).map(({ label, value }) => [label, value]))

  test('totals', async () => {
    expect(valuesOf(await judge(check, withTable(withSorry, proc('0B', '0D'))))).toEqual({
      virtual_servers: 1,
      real_servers: 2,
      real_servers_up: 1,
      differences: 2,
      active_connections: 4,
      inactive_connections: 6,
    })
  })

  test('the same labels if the table is empty', async () => {
    const usual = valuesOf(await judge(check, withTable(web, proc('0B', '0C'))))
    const empty = valuesOf(await judge(check, withTable(web, titles)))
    expect(Object.keys(empty)).toEqual(Object.keys(usual))
    expect(empty).toMatchObject({ real_servers: 2, real_servers_up: 0, differences: 1 })
  })

  test('no connections if the table does not show them', async () => {
    const values = valuesOf(await judge(check, withTable(web, webUp)))
    expect(values).toHaveProperty('real_servers_up')
    expect(values).not.toHaveProperty('active_connections')
  })

  test('--per-service: each virtual server, with the thresholds it is judged by', async () => {
    const finding = await judge(check, withTable(web, proc('0B', '0C'), '--per-service', '-c', '50:'))
    expect(metricsOf(finding)).toContainEqual(
      expect.objectContaining({
        ...{ label: `${vip} TCP`, value: 100, unit: '%' },
        critical: expect.objectContaining({ start: 50 }),
      }),
    )
    expect(valuesOf(finding)).toMatchObject({ [`${vip} TCP active_connections`]: 4 })
  })
})

/** Plugin output as a monitoring daemon reads it. */
async function outputOf({ argv = [], probes }: ReturnType<typeof onHost>, ...more: string[]) {
  const surroundings = { probes: probes ?? makeHost({}).probes, colour: false }
  const { stdout } = await run(check, [...argv, ...more], new AbortController().signal, surroundings)
  return parseOutput(stdout)
}

describe('-v', () => {
  test('shows all virtual servers, and the real servers of those that have a problem', async () => {
    const table = kernel(`-t ${vip} -s rr`, first) + kernel('-t 192.0.2.10:443 -s rr', '192.0.2.11:443')
    const { more } = await outputOf(onDirector(web + secure, table), '-v')
    const text = more.join('\n')
    for (const name of [vip, '192.0.2.10:443', first, second, 'ipvsadm -Sn', 'keepalived.conf:9'])
      expect(text).toContain(name)
  })

  test('stays within what NRPE transports, with a problem in each of a thousand virtual servers', async () => {
    const ports = Array.from({ length: 1000 }, (_, at) => at + 1)
    const config = ports.map(port =>
      virtual(`192.0.2.10 ${port}`, real(`192.0.2.11 ${port}`), real(`192.0.2.12 ${port}`)),
    )
    const table = ports.map(port => kernel(`-t 192.0.2.10:${port} -s wlc`, `192.0.2.11:${port}`))
    const output = await outputOf(onDirector(config.join(''), table.join('')), '--per-service', '-vv')
    expect(output.state).toBe('WARNING')
    expect(output.perfdata.length).toBeGreaterThan(900)
  })
})
