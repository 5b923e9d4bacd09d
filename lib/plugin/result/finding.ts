import type { Action } from './action.ts'
import type { Gap } from './gap.ts'
import { judgeMetric, type Metric } from './metric.ts'
import { type Phrase, say } from './phrase.ts'
import { describeRange } from './range.ts'
import type { Rule, Rules } from './rule.ts'
import { type Level, type State, severity, worst } from './state.ts'

/** A place in a text file; line and column count from 1. */
export interface Span {
  readonly file: string
  readonly line: number
  readonly column: number
}

/**
 * One node of the result tree. All output comes from this tree: first line, long output, perfdata, JSON and exit code.
 *
 * A *statement* reports one thing and has its own state. Its children are evidence and do not change it.
 * A *group* has the state of its worst child.
 */
export interface Finding<Id extends string = string> {
  readonly kind: 'statement' | 'group'
  readonly state: State
  /** One sentence, subject first, no full stop. The text of a group must be true for any state of its children. */
  readonly text: Phrase
  /** The id of the rule (`no-reply`), for `--state`, the docs and the JSON. */
  readonly rule?: Id
  readonly span?: Span
  /** A recommendation: nothing is wrong, so its state is OK. With `--strict` it is a WARNING. */
  readonly advice?: true
  /** The first line keeps all sentences of this text, although a phone shows only its start. */
  readonly isWhole?: true
  /** True if `--state` has changed the state. The sentence still describes the problem. */
  readonly restated?: true
  /** What a problem is about, for the JSON: its host, and any lists of names. */
  readonly about?: { readonly host?: string }
  /** What was measured or found, for the JSON. */
  readonly values?: object
  /** Data for a program that runs the check. No output shows it. */
  readonly observed?: object
  /** One or two things to do. Shown for problems and advice. */
  readonly actions?: readonly Action[]
  /** The last lines of the output, which the monitoring system passes to the next run. Only the root has it. */
  readonly memory?: string
  /** What the check could not check, unless a statement reports it. Only the root has it. */
  readonly unchecked?: readonly Gap[]
  /** Remarks about the call, such as an option without an effect. Only the root has them. */
  readonly notes?: readonly string[]
  /** Sentences that continue the text, each on its own line. */
  readonly explanation?: readonly string[]
  /** More lines, shown with -v. */
  readonly details: readonly string[]
  readonly metrics: readonly Metric[]
  readonly children: readonly this[]
}

/** The optional parts of a statement. */
export interface Extras<F extends Finding = Finding>
  extends Partial<Pick<Finding, 'span' | 'actions' | 'explanation' | 'details' | 'metrics'>> {
  readonly observed?: F['observed']
  readonly children?: readonly F[]
}

/** Makes a statement without a rule: `state('OK', 'the queue is empty')`. */
export function state<F extends Finding = Finding<never>>(
  level: Level,
  text: Phrase,
  extras: Extras<F> = {},
): NoInfer<F> {
  if (level === 'advice') return { ...state('OK', text, extras), advice: true }
  return {
    kind: 'statement',
    state: level,
    text,
    details: [],
    metrics: [],
    children: [],
    ...extras,
  } as Finding as F
}

/** Makes a group, which has the worst state of its children. The first line shows `text` if all of them are OK. */
export function group<F extends Finding>(text: Phrase, children: readonly F[], extras: Extras<F> = {}): F {
  return { ...state(worst(children.map(child => child.state)), text, extras), kind: 'group', children }
}

/**
 * Makes a statement whose state follows from a metric.
 * One call gives both the state and the perfdata, so that every threshold is also plotted.
 * If the value is out of range, the text ends with the expected one.
 */
export function measure<F extends Finding = Finding<never>>(
  text: Phrase,
  metric: Metric,
  extras: Extras<F> = {},
): NoInfer<F> {
  const verdict = judgeMetric(metric)
  const broken = verdict === 'CRITICAL' ? metric.critical : verdict === 'WARNING' ? metric.warning : undefined
  const whole: Phrase =
    broken === undefined ? text : say`${text}, expected ${describeRange(broken, metric.unit)}`
  return state(verdict, whole, { ...extras, metrics: [metric, ...(extras.metrics ?? [])] })
}

/** What selects the state of a problem. Only a rule with thresholds or with an option for its state lets the caller choose it. */
export interface StateChoice<R extends Rule = Rule> {
  readonly case?: R extends { cases?: infer Cases } ? keyof Cases & string : never
  readonly state?: R extends { state: 'range' } | { stateOption: string } ? Level : never
  /** A metric whose thresholds decide the state, as in `measure`. */
  readonly metric?: R extends { state: 'range' } ? Metric : never
}

/**
 * Returns the function that reports the rules of a table. The state comes from `metric`, `state`, the named `case` or the
 * table, in this order. A rule with thresholds (`range`) is a WARNING if none of these decides.
 */
export function makeReporter<Table extends Rules>(
  table: Table,
): <Id extends keyof Table & string>(
  rule: Id,
  text: Phrase,
  facts?: Extras & StateChoice<Table[Id]>,
) => Finding {
  return (rule, text, { case: name, state: chosen, metric, ...extras } = {}) => {
    const { state: usual, cases } = table[rule] as Rule
    const level = chosen ?? (name === undefined ? undefined : cases?.[name]) ?? usual
    const made =
      metric === undefined
        ? state(level === 'range' ? 'WARNING' : level, text, extras)
        : measure(text, metric, extras)
    return Object.assign(made, { actions: made.actions ?? [], rule })
  }
}

/** All metrics of a tree, in its order. */
export function metricsOf(finding: Finding): readonly Metric[] {
  if (finding.children.length === 0) return finding.metrics
  return [...finding.metrics, ...finding.children.flatMap(metricsOf)]
}

/** The statements of a tree without their evidence. An empty group counts as a statement. */
export function statementsOf<F extends Finding>(finding: F): F[] {
  if (finding.kind === 'statement' || finding.children.length === 0) return [finding]
  return finding.children.flatMap(statementsOf)
}

/** The state of a finding, or `advice`. */
export function levelOf({ state, advice }: Finding): Level {
  return advice === true ? 'advice' : state
}

/** Sorts findings by state, worst first. */
export function worstFirst<F extends Finding>(findings: readonly F[]): F[] {
  return findings.toSorted((a, b) => severity(levelOf(a)) - severity(levelOf(b)))
}

/**
 * Applies `--state RULE=STATE` and `--strict` to a tree. Findings that are OK stay OK, unless they are advice.
 * With `isStrict`, advice is a WARNING.
 */
export function override<F extends Finding>(
  finding: F,
  states: ReadonlyMap<string, State>,
  isStrict = false,
): F {
  if (states.size === 0 && !isStrict) return finding
  const children = finding.children.map(child => override(child, states, isStrict))
  if (finding.kind === 'group') return { ...finding, children, state: worst(children.map(c => c.state)) }
  const { advice, ...statement } = finding
  const given = finding.rule === undefined ? undefined : states.get(finding.rule)
  if (advice === true) {
    const expected = given ?? (isStrict ? 'WARNING' : undefined)
    return expected === undefined
      ? { ...finding, children }
      : ({ ...statement, children, state: expected } as Finding as F)
  }
  if (given === undefined || finding.state === 'OK') return { ...finding, children }
  return { ...finding, children, state: given, restated: true }
}

/** Shortens each list in the `about` of a finding, for output whose size is limited. */
export function cutLists<About extends object>(about: About, maxLength: number): About {
  const cut = Object.entries(about).map(([key, value]) => [
    key,
    Array.isArray(value) ? value.slice(0, maxLength) : value,
  ])
  return Object.fromEntries(cut)
}

/** Names the host in each problem of a tree that names none. */
export function withHost(finding: Finding, host: string): Finding {
  const about = finding.about && { ...finding.about, host: finding.about.host ?? host }
  return { ...finding, about, children: finding.children.map(child => withHost(child, host)) }
}
