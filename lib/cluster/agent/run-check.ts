/** Runs a single check inside this process, and turns its result into a report for the cluster snapshot. */

import type { RealServerFacts } from '@lvs/checks/facts'
import { type Check, describeTarget, type Examined } from '@lvs/checks/runtime'
import { hasNamed, undefinedIfEmpty } from '@lvs/host/data'
import { type Action, fix } from '@lvs/host/findings'
import type { Probes } from '@lvs/host/probes'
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
import type { Report } from '#wire/report.ts'
import type { Snapshot } from '#wire/snapshot.ts'
import { summarize } from '#wire/summarize.ts'
import { summarizeCertificates } from './certificates.ts'

/** The checks by name. */
export type CheckLoaders = Readonly<Record<string, () => Promise<Check>>>

/** Tracks the hosts and checks that a run is waiting for. */
export interface Progress {
  /** The wait ends when the result is disposed of. */
  waitFor(name: string): Disposable
}

/** What all checks of one run share. */
export interface Context {
  readonly checks: CheckLoaders
  readonly probes: Probes
  readonly deadline: Deadline
  readonly progress?: Progress | undefined
  /** True if the run also reads the logs of the directors and predicts each single failure, for the HTML page. */
  readonly isForPage?: boolean | undefined
  /** The name of --call in messages. The site file may have set it. */
  readonly callSetting?: string
  /** On an agent: receives the output that each check would print by itself. */
  readonly onResult?: (words: readonly string[], result: Result) => void
  /** On an agent: receives the host name and all check results, as soon as the checks have ended. */
  readonly onChecked?: (host: string, checked: readonly CheckRun[]) => void
  /** On the monitoring host: receives the check outputs of each agent, as they were sent. */
  readonly onOutputs?: (address: string, outputs: string | undefined) => void
}

export type UntimedSnapshot = Omit<Snapshot, 'began' | 'ended'>

/** The report of one check. `options` and `facts` are absent if the check could not run. */
export interface CheckRun {
  readonly report: Omit<Report, 'host'>
  readonly options?: Readonly<Record<string, unknown>>
  readonly facts?: unknown
}

export function factsOf<Facts>(check: string, checked: readonly CheckRun[]): Facts[] {
  return checked.flatMap(({ report, facts }) =>
    report.check === check && facts !== undefined ? (facts as Facts) : [],
  )
}

export function listRealServerFacts(checked: readonly CheckRun[]): RealServerFacts[] {
  return factsOf('check_lvs_realserver', checked)
}

/** How many seconds of the logs the HTML page shows without --since. */
export const pageHistory = 6 * 3_600

/** Returns how many seconds of the logs a run reads, or undefined for none. */
export function findSince(
  { since }: { readonly since?: number },
  { isForPage }: Context,
): number | undefined {
  return since ?? (isForPage ? pageHistory : undefined)
}

/** The minimum time for a check. With less, even a healthy server might respond too late. */
const minCheckSeconds = 2

/** Returns the seconds that are left for a check or an agent, so that it ends before the whole run does. */
export function secondsLeft(deadline: Deadline): number {
  return Math.floor((remaining(deadline) - graceMs) / 100) / 10
}

/**
 * Runs a check in this process. The first word is its name.
 * Without a -t of its own, the check does not get the extra time that it may need.
 * @param subject what the progress display waits for; by default the check itself
 */
export async function runCheck(
  [name = '', ...words]: readonly string[],
  context: Context,
  subject = name,
): Promise<CheckRun> {
  const { checks, probes, deadline } = context
  const check = Object.hasOwn(checks, name) ? await checks[name]?.() : undefined
  if (check === undefined)
    return notChecked(
      'check_lvs_cluster',
      '',
      `${context.callSetting ?? '--call'}: unknown check ${quote(name)}`,
    )
  const call = await loadCall(check, words, probes)
  // The words have asked for the help or the version, or are invalid.
  if ('exitCode' in call) return notChecked(name, '', `${name}: ${call.reason ?? 'this call checks nothing'}`)
  const target = describeTarget(call)
  const left = secondsLeft(deadline)
  if (left < Math.min(minCheckSeconds, call.values.timeout)) {
    const late = `no time was left for ${name}`
    // `isStarved`: this host is overloaded, and has not run the process for a long time.
    return isStarved(deadline)
      ? notChecked(name, target, `${late}: ${overload.text}`, 'timeout', overload.hint)
      : notChecked(name, target, `${late} within ${deadline.seconds} s`, 'timeout', [fix('Use a larger -t')])
  }
  // A hurried check has no -t of its own, and may end a wait early if its result is clear.
  const isHurried = !hasNamed(listGiven(call), 'timeout')
  // Alone, such a check may extend its default timeout (`neededSeconds`). Here it must not delay the whole cluster.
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
    const states = undefinedIfEmpty(values.state)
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

/**
 * Builds the result of a check that could not run.
 * @param reason checks with the same reason count as one fault
 */
function notChecked(
  check: string,
  target: string,
  text: string,
  reason = text,
  actions: readonly Action[] = [],
): CheckRun {
  return {
    report: { check, target, ...summarize(report('not-checked', text, { values: { reason }, actions })) },
  }
}
