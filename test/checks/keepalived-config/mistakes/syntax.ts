import {
  configFiles,
  edit,
  goodConfig,
  inInstance,
  inVirtualServer,
  sourceFile,
} from '../../../support/keepalived-config.ts'
import type { Scenario, Scenarios } from '../../../support/scenario.ts'
import { advice, critical, ok, readBy, unknown, warning } from './report.ts'

const including = (pattern: string, ...files: readonly ReturnType<typeof sourceFile>[]) =>
  configFiles(`${goodConfig}include ${pattern}\n`, { includes: { [pattern]: files } })
const web = '/etc/keepalived/web.conf'
/** On the director itself, and not a copy. */
const onDirector = (scenario: Scenario): Scenario => ({ ...scenario, argv: [] })

/** Braces, quotes, keywords, definitions and includes. */
export const syntaxMistakes: Scenarios = {
  'an unknown block, with a keepalived that is newer than the check': readBy(
    '2.9.0',
    advice(inInstance('track_cloud {\nregion north\n}'), 'keyword-not-checked', '2.9.0'),
  ),
  'a typo, with a keepalived that is newer than the check': readBy(
    '2.9.0',
    warning(inInstance('nopremept'), 'unknown-keyword', 'nopremept'),
  ),
  'a lost brace at the end of a VRRP instance': critical(
    edit('        192.0.2.10/32\n    }\n}\n', '        192.0.2.10/32\n    }\n'),
    'missing-brace',
    'VI_1',
    'line 5',
    '192.0.2.10 80',
    'line 18',
  ),
  'a lost brace inside a real server': critical(
    edit('connect_timeout 3\n        }\n', 'connect_timeout 3\n'),
    'missing-brace',
    'TCP_CHECK',
  ),
  'a lost opening brace': critical(
    edit('virtual_server 192.0.2.10 80 {', 'virtual_server 192.0.2.10 80'),
    'missing-open-brace',
    '192.0.2.10 80',
  ),
  'a closing brace too many': advice(`${goodConfig}}\n`, 'no-effect', 'closing brace'),
  'a closing brace before the last line': critical(
    `${goodConfig}lb_algo rr
}
`,
    ['extra-brace', 'unknown-keyword'],
  ),
  'a comment with //': advice(`// for the shop\n${goodConfig}`, 'foreign-comment', 'lacks #'),
  'two statements on one line': critical(
    edit('    real_server', '    weight 1 TCP_CHECK {\n    }\n    real_server'),
    ['unexpected-brace', 'no-real-servers'],
    'TCP_CHECK',
  ),
  'a mistyped block': critical(edit('TCP_CHECK', 'TCP_CHEK'), ['unknown-block', 'unchecked'], 'TCP_CHEK'),
  'a comment without its character': advice(`优先级 高的先用\n${goodConfig}`, 'foreign-comment', 'lacks #'),
  'a German keyword': warning(inInstance('Priorität 100'), 'unknown-keyword', "'Priorität'"),
  'a password with a dollar sign': advice(edit('hunter2', 'hun$ter2'), 'unused-words'),
  'a mistyped keyword': warning(edit('advert_int 1', 'advert_intt 1'), 'unknown-keyword', 'advert_intt'),
  'a keyword in capitals': warning(inVirtualServer('LB_ALGO rr'), 'unknown-keyword', 'LB_ALGO'),
  'a keyword in the wrong block': warning(inInstance('lb_algo rr'), 'unknown-keyword', 'lb_algo'),
  'a line in the wrong block that the right block has too': advice(
    inInstance('lb_algo wlc'),
    'no-effect',
    'lb_algo',
  ),
  'lb_kind of the virtual server again in a real server': advice(
    edit('TCP_CHECK', 'lb_kind DR\nTCP_CHECK'),
    'no-effect',
    'lb_kind',
  ),
  'nopreempt only in the virtual server': warning(
    inVirtualServer('nopreempt'),
    'unknown-keyword',
    'nopreempt',
  ),
  'a line of ldirectord': warning(`virtual=192.0.2.10:80\n${goodConfig}`, 'unknown-keyword'),
  'a keyword that this version lacks': readBy(
    '2.2.7',
    warning(
      `${goodConfig}bfd_instance A {\nneighbor_ip 192.0.2.2\nmultihop\n}\n`,
      'unknown-keyword',
      'multihop',
    ),
  ),
  'an id in a definition': warning(
    edit('    priority 200\n', '    $ON=@lvs1\n    $ON priority 200\n    priority 150\n'),
    'unknown-keyword',
    '@lvs1',
  ),
  'a lost quote': critical(edit('router_id lvs1', 'router_id "lvs1'), ['unmatched-quote', 'global-value']),
  'a keyword without its value': critical(
    edit('advert_int 1', 'advert_int'),
    'missing-parameter',
    'advert_int',
  ),
  'a value before the brace of a list': warning(
    edit('virtual_ipaddress {', 'virtual_ipaddress 192.0.2.20 {'),
    'value-before-brace',
    '192.0.2.20',
  ),
  'a list without its brace': critical(edit('virtual_ipaddress {', 'virtual_ipaddress'), [
    'extra-brace',
    'missing-value-brace',
  ]),
  'a sequence without an end': critical(`~SEQ(i) x$i\n${goodConfig}`, 'bad-sequence', '~SEQ'),
  'a definition that does not exist': warning(
    edit('router_id lvs1', 'router_id $NAME'),
    'undefined-definition',
    'NAME',
  ),
  'a definition that a dash follows': warning(
    `$HOST=lvs\n${edit('router_id lvs1', 'router_id $HOST-1')}`,
    'undefined-definition',
    '$HOST',
  ),
  'a definition of itself': critical(
    `$A=$B\n$B=$A\n${edit('router_id lvs1', 'router_id $A')}`,
    'definition-loop',
  ),
  'a definition that makes its line too long': critical(
    `$A=${'x'.repeat(1015)}\n${edit('router_id lvs1', 'router_id $A')}`,
    ['substitution-too-long', 'undefined-definition'],
    '$A',
  ),
  'sequences inside of sequences': unknown(`${goodConfig}~SEQ(a,1000) ~SEQ(b,1000) x\n`, [
    'too-much',
    'unknown-keyword',
  ]),
  'an include that does not exist': onDirector(
    critical(including('web.conf'), 'include-missing', 'web.conf'),
  ),
  'an include in quotes': onDirector(critical(including('"web.conf"'), 'include-missing', 'web.conf')),
  'an include of two files': onDirector(critical(including('web.conf mail.conf'), 'include-missing')),
  'a pattern that matches nothing': onDirector(
    advice(including('conf.d/*.conf'), 'include-no-match', 'conf.d/*.conf'),
  ),
  'a copy without an included file': unknown(including('web.conf'), 'include-not-copied', 'web.conf'),
  'a copy without the files that a pattern may match': ok(including('conf.d/*.conf'), []),
  'a copy that uses what an included file may define': ok(
    configFiles(
      edit('virtual_ipaddress', 'track_script {\n$CHECK\n}\nvirtual_ipaddress').concat(
        'include conf.d/*.conf\nvrrp_sync_group G {\ngroup {\nVI_1\nVI_2\n}\n}\n',
      ),
      { includes: { 'conf.d/*.conf': [] } },
    ),
    [],
  ),
  'an executable include': critical(
    including('web.conf', sourceFile('', web, 'executable')),
    'include-skipped',
    'web.conf',
  ),
  'an include of a directory': critical(
    including('conf.d', sourceFile('', '/etc/keepalived/conf.d', 'directory')),
    'include-skipped',
    'conf.d',
  ),
  'an include that this user may not read': unknown(
    including('web.conf', sourceFile('', web, 'unreadable')),
    'include-unreadable',
    'web.conf',
  ),
  'a file that includes itself': critical(
    including('web.conf', sourceFile('include web.conf\n', web)),
    'include-cycle',
    'web.conf',
  ),
  'a mistake in an included file': critical(
    including('web.conf', sourceFile('virtual_server 192.0.2.10 81 {\n}\n', web)),
    'no-real-servers',
    '192.0.2.10 81',
  ),
}
