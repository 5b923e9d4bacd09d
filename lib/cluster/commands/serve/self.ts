/** Lets `lvs-checks serve` start its own program again: in a worker thread, or after the process has died. */

import { type StdioOptions, spawn } from 'node:child_process'
import { isSea } from 'node:sea'
import { setFlagsFromString } from 'node:v8'
import { Worker } from 'node:worker_threads'
import { quoteWords } from '@lvs/plugin/text'
import type { StartThread } from './runner/threads.ts'

/** The command line that runs this program: the executable, or Node with the source file. */
export const selfCommand = isSea() ? [process.execPath] : process.argv.slice(0, 2)

/**
 * The script that starts a thread in the single executable, which has no file for that.
 * It loads the code and some libraries from assets: see scripts/build/sea-main.ts.
 */
const runBundle = `const { getAssetKeys, getRawAsset } = require('node:sea')
const [keys, loaded] = [getAssetKeys(), new Map()]
const asset = key => Buffer.from(getRawAsset(key))
const run = name => new (require('node:vm').Script)(asset('script:' + name).toString('latin1'), {
  filename: 'lvs-checks.js',
  cachedData: keys.includes('cache:' + name) ? asset('cache:' + name) : undefined,
}).runInThisContext()(load)
const load = name => keys.includes('script:' + name) ? loaded.getOrInsertComputed(name, run) : require(name)
load('lvs-checks')`

/**
 * The number of calls after which V8 optimizes a function.
 * Most code of a snapshot runs a few times a minute, so compiling it would never pay off.
 * A busy process reaches the higher count within seconds.
 * V8 accepts a code cache only with the usual count, so that count applies until the newest thread has sent a message.
 * It must not apply longer: a function keeps the count of its first calls.
 */
const callsBeforeOptimizing = { usual: 400, late: 10_000 } as const
let newest: Worker | undefined

function optimizeAfter(calls: number): void {
  setFlagsFromString(`--invocation-count-for-maglev=${calls}`)
}

/** Runs `lvs-checks serve --thread` in a thread. */
export const startThread: StartThread = options => {
  // These flags of the executable would override the limits of the thread, and give it 48 MB for young objects.
  setFlagsFromString('--min-semi-space-size=0 --max-semi-space-size=0')
  optimizeAfter(callsBeforeOptimizing.usual)
  const worker = new Worker(selfCommand[1] ?? runBundle, {
    ...options,
    eval: isSea(),
    argv: ['serve', '--thread'],
  })
  newest = worker
  return worker.once('message', () => worker === newest && optimizeAfter(callsBeforeOptimizing.late))
}

/**
 * Runs a program after this process has ended, even by SIGKILL. Until then, a shell waits for the end of its stdin.
 * `words` is the command; it waits in the environment, because every user can see a command line.
 * `inherited` become the file descriptors 3, 4 and so on. Returns a function that cancels it.
 */
export function runAfterDeath(
  words: readonly string[],
  ...inherited: Exclude<StdioOptions, string>
): () => void {
  const shell = spawn('/bin/sh', ['-c', 'read -r _; eval "exec $AFTER_DEATH"'], {
    env: { ...process.env, AFTER_DEATH: quoteWords(words) },
    stdio: ['pipe', 'ignore', 'inherit', ...inherited],
    detached: true,
  })
  shell.on('error', () => undefined)
  return () => void shell.kill('SIGKILL')
}
