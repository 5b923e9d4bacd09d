import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import type { ConfigRules } from '../../../../lib/host/keepalived-conf/config-rule.ts'
import { virtualServerKeywords } from '../../../../lib/host/keepalived-conf/keywords/virtual-server.ts'
import { virtualServerRules } from '../../../../lib/host/keepalived-conf/rules/virtual-server.ts'
import { servicesOf } from '../../../../lib/host/keepalived-conf/services.ts'
import { anyCharacter } from '../../../support/any-character.ts'
import { lineless, quiet, silent, spoken } from '../../../support/virtual-server-cases.ts'
import { readText, shortly } from '../../../support/virtual-servers.ts'

describe('keepalived -t reports the same line', () => {
  test.each(spoken)('%j', (text, expected) => {
    expect(shortly(readText(text).diagnostics)).toEqual(expected.toSorted(byLine))
  })
})

function byLine(a: string, b: string): number {
  const line = (text: string) => Number(text.replace(/.*@/, ''))
  return line(a) - line(b) || (a < b ? -1 : 1)
}

describe('keepalived -t reports the problem without a line', () => {
  test.each(lineless)('%j', (text, expected) => {
    const { diagnostics } = readText(text)
    expect(shortly(diagnostics)).toEqual(expected)
    for (const each of diagnostics) expect(each.text).toMatch(/virtual server (192\.0\.2\.10|fwmark 3)/)
  })
})

describe('keepalived -t does not report the problem', () => {
  test.each(silent)('%j', (text, expected) => {
    expect(shortly(readText(text).diagnostics)).toEqual(expected)
  })
})

const later = [
  [
    '2.3.3',
    'virtual_server 192.0.2.10 25 {\nreal_server 192.0.2.21 25 {\nSMTP_CHECK {\nhost {\nconnect_ip 192.0.2.22\n}\n}\n}\n}',
    'endless-host',
  ],
] as const

describe('only some versions of keepalived have the problem', () => {
  test.each(later)('%s: %j', (version, text, rule) => {
    const rulesFor = (each: string) => readText(text, undefined, each).diagnostics.map(({ rule }) => rule)
    expect(rulesFor(version)).toContain(rule)
    expect(rulesFor('2.2.7')).not.toContain(rule)
    expect(rulesFor('2.4.3')).not.toContain(rule)
  })
})

describe('no diagnostics', () => {
  test.each(quiet)('%j', text => {
    expect(shortly(readText(text).diagnostics)).toEqual([])
  })
})

test('every rule has a case, in the list that fits the behaviour of keepalived', () => {
  const rulesOf = (cases: typeof spoken) =>
    cases.flatMap(([, found]) => found.map(each => each.replace(/@.*/, '')))
  const known = new Set(Object.keys(virtualServerRules))
  for (const [, , rule] of later) known.delete(rule)
  const provoked = new Set(rulesOf([...spoken, ...lineless, ...silent]))
  expect([...known].filter(rule => !provoked.has(rule))).toEqual([])
  for (const [rule, { silence }] of Object.entries<ConfigRules[string]>(virtualServerRules)) {
    if (!known.has(rule)) continue
    if (silence !== undefined) expect(rulesOf(silent)).toContain(rule)
    else expect(rulesOf([...spoken, ...lineless])).toContain(rule)
  }
})

test('a family mismatch also marks the line that determined the family', () => {
  const [first] = readText(
    'virtual_server fwmark 3 {\npersistence_granularity 24\nreal_server 192.0.2.21 80 {\n}\n}',
  ).diagnostics
  expect(first).toMatchObject({
    rule: 'family-mismatch',
    related: [{ mark: { line: 4 } }, { mark: { line: 2 } }],
  })
})

const names = Object.keys(virtualServerKeywords).concat(
  [
    'real_server',
    'TCP_CHECK',
    'HTTP_GET',
    'url',
    'MISC_CHECK',
    'FILE_CHECK',
    'BFD_CHECK',
    'SMTP_CHECK',
    'host',
  ],
  [
    'lb_algo',
    'lb_kind',
    'weight',
    'quorum',
    'hysteresis',
    'protocol',
    'sorry_server',
    'sorry_server_inhibit',
  ],
  [
    'persistence_granularity',
    'delay_loop',
    'connect_ip',
    'misc_path',
    'alpha',
    'ops',
    'fwmark',
    'group',
    'name',
  ],
)
const value = fc.oneof(
  fc.constantFrom(
    '192.0.2.1',
    '2001:db8::1',
    '80',
    '0',
    '-1',
    '192.0.2.1-9',
    '192.0.2.0/24',
    'G',
    'fwmark',
    'group',
    '5x',
  ),
  fc.constantFrom(
    '{',
    '}',
    '"',
    '\\',
    'TUN',
    'DR',
    'sh',
    '::ffff:192.0.2.1/120',
    '2001:db8::1-2001:db8::',
    '99999999999',
  ),
  fc.string({ unit: anyCharacter, maxLength: 8 }),
)
const line = fc
  .tuple(fc.constantFrom(...names), fc.array(value, { maxLength: 4 }), fc.constantFrom('', ' {', '\n}'))
  .map(([keyword, values, end]) => `${keyword} ${values.join(' ')}${end}`)

test('any lines: the reader returns a model and every rule is known', () => {
  fc.assert(
    fc.property(
      fc.array(line, { maxLength: 40 }),
      fc.option(fc.nat(10), { nil: undefined }),
      (lines, start) => {
        const { virtualServers, diagnostics } = readText(lines.join('\n'), start)
        for (const each of virtualServers) {
          expect(servicesOf(each)[Symbol.iterator]().next().done).toBe(false)
        }
        for (const { text, rule } of diagnostics) {
          if (!Object.hasOwn(virtualServerRules, rule)) continue
          expect(text).not.toMatch(/\.$|\n|undefined|NaN/)
        }
      },
    ),
    { numRuns: 300 },
  )
})
