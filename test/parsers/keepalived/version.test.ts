import { describe, expect, test } from 'vitest'
import { readFiles } from '../../../lib/parsers/keepalived/read-config.ts'
import { changesOf, isNewer, newestVersion, unknownVersion } from '../../../lib/parsers/keepalived/version.ts'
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

test('2.2.7 has none of the changes, the newest version has all of them', () => {
  expect([...changesOf('2.2.7')]).toEqual([])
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

test('an unknown version is the newest one, but no file is called broken because of it', () => {
  const missing = [...changesOf(newestVersion)].filter(name => !changesOf(unknownVersion).has(name))
  expect(missing).toEqual(['refusesStrictUnicast'])
  expect(isNewer('99.0.0', unknownVersion)).toBe(true)
  expect(isNewer(newestVersion, unknownVersion)).toBe(false)
})
