/** The end of a cluster's page, for somebody who sits in front of it. */
import type { ToldFault } from '../../../cluster/tell/story.ts'
import { count } from '../../../core/text.ts'
import { listEvidence, type Status } from '../output/status.ts'
import { html, type Markup } from './markup.ts'
import { renderStep } from './verdicts.ts'

const most = { causes: 20, evidence: 50 }

export function renderDetails(status: Status): Markup | false {
  const { causes, remarks } = status
  const hidden = causes.length > most.causes ? [count(causes.length - most.causes, 'more fault')] : []
  return (
    causes.length + remarks.length > 0 &&
    html`<section class="details"><h3>Details</h3>${causes.slice(0, most.causes).map((each, at) => renderFault(each, at + 1, status))}
${[...hidden, ...remarks].map(each => html`<p class="note">${each}</p>`)}</section>`
  )
}

function renderFault(cause: ToldFault, number: number, status: Status): Markup {
  const { state, sentence, lines, steps, follows } = cause
  const evidence = listEvidence(cause, status)
  const rest = evidence.length - most.evidence
  const listed = rest > 0 ? [...evidence.slice(0, most.evidence), `${rest} more`] : evidence
  return html`<div class="${state}"><p><b>Fault ${number} is ${state}:</b> ${sentence}</p>
${lines.map(each => html`<p>${each}</p>`)}
${steps.map(step => html`<p><span>${step.label}:</span> ${renderStep(step)}</p>`)}
<p><span>why, and what not to do:</span> <code>lvs-checks explain ${cause.cause.rule}</code></p>
${follows.length > 0 && html`<p><span>follows from it:</span> ${follows.join(' · ')}</p>`}
${evidence.length > 1 && html`<details><summary>what the checks report</summary>${listed.map(each => html`<p>${each}</p>`)}</details>`}</div>`
}
