import { readdirSync, readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import type { Diagnostic } from '../../../lib/host/keepalived-conf/diagnostic.ts'
import { readFiles } from '../../../lib/host/keepalived-conf/read-config.ts'
import { parserRules } from '../../../lib/host/keepalived-conf/rules.ts'
import type { SourceFile, Sources } from '../../../lib/host/keepalived-conf/sources.ts'
import { formatHint } from '../../../lib/plugin/result/action.ts'
import { sourceFile, sourcesOf } from '../../support/config-sources.ts'
import { globalCases } from '../../support/global-cases.ts'
import { hmacCases, key, withHmac } from '../../support/hmac-cases.ts'
import { lineless, silent, spoken } from '../../support/virtual-server-cases.ts'
import { checked, plain } from '../../support/virtual-servers.ts'
import {
  addressCases,
  blockCases,
  instance,
  instanceCases,
  silentCases,
  vip,
} from '../../support/vrrp-cases.ts'

const probes = new URL('../../fixtures/keepalived/probes/', import.meta.url)

const server = (address: string) => `virtual_server ${address} 80 {\n${plain}\n${checked}\n}\n`
const addresses = Array.from({ length: 256 }, (_, at) => `192.0.2.${at}`).join('\n')
const mixed = 'vrrp_sync_group G {\ngroup {\nVI_1\nVI_2\n}\n}\n'

/** Configurations that only this test needs, by title. */
const others: Readonly<Record<string, string>> = {
  'an empty file': '',
  'a compressed file': '\x1f\x8b\x08',
  'a NUL byte': 'global_defs {\nrouter_id a\0b\n}\n',
  'words of other languages': `优先级 高\n${instance(`priorität 100\n${vip}`, '主实例')}`,
  'words that are not UTF-8': instance(`priorit\xe4t 100\n${vip}`, 'M\xe4rz'),
  'a soft hyphen': 'global_defs {\nrouter_id a\xc2\xadb\n}\n',
  'a curly quote': 'global_defs {\nrouter_id \xe2\x80\x9ca\n}\n',
  'a mark before a comment': '\xef\xbb\xbf# a comment\n',
  'an invalid sequence': '~SEQ(a) router_id\n',
  'a definition of itself': '$A=$A x\n$A\n',
  'a long definition': `$A=${'x'.repeat(1000)}\nglobal_defs {\nrouter_id ${'y'.repeat(100)} $A\n}\n`,
  'endless sequences': '~SEQ(a,1000) ~SEQ(b,1000) x\n',
  'too many VIPs': instance(`virtual_ipaddress {\n${addresses}\n}`),
  'owners and others in a group': `${mixed}${instance(`state MASTER\n${vip}`).replace('100', '255')}${instance('state BACKUP\nvirtual_router_id 52\nvirtual_ipaddress {\n192.0.2.11\n}', 'VI_2')}`,
  'a balanced VIP with no_accept': `${instance(`no_accept\n${vip}`)}${server('192.0.2.10')}`,
  'a VIP with no_accept': instance(`no_accept\n${vip}`),
  'keywords without a value':
    'virtual_server 192.0.2.10 80 {\ndelay_loop\n}\nvirtual_server_group G H {\n}\n',
  'a word before a list': instance('virtual_ipaddress MORE {\n192.0.2.10\n}'),
  'a list without a brace': instance('virtual_ipaddress\n192.0.2.10\n'),
  'two versions': instance(`version 2\nversion 3\nnative_ipv6\n${vip}`),
  'weights and priority 255': instance(`track_interface {\neth1 weight 5\n}\n${vip}`).replace('100', '255'),
  'deprecated keywords': instance(`vmac_garp_intvl 5\nlvs_sync_daemon_interface eth0\n${vip}`),
  'a script that nothing tracks': `vrrp_script s {\nscript /bin/true\n}\n${instance(vip)}`,
  'a virtual server without an instance': `${instance(vip)}${server('192.0.2.99')}`,
}

const peer = 'unicast_src_ip 192.0.2.1\nunicast_peer {\n192.0.2.2\n'
const host = 'SMTP_CHECK {\nhost {\nconnect_ip 192.0.2.3\n}\n}'

/** What only older or later versions do. */
const ofVersions: readonly (readonly [version: string, text: string])[] = [
  [
    '2.0.19',
    'global_defs {\nlvs_sync_daemon eth0\nlvs_sync_daemon eth0 inst VI_1\n~SEQx(A,1) router_id $A\nlvs_flush_on_stop\n}',
  ],
  [
    '2.0.19',
    instance(`${peer.replace(/\n$/, ' min_ttl 254\n')}}\nvirtual_ipaddress {\n192.0.2.10 use_vmac\n}`),
  ],
  ['2.0.19', 'virtual_server_group G {\n192.0.2.8/30 80\n192.0.2.200-192.0.2.210 80\n2001:db8::10 80\n}'],
  [
    '2.1.5',
    instance('virtual_ipaddress {\n2001:db8::10\n}\nvirtual_routes {\nappend 198.51.100.0/24 dev eth0\n}'),
  ],
  [
    '2.1.5',
    `vrrp_script S {\nscript /usr/bin/true\n}\n${instance(`priority 255\ntrack_script {\nS\n}\n${vip}`)}`,
  ],
  ['2.2.4', server('192.0.2.10').replace('{\n', '{\nlb_algo twos\n')],
  ['2.3.3', server('192.0.2.10').replace(/TCP_CHECK \{\s*\}/, host)],
  ['2.3.3', instance(`${peer}192.0.2.2\n}\n${vip}`).replace('interface eth0', '')],
  ['2.4.3', instance(`strict_mode\n${peer}}\n${vip}`)],
  ['2.4.3', instance(`thread_timer_expired\nowner_ignore_adverts\n${vip}`)],
  ['2.4.3', 'global_defs {\nrouter_id a\0b\nvrrp_strict maybe\n}'],
  ['2.9.0', 'global_defs {\ncloud_region north\n}'],
]

function including(...files: readonly SourceFile[]): Sources {
  return sourcesOf('include x.conf\n', { 'x.conf': files })
}

/** All configurations with their titles. */
function* scenarios(): Generator<readonly [title: string, sources: Sources, version?: string]> {
  for (const name of readdirSync(probes).filter(each => each.endsWith('.conf')))
    yield [name, sourcesOf(readFileSync(new URL(name, probes), 'latin1'))]
  for (const [lines] of globalCases)
    yield [`global_defs: ${lines}`, sourcesOf(`global_defs {\n\n${lines}\n}`)]
  for (const [lines] of instanceCases)
    yield [`vrrp_instance: ${lines}`, sourcesOf(instance(`${lines}\n${vip}`))]
  for (const [line] of addressCases) yield [`address: ${line}`, sourcesOf(`static_ipaddress {\n${line}\n}`)]
  for (const [text] of blockCases) yield [text, sourcesOf(text)]
  for (const [title, text] of silentCases) yield [title, sourcesOf(text)]
  for (const [text] of [...spoken, ...lineless, ...silent]) yield [text, sourcesOf(text)]
  for (const { title, lines } of hmacCases)
    yield [`auth_hmac: ${title}`, sourcesOf(Buffer.from(withHmac(lines)).toString('latin1')), '2.4.3']
  yield ['auth_hmac before 2.4.2', sourcesOf(withHmac(`${key}\nactive_key 1`)), '2.4.1']
  yield [
    'auth_hmac with IPv6',
    sourcesOf(withHmac(`${key}\nactive_key 1`, 'virtual_ipaddress {\nfe80::10\n}')),
    '2.4.1',
  ]
  for (const [version, text] of ofVersions) yield [`keepalived ${version}`, sourcesOf(text), version]
  for (const [title, text] of Object.entries(others)) yield [title, sourcesOf(text)]
  yield ['an executable file', { ...sourcesOf(''), main: [sourceFile('keepalived.conf', '', 'executable')] }]
  yield ['an include that is a directory', including(sourceFile('x.conf', '', 'directory'))]
  yield ['an include that nobody may read', including(sourceFile('x.conf', '', 'unreadable'))]
  yield ['an include of itself', including(sourceFile('keepalived.conf', ''))]
  yield ['an include of nothing', including()]
  yield ['a pattern for nothing', sourcesOf('include *.conf\n', { '*.conf': [] })]
}

/** Rule, text and hint. Other tests check the place. */
function describeDiagnostic({ rule, text, hint }: Diagnostic): string {
  return [`  ${rule}`, `    ${text}`, ...(hint === undefined ? [] : [`    hint: ${formatHint(hint)}`])].join(
    '\n',
  )
}

/**
 * wording.txt contains every text that the reader can report, once. After you change a text, run
 * `npm test -- test/host/keepalived-conf -u` and read the diff of wording.txt.
 */
test('the wording of every rule', async () => {
  const known = new Set<string>()
  const silentRules = new Set(Object.keys(parserRules))
  const entries: string[] = []
  for (const [title, sources, version = '2.2.7'] of scenarios()) {
    const { diagnostics } = readFiles({ sources, configId: 'lvs1', version, diagnostics: [] })
    for (const { rule } of diagnostics) silentRules.delete(rule)
    const fresh = diagnostics.map(describeDiagnostic).filter(each => !known.has(each))
    for (const each of fresh) known.add(each)
    if (fresh.length > 0) entries.push([title.replace(/\s*\n\s*/g, ' '), ...new Set(fresh), ''].join('\n'))
  }
  await expect(entries.join('\n')).toMatchFileSnapshot(`${import.meta.dirname}/wording.txt`)
  expect([...silentRules], 'rules without a sentence').toEqual([])
})
