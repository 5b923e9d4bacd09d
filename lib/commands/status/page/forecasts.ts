import type { Forecast } from '../../../cluster/predict/outlook/forecasts.ts'
import { severity } from '../../../core/state.ts'
import { count, shorten } from '../../../core/text.ts'
import { verdicts } from '../../what-if/output/verdict.ts'
import type { Board } from './board.ts'
import { html, type Markup } from './markup.ts'
import { drawIcon } from './symbols.ts'

const most = { rows: 7, characters: 160 }

/** What would happen at each single failure, the worst first. */
export function renderForecasts({ status: { cluster }, forecasts }: Board): Markup {
  const sorted = forecasts.toSorted((one, other) => severity(one.state) - severity(other.state))
  const rest = sorted.slice(most.rows)
  const sum = (some: readonly Forecast[]) => some.reduce((all, { failures }) => all + failures, 0)
  const safe = sum(forecasts.filter(({ state }) => state === 'OK'))
  const missing = cluster.isOneHost
    ? 'One host alone does not show it: use --site FILE on the monitoring host'
    : 'This run has made no prediction: use lvs-checks what-if'
  return html`<section class="forecasts"><h3>If one thing fails${forecasts.length > 0 && html`<span>${safe} of ${sum(forecasts)} are safe</span>`}</h3>
${forecasts.length === 0 ? html`<p class="note">${missing}</p>` : html`<ul>${sorted.slice(0, most.rows).map(renderForecast)}</ul>`}
${rest.length > 0 && html`<details><summary>${count(sum(rest), 'more failure')}</summary><ul>${rest.map(renderForecast)}</ul></details>`}</section>`
}

function renderForecast({ condition, state, result, isByDesign }: Forecast): Markup {
  return html`<li class="${state}">${drawIcon(state)}<b>${condition}</b><span class="mark">${verdicts[state]}${isByDesign && ', by design'}</span><small>${shorten(result, most.characters)}</small></li>`
}
