import { mkdirSync, rmSync, symlinkSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
import { expect, test } from 'vitest'
import { reader } from '../../lib/balancers/nginx/reader.ts'
import { findEdit } from '../../lib/balancers/proxy/change.ts'
import { ProxyFiles } from '../../lib/balancers/proxy/files.ts'
import type { RunningProxy } from '../../lib/balancers/proxy/proxy.ts'
import { limits } from '../../lib/host/data/limits.ts'
import { realProbes } from '../../lib/host/probes/real-probes.ts'
import { makeDirectory } from '../support/temporary.ts'

async function read(main: string) {
  const files = new ProxyFiles(realProbes)
  const config = await reader.readConfig([main], files)
  return { ...config, files: [...files.paths], listed: [...files.listed], problem: files.problem?.text }
}

const site = (port: number, more = '') =>
  `server { listen ${port}; location / { ${more} proxy_pass http://192.0.2.21; } }`

test('a snippet counts as one file, however often it is included', async () => {
  using folder = makeDirectory()
  folder.write('snippet', 'proxy_set_header Host $host;')
  const config = await read(
    folder.write('nginx.conf', `http { ${site(80, 'include snippet;'.repeat(limits.proxyFiles + 1))} }`),
  )
  expect(config).toMatchObject({ problem: undefined, entrances: [{ ports: [80, 80] }] })
})

test('files that include each other many times end at the limit', async () => {
  using folder = makeDirectory()
  folder.write('9', '')
  for (let level = 0; level < 9; level++) folder.write(`${level}`, `include ${level + 1};`.repeat(20))
  expect((await read(`${folder.path}/0`)).problem).toMatch(/exceed the limit/)
})

test('the swap file of an editor is not a change of the configuration, but a new link is', async () => {
  using folder = makeDirectory()
  mkdirSync(`${folder.path}/enabled`)
  folder.write('enabled/shop.conf', site(80))
  const blog: string = folder.write('blog.conf', site(81))
  const main: string = folder.write('nginx.conf', 'http { include enabled/*.conf; }')
  const proxy = { loaded: Date.now() } as RunningProxy
  // The start of a process is only known so exactly.
  await sleep(400)
  rmSync(folder.write('enabled/.shop.conf.swp', ''))
  expect(await findEdit(proxy, await read(main), realProbes)).toMatchObject({ isOfConfig: false })
  symlinkSync(blog, `${folder.path}/enabled/blog.conf`)
  expect(await findEdit(proxy, await read(main), realProbes)).toMatchObject({ isOfConfig: true })
})
