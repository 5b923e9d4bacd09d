import { expect, test } from 'vitest'
import { address, endpoint, host } from '../../../lib/checks/runtime/address-kinds.ts'
import type { OptionValueType } from '../../../lib/plugin/options/option.ts'
import { describeKinds } from '../../support/kinds.ts'

describeKinds([
  [
    'host',
    host,
    [
      ['www.example.com', 'www.example.com'],
      ['192.0.2.1', '192.0.2.1'],
      ['2001:DB8::1', '2001:db8::1'],
    ],
    ['', '192.0.2.300', '1.2.3', 'a b', '-H', 'http://www.example.com', 'a..b', 'ex|ample', '192.0.2.1:80'],
  ],
  [
    'endpoint',
    endpoint,
    [
      ['192.0.2.1', { host: '192.0.2.1', port: undefined }],
      ['[2001:db8::1]:80', { host: '2001:db8::1', port: 80 }],
    ],
    ['', '192.0.2.1:', '192.0.2.1:0', '192.0.2.1:65536', ':80', 'a:b'],
  ],
])

test.each<[OptionValueType<unknown>, string, string | undefined]>([
  [host, 'https://user:hunter2@www.example.com/a', 'use www.example.com'],
  [host, '192.0.2.10/24', 'use 192.0.2.10'],
  [host, '192.0.2.10,192.0.2.11', 'use one check for each host'],
  [host, '/etc/keepalived/keepalived.conf', 'use --config for a file'],
  [host, '192.0.2.300', undefined],
  [address, '[2001:db8::10]:80', 'use 2001:db8::10'],
  [address, 'www.example.com:80', undefined],
])('%o: advice about %j', (kind, given, expected) => {
  expect(kind.advise?.(given)).toBe(expected)
})
