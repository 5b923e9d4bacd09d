/** Renders the top of the HTML status page: the verdicts on clients and on redundancy, the cause, and one next step. */

import { count, shorten } from '@lvs/plugin/text'
import { formatTime } from '#model/time.ts'
import { type Cause, identifyCause } from '#report/notifications/causes.ts'
import type { ChartSample, ClusterDashboard } from './board.ts'
import { html, type Markup } from './markup.ts'
import { drawBars, drawIcon, toneOf } from './symbols.ts'
import type { PageStep } from './texts.ts'

/** The maximum number of further faults, and of characters in the description of one. */
const max = { otherFaults: 2, characters: 240 }

/** Renders a tile for clients and one for redundancy (`reserve`), each with a bar for each recent run. */
export function renderVerdicts(
  { verdicts, status, texts }: ClusterDashboard,
  runs: readonly ChartSample[],
): Markup {
  const tiles = (['clients', 'reserve'] as const).map(question => {
    const verdict = verdicts[question]
    const recent =
      runs.length > 1 &&
      html`<div class="recent"><span>${runs.length} runs since ${formatTime(runs[0]?.time ?? 0, status.cluster.ended)}</span>${drawBars(runs.map(run => toneOf(run[question])))}</div>`
    return html`<div class="verdict ${toneOf(verdict)}" data-about="${question}" data-state="${verdict.state}">${drawIcon(toneOf(verdict))}<div><h2>${verdict.title}</h2><p>${texts.describeVerdict(verdict)}</p></div>${recent}</div>`
  })
  return html`<div class="verdicts">${tiles}</div>`
}

/** Renders the first cause and its next step. `listed` is the number of further faults that get a line. */
export function renderCause(
  { verdicts, status, texts }: ClusterDashboard,
  listed: number = max.otherFaults,
): Markup {
  const [first, ...others] = verdicts.causes
  if (first === undefined) return html`<p class="calm"><b>No fault.</b> ${texts.calm}</p>`
  const describe = (cause: Cause): string => shorten(texts.describeCause(cause).summary, max.characters)
  const { step } = texts.describeCause(first)
  const noun = status.causes.length === 0 ? 'Failover risk' : 'Fault'
  const rest = others.length - listed
  const title = others.length > 0 ? `${noun} 1 of ${others.length + 1}` : noun === 'Fault' ? 'Cause' : noun
  return html`<div class="trouble ${first.state}"><div><h3>${title}</h3><p>${describe(first)}</p></div>
<div><h3>${step?.label ?? 'next step'}</h3><p>${step ? renderStep(step) : html`<code>lvs-checks explain ${identifyCause(first).rule}</code>`}</p></div>${
    listed > 0 &&
    others.length > 0 &&
    html`<ul>${others.slice(0, listed).map((other, at) => html`<li class="${other.state}">${drawIcon(other.state)}<b>${noun} ${at + 2}</b> ${describe(other)}</li>`)}${rest > 0 && html`<li>and ${count(rest, 'more fault')}, in the details below</li>`}</ul>`
  }</div>`
}

export function renderStep({ lead, command = '' }: PageStep): Markup {
  return html`${lead}${command !== '' && html`<code>${command}</code>`}`
}
