import { type Action, addLastingSteps, mergeHints } from './action.ts'
import type { Gap } from './gap.ts'
import { judgeMetric, type Metric } from './metric.ts'
import { joinObserved, type Observed } from './observed.ts'
import { type Phrase, say } from './phrase.ts'
import { describeRange } from './range.ts'
import type { Impact, Rule, RuleId, Rules } from './rule.ts'
import { type Level, type State, severity, worst } from './state.ts'
import type { KnownValues, ValuesFor } from './values.ts'

/** A place in a text file; line and column count from 1. */
export interface Span {
  readonly file: string
  readonly line: number
  readonly column: number
}

/** Everything that a problem is about. Each list is complete, even if the sentence says "and 2 more". */
export interface About {
  /** The address that the check has asked, if the problem is not on the host of the check. */
  readonly host?: string
  readonly instances?: readonly string[]
  readonly vips?: readonly string[]
  /** As formatService() writes them. */
  readonly services?: readonly string[]
  /** Their addresses. */
  readonly realServers?: readonly string[]
  /** The servers behind a proxy, by their names there. */
  readonly backEnds?: readonly string[]
  /** By their first names, with a path if the rest of a website works. */
  readonly websites?: readonly string[]
  /** Only if their services have other pools too. */
  readonly pools?: readonly string[]
  readonly interfaces?: readonly string[]
  /** The names of tracked scripts, files and processes. */
  readonly trackers?: readonly string[]
}

const aboutLists = [
  'instances',
  'vips',
  'services',
  'realServers',
  'backEnds',
  'websites',
  'pools',
  'interfaces',
  'trackers',
] as const

/**
 * One node of the result tree. All output comes from this tree: first line, long output, perfdata, JSON and exit code.
 *
 * A *statement* reports one thing and has its own state. Its children are evidence and do not change it.
 * A *group* has the state of its worst child.
 */
export interface Finding {
  readonly kind: 'statement' | 'group'
  readonly state: State
  /** One sentence, subject first, no full stop. The text of a group must be true for any state of its children. */
  readonly text: Phrase
  /** The id of the rule (`no-reply`), for `--state`, the docs and the JSON. */
  readonly rule?: RuleId
  /** Which kind of problem it is, if its rule has several: `passwords-differ` for `log-errors`. */
  readonly variant?: string
  readonly span?: Span
  /** A recommendation: nothing is wrong, so its state is OK. With `--strict` it is a WARNING. */
  readonly advice?: true
  /** `--state` has changed the state; the sentence still describes the problem. */
  readonly restated?: true
  readonly about?: About
  readonly clients?: Impact
  readonly values?: KnownValues
  /** For the model of a cluster. No output shows it. */
  readonly observed?: Observed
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
  readonly children: readonly Finding[]
}

/** The optional parts of a statement. */
export type Extras = Partial<
  Pick<Finding, 'span' | 'actions' | 'explanation' | 'details' | 'metrics' | 'observed' | 'children'>
>

/** Makes a statement without a rule. */
export function state(level: Level, text: Phrase, extras: Extras = {}): Finding {
  if (level === 'advice') return { ...state('OK', text, extras), advice: true }
  return { kind: 'statement', state: level, text, details: [], metrics: [], children: [], ...extras }
}

/** The facts of a problem. Only a rule with thresholds or an option lets the judge choose the state. */
export type ProblemFacts<R extends Rule = Rule, Given = unknown> = Extras &
  Pick<Finding, 'variant' | 'about' | 'clients'> & {
    readonly values?: Given & ValuesFor<R, Given>
    readonly case?: R extends { cases?: infer Cases } ? keyof Cases & string : never
    readonly state?: R extends { state: 'range' } | { stateOption: string } ? Level : never
    /** Its thresholds decide the state, as in measure(). */
    readonly metric?: R extends { state: 'range' } ? Metric : never
  }

export type Reporter<Table extends Rules> = <Id extends keyof Table & string, const Given = unknown>(
  rule: Id,
  text: Phrase,
  facts?: ProblemFacts<Table[Id], Given>,
) => Finding

/** Returns the function that reports the rules of a table, each in the state that the table gives it. */
export function makeReporter<Table extends Rules>(table: Table): Reporter<Table> {
  return (
    rule,
    text,
    { case: name, state: chosen, metric, variant, about = {}, clients, values = {}, ...extras } = {},
  ) => {
    const { state: usual, cases, clients: expected = 'nothing yet' } = table[rule] as Rule
    const level = chosen ?? (name === undefined ? undefined : cases?.[name]) ?? usual
    const made =
      metric === undefined
        ? state(level === 'range' ? 'WARNING' : level, text, extras)
        : measure(text, metric, extras)
    const impact =
      made.state === 'UNKNOWN' ? 'unknown' : made.state === 'OK' ? 'nothing yet' : (clients ?? expected)
    const actions = addLastingSteps(made.actions ?? [])
    return Object.assign(made, {
      actions,
      rule: rule as RuleId,
      variant,
      about,
      clients: impact,
      values: values as KnownValues,
    })
  }
}

/** Makes a group. The first line shows `text` if all children are OK. */
export function group(text: Phrase, children: readonly Finding[], extras: Extras = {}): Finding {
  return {
    kind: 'group',
    state: worst(children.map(child => child.state)),
    text,
    details: [],
    metrics: [],
    ...extras,
    children,
  }
}

/**
 * Makes a statement whose state follows from a metric. One call for state and perfdata: no threshold is judged without
 * being plotted. If the value is out of range, the text ends with the expected one.
 */
export function measure(text: Phrase, metric: Metric, extras: Extras = {}): Finding {
  const verdict = judgeMetric(metric)
  const broken = verdict === 'CRITICAL' ? metric.critical : verdict === 'WARNING' ? metric.warning : undefined
  const whole: Phrase =
    broken === undefined ? text : say`${text}, expected ${describeRange(broken, metric.unit)}`
  return state(verdict, whole, { ...extras, metrics: [metric, ...(extras.metrics ?? [])] })
}

/** All metrics of a tree, in its order. */
export function metricsOf(finding: Finding): readonly Metric[] {
  if (finding.children.length === 0) return finding.metrics
  return [...finding.metrics, ...finding.children.flatMap(metricsOf)]
}

/** The facts in all nodes of a tree. */
export function observedIn({ observed = {}, children }: Finding): Observed {
  return children.length === 0 ? observed : joinObserved([observed, ...children.map(observedIn)])
}

/** The statements of a tree without their evidence. An empty group counts as a statement. */
export function statementsOf(finding: Finding): Finding[] {
  if (finding.kind === 'statement' || finding.children.length === 0) return [finding]
  return finding.children.flatMap(statementsOf)
}

/** The state of a finding, or `advice`. */
export function levelOf({ state, advice }: Finding): Level {
  return advice === true ? 'advice' : state
}

/** Sorts findings by state, worst first. */
export function worstFirst(findings: readonly Finding[]): Finding[] {
  return findings.toSorted((a, b) => severity(levelOf(a)) - severity(levelOf(b)))
}

/**
 * Applies `--state RULE=STATE` and `--strict` to a tree. Findings that are OK stay OK, unless they are advice.
 * @param isStrict advice is a WARNING
 */
export function override(finding: Finding, states: ReadonlyMap<string, State>, isStrict = false): Finding {
  if (states.size === 0 && !isStrict) return finding
  const children = finding.children.map(child => override(child, states, isStrict))
  if (finding.kind === 'group') return { ...finding, children, state: worst(children.map(c => c.state)) }
  const { advice, ...statement } = finding
  const given = finding.rule === undefined ? undefined : states.get(finding.rule)
  if (advice === true) {
    const expected = given ?? (isStrict ? 'WARNING' : undefined)
    return expected === undefined ? { ...finding, children } : { ...statement, children, state: expected }
  }
  if (given === undefined || finding.state === 'OK') return { ...finding, children }
  return { ...finding, children, state: given, restated: true }
}

/** One cause, one statement: its effects become evidence, but it is as bad as the worst of them. */
export function withEffects(cause: Finding, effects: readonly Finding[]): Finding {
  const level = worst([cause, ...effects].map(each => each.state))
  const clients = worstImpact([cause, ...effects]) ?? cause.clients
  return { ...cause, state: level, clients, children: [...cause.children, ...effects] }
}

/** undefined if clients notice none of these problems. */
export function worstImpact(problems: readonly Pick<Finding, 'clients'>[]): Impact | undefined {
  return (['all fail', 'some fail', 'slow'] as const).find(each =>
    problems.some(({ clients }) => clients === each),
  )
}

/**
 * Joins statements with the same key: the first one says how many there are, and the others become its evidence.
 * @param keyOf undefined for statements that stay alone
 * @param more `3 more VIPs`
 */
export function joinAlike(
  findings: readonly Finding[],
  keyOf: (finding: Finding) => string | undefined,
  more: (number: number) => string,
): Finding[] {
  const groups = Map.groupBy(findings, each => (each.state === 'OK' ? undefined : keyOf(each)) ?? each)
  return [...groups.values()].flatMap(([first, ...others]) => {
    if (first === undefined || others.length === 0) return first ?? []
    const text = say`${first.text} (and ${more(others.length)})`
    const about = aboutAll([first, ...others].map(each => each.about))
    const actions = mergeHints([first, ...others].map(each => each.actions ?? []))
    return withEffects({ ...first, text, about, actions }, others)
  })
}

/** What several problems are about together. One without a list may concern everything, so the list is omitted. */
export function aboutAll(all: readonly (About | undefined)[]): About {
  const open = aboutLists.filter(key => all.some(each => !each?.[key]?.length))
  return { ...joinAbout(all), ...Object.fromEntries(open.map(key => [key, undefined])) }
}

/** Merges the parts of what one problem is about. */
export function joinAbout(all: readonly (About | undefined)[]): About {
  const lists = aboutLists.map(key => [key, [...new Set(all.flatMap(each => each?.[key] ?? []))]] as const)
  return { host: all[0]?.host, ...Object.fromEntries(lists.filter(([, list]) => list.length > 0)) }
}

/** For output whose size is limited. */
export function cutLists(about: About, longest: number): About {
  return { ...about, ...Object.fromEntries(aboutLists.map(key => [key, about[key]?.slice(0, longest)])) }
}

/** Names the host in each problem of a tree that names none. */
export function withHost(finding: Finding, host: string): Finding {
  const about = finding.about && { ...finding.about, host: finding.about.host ?? host }
  return { ...finding, about, children: finding.children.map(each => withHost(each, host)) }
}

/** Gives the metrics of one of several services their own labels. */
export function prefixLabels(finding: Finding, prefix: string): Finding {
  return {
    ...finding,
    metrics: finding.metrics.map(each => ({ ...each, label: prefix + each.label })),
    children: finding.children.map(each => prefixLabels(each, prefix)),
  }
}

/** For a part of a finding: its metrics are in the whole. */
export function withoutMetrics(finding: Finding): Finding {
  return { ...finding, metrics: [], children: finding.children.map(withoutMetrics) }
}

/** `well` if all these findings are OK. Otherwise the only problem, or a group of them, with the metrics and details of `well`. */
export function combineProblems(well: Finding, judged: readonly Finding[]): Finding {
  const problems = judged.filter(each => each.state !== 'OK')
  const { metrics, details } = well
  if (problems.length < 2) return { ...(problems[0] ?? well), metrics, details }
  return group(well.text, problems.map(withoutMetrics), { metrics, details })
}
