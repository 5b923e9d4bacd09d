import { execFileSync } from 'node:child_process'
import { expect, test } from 'vitest'
import { readFileEnd } from '../../../lib/host/files/file-end.ts'
import { makeDirectory } from '../../support/temporary.ts'

test.each([
  ['an empty file', '', 10, '', 0],
  ['a file shorter than requested', 'one\ntwo\n', 100, 'one\ntwo\n', 0],
  ['exactly its length', 'one\ntwo\n', 8, 'one\ntwo\n', 0],
  ['its end', 'one\ntwo\n', 4, 'two\n', 4],
  ['the end of more than one read', `${'x'.repeat(200_000)}end`, 3, 'end', 200_000],
])('%s', (_, content, bytes, expected, offset) => {
  using folder = makeDirectory()
  const outcome = readFileEnd(folder.write('log', content), bytes)
  expect(outcome).toMatchObject({ ok: true, value: { bytes: Buffer.from(expected), offset } })
})

test('of a large file, only the end is read', () => {
  using folder = makeDirectory()
  const path = folder.write('log', '')
  execFileSync('truncate', ['--size', '4T', path])
  expect(readFileEnd(path, 5)).toMatchObject({ ok: true, value: { bytes: Buffer.alloc(5) } })
})

test.each([
  ['/no/such/log', 'missing'],
  ['/var', 'malformed'],
  ['/dev/zero', 'malformed'],
])('%s is %s', (path, kind) => {
  expect(readFileEnd(path, 10)).toMatchObject({ ok: false, kind, text: expect.stringContaining(`'${path}'`) })
})

test('a FIFO without a writer does not hang the check', () => {
  using folder = makeDirectory()
  const path = `${folder.path}/fifo`
  execFileSync('mkfifo', [path])
  expect(readFileEnd(path, 10)).toMatchObject({ ok: false, kind: 'malformed' })
})
