import type { Cluster } from '../../../cluster/model/cluster.ts'
import type { Fault } from '../../../cluster/model/fault.ts'
import { describeProblem } from '../../../cluster/model/names.ts'
import { listRateLines } from '../../../cluster/tell/words/rates.ts'
import { describeRecent, describeSuspect } from '../../../cluster/tell/words/suspects.ts'
import { formatMoment } from '../../../cluster/tell/words/timeline.ts'
import { paint } from '../../../core/render.ts'
import { cleanStep } from '../../../core/show-command.ts'
import { clean, count } from '../../../core/text.ts'
import { renderTerminal } from '../picture/terminal.ts'
import { listEvidence, type Status, type StatusResult } from './status.ts'

export interface TextStyle {
  readonly colour: boolean
  readonly isVerbose: boolean
}

const most = { causes: 3, follows: 2, moments: 30, firstLines: 5 }

/** Among several clusters, a healthy one has no picture: it would push the faults off the screen. */
export function renderAnswer({ worst, others = [] }: StatusResult, style: TextStyle): string {
  const isBrief = ({ state }: Status): boolean => state === 'OK' && others.length > 0 && !style.isVerbose
  return [worst, ...others]
    .map(each => renderStatus(isBrief(each) ? { ...each, picture: undefined } : each, style))
    .join('\n')
}

/** The causes, then the picture, then the timeline. Sentences are not wrapped, so that commands can be pasted. */
export function renderStatus(status: Status, style: TextStyle): string {
  const { cluster, state, sentence, basis, causes, remarks, picture, explain } = status
  const shown = style.isVerbose ? causes : causes.slice(0, most.causes)
  const [first = [...basis, ...describeRecent(cluster)].map(each => `  ${clean(each)}`), ...others] =
    shown.map((cause, at) => [
      ...(at === 0
        ? []
        : [`fault ${at + 1} is ${paint(cause.state, style)}: ${clean(explain(cause).sentence)}`]),
      ...[...arrangeLines(cause, at === 0, status), ...(at === 0 ? basis : [])].map(each =>
        clean(`  ${each}`),
      ),
      ...renderCause(cause, status, style),
    ])
  const hidden = causes.length - shown.length
  const blocks = [
    [`${clean(cluster.name)} is ${paint(state, style)}: ${clean(sentence)}`, ...first],
    ...others,
    [...(hidden === 0 ? [] : [`${count(hidden, 'more fault')}: use -v`]), ...remarks.map(clean)],
    style.isVerbose ? listDismissed(cluster).map(clean) : [],
    picture === undefined ? [] : renderTerminal(picture, { ...style, faults: causes.length }),
    style.isVerbose && picture !== undefined ? listRateLines(cluster).map(clean) : [],
    renderTimeline(status, style).map(clean),
  ]
  return `${blocks.flatMap(lines => (lines.length === 0 ? [] : lines.join('\n'))).join('\n\n')}\n`
}

/** A single check alarms about these, so the reader may wonder why the cluster does not. */
function listDismissed(cluster: Cluster): string[] {
  return cluster.weighed.flatMap(each =>
    each.state === 'OK' ? `no alarm: ${describeProblem(each, cluster)}` : [],
  )
}

/** The suspects end within the first five lines. A further fault only shows its likeliest one. */
function arrangeLines(fault: Fault, isFirst: boolean, { cluster, explain }: Status): string[] {
  const { lines, details } = explain(fault)
  const own: string[] = details.inquiry?.suspects.map(each => describeSuspect(each, cluster)) ?? []
  const needless: string[] = isFirst ? [] : own.slice(1)
  const kept: string[] = lines.filter(each => !needless.includes(each))
  const start: number = kept.findIndex(each => own.includes(each))
  if (start + own.length - needless.length < most.firstLines) return kept
  return [
    kept
      .slice(0, start)
      .join('. ')
      .replace(/\.*\. \.\.\. /g, ' '),
    ...kept.slice(start),
  ]
}

function renderCause(cause: Fault, status: Status, { isVerbose }: TextStyle): string[] {
  const { follows, steps, details } = status.explain(cause)
  const rest = follows.length - most.follows
  const brief = rest > 1 ? [...follows.slice(0, most.follows), `${rest} more`] : follows
  const more: string[] = isVerbose
    ? ['the checks report:', ...listEvidence(cause, status).map(each => `  ${each}`)]
    : brief.length === 0
      ? []
      : [`follows from it: ${brief.join(' · ')}`]
  return [
    // Only a monitoring system takes a pipe for the start of perfdata.
    ...steps.map(({ label, text, command }) => cleanStep(`${label}: ${text}`, command)),
    ...(details.inquiry?.isWeak
      ? []
      : [clean(`why, and what not to do: lvs-checks explain ${cause.cause.rule}`)]),
    ...more.map(clean),
  ]
}

function renderTimeline({ timeline, cluster }: Status, { isVerbose }: TextStyle): string[] {
  if (timeline === undefined) return []
  const { moments, remarks } = timeline
  const shown = isVerbose ? moments : moments.slice(-most.moments)
  const hidden = moments.length - shown.length
  return [
    moments.length === 0 ? 'no event is known within this time' : 'what has happened:',
    ...(hidden === 0 ? [] : [`${count(hidden, 'earlier event')}: use -v`]),
    ...shown.map(each => formatMoment(each, cluster.ended)),
    ...remarks,
  ]
}
