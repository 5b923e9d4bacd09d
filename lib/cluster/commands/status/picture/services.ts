/** Builds the rows of the cluster diagram for each service: its websites, their pools, and their servers. */

import { ipvs } from '@lvs/balancers/ipvs'
import {
  type Balancer,
  hasServer,
  type Pool,
  type Server,
  type serverStates,
  summarizeServer,
  type Website,
  type YesNoUnknown,
} from '@lvs/balancers/pools'
import { slowMs, sumPresent } from '@lvs/balancers/traffic'
import { uniqueBy } from '@lvs/host/data'
import { plural } from '@lvs/plugin/text'
import { sumBy } from 'es-toolkit/math'
import type { Cluster } from '#model/cluster.ts'
import { nameService } from '#model/names.ts'
import type { Service } from '#model/parts.ts'
import type { Problem } from '#model/problem.ts'
import type { Rates, RatesOfParts } from '#report/rates.ts'
import type { FaultMark, Marked, Marks } from './marks.ts'

/** A row that can show traffic rates. */
interface Measured {
  /** What real clients have got in about the last minute. */
  readonly traffic?: Rates | undefined
}

/** A service in the diagram. Only a service with one pool for all clients has `traffic`. */
export interface ServiceRow extends Marked, Measured {
  /** As formatService() writes it. */
  readonly key: string
  readonly name: string
  /** Its settings in short, such as `wlc DR`. */
  readonly settings: string
  readonly health: Health
  /** The servers of all its pools. */
  readonly servers: readonly ServerRow[]
  /** What its balancer calls a server. */
  readonly noun: string
  /** One for each website. A virtual server has one without a name. */
  readonly websites: readonly WebsiteRow[]
}

export type Health = 'well' | 'troubled' | 'not checked'

export interface WebsiteRow extends Marked, Measured {
  /** Empty if clients may request any name. */
  readonly names: readonly string[]
  readonly health: Health
  /** Empty if the proxy answers itself. */
  readonly pools: readonly PoolRow[]
}

export interface PoolRow extends Measured {
  /** Empty for IPVS. */
  readonly name: string
  /** Only the requests for these paths go there. */
  readonly paths: readonly string[]
  readonly needs: Pool['needs']
  readonly hasServer: YesNoUnknown
  /** True if the site file lists the pool as unused. */
  readonly isUnused?: true
  readonly servers: readonly ServerRow[]
}

export interface ServerRow extends Marked, Measured, Pick<Server, 'name' | 'inUse' | 'alive' | 'role'> {
  readonly weight: number | undefined
  /**
   * Its state in the IPVS table, or in a proxy. `unused`: its weight is 0. `stray`: the configuration lacks it.
   * `standby`: a sorry server or a backup that is not needed.
   */
  readonly state: (typeof serverStates)[number] | 'unused' | 'missing' | 'sorry server' | 'stray'
  /** A direct request to it has failed. */
  readonly fails?: true
  /** Set if its clients fail or wait, but not those of the other servers of its pool. */
  readonly outlier?: 'fails' | 'slow' | undefined
  /** Percent of the connections of its service; undefined without any. */
  readonly share: number | undefined
}

/**
 * Builds the row of a service. Its `branches` are its parts in the balancers, first that of the director with the clients.
 * `marks` has the fault marks by keys such as `service KEY`, `server NAME` or `server NAME KEY`.
 * A balancer with `proxy` is HAProxy or nginx, and any other is IPVS.
 */
export function drawService(
  service: Service,
  marks: Marks,
  rates: RatesOfParts,
  cluster: Cluster,
): ServiceRow {
  const { key, vip, branches, test } = service
  const { directors, isOneHost, unusedPools } = cluster
  const balancer: Balancer = branches[0]?.balancer ?? ipvs
  const outliers = cluster.problems.filter(
    problem => problem.rule === 'server-outlier' && problem.services?.has(service),
  )
  const measure = (server: Server): Pick<ServerRow, 'traffic' | 'outlier'> => ({
    traffic: rates.get(server),
    outlier: findOutlier(server, outliers),
  })
  const pools = new Map(
    service.pools.map((pool): [string, PoolRow] => {
      const { name, needs } = pool
      const servers: ServerRow[] = drawServers(
        pool.servers,
        key,
        balancer.proxy !== undefined,
        marks,
        measure,
      )
      const unused = unusedPools.includes(name) && ({ isUnused: true } as const)
      return [
        name,
        { name, paths: [], needs, hasServer: hasServer(pool), ...unused, servers, traffic: rates.get(pool) },
      ]
    }),
  )
  const serversOfAllPools: ServerRow[] = [...pools.values()].flatMap(({ servers }) => servers)
  // A backend of a proxy may be in several pools.
  const servers: ServerRow[] = balancer.proxy
    ? uniqueBy(serversOfAllPools, ({ name }) => name)
    : serversOfAllPools
  const websites: WebsiteRow[] = service.websites
    .filter(website => !isRejectingDefaultServer(website))
    .map(website => ({ ...drawWebsite(website, pools, key, marks), traffic: rates.get(website) }))
  const isMissingInTable: boolean = service.pools.some(({ isMissing }) => isMissing)
  const mark = marks.get(`service ${key}`)
  // `asked`: a test request went through the VIP.
  const isTested: boolean = test === 'asked' || directors.length === 0
  // A run for one host sends no test requests, so its IPVS table counts instead, unless the VIP has a fault.
  const isKnown = isTested || (isOneHost && branches.length > 0 && !marks.has(`vip ${vip}`))
  const hasProblem =
    mark !== undefined || isMissingInTable || websites.some(({ health }) => health === 'troubled')
  const settings: string = balancer.proxy ? balancer.name : (service.pools[0]?.settings ?? '')
  return {
    key,
    name: nameService(service),
    settings: isMissingInTable ? 'not in the table' : settings,
    health: hasProblem ? 'troubled' : isKnown ? 'well' : 'not checked',
    servers: isMissingInTable ? servers.filter(server => server.mark !== undefined) : servers,
    noun: balancer.noun,
    websites,
    mark,
    traffic: hasWebsites({ websites }) ? undefined : websites[0]?.traffic,
  }
}

/**
 * Returns whether a server is an outlier that fails or is slow.
 * Its own traffic must show that too, because a server may have the same name in a pool in which it works.
 */
function findOutlier({ name, traffic = [] }: Server, problems: readonly Problem[]): ServerRow['outlier'] {
  const has = (kind: string): boolean =>
    problems.some(problem => problem.variant === kind && problem.servers?.has(name))
  if (has('failed') && traffic.some(traffic => sumPresent(traffic).failed > 0)) return 'fails'
  const isSlow: boolean = traffic.some(({ buckets }) => buckets.some(({ ms = 0 }) => ms >= slowMs))
  return has('slow') && isSlow ? 'slow' : undefined
}

/** True for a default server that closes each connection. It does not count as a website. */
function isRejectingDefaultServer({ names, access }: Website): boolean {
  return names.length === 0 && access?.every(({ obstacle }) => obstacle === 'no answer') === true
}

/**
 * Builds the row of a website. Each of its `routes` leads a path, or all paths, to a pool, or to none if the proxy answers.
 * It is `well` if each used pool has a server, and no route leads to an unknown pool.
 */
function drawWebsite(
  { names, routes }: Website,
  poolsByName: ReadonlyMap<string | undefined, PoolRow>,
  key: string,
  marks: Marks,
): WebsiteRow {
  const pools = [...Map.groupBy(routes, ({ pool }) => pool)].flatMap(([name, same]): PoolRow | [] => {
    const pool: PoolRow | undefined = poolsByName.get(name)
    const paths: string[] = same.flatMap(({ path }) => path ?? [])
    // If one route to the pool has no path, the row lists none.
    return pool === undefined ? [] : { ...pool, paths: paths.length === same.length ? paths : [] }
  })
  const used: PoolRow[] = pools.filter(({ isUnused }) => !isUnused)
  const places: string[] = [
    ...used.map(({ name }) => `pool ${name}`),
    ...names.map(name => `website ${name}`),
  ]
  const [mark] = places.flatMap(place => marks.get(`${place} ${key}`) ?? [])
  const hasProblem: boolean = mark !== undefined || used.some(({ servers }) => servers.some(isNoteworthy))
  const isKnown: boolean =
    used.every(row => row.hasServer === 'yes') &&
    routes.every(({ pool }) => pool === undefined || poolsByName.has(pool))
  return { names, health: hasProblem ? 'troubled' : isKnown ? 'well' : 'not checked', pools, mark }
}

/** Builds the rows of the servers of one pool. For IPVS, the shares count all `entries`, also those of ended connections. */
function drawServers(
  servers: readonly Server[],
  key: string,
  isOfProxy: boolean,
  marks: Marks,
  measure: (server: Server) => Pick<ServerRow, 'traffic' | 'outlier'>,
): ServerRow[] {
  const countOf = ({ entries, connections }: Server): number | undefined =>
    isOfProxy ? connections : entries
  const total: number = sumBy(servers, server => countOf(server) ?? 0)
  return servers.map(server => {
    const { name, inUse, alive, role, weight, configuredWeight, defect } = server
    const state: ServerRow['state'] = isOfProxy ? stateOfBackend(server) : stateInTable(server)
    const count: number | undefined = countOf(server)
    // The mark of the whole host only applies to a real server of IPVS, and not to a sorry server that is not needed.
    const ofHost: FaultMark | undefined =
      isOfProxy || state === 'standby' ? undefined : marks.get(`server ${name}`)
    return {
      name,
      weight: weight ?? configuredWeight,
      state,
      inUse,
      alive,
      role,
      ...(defect?.kind === 'direct request' && { fails: true }),
      share: total === 0 || count === undefined ? undefined : Math.round((100 * count) / total),
      mark: marks.get(`server ${name} ${key}`) ?? ofHost,
      ...measure(server),
    }
  })
}

function stateOfBackend(server: Server): ServerRow['state'] {
  const state = summarizeServer(server)
  return state === 'up' && server.whyUnused === 'backup' ? 'standby' : state
}

/** Returns the state of a real server in the IPVS table. The table shows where clients go, but not whether they get a response. */
function stateInTable({ inUse, whyUnused, isBackup, isStray }: Server): ServerRow['state'] {
  if (inUse === 'unknown') return 'unknown'
  if (isStray) return 'stray'
  if (inUse === 'yes') return isBackup ? 'sorry server' : 'up'
  return whyUnused === 'missing' ? 'missing' : whyUnused === 'weight 0' ? 'unused' : 'standby'
}

/**
 * Returns the word for the state of a server. A server with a fault mark is `in use`: the table only shows that the director
 * uses it, and `up` would also claim that it works.
 * The order: an outlier, a failed direct request, the role of a working database server, and then the state.
 */
export function describeServer({ state, fails, outlier, mark, alive, role }: ServerRow): string {
  if (outlier !== undefined) return outlier
  if (fails && (state === 'up' || state === 'unknown')) return 'fails'
  if (
    (state === 'up' && role === 'leader') ||
    (state === 'standby' && (role === 'follower' || role === 'leader') && alive === 'yes')
  )
    return role
  return state === 'up' && mark !== undefined ? 'in use' : state
}

/** True if a service needs lines for its websites. One with a single pool for all clients does not. */
export function hasWebsites({ websites }: Pick<ServiceRow, 'websites'>): boolean {
  return websites.length > 1 || websites.some(({ names, pools }) => names.length > 0 || pools.length > 1)
}

/** Summarizes a pool: `2 of 3 up`, `2 up, but 1 fails`, `unused`. */
export function describePool({ servers, isUnused, hasServer }: PoolRow): string {
  if (isUnused) return 'unused'
  // A healthy backup counts as up.
  const { length: upCount } = servers.filter(
    ({ state, alive }) => state === 'up' || (state === 'standby' && alive === 'yes'),
  )
  if (hasServer === 'unknown') return 'not checked'
  const { fails = [], slow = [] } = Object.groupBy(servers, ({ outlier }) => outlier ?? 'well')
  const outliers: string[] = [
    fails.length === 0 ? [] : `${fails.length} ${plural(fails.length, 'fails', 'fail')}`,
    slow.length === 0 ? [] : `${slow.length} ${plural(slow.length, 'is', 'are')} slow`,
  ].flat()
  const up: string = upCount === servers.length ? `${upCount} up` : `${upCount} of ${servers.length} up`
  return outliers.length === 0 ? up : `${up}, but ${outliers.join(' and ')}`
}

/** True if a server has a problem or an unusual state, so that the diagram must not omit it. */
export function isNoteworthy({ state, fails, outlier, mark }: ServerRow): boolean {
  return mark !== undefined || outlier !== undefined || fails || !['up', 'standby', 'unknown'].includes(state)
}
