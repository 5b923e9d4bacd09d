import { describe, expect, test } from 'vitest'
import { glob, matches } from '../../../lib/host/files/glob.ts'
import { globCases, makeTree } from './glob-cases.ts'

function find(folder: string, pattern: string): string[] {
  return glob(folder, pattern, { names: 10_000 })
}

describe('names, like fnmatch(3)', () => {
  test.each([
    ['*.conf', 'a.conf', true],
    ['*.conf', 'a.conf.bak', false],
    ['*', '.hidden', false],
    ['.*', '.hidden', true],
    ['?hidden', '.hidden', false],
    ['[.]hidden', '.hidden', false],
    ['\\.h*', '.hidden', true],
    ['a?c', 'abc', true],
    ['a?c', 'ac', false],
    ['[a-c]1', 'b1', true],
    ['[!a-c]1', 'b1', false],
    ['[^a-c]1', 'd1', true],
    ['[]x]', ']', true],
    ['[a-]', '-', true],
    ['[[:digit:]]x', '7x', true],
    ['[[:digit:]]x', 'ax', false],
    ['[ab', '[ab', true],
    ['a\\*b', 'a*b', true],
    ['a\\*b', 'axb', false],
    ['*a*b*c', 'xxaxxbxxc', true],
    ['', '', true],
    ['*', '', true],
  ])('%s and %s: %s', (pattern, name, expected) => {
    expect(matches(pattern, name)).toBe(expected)
  })

  test('many stars are fast', () => {
    expect(matches(`${'*a'.repeat(100)}b`, 'a'.repeat(20_000))).toBe(false)
  })
})

describe('paths', () => {
  test.each(globCases)('%s finds the same as glob(3)', (pattern, paths) => {
    using folder = makeTree()
    expect(find(folder.path, pattern)).toEqual(paths)
    expect(find('/', `${folder.path}/${pattern}`)).toEqual(paths.map(each => `${folder.path}/${each}`))
  })

  test('the search ends when the budget is used up', () => {
    const budget = { names: 500 }
    glob('/', '*/*/*/*/*/*', budget)
    expect(budget.names).toBeLessThanOrEqual(0)
  })
})
