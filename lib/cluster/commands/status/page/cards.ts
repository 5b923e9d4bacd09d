/** Renders the card of a service on the HTML status page, with its websites and servers. */

import { namesOf } from '@lvs/host/data'
import { listSome } from '@lvs/plugin/text'
import type { Service } from '#model/parts.ts'
import type { Rates } from '#report/rates.ts'
import { abbreviateRates } from '#report/sentences/rates.ts'
import { measureNames } from '../measure-names.ts'
import { describeMark, describeRoute, type FoldedService, type FoldedWebsite } from '../picture/fold.ts'
import type { FaultMark } from '../picture/marks.ts'
import { describeServer, isNoteworthy, type ServerRow } from '../picture/services.ts'
import { type ChartSample, type ClusterDashboard, findService } from './board.ts'
import { findFirstExpiry } from './certificates.ts'
import { formatResponseTime } from './figures.ts'
import { html, type Markup } from './markup.ts'
import { drawIcon, drawLine } from './symbols.ts'

/** Layout limits: the number of large cards, the length of a server name on such a card, and the pools of a website. */
const max = { largeCards: 6, shortName: 15, pools: 3 }

/** True if there are few services, without websites and with short server names, so that each gets a large card. */
export function hasLargeCards({ services }: ClusterDashboard): boolean {
  return (
    services.length <= max.largeCards &&
    services.every(({ websites }) => websites.length === 0) &&
    services.every(({ servers }) => servers.every(({ name }) => name.length <= max.shortName))
  )
}

/** Returns the CSS classes of an element that is marked as the cause or as an effect of a fault. */
export function classOf(mark: FaultMark | undefined): string {
  return mark === undefined ? '' : `${mark.state} ${mark.isCause ? 'cause' : 'effect'}`
}

export function renderMark(mark: FaultMark | undefined, { status }: ClusterDashboard): Markup | undefined {
  return (
    mark && html`<span class="mark">${drawIcon(mark.state)}${describeMark(mark, status.causes.length)}</span>`
  )
}

function renderRates(rates: Rates | undefined): Markup | false {
  const [text] = abbreviateRates(rates)
  return text !== undefined && html`<small class="rates">${text}</small>`
}

/** Renders one card. `more…` are sentences about omitted rows. `test` is `asked` if a test request went through the VIP. */
export function renderService(
  service: FoldedService,
  board: ClusterDashboard,
  runs: readonly ChartSample[],
): Markup {
  const { key, name, mark, servers, moreServers, websites, moreWebsites, moreAlike } = service
  const modelled = findService(key, board.status)
  // A public page hides the scheduler and the method, such as `wlc DR`. Other texts in this place, such as a proxy's name, stay.
  const hidesSettings: boolean =
    !board.texts.showsSettings && service.settings === modelled?.pools[0]?.settings
  const settings: string = hidesSettings ? '' : service.settings
  const responseSeconds = modelled?.responseSeconds
  const expiry = modelled && findFirstExpiry([modelled], board.status.cluster)
  // `unconfirmed`: the request was a datagram that needs no response.
  const aboutNoTime =
    modelled?.test === 'unconfirmed' ? 'not confirmed' : modelled?.test !== 'asked' && 'not checked'
  const time = responseSeconds === undefined ? aboutNoTime : formatResponseTime(responseSeconds)
  const directorTiles = renderDirectorTiles(modelled, board)
  const notes = [
    directorTiles.length > 0 && settings === '' ? 'runs on the directors' : settings,
    expiry && `certificate: ${expiry.left}${expiry.place === name ? '' : ` (${expiry.place})`}`,
  ].filter(Boolean)
  // All tiles get the same width, so that their share bars can be compared: the longest name, plus characters for the value.
  const tileWidth = measureNames(servers) + (directorTiles.length > 0 ? 14 : hasLargeCards(board) ? 3.5 : 5)
  const table = board.tables.find(table => table.service === key)
  const withConnections = new Set(table?.servers.flatMap(server => (server.entries ? server.name : [])))
  const chart = drawLine(runs.map(run => run.services.get(key)))
  return html`<li class="${classOf(mark)}"><p><b>${name}</b><span class="time">${time}</span></p>
<p>${renderMark(mark, board) ?? html`<small>${notes.join(' · ')}</small>${chart}`}</p>${renderRates(service.traffic)}
${directorTiles.length > 0 && html`<ul class="servers" style="--cell:18ch">${directorTiles}</ul>`}
${websites.length > 0 && html`<ul class="websites">${websites.map(website => renderWebsite(website, withConnections, board))}</ul>`}${moreWebsites.length > 0 && html`<small>${moreWebsites.join(' · ')}</small>`}
<ul class="servers" style="--cell:${tileWidth}ch">${servers.map(server => renderServer(server, withConnections.has(server.name), board))}</ul>${[moreServers, describeSharing(service, board), moreAlike].map(each => each !== undefined && html`<small>${each}</small>`)}</li>`
}

/**
 * Names the other services whose requests are included in the numbers of this card.
 * A proxy counts the requests of a pool for all its VIPs and ports together, so the reader must not add up these cards.
 */
function describeSharing({ key, websites }: FoldedService, { status }: ClusterDashboard): string | undefined {
  // The rows of one pool have the same object with its rates, so identity finds a shared pool.
  const ownRates = new Set<Rates | undefined>(
    websites.flatMap(({ pools }) => pools.flatMap(({ traffic }) => traffic ?? [])),
  )
  const others = (status.picture?.services ?? []).filter(
    service =>
      service.key !== key &&
      service.websites.some(({ pools }) => pools.some(({ traffic }) => ownRates.has(traffic))),
  )
  const names: string[] = namesOf(others)
  return names.length === 0 ? undefined : `the numbers of shared pools include ${listSome(names, 2)}`
}

/** Renders a website of a proxy. Only a pool with a problem has `servers`, which get tiles. The other pools share one line. */
function renderWebsite(
  { title, pools, health, mark, traffic }: FoldedWebsite,
  withConnections: ReadonlySet<string>,
  board: ClusterDashboard,
): Markup {
  const broken = pools.filter(({ servers }) => servers.length > 0).slice(0, max.pools)
  const describe = (pool: FoldedWebsite['pools'][number]): string =>
    describeRoute(board.texts.showsSettings ? pool : { ...pool, paths: [] })
  const routes: string = listSome(pools.filter(pool => !broken.includes(pool)).map(describe), max.pools)
  const tone = mark?.state ?? (health === 'troubled' ? 'WARNING' : undefined)
  const renderPool = (pool: FoldedWebsite['pools'][number]): Markup => {
    const tileWidth: number = measureNames(pool.servers) + 14
    return html`<small>${describe(pool)}</small><ul class="servers" style="--cell:${tileWidth}ch">${pool.servers.map(server => renderServer(server, withConnections.has(server.name), board))}</ul>${pool.moreServers !== undefined && html`<small>${pool.moreServers}</small>`}`
  }
  return html`<li class="${tone ?? ''}" data-health="${health}"><p><b>${tone && drawIcon(tone)}${title}</b><small>${pools.length === 0 ? 'the proxy answers itself' : routes}</small></p>${renderRates(traffic)}${broken.map(renderPool)}</li>`
}

/** Renders the tile of a server: its `share` of the connections in percent if it gets clients, or else its state. */
function renderServer(server: ServerRow, hasConnections: boolean, board: ClusterDashboard): Markup {
  const { status } = board
  const { name, weight, share, mark, traffic } = server
  const state = describeServer(server)
  const value =
    (state === 'up' || state === 'in use') && share !== undefined
      ? html`${share === 0 && hasConnections ? '<1' : share}&#8239;%`
      : state
  const title = [
    weight === undefined || !board.texts.showsSettings ? [] : `weight ${weight}`,
    abbreviateRates(traffic).slice(0, 1),
    mark === undefined ? [] : describeMark(mark, status.causes.length),
  ].flat()
  const tone = mark?.state ?? (isNoteworthy(server) ? 'WARNING' : undefined)
  // Many small tiles only show their numbers under the pointer.
  const showsRates: boolean = tone !== undefined || board.services.length <= max.largeCards
  const classWithoutTone: string = server.state === 'up' ? '' : 'idle'
  const className: string =
    tone === undefined ? classWithoutTone : `${tone} ${mark?.isCause ? 'cause' : 'effect'}`
  return html`<li class="${className}" style="--share:${share ?? 0}%" title="${title.join(', ')}"><b>${tone && drawIcon(tone)}${name}</b> <span>${value}</span>${showsRates && renderRates(traffic)}</li>`
}

/**
 * Renders a tile for each director that runs the service itself, with the result of its test requests.
 * A service with a `scheduler` is a virtual server of IPVS, and gets none.
 */
function renderDirectorTiles(
  service: Service | undefined,
  { status: { cluster } }: ClusterDashboard,
): Markup[] {
  if (service === undefined || service.scheduler !== undefined) return []
  const problems = cluster.problems.filter(({ services }) => services?.has(service))
  return cluster.directors.map(({ name }) => {
    const isVipOwner = cluster.findVip(service.vip).holders.includes(name)
    // The VIP owner fails if the test request has failed and all or some clients do. A standby has problems with its own `role`.
    // `or(x)` returns the observed value, or x if it is unknown.
    const problem = problems.find(({ host, clients, place, values }) =>
      isVipOwner
        ? place === 'service' && !service.answers.or(true) && clients.endsWith('fail')
        : host === name && values.role === 'standby',
    )
    if (problem !== undefined)
      return html`<li class="${problem.state} effect"><b>${drawIcon(problem.state)}${name}</b> <span>${isVipOwner ? 'fails' : 'not ready'}</span></li>`
    if (isVipOwner)
      return html`<li style="--share:100%"><b>${name}</b> <span>${service.test === 'asked' ? 'gets the clients' : 'has the VIP'}</span></li>`
    const answers = service.answersOn(name).or(undefined)
    if (answers === false)
      return html`<li class="WARNING effect"><b>${drawIcon('WARNING')}${name}</b> <span>fails</span></li>`
    return html`<li class="idle"><b>${name}</b> <span>${answers ? 'ready' : 'not tested'}</span></li>`
  })
}
