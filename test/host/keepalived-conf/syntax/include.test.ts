import { describe, expect, test } from 'vitest'
import type { SourceFile } from '../../../../lib/host/keepalived-conf/sources.ts'
import { describeInclude, readInclude } from '../../../../lib/host/keepalived-conf/syntax/includes.ts'
import { changesOf } from '../../../../lib/host/keepalived-conf/version.ts'
import { sourceFile } from '../../../support/config-sources.ts'

/** Returns what is reported if an include with this letter finds these files. */
function reported(letter: string, pattern: string, files: readonly SourceFile[]): string {
  const text = `include${letter} ${pattern}`
  const include = readInclude({ text, file: 'keepalived.conf', line: 1, columns: 1 }, changesOf('2.2.7'))
  if (include === undefined) throw new Error(`${text} is not an include`)
  return describeInclude(include, files, new Set())
    .map(diagnostic => diagnostic.text)
    .join('\n')
}

const cases = [
  { what: 'no file', pattern: 'a.conf', files: [], letters: ['m', 'w', 'a'] },
  { what: 'no file for a pattern', pattern: '*.conf', files: [], letters: ['w', 'a'] },
  {
    what: 'an executable file',
    pattern: 'a.conf',
    files: [sourceFile('a.conf', '', 'executable')],
    letters: ['r', 'm', 'w', 'b', 'a'],
  },
  {
    what: 'a directory',
    pattern: 'a',
    files: [sourceFile('a', '', 'directory')],
    letters: ['r', 'm', 'w', 'b', 'a'],
  },
  {
    what: 'one of two files in braces',
    pattern: 'conf.d/{a,b}.conf',
    files: [sourceFile('conf.d/a.conf', '')],
    letters: ['b', 'a'],
  },
]

// As keepalived 2.2.7 does: if it does not start, it exits with 6.
describe.each(cases)('$what', ({ pattern, files, letters }) => {
  test.each(['', 'r', 'm', 'w', 'b', 'a'])('include%s', letter => {
    expect(reported(letter, pattern, files).includes('does not start')).toBe(letters.includes(letter))
  })
})

test('a list in braces is correct if all its files exist or it contains a pattern', () => {
  const files = [sourceFile('a.conf', ''), sourceFile('b.conf', '')]
  expect(reported('', '{a,b}.conf', files)).toBe('')
  expect(reported('', '{a,b,x*}.conf', files)).toBe('')
})
