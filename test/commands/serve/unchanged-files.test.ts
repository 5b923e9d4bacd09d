import { chmodSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { expect, test } from 'vitest'
import { rememberFiles } from '../../../lib/commands/serve/runner/unchanged-files.ts'
import { success } from '../../../lib/probe/outcome.ts'
import { startDeadline } from '../../../lib/runtime/clock.ts'
import { world } from '../../../lib/runtime/real-probes.ts'
import { makeFolder, type TemporaryFolder } from '../../support/temporary.ts'

const changes: Record<string, (folder: TemporaryFolder) => unknown> = {
  'the file changes': folder => folder.write('main', 'include *.conf\n#\n'),
  'an included file changes, but not its size': folder => folder.write('a.conf', '# b\n'),
  'an included file is added': folder => folder.write('b.conf', ''),
  'an included file is removed': folder => rmSync(join(folder.path, 'a.conf')),
  'an included file becomes executable': folder => chmodSync(join(folder.path, 'a.conf'), 0o755),
}

test.concurrent.each(Object.entries(changes))(
  'keepalived.conf is read once, and again when %s',
  async (_, change) => {
    using folder = makeFolder()
    const path = folder.write('main', 'include *.conf\n')
    folder.write('a.conf', '# a\n')
    const deadline = startDeadline(20, new AbortController().signal)
    const probes = rememberFiles(world)
    const read = async (from = probes) => Object(await from.configFiles(path, 'lvs1', deadline)).value.sources
    await sleep(2_100)
    const first = await read()
    expect(await read()).toBe(first)
    change(folder)
    expect(await read()).not.toEqual(first)
    expect(await read()).toEqual(await read(world))
    deadline.stop()
  },
)

test.concurrent('other files are read once too, unless they have just changed or belong to the kernel', async () => {
  using folder = makeFolder()
  const probes = rememberFiles(world)
  const read = async (path: string) => Object(await probes.readFile(path, 1_000)).value
  const path = folder.write('password', 'old')
  expect(await read(path)).not.toBe(await read(path))
  await sleep(2_100)
  expect(await read(path)).toBe(await read(path))
  folder.write('password', 'new')
  expect(String(await read(path))).toBe('new')
  expect(await read('/proc/uptime')).not.toBe(await read('/proc/uptime'))
})

test.concurrent('checks that start together share the routes, but later ones see new routes', async () => {
  const probes = rememberFiles({ ...world, readFile: async () => success(Buffer.from('routes')) })
  const read = async () => Object(await probes.readFile('/proc/net/fib_trie', 1_000)).value
  const first = await read()
  expect(await read()).toBe(first)
  await sleep(150)
  expect(await read()).not.toBe(first)
})
