/** Makes the code caches of V8. A cache only fits the Node.js that made it, so that of the binary runs here, if need be in an emulator. */

import { execFile } from 'node:child_process'
import { existsSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { Semaphore } from '../../lib/host/probes/semaphore.ts'
import { bundleWarmUp } from './bundle.ts'
import { type Architecture, findEmulator, listEmulatorPackages } from './node-runtime.ts'
import { nodeFlags } from './pack.ts'
import { warmCalls } from './warm-calls.ts'

export interface Caches {
  /** The names of their files in the work directory. */
  readonly assets: readonly string[]
  /** One line for each reason why a cache is missing or incomplete. */
  readonly problems: readonly string[]
}

const run = promisify(execFile)

/** With random seeds, V8 writes the same cache in another order each time. The binary still chooses its own seeds. */
const fixedSeeds: readonly string[] = ['--hash-seed=1', '--random-seed=1']

/** It prints whether a new process accepts a cache. It reads the script exactly as sea-main.ts does. */
const tryCache: string = `const [, script, cache] = process.argv
!new vm.Script(fs.readFileSync(script, 'latin1'), { filename: 'lvs-checks.js', cachedData: fs.readFileSync(cache) }).cachedDataRejected`

/**
 * @param work has the scripts, and gets the caches
 * @param seconds after which a call counts as hanging
 */
export async function makeCaches(
  node: string,
  arch: Architecture,
  work: string,
  seconds: number,
): Promise<Caches> {
  const emulator: string[] | undefined = findEmulator(arch)
  if (emulator === undefined) {
    const command: string = `apt-get install ${listEmulatorPackages(arch).join(' ')}`
    return { assets: [], problems: [`Build on ${arch}, or install an emulator: ${command}`] }
  }
  writeFileSync(join(work, 'warm-up.cjs'), await bundleWarmUp())
  const keys: string[] = Object.keys(warmCalls)
  const turns = new Semaphore(3)
  const made = keys.map(key => turns.run(() => makeCache([...emulator, node], key, work, seconds)))
  const problems: string[] = (await Promise.all(made)).flat()
  return { assets: keys.map(key => `cache:${key}`).filter(name => existsSync(join(work, name))), problems }
}

/** Makes one cache, and returns its problems. */
async function makeCache(
  node: readonly string[],
  key: string,
  work: string,
  seconds: number,
): Promise<string[]> {
  const [script = ''] = key.split(' ', 1)
  const cache: string = join(work, `cache:${key}`)
  try {
    const words: string[] = [join(work, 'warm-up.cjs'), work, key, String(seconds), process.execPath]
    const unexpected: string = await runNode(node, [...fixedSeeds, ...words])
    const problems: string[] = unexpected.split('\n').filter(line => line !== '')
    if (!(await isAccepted(node, join(work, `script:${script}`), cache))) problems.push('Node.js rejects it')
    return problems.map(problem => `${key}: ${problem}`)
  } catch (error) {
    const { stderr, signal } = error as { stderr?: string; signal?: string }
    return [`${key}: the warm-up failed: ${/^\w*Error.{0,200}/m.exec(stderr ?? '')?.[0] ?? signal ?? error}`]
  }
}

/** True if this command for Node.js accepts the cache with the flags of the binary. */
export async function isAccepted(node: readonly string[], script: string, cache: string): Promise<boolean> {
  return (await runNode(node, ['-p', tryCache, script, cache])) === 'true\n'
}

/** Runs Node.js with the flags of the binary, and returns its output. */
async function runNode(
  [program = '', ...first]: readonly string[],
  words: readonly string[],
): Promise<string> {
  const { stdout } = await run(program, [...first, ...nodeFlags, ...words], {
    // The machine's settings for Node must not affect the binary.
    env: { PATH: process.env.PATH },
    cwd: import.meta.dirname,
  })
  return stdout
}
