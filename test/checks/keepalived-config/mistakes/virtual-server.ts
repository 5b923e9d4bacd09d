import { edit, goodConfig, inRealServer, inVirtualServer } from '../../../support/keepalived-config.ts'
import type { Scenarios } from '../../../support/scenario.ts'
import { advice, critical, readBy, warning } from './report.ts'

/** One virtual server alone. */
const withServer = (head: string, lines: string, real = '192.0.2.11 80') =>
  `virtual_server ${head} {
${lines}
real_server ${real} {
TCP_CHECK {
}
}
}
`
const plain = 'lb_algo rr\nlb_kind NAT\nprotocol TCP'
const group = (entries: string, lines = plain) =>
  `virtual_server_group G {\n${entries}\n}\n${withServer('group G', lines, '192.0.2.11').replace('TCP_CHECK {', 'TCP_CHECK {\nconnect_port 80')}`
const check = (text: string) => edit(/TCP_CHECK \{.*?\}/s, text)

/** Virtual servers, their groups, real servers and health checks. */
export const virtualServerMistakes: Scenarios = {
  'virtual_server 192.0.2.10:80': critical(
    edit('virtual_server 192.0.2.10 80', 'virtual_server 192.0.2.10:80'),
    'invalid-virtual-server',
    '192.0.2.10:80',
  ),
  'real_server web1 80': critical(edit('192.0.2.11 80', 'web1 80'), 'invalid-real-server', 'web1'),
  'sorry_server web1 80': critical(inVirtualServer('sorry_server web1 80'), 'invalid-sorry-server', 'web1'),
  'an address of a group as a name': critical(group('192.0.2.10 80\nweb1 80'), 'invalid-group-entry', 'web1'),
  'delay_loop 0': warning(inVirtualServer('delay_loop 0'), 'invalid-setting', '0'),
  'delay_loop 6s': warning(inVirtualServer('delay_loop 6s'), 'misread-number', '6s'),
  'lb_algo RR': warning(edit('lb_algo wlc', 'lb_algo RR'), ['unknown-scheduler', 'no-scheduler'], 'RR'),
  'lb_kind dr': critical(edit('lb_kind DR', 'lb_kind dr'), ['unknown-forwarding'], 'dr'),
  'protocol tcpip': critical(
    edit('protocol TCP', 'protocol tcpip'),
    ['unknown-protocol', 'no-protocol'],
    'tcpip',
  ),
  'no protocol': warning(edit('    protocol TCP\n', ''), 'no-protocol', '192.0.2.10 80', 'UDP'),
  'no lb_algo': advice(edit('    lb_algo wlc\n', ''), 'no-scheduler', '192.0.2.10 80', 'wlc'),
  'no lb_kind': advice(edit('    lb_kind DR\n', ''), 'no-forwarding', '192.0.2.10 80', 'NAT'),
  'no real server': critical(edit(/ {4}real_server.*\n}\n$/s, '}\n'), 'no-real-servers', '192.0.2.10 80'),
  'an IPv6 real server behind an IPv4 VIP': critical(
    edit('192.0.2.11', '2001:db8::11'),
    'family-mismatch',
    '2001:db8::11',
  ),
  'one real server twice': warning(edit('192.0.2.12', '192.0.2.11'), 'duplicate-real-server', '192.0.2.11'),
  'another port with DR': warning(edit('192.0.2.11 80', '192.0.2.11 8080'), 'port-mismatch', '8080'),
  'another port with DR, and a check of the right one': advice(
    edit('192.0.2.11 80 {', '192.0.2.11 8080 {\nTCP_CHECK {\nconnect_port 80\n}'),
    'ignored-port',
    '8080',
  ),
  'a sorry server on another port with DR': warning(
    edit('lb_algo wlc', 'lb_algo wlc\nsorry_server 192.0.2.31 8080'),
    'port-mismatch',
    'would get traffic on port 80',
  ),
  'a port behind a firewall mark, with DR': advice(
    withServer('fwmark 3', 'lb_algo rr\nlb_kind DR'),
    'ignored-port',
    '80',
  ),
  'weight 0 for all': critical(
    withServer('192.0.2.10 80', plain).replace('TCP_CHECK', 'weight 0\nTCP_CHECK'),
    'no-weight',
    '192.0.2.10 80',
  ),
  'quorum 3 with two real servers': warning(inVirtualServer('quorum 3'), 'quorum-reduced', '3'),
  'hysteresis 1 with quorum 1': advice(inVirtualServer('hysteresis 1'), 'hysteresis-reduced', '1'),
  'a sorry server that is also a real server': advice(
    inVirtualServer('sorry_server 192.0.2.11 80\nsorry_server_inhibit'),
    'sorry-inhibit',
    '192.0.2.11',
  ),
  'sorry_server_inhibit without a sorry server': warning(
    inVirtualServer('sorry_server_inhibit'),
    'misplaced-sorry-setting',
    'sorry_server_inhibit',
  ),
  'sh-port above lb_algo sh': warning(
    edit('    lb_algo wlc', '    sh-port\n    lb_algo sh'),
    'misplaced-flag',
    'sh-port',
  ),
  'sh-port with lb_algo wlc': advice(inVirtualServer('sh-port'), 'no-effect', 'sh-port'),
  'persistence_timeout 0': advice(
    inVirtualServer('persistence_timeout 0'),
    'no-effect',
    'persistence_timeout',
  ),
  'quorum 0': advice(inVirtualServer('quorum 0'), 'no-effect', 'quorum'),
  nat_mask: advice(inVirtualServer('nat_mask 255.255.255.0'), 'no-effect', 'nat_mask'),
  'nb_get_retry in a check that has never known it': advice(
    check('TCP_CHECK {\nnb_get_retry 3\n}'),
    'no-effect',
    'nb_get_retry',
  ),
  'sh-port with lb_algo mh': warning(
    inVirtualServer('sh-port', edit('lb_algo wlc', 'lb_algo mh')),
    'foreign-flag',
    'sh-port',
  ),
  'ops with TCP': advice(inVirtualServer('ops'), 'cleared-ops', 'ops'),
  'ha_suspend with a firewall mark': advice(
    withServer('fwmark 3', 'lb_algo rr\nlb_kind NAT\nha_suspend'),
    'cleared-suspend',
    'ha_suspend',
  ),
  'ha_suspend with a group': readBy(
    '2.2.2',
    warning(group('192.0.2.10 80', `${plain}\nha_suspend`), 'suspended-group', 'ha_suspend'),
  ),
  'ha_suspend with a group, before keepalived 2.2.2': readBy(
    '2.2.1',
    advice(group('192.0.2.10 80', `${plain}\nha_suspend`), []),
  ),
  'protocol with a firewall mark': advice(withServer('fwmark 3', plain), 'ignored-protocol', 'fwmark 3'),
  'a virtual server without a port': advice(
    withServer('192.0.2.10', plain),
    'forced-persistence',
    '192.0.2.10',
  ),
  'a firewall mark of 0': critical(withServer('fwmark 0', 'lb_algo rr\nlb_kind NAT'), 'zero-mark', '0'),
  'one virtual server twice': critical(
    goodConfig + goodConfig.slice(goodConfig.indexOf('virtual_server')),
    'duplicate-virtual-server',
    '192.0.2.10 80',
  ),
  'words behind the port': warning(edit('192.0.2.10 80 {', '192.0.2.10 80 tcp {'), 'ignored-words', 'tcp'),
  'a weight behind the port': warning(
    edit('192.0.2.11 80 {', '192.0.2.11 80 weight 3 {'),
    'ignored-words',
    'weight 3',
  ),
  'a prefix behind the address': advice(edit('192.0.2.10 80 {', '192.0.2.10/32 80 {'), 'unused-words', '/32'),
  'alpha false': warning(inVirtualServer('alpha false'), 'ignored-words', 'false'),
  'delay_loop of an hour': warning(inVirtualServer('delay_loop 3600'), 'slow-check', '60 minutes'),
  'a copied connect_ip': warning(
    inVirtualServer(
      [31, 32]
        .map(host => `real_server 192.0.2.${host} 80 {\nTCP_CHECK {\nconnect_ip 192.0.2.31\n}\n}`)
        .join('\n'),
    ),
    'copied-check',
    '192.0.2.32',
  ),
  'uthreshold from a test': warning(
    edit('192.0.2.11 80 {', '192.0.2.11 80 {\nuthreshold 1').replace('192.0.2.12 80 {', '$&\nuthreshold 1'),
    'low-threshold',
    '2 connections',
  ),
  'delay_loop twice': warning(
    inVirtualServer('delay_loop 5\ndelay_loop 6'),
    'repeated-setting',
    'delay_loop',
  ),
  'quorum_up twice': warning(
    inVirtualServer('quorum_up "/bin/a"\nquorum_up "/bin/b"'),
    'second-script',
    'quorum_up',
  ),
  'persistence_granularity 24': critical(
    inVirtualServer('persistence_timeout 60\npersistence_granularity 24'),
    'odd-granularity',
    '24',
  ),
  'persistence_granularity of a group': warning(
    group('192.0.2.10 80', `${plain}\npersistence_granularity 255.255.255.0`),
    'idle-granularity',
  ),
  'persistence_engine without persistence': advice(
    inVirtualServer('persistence_engine sip'),
    'idle-engine',
    'persistence_engine',
  ),
  'a group without entries': critical(group('# nothing'), ['empty-group', 'unknown-group'], 'G'),
  'a group of both families and a firewall mark': critical(
    group('192.0.2.10 80\n2001:db8::1 80\nfwmark 3', 'lb_algo rr\nlb_kind TUN\nprotocol TCP'),
    ['mixed-group', 'unknown-group'],
    'G',
  ),
  'a group that does not exist': critical(withServer('group WEB', plain), 'unknown-group', 'WEB'),
  'a group of IPv6 with real servers of IPv4': critical(group('2001:db8::1 80'), 'group-family'),
  'two groups with one name': critical(
    `${group('192.0.2.10 80')}virtual_server_group G {\n192.0.2.10 81\n}\n`,
    'duplicate-group',
    'G',
  ),
  'an SMTP_CHECK with a host block': readBy(
    '2.3.3',
    critical(check('SMTP_CHECK {\nhost {\nconnect_ip 192.0.2.13\n}\n}'), 'endless-host', 'SMTP_CHECK'),
  ),
  'an IPv4 range over two networks': critical(group('192.0.2.0/23 80'), 'endless-range', '192.0.2.0/23'),
  'an IPv6 range of /64': critical(
    group('2001:db8::/64 80', 'lb_algo rr\nlb_kind TUN\nprotocol TCP'),
    'cut-range',
    '2001:db8::/64',
  ),
  'a real server without a check': advice(check(''), 'unchecked', '192.0.2.11'),
  'real servers that only differ in an ignored port': warning(
    withServer('192.0.2.10 80', `${plain}\nreal_server 192.0.2.11 {\nTCP_CHECK {\nconnect_port 80\n}\n}`),
    'collapsed-real-server',
    '192.0.2.11',
  ),
  'lthreshold above uthreshold': critical(
    inRealServer('uthreshold 10\nlthreshold 20'),
    'reversed-thresholds',
    '20',
  ),
  'HTTP_GET without a url': critical(check('HTTP_GET {\n}'), 'dropped-checker', 'HTTP_GET'),
  'a url without a path': critical(check('HTTP_GET {\nurl {\nstatus_code 200\n}\n}'), [
    'dropped-checker',
    'dropped-url',
  ]),
  'UDP_CHECK with min_reply_length 300': critical(
    check('UDP_CHECK {\nmin_reply_length 300\n}'),
    'check-always-fails',
    '300',
  ),
  'a check without a port': critical(
    withServer('192.0.2.10 80', plain, '192.0.2.11'),
    'portless-check',
    '192.0.2.11',
  ),
  nb_get_retry: advice(
    check('HTTP_GET {\nnb_get_retry 3\nurl {\npath /\n}\n}'),
    'old-setting',
    'nb_get_retry',
  ),
  'two SSL blocks': warning(`SSL {\nca a\n}\nSSL {\nca a\n}\n${goodConfig}`, 'second-ssl', 'SSL'),
  'misc_path without its last quote': critical(check("MISC_CHECK {\nmisc_path '/bin/test\n}"), [
    'unreadable-script',
    'dropped-checker',
  ]),
}
