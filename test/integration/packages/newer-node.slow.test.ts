import { once } from 'node:events'
import { createServer, type Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import { afterEach, expect, test, vi } from 'vitest'
import { root } from '../../../scripts/build/bundle.ts'
import { findNodeBlocker } from '../../../scripts/release/newer-node.ts'
import { runProgram } from '../../support/binary.ts'
import { need } from '../../support/need.ts'
import { makeDirectory } from '../../support/temporary.ts'

afterEach(() => vi.unstubAllEnvs())

/** Starts a registry on the loopback, and lets npm use it. Each package has these versions. */
async function startRegistry(versions: readonly string[]): Promise<Server> {
  const server: Server = createServer(({ url = '' }, response) => {
    const name: string = url.slice(1)
    const manifests = Object.fromEntries(versions.map(version => [version, { name, version }]))
    response.writeHead(200, { 'content-type': 'application/json', 'cache-control': 'max-age=300' })
    response.end(JSON.stringify({ name, 'dist-tags': { latest: versions[0] }, versions: manifests }))
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  vi.stubEnv('npm_config_registry', `http://127.0.0.1:${(server.address() as AddressInfo).port}/`)
  vi.stubEnv('npm_config_noproxy', '127.0.0.1')
  return server
}

need('git')('the Node.js of a release', () => {
  test('passes if it is the newest of its line, but not by an answer in the cache of npm', async () => {
    using cache = makeDirectory()
    vi.stubEnv('npm_config_cache', cache.path)
    {
      await using _registry = await startRegistry(['27.0.0', '26.9.0', '26.15.1', '26.16.0-rc.1'])
      expect(await findNodeBlocker('26.15.1')).toBeUndefined()
    }
    expect(await findNodeBlocker('26.15.1')).toMatch(/^Let npm ask its registry/)
  })

  test('stops npm run release if there is a newer one, unless its maker overrides that', async () => {
    const newer: string = process.versions.node.replace(/\..*/, '.100.0')
    await using _registry = await startRegistry([process.versions.node, newer])
    using output = makeDirectory()
    // --join builds nothing, and fails in an empty directory.
    const release: string[] = [
      process.execPath,
      join(root, 'scripts/release.ts'),
      '--join',
      '--to',
      output.path,
    ]
    const env = process.env as Record<string, string>
    const refused = await runProgram(release, { env })
    expect(refused.exitCode).toBe(2)
    expect(refused.stderr).toMatch(/^release: this commit is not ready/)
    expect(refused.stderr).toContain(`Upgrade Node.js from ${process.versions.node} to ${newer}`)
    const overridden = await runProgram([...release, '--allow-old-node'], { env })
    expect(overridden.stderr).toMatch(/^release: (?!.*Node\.js)/s)
  })
})
