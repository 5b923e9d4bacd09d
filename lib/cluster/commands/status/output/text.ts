/**
 * Renders the result of `lvs-checks status` as text for a terminal: the worst fault, a diagram of the cluster, and further
 * faults.
 */

import { paint } from '@lvs/plugin/runner'
import {
  clean,
  cleanStep,
  count,
  isContinuation,
  maxFirstLineLength,
  separateBrackets,
} from '@lvs/plugin/text'
import { joinBlocks } from '#load/options/command.ts'
import type { Cluster } from '#model/cluster.ts'
import type { Fault } from '#model/fault.ts'
import { isUnexplained } from '#model/group/group-faults.ts'
import { describeProblem } from '#model/names.ts'
import { fitLines, makeLines, type OutputLine } from '#report/sentences/budget.ts'
import { describeRecent } from '#report/sentences/changes.ts'
import { listRateLines } from '#report/sentences/rates.ts'
import { listStepLines } from '#report/sentences/steps.ts'
import { formatMoment } from '#report/sentences/timeline.ts'
import { isMistakeInFile } from '#rules/rule-index.ts'
import { renderTerminal } from '../picture/terminal.ts'
import { listEvidence, type Status, type StatusResult } from './status.ts'

export interface TextStyle {
  readonly colour: boolean
  readonly isVerbose: boolean
}

/** Without -v: the maximum number of faults, of effects of one fault, and of events in the timeline. */
const max = { causes: 3, follows: 2, moments: 30 }
/** The maximum number of lines above the diagram. With the empty line that follows them, that makes eight. */
const maxTopLines: number = 7
const maxLinesOfFurtherFault: number = 5

/**
 * Renders all clusters, the worst first.
 * Among several clusters, a healthy one gets no diagram, which would push the faults off the screen.
 */
export function renderStatusText({ worst, others = [] }: StatusResult, style: TextStyle): string {
  const isBrief = ({ state }: Status): boolean => state === 'OK' && others.length > 0 && !style.isVerbose
  return [worst, ...others]
    .map(status => renderStatus(isBrief(status) ? { ...status, picture: undefined } : status, style))
    .join('\n')
}

/**
 * Renders one cluster. Sentences are not wrapped, so that commands can be pasted. `causes` are its faults, the worst first.
 * Without -v, the diagram follows the first fault. With -v, it follows all of them.
 */
export function renderStatus(status: Status, style: TextStyle): string {
  const { cluster, causes, picture } = status
  const drawn: string[] =
    picture === undefined ? [] : renderTerminal(picture, { ...style, faults: causes.length })
  const blocks: string[][] = [
    ...(style.isVerbose
      ? [...renderAll(status, style), drawn]
      : [renderTop(status, style), drawn, ...renderFurther(status, style)]),
    style.isVerbose && picture !== undefined ? listRateLines(cluster).map(clean) : [],
    renderTimeline(status, style).map(clean),
  ]
  return joinBlocks(blocks)
}

/**
 * Lists the problems that the cluster model rates as OK.
 * A single check alarms about them, so the reader may wonder why the cluster does not.
 */
function listDismissed(cluster: Cluster): string[] {
  return cluster.weighed.flatMap(problem =>
    problem.state === 'OK' ? `no alarm: ${describeProblem(problem, cluster)}` : [],
  )
}

/** Renders the lines above the diagram: the first fault or the OK result, and the remarks that fit. */
function renderTop(status: Status, style: TextStyle): string[] {
  const { causes, notes } = status
  const [first, ...others] = causes
  const lines: OutputLine[] = [...listLines(first, status), ...notes]
  const headline: string = renderHeadline(first, status, style)
  const fit = (maxLines: number): string[] =>
    renderFitting(lines, maxLines, findExplainCommand(first, status))
  if (others.length === 0) return [headline, ...fit(maxTopLines - 1)]
  const more: string = `${count(others.length, 'more fault')} below`
  const plain: string = renderHeadline(first, status, { ...style, colour: false })
  const end: string = ` (and ${more})`
  // The count of further faults joins the headline, unless that gets too long or its sentence continues in the next line.
  const fitsInHeadline: boolean =
    plain.length + end.length <= maxFirstLineLength &&
    !isContinuation(first && status.explain(first).lines[0])
  return fitsInHeadline
    ? [separateBrackets(headline + end), ...fit(maxTopLines - 1)]
    : [headline, ...fit(maxTopLines - 2), `see ${more}`]
}

/** Renders the blocks below the diagram: one for each further fault up to the limit, and the count of the rest. */
function renderFurther(status: Status, style: TextStyle): string[][] {
  const hidden: number = status.causes.length - max.causes
  const blocks: string[][] = status.causes
    .slice(1, max.causes)
    .map(fault => [
      renderHeadline(fault, status, style),
      ...renderFitting(
        listLines(fault, status),
        maxLinesOfFurtherFault - 1,
        findExplainCommand(fault, status),
      ),
    ])
  return hidden > 0 ? [...blocks, [`${count(hidden, 'more fault')}: use -v`]] : blocks
}

/**
 * True for a fault that affects no client, while clients fail (`hurtsUsers`) for another reason. Its fix, such as a reload, would
 * only add a risk. But a real server, or a director that is out of service, may be needed for the repair.
 */
function canWait(fault: Fault, { causes, explain }: Status): boolean {
  const { hurtsUsers, state, cause } = fault
  // A mistake in a virtual server may be the unknown cause of the outage, if its rule blames a changed or differing setting.
  const mayBeCause: boolean =
    isMistakeInFile(cause.check, cause.rule) &&
    cause.services !== undefined &&
    Boolean(explain(fault).details.inquiry?.blamed.length) &&
    causes.some(other => other.hurtsUsers && isUnexplained(other.cause))
  const isMinor: boolean = !hurtsUsers && (state === 'WARNING' || isMistakeInFile(cause.check, cause.rule))
  // `shows: 'member'` is the symptom that a server is missing from its pool.
  const isOfServer: boolean = cause.place === 'real server' || cause.shows === 'member'
  return isMinor && !isOfServer && !mayBeCause && causes.some(other => other.hurtsUsers)
}

/**
 * Renders at most `maxLines` lines, the most important ones. If some are left out, the last one says so.
 * A line of the kind `gap` names something that was not checked.
 */
function renderFitting(
  lines: readonly OutputLine[],
  maxLines: number,
  explainCommand: string | undefined,
): string[] {
  // Even without a limit, fitLines() drops duplicates and the details that only -v shows.
  const all: OutputLine[] = fitLines(lines, lines.length)
  const end: string[] = explainCommand === undefined ? [] : [`more: ${explainCommand}`]
  if (all.length + end.length <= maxLines) return [...all.map(renderLine), ...end]
  const kept: OutputLine[] = fitLines(all, maxLines - 1)
  const gaps: number = all.filter(line => line.kind === 'gap' && !kept.includes(line)).length
  const aboutOmitted: string =
    gaps === 0 ? 'more: use -v' : `not checked: ${count(gaps, 'more thing')}: use -v`
  return [
    ...kept.map(renderLine),
    explainCommand === undefined ? aboutOmitted : `more: use -v, or ${explainCommand}`,
  ]
}

/** Renders the blocks above the diagram for `-v`. */
function renderAll(status: Status, style: TextStyle): string[][] {
  const { cluster, causes, notes } = status
  const renderFault = (fault: Fault | undefined): string[] => {
    const explainCommand: string | undefined = findExplainCommand(fault, status)
    // One host alone shows its recent changes even beside a fault: it does not see that one of them has cut it off.
    const showsRecent: boolean = fault === undefined || (cluster.isOneHost && fault === causes[0])
    const details: string[] = [
      ...(showsRecent ? describeRecent(cluster).map(indent) : []),
      ...(fault ? ['the checks report:', ...listEvidence(fault, status).map(indent)] : []),
    ]
    return [
      renderHeadline(fault, status, style),
      ...listLines(fault, status, true).map(renderLine),
      ...(explainCommand === undefined ? [] : [`more: ${explainCommand}`]),
      ...details.map(clean),
    ]
  }
  const [first, ...others] = causes
  return [...[first, ...others].map(renderFault), notes.map(renderLine), listDismissed(cluster).map(clean)]
}

function renderHeadline(fault: Fault | undefined, status: Status, style: TextStyle): string {
  const { cluster, state, headline, causes, explain } = status
  return fault === undefined || fault === causes[0]
    ? `${clean(cluster.name)} is ${paint(state, style)}: ${clean(headline)}`
    : `fault ${causes.indexOf(fault) + 1} is ${paint(fault.state, style)}: ${clean(explain(fault).sentence)}`
}

/**
 * Lists the lines below a headline: the explanation, the next steps and the effects. `fault` is undefined for a healthy cluster.
 * `basis`, the traffic that shows that clients are served, only follows the first headline. -v lists the effects elsewhere.
 */
function listLines(fault: Fault | undefined, status: Status, isVerbose = false): OutputLine[] {
  const { causes, basis, explain } = status
  const basisLines: OutputLine[] = makeLines('evidence', fault === causes[0] ? basis.map(indent) : [])
  if (fault === undefined) return basisLines
  const { body, steps, follows } = explain(fault)
  const rest: number = follows.length - max.follows
  // A single further effect is shown, because the count would take its place.
  const shownEffects: readonly string[] =
    rest > 1 ? [...follows.slice(0, max.follows), `${rest} more`] : follows
  return [
    ...body.map(line => ({ ...line, text: indent(line.text) })),
    ...basisLines,
    ...(!isVerbose && steps[0]?.kind === 'fix' && canWait(fault, status)
      ? makeLines('step', ['fix this when no client fails: -v shows how'])
      : listStepLines(steps)),
    ...makeLines(
      'remark',
      isVerbose || shownEffects.length === 0 ? [] : [`effect: ${shownEffects.join(' · ')}`],
    ),
  ]
}

/**
 * Returns the command that explains a fault. There is none if its finding may not be the cause, because its remedy would mislead.
 */
function findExplainCommand(fault: Fault | undefined, { explain }: Status): string | undefined {
  if (fault === undefined || explain(fault).details.inquiry?.doubt) return undefined
  return clean(`lvs-checks explain ${fault.cause.rule}`)
}

function indent(text: string): string {
  return `  ${text}`
}

/** Sanitizes a line. A command keeps its pipes, because only a monitoring system takes a pipe for the start of perfdata. */
function renderLine({ text, command }: OutputLine): string {
  return cleanStep(text, command)
}

function renderTimeline({ timeline, cluster }: Status, { isVerbose }: TextStyle): string[] {
  if (timeline === undefined) return []
  const { moments, remarks } = timeline
  const shown = isVerbose ? moments : moments.slice(-max.moments)
  const hidden = moments.length - shown.length
  return [
    moments.length === 0 ? 'no event is known within this time' : 'what has happened:',
    ...(hidden === 0 ? [] : [`${count(hidden, 'earlier event')}: use -v`]),
    ...shown.map(entry => formatMoment(entry, cluster.ended)),
    ...remarks,
  ]
}
