import { execFileSync } from 'node:child_process'
import { mkdirSync, readdirSync, statSync, symlinkSync, utimesSync, writeFileSync } from 'node:fs'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { realProbes } from '../../../lib/host/probes/real-probes.ts'
import { makeDirectory, type TemporaryDirectory } from '../../support/temporary.ts'

const { store } = realProbes
let folder: TemporaryDirectory
let own: string

beforeEach(() => {
  folder = makeDirectory()
  process.env.LVS_CHECKS_CACHE = folder.path
  own = `${folder.path}/user-${process.getuid?.()}`
})
afterEach(() => folder[Symbol.dispose]())

test('writes, lists, reads and removes', async () => {
  for (const name of ['look-b', 'other', 'look-a']) await store.write(name, 'é')
  expect(await store.list('look-')).toEqual(['look-a', 'look-b'].map(name => ({ name, bytes: 2 })))
  expect(await store.read('look-a', 2)).toMatchObject({ value: { text: 'é' } })
  expect(await store.read('look-a', 1)).toMatchObject({ kind: 'malformed' })
  await store.remove('look-a')
  expect(await store.read('look-a', 2)).toMatchObject({ kind: 'missing' })
})

test('stays in its directory, and reads neither links, nor FIFOs, nor the empty files of a power loss', async () => {
  mkdirSync(own, 0o700)
  symlinkSync(folder.write('outside', 'text'), `${own}/link`)
  execFileSync('mkfifo', [`${own}/fifo`])
  writeFileSync(`${own}/empty`, '')
  for (const name of ['../outside', 'link', 'fifo', 'empty']) {
    expect(await store.read(name, 100), name).toMatchObject({ kind: 'missing' })
    expect(await store.read(name, 100, 'common'), name).toMatchObject({ kind: 'missing' })
  }
  expect(await store.write('../outside', 'other')).toMatchObject({ ok: false })
})

test('removes the drafts of killed runs, but not that of a run that still writes', async () => {
  mkdirSync(own, 0o700)
  for (const name of ['old', 'new']) writeFileSync(`${own}/.draft-${name}`, 'half')
  utimesSync(`${own}/.draft-old`, 0, 0)
  await store.write('look', 'text')
  expect(readdirSync(own)).toEqual(['.draft-new', 'look'])
  expect(await store.list('')).toEqual([{ name: 'look', bytes: 4 }])
})

test('an unchanged description gets a new time, but no new file', async () => {
  const written = await store.write('d1', 'text', 'common')
  const path = written.ok ? written.value : expect.fail(written.text)
  utimesSync(path, 0, 0)
  const { ino } = statSync(path)
  await store.write('d1', 'text', 'common')
  expect(statSync(path)).toMatchObject({ ino, mtimeMs: expect.closeTo(Date.now(), -5) })
  await store.write('d1', 'changed', 'common')
  expect(await store.read('d1', 100, 'common')).toMatchObject({ value: { text: 'changed' } })
})
