import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { closeSync, Dir, lstatSync, openSync } from 'node:fs'
import { expect, onTestFinished, test, vi } from 'vitest'
import { listDirectory } from '../../../lib/host/files/directory.ts'
import { readFile } from '../../../lib/host/files/file.ts'
import { makeDirectory } from '../../support/temporary.ts'

test('a file of a process that has ended after the open() is missing', async () => {
  const child = spawn('sleep', ['600'])
  const descriptor: number = openSync(`/proc/${child.pid}/stat`, 'r')
  onTestFinished(() => closeSync(descriptor))
  child.kill()
  await once(child, 'exit')
  expect(readFile(`/proc/self/fd/${descriptor}`, 1_000)).toMatchObject({
    kind: 'missing',
    text: expect.stringContaining('no such process'),
  })
})

// The kernel gives no type for the name of a process that ends within these microseconds. No test can time that.
test('a name that vanishes before Node.js has found its type is skipped', () => {
  using folder = makeDirectory()
  for (const name of ['1', '2']) folder.write(name, '')
  const read = vi.spyOn(Dir.prototype, 'readSync')
  onTestFinished(() => read.mockRestore())
  read.mockImplementationOnce(() => lstatSync(`${folder.path}/3`) as never)
  expect(listDirectory(folder.path, 10)).toEqual({ ok: true, value: ['1', '2'] })
})
