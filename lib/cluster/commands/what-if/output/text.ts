import { groupAlike, orderBy } from '@lvs/host/data'
import type { Action } from '@lvs/host/findings'
import type { UserError } from '@lvs/objects/site'
import { type Gap, type State, severity } from '@lvs/plugin'
import { paint } from '@lvs/plugin/runner'
import { clean, cleanCommand, cleanStep, count, formatAction, formatHint, joinWords } from '@lvs/plugin/text'
import { joinBlocks } from '#load/options/command.ts'
import type { Cluster } from '#model/cluster.ts'
import type { Concern } from '#model/problem.ts'
import { isAllowed, listPastFailovers, type Prediction, stateOf, type WorkStep } from '#predict/prediction.ts'
import { describeBroken, lowerFirst } from '#predict/sentences.ts'
import type { WhatIfResult } from '#run/what-if.ts'
import { alignColumns, cutList, renderFailures, renderServices, renderVips } from './tables.ts'
import { describeLimit, findVerdict, listAllGaps, verdicts, type WhatIfStyle } from './verdict.ts'

/** Without -v: the maximum numbers of concerns, of changes of a reload or a reboot, and of things that were not seen. */
const max = { concerns: 4, changes: 20, gaps: 6 }

/**
 * Renders the output of `lvs-checks what-if`, the verdict first. Sentences are not wrapped, so that commands can be pasted.
 * If the verdict is safe or degraded (`isAllowed`), the first line also says what it does not cover.
 * A concern is a finding that keeps a prediction from being simply safe. `isTable` is set if all single failures were predicted.
 */
export function renderText({ cluster, predictions }: WhatIfResult, style: WhatIfStyle): string {
  const blocks = style.isTable
    ? renderSingleFailures(predictions, cluster, style)
    : [
        renderOverallVerdict(predictions, style),
        ...predictions.flatMap(prediction => renderPrediction(prediction, cluster, style)),
      ]
  const limit = predictions.every(isAllowed) ? describeLimit({ cluster, predictions }) : undefined
  const [[first = '', ...more] = [], ...others] = blocks.filter(({ length }) => length > 0)
  const head = limit === undefined ? first : `${first} (${clean(limit)})`
  return joinBlocks([[head, ...more], ...others, renderGaps(predictions, style)])
}

export function renderRefusal({ message, hint }: UserError, style: Pick<WhatIfStyle, 'colour'>): string {
  return joinBlocks([[label('UNKNOWN', message, style), ...renderActions(hint ?? [])]])
}

function label(state: State, text: string, style: Pick<WhatIfStyle, 'colour'>): string {
  return `${paint(state, style, verdicts[state])}: ${clean(text)}`
}

/** Renders the verdict of a reload of several directors, which is that of its worst step. One step alone needs none. */
function renderOverallVerdict(steps: readonly Prediction[], style: WhatIfStyle): string[] {
  if (steps.length < 2) return []
  const state: State = findVerdict(steps)
  const worst: Concern | undefined = steps
    .flatMap(({ concerns }) => concerns)
    .find(concern => concern.state === state)
  const hosts: string = joinWords(steps.map(({ question }) => question.host))
  return [
    label(state, `if you reload ${hosts}, ${state === 'OK' ? 'each step is safe' : worst?.text}`, style),
  ]
}

/** Renders the blocks for all single failures: the verdict or the concerns, and then the table. */
function renderSingleFailures(
  predictions: readonly Prediction[],
  { services }: Cluster,
  style: WhatIfStyle,
): (readonly string[])[] {
  const isSafe = findVerdict(predictions) === 'OK'
  const headline = label(
    'OK',
    `${services.length === 0 ? 'the VIPs have a director' : 'clients are served'} after ${predictions.length === 1 ? 'the only single failure' : `each of ${count(predictions.length, 'single failure')}`}`,
    style,
  )
  return [
    isSafe ? [headline, ...renderPastFailovers(predictions)] : [],
    ...renderConcerns(predictions, style),
    renderFailures(predictions, style),
  ]
}

/** Renders the blocks of one prediction. If a concern says that it cannot predict, and names no VIPs, the tables are omitted. */
function renderPrediction(
  prediction: Prediction,
  cluster: Cluster,
  style: WhatIfStyle,
): (readonly string[])[] {
  const { condition, outcome, broken, notes, concerns } = prediction
  const state = stateOf(prediction)
  const cannotPredict = concerns.some(
    ({ rule, about }) => rule === 'cannot-predict' && about.vips === undefined,
  )
  const breaksFlows: boolean = concerns.some(({ values }) => Number(values?.flows) > 0)
  // `broken` is the number of open connections that break. A 0 is not shown if a concern counts affected UDP flows.
  const connections = broken === undefined || (broken === 0 && breaksFlows) ? [] : [describeBroken(broken)]
  return [
    state === 'OK'
      ? [label(state, `if ${condition}, ${outcome}`, style), ...renderPastFailovers([prediction])]
      : [],
    ...renderConcerns([prediction], style),
    renderChanges(prediction, style),
    ...(cannotPredict
      ? []
      : [
          renderVips(prediction, style),
          renderServices(prediction, cluster, style),
          [...connections, ...notes, ...(state === 'OK' ? [] : listPastFailovers([prediction]))].map(clean),
        ]),
    renderSteps(prediction.steps ?? []),
  ]
}

function renderPastFailovers(predictions: readonly Prediction[]): string[] {
  return listPastFailovers(predictions).map(failover => clean(`because: ${failover}`))
}

/** Renders one block for each concern. A mistake that shows in several failures gets only one block. */
function renderConcerns(predictions: readonly Prediction[], style: WhatIfStyle): (readonly string[])[] {
  const all = predictions
    .flatMap(({ condition, concerns }) => concerns.map(concern => ({ condition, concern })))
    .toSorted(orderBy(each => severity(each.concern.state)))
  // In the table, concerns with the same reason (`because`) are one mistake, although each failure has its own text.
  const keyOf = ({ rule, state, because, text }: Concern) =>
    `${rule} ${state} ${because ?? ''} ${style.isTable && because ? '' : text}`
  const alike = groupAlike(all, ({ concern }) => keyOf(concern))
  const { shown, rest } = cutList(alike, max.concerns, 'finding', style)
  const blocks = shown.map(same => {
    const [{ condition, concern }] = same
    const { state, text, because, actions, location } = concern
    const others = new Set(same.map(each => each.condition)).size - 1
    const sentence = `if ${condition}, ${text}${others === 0 ? '' : ` (and in ${count(others, 'more failure')})`}`
    return [
      state === 'OK' ? `advice: ${clean(sentence)}` : label(state, sentence, style),
      ...(because === undefined ? [] : [clean(`because: ${because}`)]),
      ...renderActions(actions, location, state !== 'UNKNOWN'),
    ]
  })
  return [...blocks, rest]
}

/**
 * Renders advice. `place` is the line of keepalived.conf to change. An action that `isLasting` makes a fix survive a reboot.
 * Unless `isProven` is true, no fault is known, so no step is called a fix.
 */
function renderActions(actions: readonly Action[], place?: string, isProven = true): string[] {
  const where = (text: string, at: number) => (at === 0 && place !== undefined ? `${text} (${place})` : text)
  const lines = actions.map(({ kind, text, command, isAlternative, isLasting }, at) => {
    const start = isLasting
      ? 'to keep it'
      : isAlternative
        ? 'or'
        : kind === 'fix' && isProven
          ? 'fix it'
          : 'next step'
    const words: string = clean(`${start}: ${where(lowerFirst(text), at)}`)
    return command === undefined ? words : `${words}: ${cleanCommand(command)}`
  })
  return lines.length === 0 && place !== undefined ? [clean(`where: ${place}`)] : lines
}

/** Renders the table of what differs on the host after a reload or a reboot. */
function renderChanges({ changes = [], question }: Prediction, style: WhatIfStyle): string[] {
  const { shown, rest } = cutList(changes, max.changes, 'line', style)
  const rows = shown.map(({ effect, subject, detail }) =>
    [effect, detail ? `${subject}: ${detail}` : subject].map(clean),
  )
  return [...alignColumns([clean(`on ${question.host}`), ''], rows), ...rest]
}

/** Renders the numbered steps of planned work, each with its status, such as `done` or `next`. The table has no heading. */
function renderSteps(steps: readonly WorkStep[]): string[] {
  const rows = steps.flatMap(({ status, action, detail }, at) => [
    [`${at + 1}.`, status, cleanStep(formatAction(action), action.command)],
    ...(detail === undefined ? [] : [['', '', clean(`(${detail})`)]]),
  ])
  return alignColumns(['', '', ''], rows).slice(1)
}

function renderGaps(predictions: readonly Prediction[], style: WhatIfStyle): string[] {
  const { shown, rest } = cutList(listAllGaps(predictions), max.gaps, 'gap', style)
  const describe = ({ subject, reason, actions }: Gap) =>
    clean([`not seen: ${subject}: ${reason}`, formatHint(actions) ?? []].flat().join('. '))
  return [...shown.map(describe), ...rest]
}
