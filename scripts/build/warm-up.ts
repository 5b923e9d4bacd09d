/**
 * Makes the script and the code cache for some calls of a check. It runs the calls twice in this process. The first run shows
 * which chunks they load. The second one uses a script with these chunks, and saves every function that V8 has compiled.
 *
 *     node scripts/build/warm-up.ts CHUNKS SCRIPT CACHE CHECK CALL ...
 *
 * CHUNKS is a JSON file, in the folder of the assets. The results of the calls do not matter. The binary reads and compiles
 * code that they do not reach on demand.
 */
import { once } from 'node:events'
import { readFileSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { createRequire } from 'node:module'
import type { AddressInfo } from 'node:net'
import { dirname, join } from 'node:path'
import { Script } from 'node:vm'
import { type Chunks, joinAll, joinSelected } from './chunks.ts'

const [chunksFile = '', scriptFile = '', cacheFile = '', check = '', ...calls] = process.argv.slice(2)
const reallyExit = process.exit.bind(process)
const server = createServer((request, response) => {
  response.statusCode = request.url === '/' ? 200 : 404
  response.end('hello')
})
await once(server.listen(0, '127.0.0.1'), 'listening')
const samples = new Map([
  ['PORT', String((server.address() as AddressInfo).port)],
  ['CONFIG', join(import.meta.dirname, 'warm-keepalived.conf')],
  ['TABLE', join(import.meta.dirname, 'warm-ip_vs')],
])

const chunks = JSON.parse(readFileSync(chunksFile, 'utf8')) as Chunks
const text = joinSelected(chunks, await callAll(compile(joinAll(chunks))))
const script = compile(text)
await callAll(script)
writeFileSync(scriptFile, text, 'latin1')
writeFileSync(cacheFile, script.createCachedData())
reallyExit(0)

/** Compiles the code exactly as sea-main.ts does: V8 accepts the cache only for the same text. */
function compile(text: string): Script {
  return new Script(text, { filename: 'lvs-checks.js' })
}

/** Returns the numbers of the chunks that the calls have loaded. */
async function callAll(script: Script): Promise<Set<number>> {
  const used = new Set<number>()
  for (const words of calls) {
    const loaded = await call(script, words)
    for (const id of Object.keys(loaded)) used.add(Number(id))
  }
  return used
}

/** Runs the script like a process, until it wants to exit. */
async function call(script: Script, words: string): Promise<readonly unknown[]> {
  const { promise, resolve } = Promise.withResolvers<void>()
  const argv = words.split(' ').map(word => samples.get(word) ?? word)
  process.argv = [process.execPath, process.execPath, check, ...argv]
  process.exit = (() => resolve()) as unknown as typeof process.exit
  // Some checks take longer on a machine that is not part of a cluster.
  setTimeout(resolve, 6_000)
  const loaded = script.runInThisContext()(createRequire(import.meta.url), {}, {}, asset)
  await promise
  return loaded
}

function asset(name: string): Buffer {
  return readFileSync(join(dirname(chunksFile), name))
}
