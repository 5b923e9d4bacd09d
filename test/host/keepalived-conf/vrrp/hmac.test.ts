import { describe, expect, test } from 'vitest'
import {
  findUnreported,
  readMessages,
} from '../../../../lib/checks/keepalived-config/keepalived-test/gather.ts'
import { readFiles } from '../../../../lib/host/keepalived-conf/read-config.ts'
import { hmacCases, key, withHmac } from '../../../support/hmac-cases.ts'
import { configFiles } from '../../../support/keepalived-config.ts'

const read = (text: string, version?: string) => readFiles(configFiles(text, { version }))
const rulesOf = (text: string, version?: string) =>
  read(text, version).diagnostics.map(({ rule, mark }) => `${rule} ${mark?.line}`)

describe.each(hmacCases)('$title', ({ lines, rules, messages }) => {
  const config = read(withHmac(lines))
  const { diagnostics } = config

  test('has these problems', () => {
    expect(diagnostics.map(({ rule, mark }) => `${rule} ${mark?.line}`)).toEqual(rules)
  })
  test('keepalived reports the same', () => {
    const reported = readMessages(messages.join('\n'), 'keepalived.conf')
    expect(findUnreported(reported, diagnostics, 'keepalived.conf', config, false)).toEqual([])
    expect(diagnostics.length === 0).toBe(messages.length === 0)
  })
  test('no sentence contains a key', () => {
    expect(JSON.stringify(diagnostics)).not.toMatch(/hunter2|0001020|pässw/)
  })
})

describe('older versions', () => {
  const inIpv6 = 'virtual_ipaddress {\n fe80::10\n}'
  test.each([
    ['2.3.4 does not know the block', withHmac(`${key}\nactive_key 1`), '2.3.4', ['unknown-block 8']],
    [
      '2.4.1 does not know receive-only',
      withHmac(`${key}\nactive_key 1\nmode receive-only`),
      '2.4.1',
      ['vrrp-value 11', 'hmac-upgrade 8'],
    ],
    ['2.4.1 does not work with IPv6', withHmac(`${key}\nactive_key 1`, inIpv6), '2.4.1', ['hmac-ipv6 8']],
    ['2.4.1 differs from later versions', withHmac(`${key}\nactive_key 1`), '2.4.1', ['hmac-upgrade 8']],
    ['2.4.2 does', withHmac(`${key}\nactive_key 1\nmode receive-only`, inIpv6), '2.4.2', []],
  ])('%s', (_, text, version, expected) => {
    expect(rulesOf(text, version)).toEqual(expected)
  })
})

test('a key may be in the environment of keepalived', () => {
  expect(rulesOf(withHmac('key 1 file:${_ENV CREDENTIALS_DIRECTORY}/vrrp\nactive_key 1'))).toEqual([])
})

test('hexadecimal digits and ASCII can be the same key', () => {
  const keysOf = (lines: string) => read(withHmac(lines)).read.model.instances[0]?.hmac?.keys
  const [first, second] = keysOf(`key 1 hex:${'61'.repeat(32)}\nkey 2 ${'a'.repeat(32)}\nactive_key 1`) ?? []
  expect(first?.bytes).toBe(second?.bytes)
})
