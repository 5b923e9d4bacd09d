/** Watches planned work while it runs. It may only cause the declared transients. */
import type { State } from '../../../lib/plugin/result/state.ts'
import { diagnoseFaults } from '../../cluster/diagnose.ts'
import { readVerdict } from '../../support/verdict.ts'
import { showFinding, showStatus } from './answers.ts'
import type { Answer } from './recordings.ts'
import type { Scenario, Transient } from './scenario.ts'
import { openSnapshot } from './snapshot-files.ts'
import type { Stage, Watches } from './topology.ts'
import { type During, pause, perform, type Shell } from './work.ts'

/** A problem that a watch has reported, until it no longer did. */
interface Report {
  readonly by: string
  readonly rule: string
  readonly state: State
  /** Seconds from the beginning of the work to the first report, and to the last one. */
  readonly first: number
  last: number
  /** The first output. */
  readonly output: string
  isOver: boolean
}

/** Runs all watches again and again during the work. Returns the problems. */
export async function workUnderChecks(hosts: Shell, scenario: Scenario, watches: Watches): Promise<string[]> {
  const began: number = performance.now()
  const since = (): number => (performance.now() - began) / 1000
  const reports: Report[] = []
  const problems: string[] = []
  const rounds = repeatRounds(watches, async name => {
    const asked: number = since()
    for (const answer of await watches.ask(name)) addReports(reports, answer, asked, since())
  })
  try {
    if (!watches.beginsBroken) await rounds.until(1)
    await perform(hosts, scenario.cause, { ...rounds, problem: text => problems.push(text) })
  } finally {
    await rounds.end()
  }
  const { transients = [] } = scenario.expect
  return [...problems, ...reports.flatMap(each => compareReport(each, transients, watches.slowness) ?? [])]
}

/** Runs `status` whenever the work waits. Returns the problems. */
export async function workUnderStatus(hosts: Shell, scenario: Scenario, stage: Stage): Promise<string[]> {
  const { transients = [], besides = [] } = scenario.expect
  const allowed: string[] = [...transients.map(({ rule }) => rule), ...besides]
  const problems: string[] = []
  const round = async (): Promise<void> => {
    for (const snapshot of Object.values(await stage.askStatus()).map(openSnapshot))
      if (diagnoseFaults(snapshot).causes.some(({ cause }) => !allowed.includes(cause.rule)))
        problems.push(`status alarms during the work: ${showStatus(snapshot)}`)
  }
  const during: During = {
    round,
    wait: async seconds => void (await Promise.all([round(), pause(seconds)])),
    problem: text => problems.push(text),
  }
  await perform(hosts, scenario.cause, during)
  return problems
}

function addReports(reports: Report[], { by, finding }: Answer, asked: number, answered: number): void {
  const wrong = readVerdict(finding).problems
  const listOpen = (): Report[] => reports.filter(each => each.by === by && !each.isOver)
  for (const each of listOpen()) {
    // The check can take long, so only its beginning counts.
    if (wrong.some(({ rule = '', state }) => each.rule === rule && each.state === state))
      each.last = Math.max(each.first, asked)
    else each.isOver = true
  }
  const output: string = showFinding(finding)
  for (const { rule = '', state } of wrong)
    if (!listOpen().some(each => each.rule === rule && each.state === state))
      reports.push({ by, rule, state, first: answered, last: answered, output, isOver: false })
}

function compareReport(
  { by, state, rule, first, last, output }: Report,
  transients: readonly Transient[],
  slowness: number,
): string | undefined {
  const allowed = transients.find(each => each.by.includes(by) && each.rule === rule && each.state === state)
  const report: string = `${by} reports ${state} ${rule}`
  if (allowed === undefined) return `${report} after ${first.toFixed(1)} s: ${output}`
  if (allowed.atMost === undefined || last - first <= allowed.atMost * slowness) return undefined
  return `${report} for ${(last - first).toFixed(1)} s, expected at most ${allowed.atMost} s: ${output}`
}

interface Rounds extends Omit<During, 'problem'> {
  until(count: number): Promise<void>
  end(): Promise<void>
}

/** Runs all watches at once, round after round, until `end`. */
function repeatRounds({ all, pace = 2 }: Watches, ask: (name: string) => Promise<unknown>): Rounds {
  let rounds: number = 0
  let isOver: boolean = false
  const enough = Promise.withResolvers<void>()
  const watching: Promise<void> = (async () => {
    while (!isOver) {
      await Promise.all(all.map(ask))
      rounds++
      await Promise.race([pause(pace), enough.promise])
    }
  })()
  // `wait` and `end` throw its error.
  watching.catch(() => undefined)
  const wait = async (seconds: number): Promise<void> => {
    const timer = Promise.withResolvers<void>()
    const id = setTimeout(timer.resolve, seconds * 1000)
    await Promise.race([watching, timer.promise]).finally(() => clearTimeout(id))
  }
  const until = async (count: number): Promise<void> => {
    while (rounds < count) await wait(0.1)
  }
  return {
    wait,
    until,
    // The current round began earlier, so it does not count.
    round: () => until(rounds + 2),
    end: async () => {
      isOver = true
      enough.resolve()
      await watching
    },
  }
}
