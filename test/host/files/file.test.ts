import { execFileSync } from 'node:child_process'
import { createServer } from 'node:net'
import { expect, test } from 'vitest'
import { readFile } from '../../../lib/host/files/file.ts'
import { makeDirectory } from '../../support/temporary.ts'

test.each([
  ['an empty file', ''],
  ['text', 'vrrp_instance VI_1 {\n}\n'],
  ['bytes that are not text', Buffer.from([0xff, 0, 0xfe])],
  ['more than one read', 'x'.repeat(200_000)],
])('%s', (_, content) => {
  using folder = makeDirectory()
  const path = folder.write('keepalived.conf', content)
  expect(readFile(path, 1_000_000)).toEqual({ ok: true, value: Buffer.from(content) })
})

test('a file of /proc, which has the size 0', () => {
  const outcome = readFile('/proc/self/status', 1_000_000)
  expect(outcome.ok ? outcome.value.toString() : outcome.text).toContain('\nPid:')
})

test('a file is read in pieces, and the last one may be shorter', () => {
  using folder = makeDirectory()
  const path = folder.write('table', '1234567')
  expect(readFile(path, 100, 3)).toEqual({ ok: true, value: Buffer.from('1234567') })
})

test('a file of exactly the limit is read, but not with one byte more', () => {
  using folder = makeDirectory()
  const path = folder.write('secret', '12345')
  expect(readFile(path, 5)).toMatchObject({ ok: true })
  expect(readFile(path, 4)).toMatchObject({
    ok: false,
    kind: 'malformed',
    text: expect.stringMatching(`'${path}'.* 4 bytes`),
  })
  expect(readFile('/proc/self/status', 10)).toMatchObject({ ok: false, kind: 'malformed' })
})

test.each([
  ['/no/such/file', 'missing', "'/no/such/file'"],
  ['/etc/hosts/below', 'missing', "'/etc/hosts/below'"],
  ['/etc', 'malformed', "'/etc'"],
  ['/dev/zero', 'malformed', "'/dev/zero'"],
  ['a\0b', 'malformed', "'a\\x00b'"],
])('%j is %s', (path, kind, name) => {
  expect(readFile(path, 1000)).toMatchObject({ ok: false, kind, text: expect.stringContaining(name) })
})

test('a FIFO without a writer does not hang the check', () => {
  using folder = makeDirectory()
  const path = `${folder.path}/fifo`
  execFileSync('mkfifo', [path])
  expect(readFile(path, 1000)).toMatchObject({ ok: false, kind: 'malformed' })
})

test('a socket is not a regular file', async () => {
  using folder = makeDirectory()
  const path = `${folder.path}/socket`
  const server = createServer()
  await new Promise<void>(resolve => server.listen(path, resolve))
  expect(readFile(path, 1000)).toMatchObject({ ok: false, kind: 'malformed' })
  await new Promise(resolve => server.close(resolve))
})
