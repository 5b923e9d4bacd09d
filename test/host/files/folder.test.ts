import { expect, test } from 'vitest'
import { listDirectory } from '../../../lib/host/files/directory.ts'
import { makeDirectory } from '../../support/temporary.ts'

test('the names are sorted', () => {
  using folder = makeDirectory()
  for (const name of ['b', 'a', '.hidden']) folder.write(name, '')
  expect(listDirectory(folder.path, 3)).toEqual({ ok: true, value: ['.hidden', 'a', 'b'] })
})

test('more names than the limit are a failure, not a shorter list', () => {
  using folder = makeDirectory()
  for (const name of ['b', 'a', 'c']) folder.write(name, '')
  expect(listDirectory(folder.path, 2)).toEqual({
    ok: false,
    kind: 'malformed',
    text: expect.stringContaining(`'${folder.path}'`),
  })
})

test.each([
  ['a missing directory', '/no/such/folder'],
  ['a file', '/etc/hosts'],
])('%s is missing', (_, path) => {
  const text = expect.stringContaining(`'${path}'`)
  expect(listDirectory(path, 10)).toMatchObject({ ok: false, kind: 'missing', text })
})
