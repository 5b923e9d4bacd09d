import { mkdirSync, symlinkSync } from 'node:fs'
import { makeDirectory, type TemporaryDirectory } from '../../support/temporary.ts'

/** A folder with all kinds of names and files. */
export function makeTree(): TemporaryDirectory {
  const folder = makeDirectory()
  for (const name of ['b', 'B', 'a', '10', '9', '.dot', 'a b', 'é', '[x]']) folder.write(`${name}.conf`, '')
  mkdirSync(`${folder.path}/sub.conf`)
  mkdirSync(`${folder.path}/deep/er`, { recursive: true })
  folder.write('deep/er/x.conf', '')
  folder.write('deep/y.conf', '')
  symlinkSync('nowhere', `${folder.path}/lost.conf`)
  symlinkSync('deep', `${folder.path}/link`)
  return folder
}

/** Patterns, and what glob(3) finds in that folder. A system test compares them with the glob of BSD. */
export const globCases: readonly (readonly [pattern: string, paths: readonly string[]])[] = [
  [
    '*.conf',
    [
      '10.conf',
      '9.conf',
      'B.conf',
      '[x].conf',
      'a b.conf',
      'a.conf',
      'b.conf',
      'lost.conf',
      'sub.conf/',
      'é.conf',
    ],
  ],
  [
    '*',
    [
      '10.conf',
      '9.conf',
      'B.conf',
      '[x].conf',
      'a b.conf',
      'a.conf',
      'b.conf',
      'deep/',
      'link/',
      'lost.conf',
      'sub.conf/',
      'é.conf',
    ],
  ],
  ['a.conf', ['a.conf']],
  ['nosuch.conf', []],
  ['lost.conf', ['lost.conf']],
  ['.*.conf', ['.dot.conf']],
  ['{b,a}.conf', ['b.conf', 'a.conf']],
  ['{b*,a*}.conf', ['b.conf', 'a b.conf', 'a.conf']],
  ['deep/*', ['deep/er/', 'deep/y.conf']],
  ['deep/', ['deep/']],
  ['*/*.conf', ['deep/y.conf', 'link/y.conf']],
  ['*/*/*.conf', ['deep/er/x.conf', 'link/er/x.conf']],
  ['d??p/er/x.conf', ['deep/er/x.conf']],
  ['./a.conf', ['./a.conf']],
  ['deep/../*/y.conf', ['deep/../deep/y.conf', 'deep/../link/y.conf']],
  ['a b.conf', ['a b.conf']],
  ['[[]x].conf', ['[x].conf']],
  ['\\[x\\].conf', ['[x].conf']],
  ['[0-9]*.conf', ['10.conf', '9.conf']],
  ['a.conf/x', []],
  ['sub.conf', ['sub.conf/']],
  ['nosuch/*', []],
  ['**/x.conf', []],
]
