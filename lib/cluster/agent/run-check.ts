import { type Action, fix } from '@lvs/checks/core'
import type { RealServerFacts } from '@lvs/checks/facts'
import type { Probes } from '@lvs/checks/probe'
import { type Check, describeTarget, type Examined } from '@lvs/checks/runtime'
import { type Deadline, remaining } from '@lvs/plugin'
import {
  commonOptions,
  describeBug,
  examine,
  graceMs,
  isStarved,
  listGiven,
  loadCall,
  overload,
  present,
  type Result,
} from '@lvs/plugin/runner'
import { quote } from '@lvs/plugin/text'
import { report } from '#rules/cluster.ts'
import type { Report } from '#wire/answer.ts'
import type { Snapshot } from '#wire/snapshot.ts'
import { summarizeCertificates } from './certificates.ts'
import { summarize } from './summarize.ts'

/** The checks by name. */
export type Loaders = Readonly<Record<string, () => Promise<Check>>>

/** Knows whom a run waits for. */
export interface Progress {
  /** The wait ends when the result is disposed of. */
  waitFor(name: string): Disposable
}

/** What all checks of one run share. */
export interface Context {
  readonly checks: Loaders
  readonly probes: Probes
  readonly deadline: Deadline
  readonly progress?: Progress | undefined
  /** The run also reads the logs of the directors, and lists what each single failure would do. */
  readonly isForPage?: boolean | undefined
  /** On an agent: gets what each check would print by itself. */
  readonly onResult?: (words: readonly string[], result: Result) => void
  /** On an agent: gets the name of its host and all checks, as soon as these have ended. */
  readonly onChecked?: (host: string, checked: readonly Checked[]) => void
  /** On the monitoring host: gets these outputs of each agent, as they were sent. */
  readonly onOutputs?: (address: string, outputs: string | undefined) => void
}

export type Gathered = Omit<Snapshot, 'began' | 'ended'>

export interface Checked {
  readonly report: Omit<Report, 'host'>
  readonly options?: Readonly<Record<string, unknown>>
  readonly facts?: unknown
}

export function factsOf<Facts>(check: string, checked: readonly Checked[]): Facts[] {
  return checked.flatMap(({ report, facts }) =>
    report.check === check && facts !== undefined ? (facts as Facts) : [],
  )
}

export function listRealServerFacts(checked: readonly Checked[]): RealServerFacts[] {
  return factsOf('check_lvs_realserver', checked)
}

/** Seconds of the logs that the page shows without --since. */
export const pageHistory = 6 * 3_600

/** Seconds of the logs that a run reads. */
export function findSince(
  { since }: { readonly since?: number },
  { isForPage }: Context,
): number | undefined {
  return since ?? (isForPage ? pageHistory : undefined)
}

/** With less time, even a healthy server might answer too late. */
const leastSeconds = 2

/** Seconds that are left for a check or an agent, so that it ends before the whole run does. */
export function secondsLeft(deadline: Deadline): number {
  return Math.floor((remaining(deadline) - graceMs) / 100) / 10
}

/**
 * Runs a check in this process. The first word is its name. Without a -t of its own, it runs in a hurry.
 * @param subject whom it waits for; by default the check itself
 */
export async function runCheck(
  [name = '', ...words]: readonly string[],
  context: Context,
  subject = name,
): Promise<Checked> {
  const { checks, probes, deadline } = context
  const check = Object.hasOwn(checks, name) ? await checks[name]?.() : undefined
  if (check === undefined) return notChecked('check_lvs_cluster', '', `--call: unknown check ${quote(name)}`)
  const call = await loadCall(check, words, probes)
  if ('exitCode' in call) return notChecked(name, '', `${name}: ${call.reason ?? 'this call checks nothing'}`)
  const target = describeTarget(call)
  const left = secondsLeft(deadline)
  if (left < Math.min(leastSeconds, call.values.timeout)) {
    const late = `no time was left for ${name}`
    return isStarved(deadline)
      ? notChecked(name, target, `${late}: ${overload.text}`, 'timeout', overload.hint)
      : notChecked(name, target, `${late} within ${deadline.seconds} s`, 'timeout', [fix('Use a larger -t')])
  }
  const isHurried = !listGiven(call).some(option => option.name === 'timeout')
  // Only -t extends the time here: one hanging service must not delay the result for the whole cluster.
  const timeout = isHurried && call.mode.neededSeconds ? commonOptions.timeout.fallback : call.values.timeout
  const values = { ...call.values, timeout: Math.min(timeout, left) }
  using _ = context.progress?.waitFor(subject)
  try {
    const {
      finding,
      facts,
      forCluster = finding,
    }: Examined = await examine({ ...call, values }, deadline.signal, {
      probes,
      colour: false,
      isHurried,
    })
    if (facts !== undefined) context.onResult?.([name, ...words], present(call, { finding, facts }))
    const states = values.state.length === 0 ? undefined : values.state
    return {
      report: {
        check: name,
        target,
        states,
        ...summarize(forCluster),
        ...summarizeCertificates(call, facts),
      },
      options: values,
      facts,
    }
  } catch (error) {
    return notChecked(name, target, describeBug(check, error))
  }
}

/** @param reason checks with the same one are one fault */
function notChecked(
  check: string,
  target: string,
  text: string,
  reason = text,
  actions: readonly Action[] = [],
): Checked {
  return {
    report: { check, target, ...summarize(report('not-checked', text, { values: { reason }, actions })) },
  }
}
