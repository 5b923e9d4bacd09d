import { expect, test } from 'vitest'
import type { OptionValueType } from '../../../lib/plugin/options/option.ts'
import {
  choice,
  file,
  integer,
  port,
  range,
  ruleState,
  seconds,
  text,
} from '../../../lib/plugin/options/option-types.ts'
import { describeKinds, type KindCase } from '../../support/kinds.ts'

const cases: readonly KindCase[] = [
  [
    'integer 1 to 20',
    integer(1, 20),
    [
      ['1', 1],
      ['20', 20],
      ['007', 7],
    ],
    ['', '0', '21', '-1', '1.5', '1e1', '0x1', ' 1', '1 ', '+1', '9'.repeat(16)],
  ],
  [
    'seconds 0.1 to 60',
    seconds(0.1, 60),
    [
      ['0.1', 0.1],
      ['60', 60],
      ['.5', 0.5],
    ],
    ['', '0', '0.09', '61', '-1', '1,5', '10s', 'NaN', 'Infinity', '1e1'],
  ],
  [
    'port',
    port,
    [
      ['1', 1],
      ['65535', 65_535],
    ],
    ['0', '65536', 'http', ''],
  ],
  ['choice', choice('text', 'json'), [['json', 'json']], ['', 'JSON', 'xml', 'tex']],
  [
    'range',
    range('ms', '100'),
    [['10:20', { start: 10, end: 20, inside: false }]],
    ['', '20:10', '5%', '10,20'],
  ],
  [
    'text',
    text('TEXT', 'x'),
    [
      [' ', ' '],
      ['-x', '-x'],
      ['|', '|'],
    ],
    ['', 'a\0b'],
  ],
  [
    'file',
    file,
    [
      ['/etc/hosts', '/etc/hosts'],
      ['-', '-'],
    ],
    ['', 'a\0b'],
  ],
  [
    'ruleState',
    ruleState,
    [
      ['no-reply=warning', { rule: 'no-reply', state: 'WARNING' }],
      ['slow=OK', { rule: 'slow', state: 'OK' }],
    ],
    ['', '=', '=ok', 'slow', 'slow=', 'slow=bad', 'slow=ok=ok'],
  ],
]

test.each<[OptionValueType<unknown>, string, string | undefined]>([
  [port, '80,443', 'use one check for each port'],
  [port, 'http', undefined],
])('%o: advice about %j', (kind, given, expected) => {
  expect(kind.advise?.(given)).toBe(expected)
})

describeKinds(cases)
