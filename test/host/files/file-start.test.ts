import { expect, test } from 'vitest'
import { readFileStart } from '../../../lib/host/files/file.ts'
import { makeDirectory } from '../../support/temporary.ts'

const read = (path: string, bytes: number) => {
  const outcome = readFileStart(path, bytes)
  return outcome.ok ? outcome.value.toString() : outcome.kind
}

test('the first bytes of a file, also of one in /proc', () => {
  using folder = makeDirectory()
  const path = folder.write('table', 'one\ntwo\n')
  expect(read(path, 5)).toBe('one\nt')
  expect(read(path, 50)).toBe('one\ntwo\n')
  expect(read('/proc/version', 5)).toBe('Linux')
  expect(read(`${path}-not`, 5)).toBe('missing')
})
