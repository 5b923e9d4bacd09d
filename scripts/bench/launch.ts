import { spawn } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { text } from 'node:stream/consumers'
import { fileURLToPath } from 'node:url'

/** The cost of one run. CPU time includes child processes. */
export interface Cost {
  readonly wallMs: number
  readonly cpuMs: number
  readonly peakMb: number
}

/** A command with its possible exit codes. Any other one fails the benchmark. */
export interface BenchCommand {
  readonly title: string
  readonly words: readonly string[]
  readonly exits: readonly number[]
}

const script = fileURLToPath(new URL('launch.pl', import.meta.url))
/** wait4 and clock_gettime. */
const systemCalls: Readonly<Record<string, readonly [string, string]>> = {
  x64: ['61', '228'],
  arm64: ['260', '113'],
}
const warmUp = 3

/**
 * Runs all commands in turn, round by round, and returns the cost of each run.
 * @param inside a command that runs the launcher on another host, such as `nsenter` with its arguments
 */
export async function launch(
  commands: readonly BenchCommand[],
  rounds: number,
  inside: readonly string[] = [],
): Promise<ReadonlyMap<BenchCommand, readonly Cost[]>> {
  const numbers = systemCalls[process.arch]
  if (numbers === undefined) throw new Error(`the system calls of ${process.arch} are unknown`)
  // The user on another host may be unable to read the checkout.
  const [program = '', ...argv] = [...inside, 'perl', '-e', readFileSync(script, 'utf8')]
  const perl = spawn(program, [...argv, String(rounds + warmUp), ...numbers], {
    stdio: ['pipe', 'pipe', 'inherit'],
  })
  const missing = new Promise<never>((_, reject) => {
    perl.once('error', () => reject(new Error('perl is not installed: apt-get install perl-base')))
  })
  perl.stdin.on('error', () => undefined)
  perl.stdin.end(commands.map(({ words }) => `${words.join('\t')}\n`).join(''))
  const report = await Promise.race([text(perl.stdout), missing])
  return readReport(report, commands)
}

function readReport(report: string, commands: readonly BenchCommand[]): Map<BenchCommand, Cost[]> {
  const costs = new Map<BenchCommand, Cost[]>(commands.map(command => [command, []]))
  for (const line of report.trimEnd().split('\n')) {
    const [round = 0, at = 0, exit, wall = 0, cpu = 0, peak = 0] = line.split(' ').map(Number)
    const command = commands[at]
    if (command === undefined) throw new Error(`perl answered ${line}`)
    if (exit === undefined || !command.exits.includes(exit)) {
      throw new Error(
        `${command.words.join(' ')} exited with ${exit}, expected ${command.exits.join(' or ')}`,
      )
    }
    if (round < warmUp) continue
    costs.get(command)?.push({ wallMs: wall / 1e3, cpuMs: cpu / 1e3, peakMb: peak / 1024 })
  }
  return costs
}
