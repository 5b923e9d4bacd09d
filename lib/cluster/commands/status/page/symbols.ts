/** Icons and small charts for the HTML status page. Each state has its own shape, so the page is readable without colour. */

import type { State } from '@lvs/plugin'
import type { Verdict } from '#report/notifications/verdicts.ts'
import { maxRuns } from './board.ts'
import { html, type Markup } from './markup.ts'

/** The state that an element shows. `neutral` means no alarm, but no confirmed OK either. */
export type Tone = State | 'neutral'

const circle = 'M12 2a10 10 0 1 0 .01 0z'
const shapes: Readonly<Record<Tone, string>> = {
  OK: `${circle}M7.5 12.5l3 3 6-6.5`,
  WARNING: 'M12 3L22.5 21h-21zM12 10v4.5M12 17.7v.1',
  CRITICAL: 'M8 2h8l6 6v8l-6 6H8l-6-6V8zM8.5 8.5l7 7M15.5 8.5l-7 7',
  UNKNOWN: 'M3 3h18v18H3zM9.3 9.5a2.7 2.7 0 1 1 4 2.3c-.9.5-1.3 1-1.3 2M12 17v.1',
  neutral: `${circle}M8 12h8`,
}
const barHeights: Readonly<Record<Tone, number>> = { OK: 2, neutral: 4, UNKNOWN: 5, WARNING: 7, CRITICAL: 10 }

export function toneOf({ state, isQualified }: Pick<Verdict, 'state' | 'isQualified'>): Tone {
  return isQualified ? 'neutral' : state
}

export function drawIcon(tone: Tone): Markup {
  return html`<svg class="icon" viewBox="0 0 24 24" role="img" aria-label="${tone}"><path d="${shapes[tone]}"/></svg>`
}

/** Draws one bar for each run, the newest on the right. A worse state has a higher bar. */
export function drawBars(tones: readonly Tone[]): Markup {
  const bars = tones.map((tone, at) => `M${maxRuns - tones.length + at}.1 10v-${barHeights[tone]}h.8V10z`)
  return html`<svg class="bars" viewBox="0 0 ${maxRuns} 10" preserveAspectRatio="none" role="img" aria-label="the recent runs"><path class="slots" d="M0 9.7H${maxRuns}v.3H0z"/><path d="${bars.join('')}"/></svg>`
}

/** Draws a sparkline, scaled from 0 to the largest value. A run without a value leaves a gap. */
export function drawLine(values: readonly (number | undefined)[]): Markup | false {
  const known = values.flatMap(each => each ?? [])
  if (known.length < 2) return false
  const top = Math.max(...known) || 1
  const steps = values.map((value, at) => {
    if (value === undefined) return ''
    const point = `${at} ${Math.round(28 - (26 * value) / top)}`
    return values[at - 1] === undefined ? `M${point}h0` : `L${point}`
  })
  return html`<svg class="line" viewBox="0 0 ${values.length - 1} 30" preserveAspectRatio="none" role="img" aria-label="the recent runs"><path d="${steps.join('')}"/></svg>`
}
