import { describe, expect, test } from 'vitest'
import { isKnown } from '../../../lib/checks/keepalived-config/file/gather/version.ts'
import { readFiles } from '../../../lib/host/keepalived-conf/read-config.ts'
import {
  changesOf,
  isNewer,
  newestVersion,
  oldestVersion,
  unknownVersion,
} from '../../../lib/host/keepalived-conf/version.ts'
import { configFiles, goodConfig, inGlobals, inInstance } from '../../support/keepalived-config.ts'

test.each([
  ['2.3.2', '2.3.3', false],
  ['2.3.3', '2.3.3', false],
  ['2.3.4', '2.3.3', true],
  ['2.10.0', '2.9.9', true],
  ['2.4', '2.4.0', false],
  [undefined, '2.2.7', false],
])('something new in %s is missing in %s: %s', (since, version, expected) => {
  expect(isNewer(since, version)).toBe(expected)
})

test('the oldest known version has only the change before it, the newest version has all of them', () => {
  expect([...changesOf(oldestVersion)]).toEqual(['correctsPorts'])
  expect([...changesOf(newestVersion)]).toEqual([...changesOf('99.0.0')])
})

const unicast = 'unicast_src_ip 192.0.2.1\nunicast_peer {\n192.0.2.2\n}'
const script = (lines: string) =>
  `${inInstance('track_script {\nCHECK\n}')}`.replace(
    'vrrp_instance',
    `vrrp_script CHECK {\nscript /usr/bin/true\n${lines}\n}\nvrrp_instance`,
  )
const ofStrict = ['strict-conflict', 'authentication-ignored', 'balanced-vip-dropped']
const routed = inInstance(unicast).replace('    interface eth0\n', '')

describe('each version reads the same file in its own way', () => {
  const rulesOf = (text: string, version: string) =>
    readFiles(configFiles(text, { version })).diagnostics.map(({ rule }) => rule)

  test.each<[string, string, string[], string, string[]]>([
    ['no interface', routed, ['vrrp-stops'], '2.2.8', ['vip-refused']],
    ['interval 0.5', script('interval 0.5'), ['vrrp-value'], '2.3.2', []],
    ['vrrp_strict off', inGlobals('vrrp_strict off'), ['global-value', ...ofStrict], '2.3.0', []],
    ['a peer twice', inInstance(unicast.replace('}', '192.0.2.2\n}')), [], '2.3.3', ['no-effect']],
    ['a keyword', inInstance('v3_checksum_as_v2'), ['unknown-keyword'], '2.2.8', []],
  ])('%s', (_, text, before, since, after) => {
    expect(rulesOf(text, '2.2.7')).toEqual(before)
    expect(rulesOf(text, since)).toEqual(after)
  })

  test('a keyword that no release has', () => {
    const text = inGlobals('set_supplementary_groups')
    const [found] = readFiles(configFiles(text)).diagnostics
    expect(found).toMatchObject({
      rule: 'unknown-keyword',
      hint: [{ text: 'keepalived 2.4.3 does not know it yet: remove it' }],
    })
  })

  test('an instance without VIPs on purpose', () => {
    const text = goodConfig.replace(
      / {4}virtual_ipaddress \{.*?\}\n/s,
      '    version 3\n    no_virtual_ipaddress\n',
    )
    expect(rulesOf(text, '2.2.7')).toContain('vrrp-stops')
    expect(rulesOf(text, '2.2.8')).not.toContain('vrrp-stops')
  })

  test('a timer that needs nopreempt', () => {
    expect(rulesOf(inInstance('timer_expired_backup'), '2.4.3')).toEqual(['vrrp-value'])
  })
})

describe('versions before 2.2.7', () => {
  const read = (text: string, version: string) =>
    readFiles(configFiles(text, { version, includes: { more: '192.0.2.11/32\n', empty: '\n' } }))
  const vip = (line: string) => inInstance(`virtual_ipaddress_excluded {\n${line}\n}`)
  const group = (lines: string) => `${goodConfig}virtual_server_group G {\n${lines}\n}\n`
  const real = (line: string) => goodConfig.replace(/real_server .*\{\n/, `$&${line}\n`)
  const ofIpv6 =
    'vrrp_instance VI_6 {\ninterface eth0\nvirtual_router_id 6\nvirtual_ipaddress {\n2001:db8::6\n}\n}\n'

  test.each<[string, string, string, string, string]>([
    ['preferred_lft', vip('2001:db8::11 preferred_lft 0'), '2.0.19', '2.0.20', 'vip-option'],
    ['inst', inGlobals('lvs_sync_daemon eth0 inst VI_1'), '2.0.20', '2.1.0', 'sync-daemon-option'],
    ['a sync daemon alone', inGlobals('lvs_sync_daemon eth0'), '2.0.20', '2.1.0', 'sync-daemon-option'],
    ['both families', group('192.0.2.10 81\n2001:db8::10 81'), '2.0.20', '2.1.0', 'invalid-group-entry'],
    ['min_ttl', inInstance(unicast.replace('2\n}', '2 min_ttl 254\n}')), '2.0.20', '2.1.0', 'unused-words'],
    ['~LST', inGlobals('~LST(A,x) router_id $A'), '2.0.20', '2.1.0', 'unknown-keyword'],
    ['~SEQ in a list', vip('~SEQ(A,11,12) 192.0.2.$A'), '2.0.20', '2.1.0', 'bad-sequence'],
    ['PING_CHECK', real('PING_CHECK {\n}'), '2.0.20', '2.1.0', 'unknown-block'],
    ['include in a list', vip('include more'), '2.1.3', '2.1.4', 'include-skipped'],
    ['includer', `${goodConfig}includer empty\n`, '2.1.5', '2.2.0', 'unknown-keyword'],
    ['use_vmac', vip('192.0.2.11 use_vmac'), '2.1.5', '2.2.0', 'vip-option'],
    ['a global first VIP', goodConfig + ofIpv6, '2.1.5', '2.2.0', 'first-vip-global'],
    ['a prefix', group('192.0.2.8/30 81'), '2.2.1', '2.2.2', 'invalid-group-entry'],
    ['a whole address as end', group('192.0.2.8-192.0.2.9 81'), '2.2.1', '2.2.2', 'invalid-group-entry'],
    ['twos', goodConfig.replace(/(lb_algo|lvs_sched) \w+/, '$1 twos'), '2.2.4', '2.2.5', 'unknown-scheduler'],
    [
      'append',
      inInstance('virtual_routes {\nappend 198.51.100.0/24 dev eth0\n}'),
      '2.2.4',
      '2.2.5',
      'route-entry',
    ],
  ])('%s names the first version that accepts it', (_, text, old, since, rule) => {
    const find = (version: string) => read(text, version).diagnostics.find(each => each.rule === rule)
    expect(find(old)?.text).toContain(since)
    expect(find(since)).toBeUndefined()
  })

  const stops = (text: string) =>
    ['2.0.19', '2.1.5', '2.2.4', '2.2.7', '2.2.8', '2.4.3'].filter(version =>
      read(text, version).diagnostics.some(({ rule }) => rule === 'vrrp-stops'),
    )

  test('strict mode with unicast peers works only in some versions', () => {
    expect(stops(inInstance(`strict_mode\n${unicast}`))).toEqual(['2.0.19', '2.1.5', '2.2.4', '2.4.3'])
  })

  test('unicast without an interface fails only in some versions', () => {
    expect(stops(routed)).toEqual(['2.0.19', '2.2.7'])
  })

  test.each([
    [65_535, '2.0.20', true],
    [65_536, '2.0.20', false],
    [65_536, '2.1.0', true],
  ])('weight %i in %s is valid: %s', (weight, version, isValid) => {
    const text = `${goodConfig}virtual_server 192.0.2.10 81 {\nreal_server 192.0.2.21 81 {\nweight ${weight}\n}\n}\n`
    expect(read(text, version).diagnostics.some(each => each.text.includes('weight'))).toBe(!isValid)
  })

  test('quotes around the path of an include work only in old versions', () => {
    const wantedBy = (version: string) => read(`${goodConfig}include "empty"\n`, version).read.parsed.wanted
    expect(wantedBy('2.0.19')).toEqual([])
    expect(wantedBy('2.1.4')).toMatchObject([{ pattern: '"empty"' }])
  })

  test('the hint names the older keyword', () => {
    const [found] = read(inGlobals('lvs_flush_on_stop'), '2.1.5').diagnostics
    expect(found).toMatchObject({
      text: "unknown keyword 'lvs_flush_on_stop' in global_defs (new in keepalived 2.2.0, this is 2.1.5): keepalived ignores this line",
      hint: [{ text: 'It needs keepalived 2.2.0: upgrade, or write lvs_flush_onstop' }],
    })
  })
})

test('the known versions', () => {
  expect(['1.3.5', '2.0.18', '2.0.19', '2.4.3', '2.4.4'].filter(isKnown)).toEqual(['2.0.19', '2.4.3'])
})

test('an unknown version is the newest one, but no file is called broken because of it', () => {
  const missing = [...changesOf(newestVersion)].filter(name => !changesOf(unknownVersion).has(name))
  expect(missing).toEqual(['suspendsGroups', 'searchesOnlyAsRoot', 'refusesStrictUnicast'])
  expect(isNewer('99.0.0', unknownVersion)).toBe(true)
  expect(isNewer(newestVersion, unknownVersion)).toBe(false)
})

test('a block of a newer keepalived does not end the enclosing block', () => {
  const text = goodConfig.replace('TCP_CHECK {', 'GRPC_PROBE {\nservice shop\n}\nTCP_CHECK {')
  const listServers = (config: string, version: string) =>
    readFiles({ ...configFiles(config), version }).read.model.virtualServers.flatMap(({ realServers }) =>
      realServers.map(({ address, checkers }) => `${address} ${checkers.length}`),
    )
  expect(listServers(text, '2.9.0')).toEqual(listServers(goodConfig, '2.9.0'))
  expect(listServers(text, newestVersion)).not.toEqual(listServers(goodConfig, newestVersion))
})
