/** Renders the HTML status page of `lvs-checks status --html`. */

import { version } from '@lvs/checks/runtime'
import { orderBy } from '@lvs/host/data'
import { severity } from '@lvs/plugin'
import { count, shorten } from '@lvs/plugin/text'
import { sumBy } from 'es-toolkit/math'
import type { Fault } from '#model/fault.ts'
import { formatTime } from '#model/time.ts'
import type { Forecast } from '#predict/single-failures/forecasts.ts'
import { verdicts } from '../../what-if/output/verdict.ts'
import type { ChartSample, ChartSamples, ClusterDashboard } from './board.ts'
import { renderFigures } from './figures.ts'
import { html, Markup } from './markup.ts'
import { style } from './style.ts'
import { drawIcon, type Tone } from './symbols.ts'
import type { PageTexts } from './texts.ts'
import { renderTimeline } from './timeline.ts'
import { renderDirectors, renderTraffic } from './traffic.ts'
import { renderCause, renderStep, renderVerdicts } from './verdicts.ts'

/** The settings of a page that is rewritten at an interval. Times are seconds. */
export interface Refresh {
  readonly every: number
  /** After this time, the next page is overdue. */
  readonly staleAfter: number
  readonly runs: ChartSamples
}

/** Seconds after which a page without --every is marked as out of date. */
const singlePageLife = 3_600
/** The number of clusters that fit on a wall screen: in one row, and in all. */
const onScreen = { row: 4, all: 8 }
/** The maximum numbers of open forecasts, of characters in one, of faults in the details, and of findings of one fault. */
const max = { rows: 7, characters: 160, causes: 20, evidence: 50 }
/** The Content-Security-Policy, which lets the page load nothing. */
const policy = "default-src 'none'; style-src 'unsafe-inline'; script-src 'unsafe-inline'; img-src data:"

/**
 * Renders one self-contained web page. `boards` begins with the worst cluster. `refresh` is only set with --every.
 * With several clusters, an overview comes first, and has the clock.
 */
export function renderPage(
  boards: readonly [ClusterDashboard, ...ClusterDashboard[]],
  refresh?: Refresh,
): string {
  const [{ status: worst }] = boards
  const all = boards.map(({ status }) => status.cluster)
  const ended = Math.max(...all.map(cluster => cluster.ended))
  const checks = sumBy(all, ({ results }) => results.length)
  const zone = /GMT[+-]\d{4}/.exec(new Date(ended).toTimeString())?.[0].replace('GMT', 'UTC')
  const clock = html`<p class="clock">${count(checks, 'check')} at <b>${formatTime(ended, ended)}</b> <span class="age"></span></p>`
  const runsOf = ({ status }: ClusterDashboard) => refresh?.runs.get(status.cluster.name) ?? []
  const advice = refresh === undefined ? 'It shows one run' : 'lvs-checks status has not written it again'
  return html`<!doctype html>
<html lang="en" data-written="${ended}" data-limit="${refresh?.staleAfter ?? singlePageLife}">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta http-equiv="Content-Security-Policy" content="${policy}">
${refresh && html`<meta http-equiv="refresh" content="${Math.ceil(refresh.every)}">`}
<link rel="icon" href="data:,">
<title>${worst.cluster.name} is ${worst.state}</title>
<style>${style}</style>
<body>
<p class="stale" role="alert"><b>This page is out of date: <span class="age"></span>.</b> ${advice}. Its time is ${formatTime(ended)} ${zone}.</p>
${refresh && html`<noscript><p class="stale">Without JavaScript, this page cannot show its age. Its time is ${formatTime(ended)} ${zone}.</p></noscript>`}
${boards.length > 1 && html`<section class="screen"><header><h1>${count(boards.length, 'cluster')}</h1>${clock}</header><div class="overview ${boards.length > onScreen.row && 'many'}">${placeClusters(boards).map(dashboard => renderSummary(dashboard, boards.indexOf(dashboard), runsOf(dashboard)))}</div></section>`}
${boards.map((board, at) => renderCluster(board, at, runsOf(board), boards.length === 1 && clock))}
<footer>${formatTime(ended)} ${zone}, by lvs-checks ${version}</footer>
<script>${showAge}${fitScreen}</script>
</body>
</html>
`.text
}

/**
 * Orders the clusters of the overview.
 * If all fit on a wall screen, they are sorted by name, so that a fault moves none of them.
 */
function placeClusters(boards: readonly ClusterDashboard[]): readonly ClusterDashboard[] {
  const nameOf = ({ status }: ClusterDashboard) => status.cluster.name
  return boards.length > onScreen.all
    ? boards
    : boards.toSorted((one, other) => nameOf(one).localeCompare(nameOf(other), 'en', { numeric: true }))
}

/**
 * Renders a cluster in the overview, with only its first fault. `at` is its rank, by which a small screen orders the clusters.
 */
function renderSummary(board: ClusterDashboard, at: number, runs: readonly ChartSample[]): Markup {
  const { cluster, picture } = board.status
  return html`<article style="--rank:${at}"><h2><a href="#cluster-${at + 1}">${cluster.name}</a></h2>${renderVerdicts(board, runs)}${renderCause(board, 0)}${picture && html`${renderDirectors(board)}${renderFigures(board, runs)}`}</article>`
}

/** Renders the screen of one cluster. Without a `picture`, nothing was checked or is known, so it has no diagram. */
function renderCluster(
  board: ClusterDashboard,
  at: number,
  runs: readonly ChartSample[],
  clock: Markup | false,
): Markup {
  const { cluster, picture } = board.status
  return html`<article id="cluster-${at + 1}"><div class="${picture ? 'screen' : 'screen bare'}"><header><h1>${cluster.name}</h1>${clock}</header>
<div class="top">${renderVerdicts(board, runs)}${renderCause(board)}</div>
${picture && html`<div class="main">${renderTraffic(board, picture, runs)}<aside>${renderForecasts(board)}${renderTimeline(board, runs)}</aside></div>`}</div>
${renderDetails(board)}</article>`
}

/**
 * Renders what would happen at each single failure, the worst first. Those that only keep the present fault (`isAsNow`) are last.
 */
function renderForecasts({
  status: { cluster },
  forecasts,
  texts,
  verdicts: { clients },
}: ClusterDashboard): Markup {
  const sorted = forecasts.toSorted(
    orderBy(
      ({ isAsNow }) => isAsNow,
      ({ state }) => severity(state),
    ),
  )
  const rest = sorted.slice(max.rows)
  // One forecast may stand for several `failures`, such as the death of any one of four real servers.
  const countFailures = (some: readonly Forecast[]) => sumBy(some, ({ failures }) => failures)
  const safe = countFailures(forecasts.filter(({ state }) => state === 'OK'))
  const whyNoForecast = cluster.isOneHost
    ? 'One host alone does not show it: use --site FILE on the monitoring host'
    : 'This run has made no prediction: use lvs-checks what-if'
  // While clients are affected, the count of safe failures is not shown.
  const isBroken: boolean = clients.state === 'CRITICAL' || forecasts.some(({ isAsNow }) => isAsNow)
  return html`<section class="forecasts"><h3>If one ${isBroken && 'more '}thing fails${forecasts.length > 0 && !isBroken && html`<span>${safe} of ${countFailures(forecasts)} are safe</span>`}</h3>
${forecasts.length === 0 ? html`<p class="note">${whyNoForecast}</p>` : html`<ul>${sorted.slice(0, max.rows).map(each => renderForecast(each, texts))}</ul>`}
${rest.length > 0 && html`<details><summary>${count(countFailures(rest), 'more failure')}</summary><ul>${rest.map(each => renderForecast(each, texts))}</ul></details>`}</section>`
}

function renderForecast(forecast: Forecast, texts: PageTexts): Markup {
  const { condition, state, isByDesign, isAsNow } = forecast
  const tone: Tone = isAsNow ? 'neutral' : state
  const verdict: string = isAsNow ? '' : `${verdicts[state]}${isByDesign ? ', by design' : ''}`
  return html`<li class="${tone}">${drawIcon(tone)}<b>${condition}</b><span class="mark">${verdict}</span><small>${shorten(texts.describeForecast(forecast), max.characters)}</small></li>`
}

/** Renders the details at the end of a cluster's page, for a reader at a desk rather than a wall screen. */
function renderDetails({ status: { causes }, texts }: ClusterDashboard): Markup | false {
  const { remarks } = texts
  const hidden = causes.length > max.causes ? [count(causes.length - max.causes, 'more fault')] : []
  return (
    causes.length + remarks.length > 0 &&
    html`<section class="details"><h3>Details</h3>${causes.slice(0, max.causes).map((cause, at) => renderFault(cause, at + 1, texts))}
${[...hidden, ...remarks].map(each => html`<p class="note">${each}</p>`)}</section>`
  )
}

function renderFault(fault: Fault, number: number, texts: PageTexts): Markup {
  const { state } = fault
  // `follows` are the effects, and `evidence` the sentences of the single checks. `namesRule` is false if the rule is a guess.
  const { sentence, lines, steps, follows, evidence, namesRule } = texts.describeFault(fault)
  const rest = evidence.length - max.evidence
  const listed = rest > 0 ? [...evidence.slice(0, max.evidence), `${rest} more`] : evidence
  return html`<div class="${state}"><p><b>Fault ${number} is ${state}:</b> ${sentence}</p>
${lines.map(line => html`<p>${line}</p>`)}
${steps.map(step => html`<p><span>${step.label}:</span> ${renderStep(step)}</p>`)}
${namesRule && html`<p><span>why, and what not to do:</span> <code>lvs-checks explain ${fault.cause.rule}</code></p>`}
${follows.length > 0 && html`<p><span>effect:</span> ${follows.join(' · ')}</p>`}
${evidence.length > 1 && html`<details><summary>what the checks report</summary>${listed.map(each => html`<p>${each}</p>`)}</details>`}</div>`
}

/**
 * A script that shows the age of the page, and removes its green colours when it is too old.
 * The clock of a wall screen may be behind, so the script also saves when it first saw this page.
 */
const showAge = new Markup(`{
const root = document.documentElement, { written, limit } = root.dataset, title = document.title
let since = Math.min(written, Date.now())
try {
  const [known, seen] = (sessionStorage.getItem(location.pathname) || '').split(' ')
  if (known === written) since = Math.min(since, seen)
  sessionStorage.setItem(location.pathname, written + ' ' + since)
} catch {}
const show = () => {
  const age = Math.floor((Date.now() - since) / 1000), isOld = age > limit
  const [size, unit] = age < 120 ? [1, 's'] : age < 7200 ? [60, 'min'] : age < 172800 ? [3600, 'h'] : [86400, 'days']
  for (const each of document.querySelectorAll('.age')) each.textContent = Math.floor(age / size) + ' ' + unit + ' old'
  root.classList.toggle('old', isOld)
  document.title = (isOld ? 'Out of date: ' : '') + title
}
show()
setInterval(show, 1000)
}`)

/**
 * A script that shrinks the font, down to 10 pixels, until a page with long names or sentences fits.
 * Nobody scrolls a wall screen.
 */
const fitScreen = new Markup(`{
const root = document.documentElement, screen = document.querySelector('.screen')
const fit = () => {
  root.style.fontSize = ''
  let size = parseFloat(getComputedStyle(root).fontSize)
  while (innerWidth >= 1100 && screen.offsetHeight > innerHeight + 1 && (size -= .5) >= 10) root.style.fontSize = size + 'px'
}
fit()
addEventListener('resize', fit)
}`)
