/**
 * Renders the diagram of the HTML status page: the path of the traffic from the clients through VIPs and directors to the
 * real servers.
 */

import { namesOf, orderBy } from '@lvs/host/data'
import { count, listSome } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import { chooseServerNoun } from '#model/trees.ts'
import type { DirectorBox, Picture, VipGroup } from '../picture/picture.ts'
import { isNoteworthy } from '../picture/services.ts'
import type { ChartSample, ClusterDashboard } from './board.ts'
import { classOf, hasLargeCards, renderMark, renderService } from './cards.ts'
import { renderFigures } from './figures.ts'
import { html, type Markup } from './markup.ts'

/** Layout limits. Up to `row` services, with up to `tiles` real servers each, need only one row on a wall screen. */
const max = { vipGroups: 3, addresses: 1, names: 8, row: 3, tiles: 4 }

/** A line between two rows of the diagram. Its ends are percent of the width, so 50 is the middle. An unused line is dashed. */
interface Link {
  readonly from: number
  readonly to: number
  readonly isUsed: boolean
}

/**
 * Renders the rows from top to bottom: clients, VIPs, directors and service cards, with lines between them.
 * A director `isActive` if it has a VIP or does not use VRRP. `holders` are the directors that have the VIPs of a group.
 */
export function renderTraffic(
  board: ClusterDashboard,
  picture: Picture,
  runs: readonly ChartSample[],
): Markup {
  const { directors } = picture
  const vips = picture.vips.slice(0, max.vipGroups)
  const otherVips = picture.vips.slice(max.vipGroups).flatMap(({ addresses }) => addresses)
  const toVips = vips.map((_, at) => ({ from: 50, to: centreOf(at, vips), isUsed: true }))
  const toDirectors = directors.flatMap(({ name, isActive }, at): Link[] => {
    const to = centreOf(at, directors)
    const own = vips.flatMap(({ holders }, group) => (holders.includes(name) ? centreOf(group, vips) : []))
    // A director without one of the shown VIPs gets a line from the middle.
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
    board.services.length <= max.row &&
    board.services.every(({ servers, websites }) => servers.length <= max.tiles && websites.length === 0)
  return html`<section class="traffic ${isSparse && 'sparse'}" aria-label="The path of the traffic"><div class="upper"><div class="way">
<p class="clients">Clients</p>${vips.length > 0 && html`${drawLinks(toVips, 'short')}<ul class="row vips">${vips.map(vip => renderVips(vip, board))}</ul>`}${otherVips.length > 0 && html`<p class="note">${count(otherVips.length, 'more VIP')}</p>`}
${directors.length > 0 && html`${drawLinks(toDirectors)}${renderDirectors(board)}${hasServices && drawLinks(toServices)}`}
</div>${renderFigures(board, runs)}</div>
${hasServices && html`<div class="pool">${renderServices(board, runs)}<p class="note">${describeTotals(picture, board)}</p></div>`}</section>`
}

/**
 * Renders the service cards. A card with websites is much higher than the others, so each kind has its own rows.
 * A broken service comes first.
 * Without one, the cards with websites do.
 */
function renderServices(board: ClusterDashboard, runs: readonly ChartSample[]): Markup[] {
  const kinds = [...Map.groupBy(board.services, ({ websites }) => websites.length > 0)]
  const ordered =
    board.services[0]?.health === 'troubled'
      ? kinds
      : kinds.toSorted(([one], [other]) => Number(other) - Number(one))
  return ordered.map(
    ([hasWebsites, same]) =>
      html`<ul class="services ${hasLargeCards(board) && 'few'} ${hasWebsites && 'trees'}">${same.map(each => renderService(each, board, runs))}</ul>`,
  )
}

/** Returns the middle of a cell in a row of equal cells, in percent of its width. */
function centreOf(at: number, row: readonly unknown[]): number {
  return Math.round((1000 * (at + 0.5)) / row.length) / 10
}

/** Draws the lines as curves. The used ones come last, so that they cover the others. */
function drawLinks(links: readonly Link[], size = ''): Markup {
  const paths = links
    .toSorted(orderBy(({ isUsed }) => isUsed))
    .map(
      ({ from, to, isUsed }) =>
        html`<path class="${isUsed ? 'used' : 'idle'}" d="M${from} 0C${from} 8 ${to} 2 ${to} 10"/>`,
    )
  return html`<svg class="links ${size}" viewBox="0 0 100 10" preserveAspectRatio="none" aria-hidden="true">${paths}</svg>`
}

function renderVips({ addresses, holder, mark }: VipGroup, board: ClusterDashboard): Markup {
  return html`<li class="${classOf(mark)}"><span>VIP <b>${listSome(addresses, max.addresses)}</b> ${holder}</span>${renderMark(mark, board)}</li>`
}

export function renderDirectors(board: ClusterDashboard): Markup {
  const directors = board.status.picture?.directors ?? []
  // A role such as `2 MASTER, 1 BACKUP` needs a smaller font.
  const hasMixedRoles: boolean = directors.some(({ role }) => role.includes(','))
  return html`<ul class="row directors ${hasMixedRoles && 'mixed'}">${directors.map(director => renderDirector(director, board))}</ul>`
}

function renderDirector({ name, role, isActive, mark }: DirectorBox, board: ClusterDashboard): Markup {
  const instances = board.status.cluster.findDirector(name)?.instances.or([]) ?? []
  // The effective priority includes the weights of the trackers. `showsSettings` is false on a public page.
  const priorities = new Set(
    instances.flatMap(({ standing }) => standing?.effectivePriority ?? standing?.priority ?? []),
  )
  const note =
    board.texts.showsSettings &&
    priorities.size > 0 &&
    html`<small>priority ${listSome([...priorities].map(String), 2)}</small>`
  return html`<li class="${isActive ? 'active' : ''} ${classOf(mark)}" data-director="${name}"><span>${name}</span><b>${role}</b>${renderMark(mark, board) ?? note}</li>`
}

/** Returns the line of totals: `500 services, 16 shown · 2000 real servers, 2 with problems: web7, web9`. */
function describeTotals(
  { services }: Picture,
  { services: shown, status: { cluster } }: ClusterDashboard,
): string {
  const servers = services.flatMap(service => service.servers)
  // The diagram lacks the real servers of a service that is not in the IPVS table.
  const configured = cluster.services.flatMap(service =>
    service.servers.map(({ address }) => cluster.index.nameOf(address)),
  )
  const serverNames = new Set([...configured, ...namesOf(servers)])
  const broken = uniq(namesOf(servers.filter(isNoteworthy)))
  const withProblems = services.filter(({ health }) => health === 'troubled').length
  const websites = new Set(
    services.flatMap(service => service.websites.flatMap(({ names: [name] }) => name ?? [])),
  )
  const ofServices = [
    count(services.length, 'service'),
    withProblems === 0 ? [] : `${withProblems} with problems`,
    shown.length >= services.length ? [] : `${shown.length} shown`,
  ]
  const ofServers = [
    count(serverNames.size, chooseServerNoun(cluster.trees)),
    broken.length === 0 ? [] : `${broken.length} with problems: ${listSome(broken, max.names)}`,
    cluster.skipped ? `${count(cluster.skipped, 'agent')} not asked` : [],
  ]
  const hasShares = servers.some(({ share }) => share !== undefined)
  return [
    ofServices,
    ...(websites.size === 0 ? [] : [[count(websites.size, 'website')]]),
    ...(serverNames.size === 0 ? [] : [ofServers]),
    ...(hasShares ? [['% is the share of connections']] : []),
  ]
    .map(parts => parts.flat().join(', '))
    .join(' · ')
}
