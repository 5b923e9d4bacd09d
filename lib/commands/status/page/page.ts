import { formatTime } from '../../../cluster/tell/words/timeline.ts'
import { count } from '../../../core/text.ts'
import { version } from '../../../runtime/version.ts'
import { showAge } from './age.ts'
import type { Board } from './board.ts'
import { renderDetails } from './details.ts'
import { renderFigures } from './figures.ts'
import { fitScreen } from './fit.ts'
import { renderForecasts } from './forecasts.ts'
import { html, type Markup } from './markup.ts'
import type { Run, Runs } from './runs.ts'
import { style } from './style.ts'
import { renderTimeline } from './timeline.ts'
import { renderDirectors, renderTraffic } from './traffic.ts'
import { renderCause, renderVerdicts } from './verdicts.ts'

/** For a page that is written again and again. Times are seconds. */
export interface Refresh {
  readonly every: number
  /** After this time, the next page is overdue. */
  readonly staleAfter: number
  readonly runs: Runs
}

/** Seconds for which a single page counts as the present. */
const singlePageLife = 3_600
/** Clusters on a wall screen. */
const onScreen = { row: 4, all: 8 }
/** The page loads nothing. */
const policy = "default-src 'none'; style-src 'unsafe-inline'; script-src 'unsafe-inline'; img-src data:"

/** One self-contained web page. `boards` begins with the worst cluster. */
export function renderPage(boards: readonly [Board, ...Board[]], refresh?: Refresh): string {
  const [{ status: worst }] = boards
  const all = boards.map(({ status }) => status.cluster)
  const ended = Math.max(...all.map(cluster => cluster.ended))
  const checks = all.reduce((sum, { results }) => sum + results.length, 0)
  const zone = /GMT[+-]\d{4}/.exec(new Date(ended).toTimeString())?.[0].replace('GMT', 'UTC')
  const clock = html`<p class="clock">${count(checks, 'check')} at <b>${formatTime(ended, ended)}</b> <span class="age"></span></p>`
  const runsOf = ({ status }: Board) => refresh?.runs.get(status.cluster.name) ?? []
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
${boards.length > 1 && html`<section class="screen"><header><h1>${count(boards.length, 'cluster')}</h1>${clock}</header><div class="overview ${boards.length > onScreen.row && 'many'}">${placeClusters(boards).map(each => renderSummary(each, boards.indexOf(each), runsOf(each)))}</div></section>`}
${boards.map((each, at) => renderCluster(each, at, runsOf(each), boards.length === 1 && clock))}
<footer>${formatTime(ended)} ${zone}, by lvs-checks ${version}</footer>
<script>${showAge}${fitScreen}</script>
</body>
</html>
`.text
}

/** If all clusters fit on a wall screen, a fault moves none of them. */
function placeClusters(boards: readonly Board[]): readonly Board[] {
  const nameOf = ({ status }: Board) => status.cluster.name
  return boards.length > onScreen.all
    ? boards
    : boards.toSorted((one, other) => nameOf(one).localeCompare(nameOf(other), 'en', { numeric: true }))
}

function renderSummary(board: Board, at: number, runs: readonly Run[]): Markup {
  const { cluster, picture } = board.status
  return html`<article style="--rank:${at}"><h2><a href="#cluster-${at + 1}">${cluster.name}</a></h2>${renderVerdicts(board, runs)}${renderCause(board, 0)}${picture && html`${renderDirectors(board)}${renderFigures(board, runs)}`}</article>`
}

function renderCluster(board: Board, at: number, runs: readonly Run[], clock: Markup | false): Markup {
  const { status } = board
  const { cluster, picture } = status
  return html`<article id="cluster-${at + 1}"><div class="${picture ? 'screen' : 'screen bare'}"><header><h1>${cluster.name}</h1>${clock}</header>
<div class="top">${renderVerdicts(board, runs)}${renderCause(board)}</div>
${picture && html`<div class="main">${renderTraffic(board, picture, runs)}<aside>${renderForecasts(board)}${renderTimeline(board, runs)}</aside></div>`}</div>
${renderDetails(status)}</article>`
}
