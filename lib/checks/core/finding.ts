/** The type of a finding, the function that reports a problem, and helpers that combine findings into one result. */

import {
  type Action,
  aboutAll,
  addLastingSteps,
  type Impact,
  mergeHints,
  type ProblemSubjects,
  type Rule,
  type Rules,
  type ValuesFor,
} from '@lvs/host/findings'
import {
  type Extras,
  group,
  makeReporter as makePluginReporter,
  type Finding as PluginFinding,
  worst,
} from '@lvs/plugin'
import type { StateChoice } from '@lvs/plugin/runner'
import { type Phrase, say } from '@lvs/plugin/text'
import type { ObservedFacts } from './observed.ts'

/** A finding about a load balancer. ../findings.ts narrows its ids and values to those of the checks. */
export interface FindingOf<Id extends string = string, Values extends object = object>
  extends PluginFinding<Id> {
  /** Which kind of problem it is, if its rule has several: `passwords-differ` for `log-errors`. */
  readonly variant?: string
  readonly about?: ProblemSubjects
  readonly clients?: Impact
  readonly values?: Values
  /** Facts for the cluster model. */
  readonly observed?: ObservedFacts
  readonly actions?: readonly Action[]
}

/** The details that a judge gives to a reporter: subjects, impact, values, and what selects the state. */
export type ProblemFacts<R extends Rule = Rule, Given = unknown> = Extras<FindingOf> &
  StateChoice<R> &
  Pick<FindingOf, 'variant' | 'about' | 'clients'> & {
    readonly values?: Given & ValuesFor<R, Given>
  }

export type Reporter<Table extends Rules> = <Id extends keyof Table & string, const Given = unknown>(
  rule: Id,
  text: Phrase,
  facts?: ProblemFacts<Table[Id], Given>,
) => FindingOf<keyof Table & string>

/**
 * Returns the function that reports the rules of a table.
 * Each problem gets its impact on clients, and the steps that make its fixes survive a reboot.
 */
export function makeReporter<Table extends Rules>(table: Table): Reporter<Table> {
  const report = makePluginReporter<Rules>(table)
  return (rule, text, { variant, about = {}, clients, values = {}, ...others } = {}) => {
    const made = report(rule, text, others as Extras)
    const expected: Impact = clients ?? table[rule]?.clients ?? 'nothing yet'
    return Object.assign(made, {
      actions: addLastingSteps(made.actions ?? []),
      variant,
      about,
      clients: made.state === 'UNKNOWN' ? 'unknown' : made.state === 'OK' ? 'nothing yet' : expected,
      values,
    }) as FindingOf<keyof Table & string>
  }
}

/**
 * Attaches effects to their cause, so that there is one finding.
 * The effects become its evidence, and it gets the worst of all states.
 */
export function withEffects<F extends FindingOf>(cause: F, effects: readonly F[]): F {
  const level = worst([cause, ...effects].map(each => each.state))
  const clients = worstImpact([cause, ...effects]) ?? cause.clients
  return { ...cause, state: level, clients, children: [...cause.children, ...effects] }
}

/** Returns the worst impact of these problems, or undefined if clients notice none. */
export function worstImpact(problems: readonly Pick<FindingOf, 'clients'>[]): Impact | undefined {
  return (['all fail', 'some fail', 'slow'] as const).find(each =>
    problems.some(({ clients }) => clients === each),
  )
}

/**
 * Merges findings with the same key: the first one says how many there are, and the others become its evidence.
 * @param keyOf undefined for findings that stay alone
 * @param more `3 more VIPs`
 */
export function joinAlike<F extends FindingOf>(
  findings: readonly F[],
  keyOf: (finding: F) => string | undefined,
  more: (number: number) => string,
): F[] {
  const groups = Map.groupBy(
    findings,
    finding => (finding.state === 'OK' ? undefined : keyOf(finding)) ?? finding,
  )
  return [...groups.values()].flatMap(([first, ...others]) => {
    if (first === undefined || others.length === 0) return first ?? []
    const text = say`${first.text} (and ${more(others.length)})`
    const about = aboutAll([first, ...others].map(each => each.about))
    const actions = mergeHints([first, ...others].map(each => each.actions ?? []))
    return withEffects({ ...first, text, about, actions }, others)
  })
}

/** Gives the metrics of one of several services their own labels. */
export function prefixLabels<F extends FindingOf>(finding: F, prefix: string): F {
  return {
    ...finding,
    metrics: finding.metrics.map(metric => ({ ...metric, label: prefix + metric.label })),
    children: finding.children.map(child => prefixLabels(child, prefix)),
  }
}

/** Removes all metrics. Use it for a part of a finding, whose metrics are in the whole. */
export function withoutMetrics<F extends FindingOf>(finding: F): F {
  return { ...finding, metrics: [], children: finding.children.map(withoutMetrics) }
}

/**
 * Returns `okFinding` if all findings of `judged` are OK.
 * Otherwise returns the only problem, or a group of them, with the metrics and details of `okFinding`.
 */
export function combineProblems<F extends FindingOf>(okFinding: F, judged: readonly F[]): F {
  const problems = judged.filter(each => each.state !== 'OK')
  const { metrics, details } = okFinding
  if (problems.length < 2) return { ...(problems[0] ?? okFinding), metrics, details }
  return group(okFinding.text, problems.map(withoutMetrics), { metrics, details })
}

/**
 * The maximum length of a list of subjects.
 * A longer one is omitted, as if the problem concerned everything: one line can make millions of services.
 */
export const listLimit = 2048
