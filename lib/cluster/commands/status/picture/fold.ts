/** Shortens the diagram of a large cluster for a terminal or a page: it groups equal rows, and replaces healthy ones by a count. */

import { groupAlike, namesOf, orderBy } from '@lvs/host/data'
import { severity } from '@lvs/plugin'
import { count, joinWords, plural } from '@lvs/plugin/text'
import { sumBy } from 'es-toolkit/math'
import { sumRates } from '#report/rates.ts'
import type { FaultMark } from './marks.ts'
import type { Picture } from './picture.ts'
import {
  describePool,
  describeServer,
  type Health,
  hasWebsites,
  isNoteworthy,
  type PoolRow,
  type ServerRow,
  type ServiceRow,
  type WebsiteRow,
} from './services.ts'

/** A diagram that is shortened to fit its medium. Each `more…` field is a sentence about what was left out. */
export interface FoldedPicture extends Pick<Picture, 'vips' | 'directors'> {
  readonly moreVips: string | undefined
  readonly services: readonly FoldedService[]
  readonly moreServices: readonly string[]
}

export interface FoldedService extends Omit<ServiceRow, 'websites'> {
  /** Empty for a service with one pool for all clients. Otherwise `servers` is empty. */
  readonly websites: readonly FoldedWebsite[]
  readonly moreWebsites: readonly string[]
  readonly moreServers: string | undefined
  /** A sentence about other services with the same problem. */
  readonly moreAlike: string | undefined
}

/** Websites with the same pools. */
export interface FoldedWebsite extends Omit<WebsiteRow, 'names' | 'pools'> {
  /** `shop.example.com and 2 more`, `other names` */
  readonly title: string
  /** Only a pool with a problem shows its servers. */
  readonly pools: readonly (PoolRow & {
    readonly summary: string
    readonly moreServers: string | undefined
  })[]
}

interface ServiceFoldLimits {
  /** The maximum number of servers of one pool, and of websites of one service. */
  readonly servers: number
  readonly websites: number
  /** The maximum number of healthy websites beside a broken one. */
  readonly besideProblem: number
}

export interface FoldLimits extends ServiceFoldLimits {
  readonly vips: number
  /** The maximum number of lines for all services. */
  readonly lines: number
}

/**
 * Shortens a diagram to the limits. Broken (`troubled`) services with the same problem form a group, for which the first stands.
 * The groups are shown in the order of their faults until the lines run out. All other services are only counted.
 */
export function foldPicture({ vips, directors, services }: Picture, limits: FoldLimits): FoldedPicture {
  const byHealth = Object.groupBy(services, ({ health }) => health)
  const { troubled: withProblems = [], well = [], 'not checked': unchecked = [] } = byHealth
  const sorted = groupAlike(withProblems, identifyProblems).toSorted(orderBy(rankOf))
  // The first three faults are always shown, however many services the ones before them affect.
  const mustShow = new Set([1, 2, 3].map(fault => sorted.find(group => faultsOf(group).includes(fault))))
  const groups = sorted.toSorted(orderBy(each => !mustShow.has(each)))
  // Beside a fault, healthy services would only distract.
  const healthyGroups =
    withProblems.length > 0 ? [] : [...well, ...unchecked].map((each): [ServiceRow] => [each])
  const shown: FoldedService[] = []
  const listed = new Set<ServiceRow>()
  let lines = 0
  for (const group of [...groups, ...healthyGroups]) {
    const folded = foldService(group[0], group.length - 1, limits)
    lines += countLines(folded)
    // The first service and those in `mustShow` are shown even beyond the limit.
    if (lines > limits.lines && shown.length > 0 && !mustShow.has(group)) break
    shown.push(folded)
    for (const each of group) listed.add(each)
  }
  const rest = services.filter(service => !listed.has(service))
  const otherVips = sumBy(vips.slice(limits.vips), ({ addresses }) => addresses.length)
  return {
    vips: vips.slice(0, limits.vips),
    moreVips: otherVips === 0 ? undefined : count(otherVips, 'more VIP'),
    directors,
    services: shown,
    moreServices: describeRest(rest, 'service', ['troubled', 'well', 'not checked']),
  }
}

/** Counts the omitted rows: one sentence for each health that some of them have, in the given order. */
function describeRest(
  rows: readonly Pick<ServiceRow, 'health'>[],
  noun: string,
  order: readonly Health[],
): string[] {
  return order.flatMap(health => {
    const { length } = rows.filter(row => row.health === health)
    const words = {
      troubled: plural(length, 'with a problem', 'with problems'),
      well: plural(length, 'well', 'all well'),
      'not checked': health,
    }
    return length === 0 ? [] : `${count(length, `more ${noun}`)}, ${words[health]}`
  })
}

function countLines({ servers, moreServers, moreAlike, websites, moreWebsites }: FoldedService): number {
  const below = websites.flatMap(({ pools }) =>
    pools.flatMap(pool => [...pool.servers, ...(pool.moreServers ? [pool] : [])]),
  )
  return 1 + [servers, websites, moreWebsites, below, moreServers ?? [], moreAlike ?? []].flat().length
}

/** Returns a text that is equal for services with the same problem. A `mark` makes a row the cause or an effect of a fault. */
function identifyProblems({ mark, servers, websites }: ServiceRow): string {
  return JSON.stringify([
    mark,
    websites.flatMap(({ names, health }) => (health === 'troubled' ? names : [])),
    servers.filter(isNoteworthy).map(server => [server.name, describeServer(server), server.mark]),
  ])
}

/**
 * Returns the sort key of a group of services: the number of its first fault, or 1000 without one.
 * For the same fault, a service with a mark of its own comes first, because clients notice that.
 */
function rankOf(group: readonly ServiceRow[]): number {
  return 2 * Math.min(1_000, ...faultsOf(group)) + Number(group[0]?.mark === undefined)
}

/** Returns the numbers of the faults, from 1, that mark the first service of a group or its servers. */
function faultsOf([first]: readonly ServiceRow[]): number[] {
  return [first, ...(first?.servers ?? [])].flatMap(each => each?.mark?.fault ?? [])
}

/** Shortens one service. `alike` is the number of further services with the same problem, for which it stands. */
export function foldService(service: ServiceRow, alike: number, limits: ServiceFoldLimits): FoldedService {
  const moreAlike = alike === 0 ? undefined : `the same for ${count(alike, 'more service')}`
  if (!hasWebsites(service)) {
    const folded = foldServers(service.servers, limits.servers, service.noun)
    return { ...service, ...folded, websites: [], moreWebsites: [], moreAlike }
  }
  return { ...service, servers: [], moreServers: undefined, ...foldWebsites(service, limits), moreAlike }
}

/**
 * Keeps the most urgent servers in their order. If there are more than `max`, the count of the rest takes one of the lines.
 * A noteworthy server has a problem or an unusual state.
 */
function foldServers(
  servers: readonly ServerRow[],
  max: number,
  noun: string,
): Pick<FoldedService, 'servers' | 'moreServers'> {
  const byUrgency = servers.toSorted(orderBy(each => -urgencyOf(each)))
  // If only one server is left without a problem, it has all clients, so it gets the second place.
  const [healthy, secondHealthy] = servers.filter(server => !isNoteworthy(server))
  if (healthy && !secondHealthy) byUrgency.splice(1, 0, healthy)
  const kept = new Set(servers.length <= max ? servers : byUrgency.slice(0, max - 1))
  const rest = servers.filter(server => !kept.has(server))
  const withProblems = rest.filter(isNoteworthy).length
  const how =
    withProblems > 0
      ? `, ${withProblems} with problems`
      : rest.every(({ state }) => state === 'up')
        ? ', all up'
        : ''
  return {
    servers: servers.filter(server => kept.has(server)),
    moreServers: rest.length === 0 ? undefined : `${count(rest.length, `more ${noun}`)}${how}`,
  }
}

const healthsByUrgency: readonly Health[] = ['troubled', 'not checked', 'well']

/** Groups the websites that have the same pools, and keeps as many as fit. Broken ones come first. */
function foldWebsites(
  { websites, noun }: ServiceRow,
  limits: ServiceFoldLimits,
): Pick<FoldedService, 'websites' | 'moreWebsites'> {
  const identify = ({ names, pools, mark }: WebsiteRow): string =>
    JSON.stringify([names.length === 0, mark, pools.map(({ name, paths }) => [name, paths])])
  // Sorts by health, and then by the state of the mark. severity() is lowest for the worst state, and below 9.
  const rankWebsite = ({ health, mark }: WebsiteRow): number =>
    10 * healthsByUrgency.indexOf(health) + (mark === undefined ? 9 : severity(mark.state))
  // A website without names serves all other names. It gets no line if it only uses pools of named websites.
  const poolsOfNamed = new Set(
    websites.flatMap(({ names, pools }) => (names.length > 0 ? namesOf(pools) : [])),
  )
  const distinct = websites.filter(
    ({ names, pools }) =>
      names.length > 0 || !pools.every(({ name }) => poolsOfNamed.has(name)) || poolsOfNamed.size === 0,
  )
  const groups = groupAlike(distinct, identify).toSorted(
    ([one], [other]) => rankWebsite(one) - rankWebsite(other),
  )
  const { length: broken } = groups.filter(([{ health }]) => health === 'troubled')
  const shown = groups.slice(
    0,
    broken === 0 ? limits.websites : Math.min(limits.websites, broken + limits.besideProblem),
  )
  const foldPool = (pool: PoolRow) => {
    const hasProblem: boolean = !pool.isUnused && pool.servers.some(isNoteworthy)
    return {
      ...pool,
      summary: describePool(pool),
      ...foldServers(hasProblem ? pool.servers : [], limits.servers, noun),
    }
  }
  return {
    websites: shown.map(same => {
      const [{ names, pools, health, mark }] = same
      const [name] = names
      const first: string = name ?? (websites.length > 1 ? 'other names' : 'all names')
      const title: string =
        name !== undefined && same.length > 1 ? `${first} and ${same.length - 1} more` : first
      const byUrgency = pools.map(foldPool).toSorted(orderBy(({ servers }) => servers.length === 0))
      // A line for several websites, or for one without rates, shows the rates of its pools.
      const measured = same.length === 1 && same[0].traffic !== undefined ? same : pools
      return { title, health, mark, pools: byUrgency, traffic: sumRates(measured.map(each => each.traffic)) }
    }),
    moreWebsites: describeRest(groups.slice(shown.length).flat(), 'website', healthsByUrgency),
  }
}

/** Describes a pool of a website: `/api to api: 2 up`, `shop: 0 of 2 up`. */
export function describeRoute({ name, paths, summary }: FoldedWebsite['pools'][number]): string {
  return `${paths.length === 0 ? '' : `${joinWords(paths, 2)} to `}${name}: ${summary}`
}

/** 2 for the cause of a fault, 1 for another noteworthy server, and 0 for the rest. */
function urgencyOf(server: ServerRow): number {
  return Number(server.mark?.isCause === true) + Number(isNoteworthy(server))
}

/**
 * Returns the label of a fault mark: its state, and whether this element is the cause of the fault or an effect.
 * `faults` is the number of all faults. With several, the label has the number of its own.
 */
export function describeMark({ state, fault, isCause }: FaultMark, faults: number): string {
  if (faults === 1) return isCause ? `${state}, cause` : `${state}, effect`
  return isCause ? `${state}, fault ${fault}` : `${state}, effect of ${fault}`
}
