import { describe, expect, test } from 'vitest'
import type { OptionValueType } from '../../lib/plugin/options/option.ts'

export type KindCase = readonly [
  name: string,
  kind: OptionValueType<unknown>,
  good: readonly [string, unknown][],
  bad: readonly string[],
]

/** Tests that each kind of option accepts its good values and its own example, and rejects the bad ones. */
export function describeKinds(cases: readonly KindCase[]): void {
  describe.each(cases)('%s', (_, kind, good, bad) => {
    test.each(good)('accepts %j', (given, expected) => {
      expect(kind.parse(given)).toEqual(expected)
    })
    test.each(bad)('rejects %j', given => {
      expect(kind.parse(given)).toBeUndefined()
    })
    test('accepts its own example', () => {
      expect(kind.parse(kind.example)).toBeDefined()
    })
  })
}
