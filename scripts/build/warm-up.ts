/**
 * Makes one code cache: runs its calls in this process, and saves each function that V8 has compiled.
 * It prints a line for each call that has not done its work. The build bundles this file, and runs it in scripts/build/:
 *
 *     node warm-up.cjs WORK KEY SECONDS NATIVE_NODE
 *
 * WORK has the scripts, and gets the cache. KEY is one of warm-calls.ts. A call may take SECONDS.
 * NATIVE_NODE runs the agent behind check_nrpe, because this process may run in an emulator.
 */
import fs, { mkdtempSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import { setFlagsFromString } from 'node:v8'
import { Script } from 'node:vm'
import { splitWords } from '../../lib/plugin/text/shell-word.ts'
import { chooseScript } from './choose.ts'
import { warmAgent, warmCalls } from './warm-calls.ts'
import { simulateTime } from './warm-clock.ts'
import { isolateFromHost, startSamples } from './warm-samples.ts'

const [, self = '', work = '', key = '', seconds = '', nativeNode = ''] = process.argv
const { writeSync } = fs
const scripts = new Map<string, Script>()

simulateTime()
isolateFromHost(work)
if (key === 'NRPE') start('check_lvs_cluster', splitWords(warmAgent))
else void makeCache()

async function makeCache(): Promise<void> {
  const exit = process.exit.bind(process)
  const samples = await startSamples(mkdtempSync(join(work, 'samples-')), [nativeNode, self, work, 'NRPE'])
  // The cache would remember each function that V8 has turned into machine code, and each start would do that again.
  setFlagsFromString('--no-sparkplug --no-maglev --no-turbofan --no-flush-bytecode')
  for (const { words, output } of warmCalls[key] ?? []) {
    const printed: string = await runCall(words.replace(/\b[A-Z]+\b/g, word => samples.get(word) ?? word))
    if (!output.test(printed)) writeSync(1, `${words}: ${printed.split('\n', 1)[0]?.slice(0, 250)}\n`)
  }
  // V8 only accepts a cache that was saved with its usual flags.
  setFlagsFromString('--sparkplug --maglev --turbofan --flush-bytecode --hash-seed=0 --random-seed=0')
  writeFileSync(join(work, `cache:${key}`), readScript(key.split(' ', 1)[0] ?? '').createCachedData())
  exit(0)
}

/** Runs a call like a process, until it wants to exit. Returns its output. */
function runCall(line: string): Promise<string> {
  const { promise, resolve } = Promise.withResolvers<string>()
  const [own = '', asked = ''] = line.split(' < ')
  const [name = '', ...words] = splitWords(own)
  let printed: string = ''
  const capture = (descriptor: number, bytes: Buffer, ...rest: []): number => {
    if (descriptor > 2) return writeSync(descriptor, bytes, ...rest)
    printed += bytes.toString()
    return bytes.length
  }
  // A promise would continue under the time limit of the check (cpu-watchdog.ts).
  Object.assign(process, { exit: () => setImmediate(resolve, printed) })
  Object.assign(fs, { writeSync: capture })
  process.env.SSH_ORIGINAL_COMMAND = asked
  if (name.startsWith('check_')) start(name, words)
  else start(undefined, [name, ...words])
  return Promise.race([promise, wait(Number(seconds) * 1000, `no result within ${seconds} s`)])
}

/** Starts a call as sea-main.ts does. */
function start(check: string | undefined, words: readonly string[]): void {
  const run = (name: string): unknown => readScript(name).runInThisContext()(load, check)
  const load = (name: string): unknown => process.getBuiltinModule(name) ?? run(name)
  process.argv = [process.execPath, process.execPath, ...words]
  run(chooseScript(check, words))
}

/** V8 accepts the cache only for exactly the text that sea-main.ts reads. */
function readScript(name: string): Script {
  return scripts.getOrInsertComputed(
    name,
    () => new Script(readFileSync(join(work, `script:${name}`), 'latin1'), { filename: 'lvs-checks.js' }),
  )
}
