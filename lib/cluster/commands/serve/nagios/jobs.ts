/** Runs the jobs that Nagios or Naemon sends to its worker. */

import { spawn } from 'node:child_process'
import { constants } from 'node:os'
import { basename } from 'node:path'
import { statOf } from '@lvs/host/files'
import { killGroup, startGuarded } from '@lvs/host/probes'
import { BoundedBytes } from '@lvs/host/requests'
import type { Signal } from '@lvs/plugin'
import { quote } from '@lvs/plugin/text'
import { CommandLineCache } from '../command-line-cache.ts'
import type { Log } from '../log.ts'
import { parsePlainCall } from '../plain-call.ts'
import type { Runner } from '../runner/runner.ts'
import { type Job, type JobResult, parseEnvironment } from './job.ts'
import type { RunJob } from './worker-connection.ts'

/**
 * The maximum number of bytes of stdout, and of stderr.
 * Nagios reads responses of at most 1 MB, and an invalid byte becomes three.
 */
const outputLimit = 150_000

interface CommandLine {
  /** Undefined if the line needs a shell. */
  readonly program: string | undefined
  readonly name: string
  readonly words: readonly string[]
}

/**
 * Runs the jobs from Nagios. Plain calls of our checks run in this process.
 * Nagios cannot take back the others, so they run in a shell, as in its own workers.
 */
export class Jobs {
  readonly counts = { all: 0, inShell: 0 }
  readonly #runner: Runner
  readonly #log: Log
  readonly #commands = new CommandLineCache<CommandLine>()
  /** Caches the results of `#isOurs` for ten seconds. */
  readonly #programs = new Map<string, { readonly isOurs: boolean; readonly until: number }>()

  constructor(runner: Runner, log: Log) {
    this.#runner = runner
    this.#log = log
  }

  readonly run: RunJob = async (job, signal) => {
    this.counts.all++
    const variables = job.environment === '' ? undefined : parseEnvironment(job.environment)
    const { program, name, words } = this.#commands.get(job.command) ?? this.#read(job.command)
    if (program !== undefined && this.#isOurs(program)) {
      const { exitCode, stdout } = await this.#runner.run({
        name,
        words,
        variables,
        signal,
      })
      // Nagios expects the status of wait(2), which has the exit code in its second byte.
      return { waitStatus: exitCode << 8, stdout }
    }
    this.counts.inShell++
    const reason =
      program === undefined ? 'its command line needs a shell' : 'it is not the program that runs here'
    this.#log.seldom(`${quote(job.command.split(' ', 1)[0] ?? '', 200)} gets a process of its own: ${reason}`)
    return runInShell(job, { ...process.env, ...variables }, signal).catch(error => ({
      waitStatus: 3 << 8,
      stdout: `cannot run /bin/sh: ${error}`,
    }))
  }

  #read(slice: string): CommandLine {
    // A copy, because a slice keeps all the jobs that came with it in memory.
    const line = structuredClone(slice)
    const [program, ...words] = parsePlainCall(line) ?? []
    return this.#commands.keep(line, { program, name: basename(program ?? ''), words })
  }

  /**
   * True if the program is this executable, judged by its size.
   * Nagios only compares the name, but a script of the administrator may have the same one.
   */
  #isOurs(program: string): boolean {
    const known = this.#programs.get(program)
    if (known !== undefined && known.until > performance.now()) return known.isOurs
    const [theirs, ours] = [statOf(program), statOf('/proc/self/exe')]
    const isOurs = !(theirs instanceof Error || ours instanceof Error) && theirs.size === ours.size
    if (this.#programs.size > 1_000) this.#programs.clear()
    this.#programs.set(program, { isOurs, until: performance.now() + 10_000 })
    return isOurs
  }
}

function runInShell({ command }: Job, env: NodeJS.ProcessEnv, signal: Signal): Promise<JobResult> {
  return new Promise((resolve, reject) => {
    const start = () =>
      spawn('/bin/sh', ['-c', command], { env, detached: true, stdio: ['ignore', 'pipe', 'pipe'] })
    const child = startGuarded(start, 'SIGKILL')
    const [stdout, stderr] = [new BoundedBytes(outputLimit), new BoundedBytes(outputLimit)]
    child.stdout?.on('data', (part: Buffer) => stdout.add(part))
    child.stderr?.on('data', (part: Buffer) => stderr.add(part))
    const release = () => [child.stdout, child.stderr].map(pipe => pipe?.destroy())
    signal.addEventListener('abort', () => killGroup(child, 'sh'))
    // A program in the background may keep the pipes open. On a busy machine, the timer may fire before they were read.
    child.once('error', reject).once('exit', () => setTimeout(() => setImmediate(release), 200))
    child.once('close', (code, name) => {
      const waitStatus = name === null ? (code ?? 0) << 8 : constants.signals[name]
      resolve({ waitStatus, stdout: stdout.bytes.toString(), stderr: stderr.bytes.toString() })
    })
  })
}
