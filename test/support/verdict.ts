import { statementsOf, worstFirst } from '../../lib/plugin/result/finding.ts'
import type { State } from '../../lib/plugin/result/state.ts'
import { overload } from '../../lib/plugin/run/overload.ts'
import { noteStall } from '../../scripts/gate/stalls.ts'
import type { Run, RunOptions } from './binary.ts'
import type { Host } from './hosts/host.ts'
import type { PublishedFinding } from './published.ts'

/** The result of a check on a host of a test. */
export interface Verdict {
  readonly exitCode: number | null
  readonly state: State
  /** The sentence of the first line. */
  readonly text: string
  /** Everything that is not OK, worst first. */
  readonly problems: readonly PublishedFinding[]
  /** Their rules, each once. */
  readonly rules: readonly string[]
  /** The command and its whole output, for the message of a failed test. */
  readonly stdout: string
  readonly finding: PublishedFinding
  readonly facts: unknown
}

/** A host that runs checks: of a scene, or of the lab. */
export type Asked = Pick<Host, 'name' | 'check'>

/**
 * Runs a built check on a host as nobody, and reads its result.
 * @throws an error with its whole output if that is not the result of a check
 */
export async function ask(
  host: Asked,
  check: string,
  argv: readonly string[] = [],
  options: RunOptions = {},
): Promise<Verdict> {
  const words = [...argv, '--output', 'json', '-vvv']
  let run: Run = await host.check(check, words, options)
  // Other tests may starve a check, which then reports that. A monitoring system would retry, too.
  if (run.stdout.includes(overload.text)) {
    noteStall(`${check} has measured that it got no processor on ${host.name}, so it runs once more`)
    run = await host.check(check, words, options)
  }
  const { exitCode, stdout, stderr } = run
  const printed = `${host.name}$ ${check} ${argv.join(' ')}\n${stdout}${stderr}(exit ${exitCode})`
  if (stderr !== '') throw new Error(`unexpected output on stderr: ${printed}`)
  const { state, text, finding, facts } = readJson(stdout, printed)
  const verdict = readVerdict(finding)
  const notified = verdict.state === state ? { exitCode, text } : { exitCode: 0, text: finding.text }
  return { ...verdict, ...notified, stdout: printed, finding, facts }
}

/** Other tests may stall keepalived: while the kernel removes thousands of interfaces, each call of netlink waits. That does not count. */
export function readVerdict(finding: PublishedFinding): Pick<Verdict, 'state' | 'problems' | 'rules'> {
  const all: PublishedFinding[] = problemsOf(finding)
  const problems: PublishedFinding[] = all.filter(({ variant }) => variant !== 'timer-late')
  const rules: string[] = [...new Set(problems.flatMap(({ rule }) => rule ?? []))]
  const isExcused: boolean = finding.state === 'WARNING' && problems.length === 0 && all.length > 0
  return { state: isExcused ? 'OK' : finding.state, problems, rules }
}

/** Everything that is wrong, worst first. */
export function problemsOf(finding: PublishedFinding): PublishedFinding[] {
  return worstFirst(statementsOf(finding)).filter(({ state }) => state !== 'OK') as PublishedFinding[]
}

interface Result {
  readonly state: State
  readonly text: string
  readonly finding: PublishedFinding
  readonly facts: unknown
}

function readJson(stdout: string, printed: string): Result {
  try {
    return JSON.parse(stdout, reviveLimits)
  } catch {
    throw new Error(`this is not JSON: ${printed}`)
  }
}

/** JSON has no infinity: an open end of a range is null there. */
function reviveLimits(key: string, value: unknown): unknown {
  if (value !== null) return value
  if (key === 'end') return Number.POSITIVE_INFINITY
  return key === 'start' ? Number.NEGATIVE_INFINITY : value
}
