/** The way of the traffic, from the clients to the real servers. */
import type { Service } from '../../../cluster/model/parts.ts'
import { nameKind } from '../../../cluster/model/trees.ts'
import { count, listSome } from '../../../core/text.ts'
import { describeMark, type FoldedService } from '../picture/fold.ts'
import {
  type DirectorBox,
  describeServer,
  isNoteworthy,
  type Mark,
  type Picture,
  type ServerRow,
  type VipGroup,
} from '../picture/picture.ts'
import type { Board } from './board.ts'
import { formatDays, formatResponseTime, renderFigures } from './figures.ts'
import { html, type Markup } from './markup.ts'
import type { Run } from './runs.ts'
import { drawIcon, drawLine } from './symbols.ts'

/** `row` and `tiles`: so many services, with so many real servers each, need only one row on a wall screen. */
const most = { vipGroups: 3, addresses: 1, names: 8, largeCards: 6, shortName: 15, row: 3, tiles: 4 }

/** A line between two rows. Its ends are percent of the width. */
interface Link {
  readonly from: number
  readonly to: number
  readonly isUsed: boolean
}

export function renderTraffic(board: Board, picture: Picture, runs: readonly Run[]): Markup {
  const { directors } = picture
  const vips = picture.vips.slice(0, most.vipGroups)
  const otherVips = picture.vips.slice(most.vipGroups).flatMap(({ addresses }) => addresses)
  const toVips = vips.map((_, at) => ({ from: 50, to: centreOf(at, vips), isUsed: true }))
  const toDirectors = directors.flatMap(({ name, isActive }, at): Link[] => {
    const to = centreOf(at, directors)
    const own = vips.flatMap(({ holders }, group) => (holders.includes(name) ? centreOf(group, vips) : []))
    return own.length === 0
      ? [{ from: 50, to, isUsed: isActive }]
      : own.map(from => ({ from, to, isUsed: true }))
  })
  const toServices = directors.map(({ isActive }, at) => ({
    from: centreOf(at, directors),
    to: 50,
    isUsed: isActive,
  }))
  const hasServices = board.services.length > 0
  const isSparse =
    board.services.length <= most.row && board.services.every(({ servers }) => servers.length <= most.tiles)
  return html`<section class="traffic ${isSparse && 'sparse'}" aria-label="The way of the traffic"><div class="upper"><div class="way">
<p class="clients">Clients</p>${vips.length > 0 && html`${drawLinks(toVips, 'short')}<ul class="row vips">${vips.map(each => renderVips(each, board))}</ul>`}${otherVips.length > 0 && html`<p class="note">${count(otherVips.length, 'more VIP')}</p>`}
${directors.length > 0 && html`${drawLinks(toDirectors)}${renderDirectors(board)}${hasServices && drawLinks(toServices)}`}
</div>${renderFigures(board, runs)}</div>
${hasServices && html`<div class="pool"><ul class="services ${hasLargeCards(board) && 'few'}">${board.services.map(each => renderService(each, board, runs))}</ul><p class="note">${describePool(picture, board)}</p></div>`}</section>`
}

function hasLargeCards({ services }: Board): boolean {
  return (
    services.length <= most.largeCards &&
    services.every(({ servers }) => servers.every(({ name }) => name.length <= most.shortName))
  )
}

function centreOf(at: number, row: readonly unknown[]): number {
  return Math.round((1000 * (at + 0.5)) / row.length) / 10
}

function drawLinks(links: readonly Link[], size = ''): Markup {
  const paths = links
    .toSorted((one, other) => Number(one.isUsed) - Number(other.isUsed))
    .map(
      ({ from, to, isUsed }) =>
        html`<path class="${isUsed ? 'used' : 'idle'}" d="M${from} 0C${from} 8 ${to} 2 ${to} 10"/>`,
    )
  return html`<svg class="links ${size}" viewBox="0 0 100 10" preserveAspectRatio="none" aria-hidden="true">${paths}</svg>`
}

function classOf(mark: Mark | undefined): string {
  return mark === undefined ? '' : `${mark.state} ${mark.isCause ? 'cause' : 'effect'}`
}

function renderMark(mark: Mark | undefined, { status }: Board): Markup | undefined {
  return (
    mark && html`<span class="mark">${drawIcon(mark.state)}${describeMark(mark, status.causes.length)}</span>`
  )
}

function renderVips({ addresses, holder, mark }: VipGroup, board: Board): Markup {
  return html`<li class="${classOf(mark)}"><span>VIP <b>${listSome(addresses, most.addresses)}</b> ${holder}</span>${renderMark(mark, board)}</li>`
}

export function renderDirectors(board: Board): Markup {
  const directors = board.status.picture?.directors ?? []
  return html`<ul class="row directors">${directors.map(each => renderDirector(each, board))}</ul>`
}

function renderDirector({ name, role, isActive, mark }: DirectorBox, board: Board): Markup {
  const instances = board.status.cluster.findDirector(name)?.instances.or([]) ?? []
  const priorities = new Set(
    instances.flatMap(({ standing }) => standing?.effectivePriority ?? standing?.priority ?? []),
  )
  const note =
    priorities.size > 0 && html`<small>priority ${listSome([...priorities].map(String), 2)}</small>`
  return html`<li class="${isActive ? 'active' : ''} ${classOf(mark)}" data-director="${name}"><span>${name}</span><b>${role}</b>${renderMark(mark, board) ?? note}</li>`
}

function renderService(service: FoldedService, board: Board, runs: readonly Run[]): Markup {
  const { key, name, settings, mark, servers, moreServers, moreAlike } = service
  const { responseSeconds, certificateDays, tables = [] } = board.measured.get(key) ?? {}
  const modelled = board.status.cluster.index.findServices(key).find(each => each.key === key)
  const doubt =
    modelled?.test === 'unconfirmed' ? 'not confirmed' : modelled?.test !== 'asked' && 'not checked'
  const time = responseSeconds === undefined ? doubt : formatResponseTime(responseSeconds)
  const local = listLocalHosts(modelled, board)
  const notes = [
    local.length > 0 ? 'runs on the directors' : settings,
    certificateDays === undefined ? '' : `certificate: ${formatDays(certificateDays)}`,
  ].filter(Boolean)
  // Shares can only be compared in cells of the same width.
  const cell =
    Math.max(0, ...servers.map(each => each.name.length)) +
    (local.length > 0 ? 18 : hasLargeCards(board) ? 3.5 : 5)
  const busy = new Set(tables[0]?.servers.flatMap(each => (each.connections ? each.name : [])))
  const chart = drawLine(runs.map(each => each.services.get(key)))
  return html`<li class="${classOf(mark)}"><p><b>${name}</b><span class="time">${time}</span></p>
<p>${renderMark(mark, board) ?? html`<small>${notes.join(' · ')}</small>${chart}`}</p>
<ul class="servers" style="--cell:${cell}ch">${servers.map(each => renderServer(each, busy.has(each.name), board))}${local}</ul>${[moreServers, moreAlike].map(each => each !== undefined && html`<small>${each}</small>`)}</li>`
}

function renderServer(server: ServerRow, hasConnections: boolean, { status }: Board): Markup {
  const { name, weight, share, mark } = server
  const state = describeServer(server)
  const value =
    (state === 'up' || state === 'in use') && share !== undefined
      ? html`${share === 0 && hasConnections ? '<1' : share}&#8239;%`
      : state
  const title = [
    weight === undefined ? [] : `weight ${weight}`,
    mark === undefined ? [] : describeMark(mark, status.causes.length),
  ].flat()
  const tone = mark?.state ?? (isNoteworthy(server) ? 'WARNING' : undefined)
  const look =
    tone === undefined ? (state === 'up' ? '' : 'idle') : `${tone} ${mark?.isCause ? 'cause' : 'effect'}`
  return html`<li class="${look}" style="--share:${share ?? 0}%" title="${title.join(', ')}"><b>${tone && drawIcon(tone)}${name}</b> <span>${value}</span></li>`
}

/** The directors that run a service themselves, each with what its requests have shown. */
function listLocalHosts(service: Service | undefined, { status: { cluster } }: Board): Markup[] {
  if (service === undefined || service.scheduler !== undefined) return []
  const own = cluster.problems.filter(({ services }) => services?.has(service))
  return cluster.directors.map(({ name }) => {
    const isHolder = cluster.findVip(service.vip).holders.includes(name)
    const problem = own.find(({ host, clients, place, values }) =>
      isHolder
        ? place === 'service' && !service.answers.or(true) && clients.endsWith('fail')
        : host === name && values.role === 'standby',
    )
    if (problem !== undefined)
      return html`<li class="${problem.state} effect"><b>${drawIcon(problem.state)}${name}</b> <span>${isHolder ? 'fails' : 'not ready'}</span></li>`
    if (isHolder)
      return html`<li style="--share:100%"><b>${name}</b> <span>${service.test === 'asked' ? 'gets the clients' : 'has the VIP'}</span></li>`
    const answers = service.answersOn(name).or(undefined)
    if (answers === false)
      return html`<li class="WARNING effect"><b>${drawIcon('WARNING')}${name}</b> <span>fails</span></li>`
    return html`<li class="idle"><b>${name}</b> <span>${answers ? 'ready' : 'not tested'}</span></li>`
  })
}

/** `500 services, 16 shown · 2000 real servers, 2 with problems: web7, web9` */
function describePool({ services }: Picture, { services: shown, status: { cluster } }: Board): string {
  const servers = services.flatMap(each => each.servers)
  // The picture lacks the real servers of a service that is not in the table.
  const configured = cluster.services.flatMap(each =>
    each.servers.map(({ address }) => cluster.index.nameOf(address)),
  )
  const all = new Set([...configured, ...servers.map(({ name }) => name)])
  const broken = [...new Set(servers.filter(isNoteworthy).map(({ name }) => name))]
  const troubled = services.filter(({ health }) => health === 'troubled').length
  const ofServices = [
    count(services.length, 'service'),
    troubled === 0 ? [] : `${troubled} with problems`,
    shown.length === services.length ? [] : `${shown.length} shown`,
  ]
  const ofServers = [
    count(all.size, nameKind(cluster.trees)),
    broken.length === 0 ? [] : `${broken.length} with problems: ${listSome(broken, most.names)}`,
    cluster.skipped ? `${count(cluster.skipped, 'agent')} not asked` : [],
  ]
  const hasShares = servers.some(({ share }) => share !== undefined)
  return [
    ofServices,
    ...(all.size === 0 ? [] : [ofServers]),
    ...(hasShares ? [['% is the share of connections']] : []),
  ]
    .map(parts => parts.flat().join(', '))
    .join(' · ')
}
