import { type StdioOptions, spawn } from 'node:child_process'
import { isSea } from 'node:sea'
import { setFlagsFromString } from 'node:v8'
import { Worker } from 'node:worker_threads'
import { quoteWords } from '@lvs/plugin/text'
import type { StartThread } from './runner/threads.ts'

/** The words that run this program: the executable, or Node with the source. */
export const ownWords = isSea() ? [process.execPath] : process.argv.slice(0, 2)

/**
 * The executable has no file for a thread. Its code and some libraries are assets: see scripts/build/sea-main.ts.
 * Threads mostly look at clusters, so the code cache of `lvs-checks status` fits them.
 */
const runBundle = `const { getAssetKeys, getRawAsset } = require('node:sea')
const [keys, loaded] = [getAssetKeys(), new Map()]
const asset = key => Buffer.from(getRawAsset(key))
const cache = 'cache:lvs-checks status'
const run = key => new (require('node:vm').Script)(asset(key).toString('latin1'), {
  filename: 'lvs-checks.js',
  cachedData: key === 'script:lvs-checks' && keys.includes(cache) ? asset(cache).subarray(asset(cache)[0]) : undefined,
}).runInThisContext()(load)
const load = name => keys.includes('script:' + name) ? loaded.getOrInsertComputed('script:' + name, run) : require(name)
load('lvs-checks')`

/**
 * Most code of a look runs a few times in a minute, so it would never pay for its compiler. A busy process reaches the higher
 * count within seconds. V8 accepts a code cache only with the usual count, so a new thread has that for a while.
 */
const callsBeforeOptimizing = { usual: 400, late: 10_000 } as const
const loadingMs: number = 10_000
let loading: NodeJS.Timeout | undefined

function optimizeAfter(calls: number): void {
  setFlagsFromString(`--invocation-count-for-maglev=${calls}`)
}

/** Runs `lvs-checks serve --thread` in a thread. */
export const startThread: StartThread = options => {
  // These flags of the executable would override the limits of the thread, and give it 48 MB for young objects.
  setFlagsFromString('--min-semi-space-size=0 --max-semi-space-size=0')
  optimizeAfter(callsBeforeOptimizing.usual)
  clearTimeout(loading)
  loading = setTimeout(optimizeAfter, loadingMs, callsBeforeOptimizing.late).unref()
  return new Worker(ownWords[1] ?? runBundle, { ...options, eval: isSea(), argv: ['serve', '--thread'] })
}

/**
 * Runs a program when this process has ended, even by SIGKILL. Until then, a shell waits for the end of its stdin.
 * @param words are in its environment meanwhile, because every user can see a command line
 * @param inherited become its file descriptors 3, 4 and so on
 * @returns cancels it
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
