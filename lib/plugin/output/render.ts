/** Renders the result tree of a check as plugin output or as JSON, within the size limits of NRPE and Nagios. */

import { type Action, formatHint } from '../result/action.ts'
import { cutLists, type Finding, metricsOf, statementsOf, worstFirst } from '../result/finding.ts'
import { mentionGaps } from '../result/gap.ts'
import { formatPerfdata, type Metric } from '../result/metric.ts'
import { formatPhrase, formatPhraseBriefly, type Phrase } from '../result/phrase.ts'
import { exitCodes, type State } from '../result/state.ts'
import { formatSize } from '../text/numbers.ts'
import { clean, count, shorten } from '../text/text.ts'
import { addPlace, type Folded, fold, maxFirstLineLength, separateBrackets, tidy } from './fold.ts'
import { showAction } from './show-command.ts'

/** How to show a result. */
export interface Style {
  /** The word before the state on the first line, such as `PING`. */
  readonly service: string
  /** Count of -v. */
  readonly verbosity: number
  readonly colour: boolean
  readonly isTerminal?: boolean
  /** True if the output never becomes a notification, so that its first line may be long. */
  readonly isWhole?: boolean
  /** The command that explains a rule, if there is one. The output adds the id. */
  readonly explainCommand?: string
}

/**
 * The maximum size of the output in bytes.
 * NRPE silently cuts it at 64 KiB, so the check stops earlier, with the worst findings first.
 */
const outputLimit = 60_000
/** After a check has ended, a worker of Nagios reads only this many more bytes. */
export const nagiosBlock = 4_096
/**
 * The maximum length of the sentence in the first line.
 * NRPE v2 and NSCA cut that line at 1 KB, and the perfdata needs some of it.
 */
const sentenceLimit = 400
const lineLimit = 1_000
/** The maximum size of the perfdata in bytes. Thousands of metrics must leave room for the problems. */
export const perfdataLimit = 50_000
/** The usual size of a perfdata item without its label. */
const valueBytes = 12

const colours = { OK: '32', ADVICE: '36', WARNING: '33', CRITICAL: '31', UNKNOWN: '35' } as const

/** Renders the first line with all perfdata, then the tree, worst first. `facts` are only given for -vvv. */
export function renderText(
  finding: Finding,
  style: Style,
  facts?: unknown,
  metrics: readonly Metric[] = metricsOf(finding),
): string {
  const left: number = countOmitted(metrics.map(({ label }) => label))
  const items: string[] = formatPerfdata(metrics.slice(0, metrics.length - left))
  const { line, rest } = foldSentence(finding, style)
  const head = `${style.service} ${paint(finding.state, style)} - ${line}`
  const lines = [
    ...rest.map(each => shorten(each, lineLimit)),
    ...renderTree(finding, style),
    ...renderGaps(finding, style),
    ...(finding.notes ?? []).map(note => `note: ${shorten(clean(note), lineLimit)}`),
  ]
  if (left > 0)
    lines.unshift(`${left} metrics are missing here: the limit for perfdata is ${formatSize(perfdataLimit)}`)
  const first: string = items.length === 0 ? head : `${head} | ${items.join(' ')}`
  // `memory` is text that the monitoring system passes to the next run. It comes first if Nagios may cut the end.
  if (finding.memory !== undefined) {
    const isSafe: boolean = Buffer.byteLength([first, ...lines, finding.memory].join('\n')) < nagiosBlock
    lines.splice(isSafe ? lines.length : 0, 0, finding.memory)
  }
  if (facts !== undefined) lines.push(`facts: ${renderFacts(facts)}`)
  return join(first, lines)
}

/** The number of labels that do not fit into the perfdata. It ignores the values, so each run omits the same labels. */
export function countOmitted(labels: readonly string[]): number {
  return labels.length - fitting(labels, perfdataLimit, valueBytes).length
}

/**
 * Returns the first items that fit into `limit` bytes, with `extra` bytes for each.
 * It keeps whole items, because half an item would be read as a wrong value.
 */
function fitting(items: readonly string[], limit: number, extra = 1): readonly string[] {
  let size = 0
  const end = items.findIndex(item => {
    size += Buffer.byteLength(item) + extra
    return size > limit
  })
  return end < 0 ? items : items.slice(0, end)
}

/** Renders a result without a tree: bad options, a crash, a deadline. */
export function renderLine(service: string, state: State, text: string): string {
  return `${clean(service)} ${state} - ${shorten(tidy(clean(text)), lineLimit)}\n`
}

/** Renders the tree as one JSON object on one line. If NRPE would cut it, `omitted` names the parts that are incomplete. */
export function renderJson(
  finding: Finding,
  about: Readonly<Record<string, unknown>>,
  facts?: unknown,
  metrics: readonly Metric[] = metricsOf(finding),
): string {
  const result = {
    ...about,
    state: finding.state,
    exitCode: exitCodes[finding.state],
    text: renderSentence(finding),
    perfdata: formatPerfdata(metrics),
    finding: publish(finding),
    facts,
  }
  const tryWith = (shown: object) => {
    const text = `${renderFacts({ ...result, ...shown })}\n`
    return Buffer.byteLength(text) <= outputLimit ? text : undefined
  }
  const omitted = facts === undefined ? [] : ['facts']
  let text = tryWith({}) ?? (facts === undefined ? undefined : tryWith({ facts: undefined, omitted }))
  // Each round keeps fewer findings (`max`) and less perfdata (400 bytes for each finding), until the JSON fits.
  for (let max = 256; text === undefined; max = Math.floor(max * 0.75)) {
    const perfdata = fitting(result.perfdata, max * 400)
    const parts = [...omitted, ...(perfdata.length < result.perfdata.length ? ['perfdata'] : []), 'finding']
    text = tryWith({
      perfdata,
      finding: prune(finding, { left: max }, max),
      facts: undefined,
      omitted: parts,
    })
  }
  return text
}

/** A finding as `--output json` shows it: with its facts, and with the sentences that are made from them. */
export type PublishedFinding<F extends Finding = Finding> = Omit<F, 'text' | 'observed' | 'children'> & {
  readonly text: string
  readonly hint?: string
  readonly children: readonly PublishedFinding<F>[]
}

/** Converts a finding for `--output json`. It drops `observed`, which is only for a program that runs the check. */
export function publish(
  { observed: _, ...finding }: Finding,
  children = finding.children.map(child => publish(child)),
): PublishedFinding {
  return { ...finding, text: formatPhrase(finding.text), hint: formatHint(finding.actions), children }
}

/** Reduces a tree to its worst `capacity.left` findings, without details and metrics. `longest` limits the lists in `about`. */
function prune(finding: Finding, capacity: { left: number }, longest: number): PublishedFinding {
  const children = worstFirst(finding.children).flatMap(child =>
    capacity.left-- > 0 ? prune(child, capacity, longest) : [],
  )
  const { text, hint = '', span, about, ...others } = publish(finding, children)
  return {
    ...others,
    text: shorten(text, lineLimit),
    // Half a command must not be pasted.
    ...(hint.length > lineLimit ? { actions: [] } : { hint: hint || undefined }),
    span: span && { ...span, file: shorten(span.file, lineLimit) },
    // In the last round (`longest` is 0), names and values are dropped too.
    about: about && longest > 0 ? cutLists(about, longest) : undefined,
    values: longest > 0 ? others.values : undefined,
    explanation: undefined,
    details: [],
    metrics: [],
  }
}

/** Writes JSON with `|`, markup and control characters escaped. */
export function renderFacts(facts: unknown, replace?: (key: string, value: unknown) => unknown): string {
  const text = JSON.stringify(facts, replace) ?? 'null'
  return text.replace(/[|<>]|[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu, character =>
    Array.from(
      { length: character.length },
      (_, at) => `\\u${character.charCodeAt(at).toString(16).padStart(4, '0')}`,
    ).join(''),
  )
}

/**
 * Renders the summary: the worst problem and the number of others or, if all is OK, the text of the root and the amount of
 * advice. A problem that `--state` has made OK replaces that text, so that it is not hidden.
 */
function renderSentence(finding: Finding): string {
  if (finding.state === 'OK') {
    const statements = statementsOf(finding)
    const excused = statements.find(statement => statement.restated === true) ?? finding
    const advice = statements.filter(statement => statement.advice === true).length
    const more = advice === 0 ? '' : ` (${count(advice, 'piece of advice', 'pieces of advice')})`
    const gaps = shorten(clean(mentionGaps((finding.unchecked ?? []).map(({ subject }) => subject))), 200)
    return separateBrackets(shorten(describe(excused), sentenceLimit) + gaps + more)
  }
  const [worst, more] = findWorst(finding)
  return separateBrackets(shorten(describe(worst), sentenceLimit) + more)
}

/**
 * Fits the summary of an alarm into a short first line.
 * A group gets no continuation lines, because its tree has the whole sentence anyway.
 */
function foldSentence(finding: Finding, { service, isWhole }: Style): Folded {
  const capacity: number = maxFirstLineLength - `${service} ${finding.state} - `.length
  if (finding.state === 'OK' || isWhole || finding.isWhole) return { line: renderSentence(finding), rest: [] }
  const [worst, more] = findWorst(finding)
  const wordings: string[] = [describe(worst), describe(worst, formatPhraseBriefly)]
  // Without its place, a sentence about a line of a file is useless.
  const [end = '', place] = /(?:\.|(?<=\?)) See (\S{1,70}:\d+:\d+)$/.exec(wordings[0] ?? '') ?? []
  const [whole = '', brief = ''] = wordings.map(wording => wording.slice(0, wording.length - end.length))
  const { line, rest } = fold([whole, brief], capacity - addPlace('', place).length - more.length)
  return { line: separateBrackets(addPlace(line, place) + more), rest: worst === finding ? rest : [] }
}

function findWorst(finding: Finding): [worst: Finding, more: string] {
  const [worst = finding, ...others] = worstFirst(statementsOf(finding)).filter(
    finding => finding.state !== 'OK',
  )
  return [worst, others.length > 0 ? ` (and ${others.length} more)` : '']
}

/** Formats the text of a finding, followed by its place in a file. */
function describe({ span, text }: Finding, write: (phrase: Phrase) => string = formatPhrase): string {
  const place: string | undefined = span && `${span.file}:${span.line}:${span.column}`
  return tidy(clean(addPlace(write(text), place)).trimStart())
}

/**
 * Renders the tree as Icinga Web shows it: `\_ [STATE] text`, and advice as `\_ [ADVICE] text`. The first line already
 * has the text of a single statement, so only its hint, details and evidence follow.
 */
function* renderTree(root: Finding, style: Style): Generator<string> {
  if (root.kind === 'statement') yield* renderBelow(root, 0, style)
  else yield* renderNode(root, 0, style)
}

function* renderNode(finding: Finding, depth: number, style: Style, isEvidence = false): Generator<string> {
  const text = shorten(describe(finding), lineLimit)
  yield `${indent(depth)}\\_ [${paint(finding.advice === true ? 'ADVICE' : finding.state, style)}] ${text}`
  yield* renderBelow(finding, depth + 1, style, isEvidence)
}

function* renderBelow(finding: Finding, depth: number, style: Style, isEvidence = false): Generator<string> {
  for (const line of finding.explanation ?? []) yield indent(depth) + shorten(clean(line), lineLimit)
  if (finding.state !== 'OK' || finding.advice === true) {
    for (const action of finding.actions ?? []) yield `${indent(depth)}${renderHint(action, style)}`
    if (finding.rule !== undefined && style.explainCommand && !isEvidence)
      yield `${indent(depth)}more: ${style.explainCommand} ${clean(finding.rule)}`
  }
  if (style.verbosity > 0) {
    for (const detail of finding.details) yield indent(depth) + shorten(clean(detail), lineLimit)
  }
  const below = isEvidence || finding.kind === 'statement'
  for (const child of worstFirst(finding.children)) yield* renderNode(child, depth, style, below)
}

function renderGaps({ unchecked = [] }: Finding, style: Style): string[] {
  return unchecked.flatMap(({ subject, reason, actions }) => [
    shorten(clean(`not checked: ${subject}: ${reason}`), lineLimit),
    ...actions.map(action => `${indent(1)}${renderHint(action, style)}`),
  ])
}

function renderHint(action: Action, { isTerminal, isWhole, verbosity }: Style): string {
  // -v shows the command as in a terminal, unless it contains a redirection.
  const isAskedFor: boolean = verbosity > 0 && !action.command?.includes('>')
  return `hint: ${showAction(action, isTerminal === true || isWhole === true || isAskedFor)}`
}

function indent(depth: number): string {
  return '  '.repeat(depth)
}

/** Colours a state, or another text with the colour of this state. */
export function paint(
  state: keyof typeof colours,
  style: Pick<Style, 'colour'>,
  text: string = state,
): string {
  return style.colour ? `\x1b[1;${colours[state]}m${text}\x1b[0m` : text
}

function join(first: string, lines: readonly string[]): string {
  let output = `${first}\n`
  let size = Buffer.byteLength(output)
  for (const [at, line] of lines.entries()) {
    size += Buffer.byteLength(line) + 1
    if (size > outputLimit)
      return `${output}… ${lines.length - at} more: the limit for the output is ${formatSize(outputLimit)}\n`
    output += `${line}\n`
  }
  return output
}
