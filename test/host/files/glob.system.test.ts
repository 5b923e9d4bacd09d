import { execFileSync } from 'node:child_process'
import { expect, test } from 'vitest'
import { need } from '../../support/need.ts'
import { globCases, makeTree } from './glob-cases.ts'

/** The glob of BSD is part of Perl. For these patterns, glibc finds the same. */
const program =
  'use File::Glob ":bsd_glob"; print map {"$_\\0"} bsd_glob($ARGV[0], GLOB_BRACE | GLOB_MARK | GLOB_QUOTE)'

need('perl')('the expected paths of the tests of glob', () => {
  test.each(globCases)('%s finds the same in Perl', (pattern, paths) => {
    using folder = makeTree()
    const options = { cwd: folder.path, encoding: 'utf8', env: { LC_ALL: 'C' } } as const
    expect(execFileSync('perl', ['-e', program, pattern], options).split('\0').slice(0, -1)).toEqual(paths)
  })
})
