import { chmodSync, rmSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { cacheFiles } from '../../../../lib/cluster/commands/serve/runner/unchanged-files.ts'
import { success } from '../../../../lib/host/probes/outcome.ts'
import { realProbes } from '../../../../lib/host/probes/real-probes.ts'
import { startDeadline } from '../../../../lib/plugin/run/clock.ts'
import { makeDirectory, type TemporaryDirectory } from '../../../support/temporary.ts'

beforeEach(() => vi.useFakeTimers({ toFake: ['Date', 'performance'] }))
afterEach(() => vi.useRealTimers())

/** Waits for the next tick of the file system's clock, so that a change leaves a trace. Then all files seem old. */
async function letFilesAge(folder: TemporaryDirectory): Promise<void> {
  const touch = () => statSync(folder.write('clock', 'tick')).ctimeMs
  const last = touch()
  await expect.poll(touch).toBeGreaterThan(last)
  vi.setSystemTime(last + 2_100)
}

const changes: Record<string, (folder: TemporaryDirectory) => unknown> = {
  'the file changes': folder => folder.write('main', 'include *.conf\n#\n'),
  'an included file changes, but not its size': folder => folder.write('a.conf', '# b\n'),
  'an included file is added': folder => folder.write('b.conf', ''),
  'an included file is removed': folder => rmSync(join(folder.path, 'a.conf')),
  'an included file becomes executable': folder => chmodSync(join(folder.path, 'a.conf'), 0o755),
}

test.each(Object.entries(changes))('keepalived.conf is read once, and again when %s', async (_, change) => {
  using folder = makeDirectory()
  const path = folder.write('main', 'include *.conf\n')
  folder.write('a.conf', '# a\n')
  const deadline = startDeadline(20, new AbortController().signal)
  const probes = cacheFiles(realProbes)
  const read = async (from = probes) => Object(await from.configFiles(path, 'lvs1', deadline)).value.sources
  await letFilesAge(folder)
  const first = await read()
  expect(await read()).toBe(first)
  change(folder)
  expect(await read()).not.toEqual(first)
  expect(await read()).toEqual(await read(realProbes))
  deadline.stop()
})

test('other files are read once too, unless they have just changed or belong to the kernel', async () => {
  using folder = makeDirectory()
  const probes = cacheFiles(realProbes)
  const read = async (path: string) => Object(await probes.readFile(path, 1_000)).value
  const path = folder.write('password', 'old')
  expect(await read(path)).not.toBe(await read(path))
  await letFilesAge(folder)
  expect(await read(path)).toBe(await read(path))
  folder.write('password', 'new')
  expect(String(await read(path))).toBe('new')
  expect(await read('/proc/uptime')).not.toBe(await read('/proc/uptime'))
})

test('checks that start together share the routes, but later ones see new routes', async () => {
  const probes = cacheFiles({ ...realProbes, readFile: async () => success(Buffer.from('routes')) })
  const read = async () => Object(await probes.readFile('/proc/net/fib_trie', 1_000)).value
  const first = await read()
  expect(await read()).toBe(first)
  vi.advanceTimersByTime(150)
  expect(await read()).not.toBe(first)
})
