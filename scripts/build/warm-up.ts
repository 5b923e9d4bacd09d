/**
 * Makes the code cache for some calls of a check. It runs the calls in this process, and saves every function that V8 has compiled.
 *
 *     node scripts/build/warm-up.ts SCRIPT CACHE CALL ...
 *
 * The results of the calls do not matter. The binary compiles code that they do not
 * reach on demand.
 */
import { once } from 'node:events'
import { readFileSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { createRequire } from 'node:module'
import type { AddressInfo } from 'node:net'
import { resolve } from 'node:path'
import { Script } from 'node:vm'
import { splitWords } from '../../lib/core/shell-word.ts'

const [scriptFile = '', cacheFile = ''] = process.argv.slice(2, 4).map(file => resolve(file))
const calls: string[] = process.argv.slice(4)
const reallyExit = process.exit.bind(process)
const server = createServer((request, response) => {
  response.statusCode = request.url === '/' ? 200 : 404
  response.end('hello')
})
await once(server.listen(0, '127.0.0.1'), 'listening')
const samples = new Map([
  ['PORT', String((server.address() as AddressInfo).port)],
  ['CONFIG', 'warm-keepalived.conf'],
  ['TABLE', 'warm-ip_vs'],
  ['SITE', 'warm-site.yaml'],
])

// Exactly as in sea-main.ts: V8 accepts the cache only for the same text.
const script = new Script(readFileSync(scriptFile, 'latin1'), { filename: 'lvs-checks.js' })
process.chdir(import.meta.dirname)
for (const words of calls) await call(words)
writeFileSync(cacheFile, script.createCachedData())
reallyExit(0)

/** Runs the script like a process, until it wants to exit. */
function call(words: string): Promise<void> {
  const { promise, resolve: end } = Promise.withResolvers<void>()
  const [own = '', asked] = words.replace(/\b[A-Z]+\b/g, word => samples.get(word) ?? word).split(' < ')
  const argv: string[] = splitWords(own)
  process.env.SSH_ORIGINAL_COMMAND = asked ?? ''
  process.argv = [process.execPath, process.execPath, ...argv]
  // A promise would continue under the time limit of the check (cpu-watchdog.ts). On a busy machine, that would stop us for ever.
  process.exit = (() => setImmediate(end)) as unknown as typeof process.exit
  // Some checks take longer on a machine that is not part of a cluster.
  setTimeout(end, 6_000)
  script.runInThisContext()(createRequire(import.meta.url))
  return promise
}
