/**
 * Makes the code cache for some calls of a check. It runs the calls in this process, and saves every function that V8 has compiled.
 *
 *     node scripts/build/warm-up.ts SCRIPT CACHE RANGES CALL ...
 *
 * RANGES is JSON: the parts of the script that it also compiles, although no call reaches them.
 * The results of the calls do not matter. The binary compiles code that they do not
 * reach on demand.
 */
import { once } from 'node:events'
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { createRequire } from 'node:module'
import { type AddressInfo, createServer as createTcpServer } from 'node:net'
import { dirname, join, relative, resolve } from 'node:path'
import { setFlagsFromString } from 'node:v8'
import { Script } from 'node:vm'
import { quoteWord, splitWords } from '../../lib/plugin/text/shell-word.ts'
import { compileRanges, type SourceRange } from './compile-ranges.ts'
import { findScript } from './find-script.ts'
import { warmAgent } from './warm-calls.ts'

const [scriptFile = '', cacheFile = ''] = process.argv.slice(2, 4).map(file => resolve(file))
const ranges: SourceRange[] = JSON.parse(process.argv[4] ?? '')
const calls: string[] = process.argv.slice(5)
const load = createRequire(import.meta.url)
const reallyExit = process.exit.bind(process)
const server = createServer((request, response) => {
  response.statusCode = request.url === '/' ? 200 : 404
  response.end('hello')
})
const mailServer = createTcpServer(socket => {
  socket.on('error', () => undefined).once('data', () => socket.end('221 Bye\r\n'))
  socket.write('220 mail.example.com ESMTP\r\n')
})
for (const each of [server, mailServer]) await once(each.listen(0, '127.0.0.1'), 'listening')
// The build removes this folder. The calls must not touch the store of this machine.
const directory: string = mkdtempSync(join(dirname(cacheFile), 'warm-'))
process.env.LVS_CHECKS_CACHE = directory
const startAgent: string[] = [
  ...[process.execPath, '-e', 'eval(fs.readFileSync(process.argv[1], "latin1"))(require)'],
  join(dirname(scriptFile), 'script:check_lvs_cluster'),
]
writeFileSync(
  join(directory, 'check_nrpe'),
  `#!/bin/sh\ncd ${quoteWord(import.meta.dirname)}\nexec ${startAgent.map(quoteWord).join(' ')} ${warmAgent}\n`,
  { mode: 0o755 },
)
const logged: readonly string[] = [
  'Keepalived[1]: Starting Keepalived v2.2.7 (01/16,2022)',
  'Keepalived_vrrp[2]: (VI_1) Entering BACKUP STATE (init)',
  'Keepalived_vrrp[2]: VRRP_Script(chk_port) succeeded',
  'Keepalived_vrrp[2]: (VI_1) Entering MASTER STATE',
  'kernel: IPVS: ipvs loaded.',
]
writeFileSync(
  join(directory, 'syslog'),
  logged.map(line => `${new Date().toISOString()} lvs1 ${line}\n`).join(''),
)
const samples = new Map([
  ['PORT', String((server.address() as AddressInfo).port)],
  ['MAIL', String((mailServer.address() as AddressInfo).port)],
  ['CONFIG', 'warm-keepalived.conf'],
  ['LOG', relative(import.meta.dirname, join(directory, 'syslog'))],
  ['TABLE', 'warm-ip_vs'],
  ['NRPE', quoteWord(join(directory, 'check_nrpe'))],
  ['SITE', 'warm-site.yaml'],
])

// Exactly as in sea-main.ts: V8 accepts the cache only for the same text.
const readScript = (file: string) => new Script(readFileSync(file, 'latin1'), { filename: 'lvs-checks.js' })
const script: Script = readScript(scriptFile)
process.chdir(import.meta.dirname)
// The cache would remember each function that V8 has turned into machine code, and each start would do that again.
setFlagsFromString('--no-sparkplug')
for (const words of calls) await call(words)
if (ranges.length > 0) await compileRanges(readFileSync(scriptFile, 'latin1'), ranges)
setFlagsFromString('--sparkplug')
writeFileSync(cacheFile, script.createCachedData())
reallyExit(0)

/** Runs the script like a process, until it wants to exit. */
function call(words: string): Promise<void> {
  const { promise, resolve: end } = Promise.withResolvers<void>()
  const [own = '', asked] = words.replace(/\b[A-Z]+\b/g, word => samples.get(word) ?? word).split(' < ')
  const [, other, rest = own] = /^(check_\w+): (.*)/.exec(own) ?? []
  const argv: string[] = splitWords(rest)
  process.env.SSH_ORIGINAL_COMMAND = asked ?? ''
  process.argv = [process.execPath, process.execPath, ...argv]
  // A promise would continue under the time limit of the check (cpu-watchdog.ts). On a busy machine, that would stop us for ever.
  process.exit = (() => setImmediate(end)) as unknown as typeof process.exit
  // Some checks take longer on a machine that is not part of a cluster.
  setTimeout(end, 6_000)
  // A quick script hands a call over to the whole check, and that of ssh-command to the agent.
  const file: string =
    other === undefined ? scriptFile : join(dirname(scriptFile), `script:${findScript(other)}`)
  const chosen: Script = file === scriptFile ? script : readScript(file)
  chosen.runInThisContext()((name: string) => (/^(?:check_|agent$)/.test(name) ? end() : load(name)), other)
  return promise
}
