import { spawn } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { findProgram } from '../../lib/host/probes/programs/command.ts'

const root = fileURLToPath(new URL('../..', import.meta.url))
const usualSeconds = 100
export const usualPath = '/usr/sbin:/usr/bin:/sbin:/bin'

export interface RunOptions {
  /** A command that runs the program somewhere else, such as `nsenter` with its arguments. */
  readonly inside?: readonly string[]
  /** Additional variables. Without them, the environment contains only PATH, as in NRPE. */
  readonly env?: Readonly<Record<string, string>>
  /** Run as nobody (65534), without root's capabilities and groups. */
  readonly user?: 'nobody'
  /** The text that the program reads from stdin, which is /dev/null by default. */
  readonly stdin?: string
  readonly cwd?: string
  /** A program that runs longer is killed, so its test fails instead of hanging. Default: 100. */
  readonly seconds?: number | undefined
}

/** A host of a test has its own cache. That of this machine must not carry anything from one test to another. */
export const noCache = { LVS_CHECKS_CACHE: '/dev/null' }

/** Without this cache, Node.js would remove the types of our sources at each start. */
const compiled = { NODE_COMPILE_CACHE: process.env.NODE_COMPILE_CACHE }

/** The exit code and the whole output of a program. */
export interface Run {
  readonly exitCode: number | null
  readonly signal: NodeJS.Signals | null
  readonly stdout: string
  readonly stderr: string
}

/** Runs a built check, `dist/<name>`, as a monitoring daemon does. */
export function runBinary(name: string, argv: readonly string[], options: RunOptions = {}): Promise<Run> {
  return runProgram([`${root}dist/${name}`, ...argv], options)
}

/** Runs a check from its source, without a build: `node plugins/<name>.ts`. */
export function runSource(name: string, argv: readonly string[], options: RunOptions = {}): Promise<Run> {
  return runProgram([process.execPath, `${root}plugins/${name}.ts`, ...argv], options)
}

/** Runs a program by its path or name, without a shell, in a clean environment and a new process group. */
export function runProgram(words: readonly string[], options: RunOptions = {}): Promise<Run> {
  const [program = '', ...argv] = [...(options.inside ?? []), ...asUser(options), ...words]
  const child = spawn(findProgram(program) ?? program, argv, {
    cwd: options.cwd ?? '/',
    env: {
      PATH: usualPath,
      ...(options.inside === undefined && noCache),
      ...(words.includes(process.execPath) && compiled),
      ...options.env,
    },
    detached: true,
    stdio: [options.stdin === undefined ? 'ignore' : 'pipe', 'pipe', 'pipe'],
  })
  const { promise, resolve, reject } = Promise.withResolvers<Run>()
  const output = { stdout: [] as Buffer[], stderr: [] as Buffer[] }
  child.stdout?.on('data', (part: Buffer) => output.stdout.push(part))
  child.stderr?.on('data', (part: Buffer) => output.stderr.push(part))
  // A child that does not read its stdin closes it early: EPIPE is not a failure of the test.
  child.stdin?.on('error', () => undefined).end(options.stdin)
  const timer = setTimeout(() => killGroup(child.pid), 1000 * (options.seconds ?? usualSeconds))
  child.once('error', reject)
  child.once('close', (exitCode, signal) => {
    const stdout = Buffer.concat(output.stdout).toString('utf8')
    resolve({ exitCode, signal, stdout, stderr: Buffer.concat(output.stderr).toString('utf8') })
  })
  return promise.finally(() => clearTimeout(timer))
}

export function asUser(options: RunOptions): string[] {
  return options.user === undefined
    ? []
    : ['setpriv', '--reuid=65534', '--regid=65534', '--clear-groups', '--inh-caps=-all']
}

function killGroup(pid: number | undefined): void {
  if (pid === undefined) return
  try {
    process.kill(-pid, 'SIGKILL')
  } catch {
    // The process has just ended.
  }
}
