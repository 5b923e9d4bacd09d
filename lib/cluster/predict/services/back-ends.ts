/** A back end of a proxy dies, or a failover brings its clients to a director that lacks it. */

import { isUsable, listServing, type Pool, type Server } from '../../../balancers/tree.ts'
import { type Action, elsewhere, fix } from '../../../core/action.ts'
import { parseEndpoint } from '../../../core/endpoint.ts'
import { groupAlike } from '../../../core/group-alike.ts'
import { shortenKey } from '../../../core/service.ts'
import { joinWords, withVerb } from '../../../core/text.ts'
import type { Cluster } from '../../model/cluster.ts'
import type { Problem } from '../../model/problem.ts'
import type { NamedHost } from '../../wire/layout.ts'
import { hasMoved, type Move } from '../moves.ts'
import { makePrediction, type Prediction } from '../prediction.ts'
import { harms } from './outcomes.ts'

export interface Place {
  readonly host: string
  readonly program: { readonly name: string; readonly socket?: string | undefined }
  readonly pool: Pool
  readonly server: Server
  readonly isActive: boolean
}

export function listBackEnds({ trees }: Cluster): NamedHost[] {
  const servers = trees.flatMap(({ balancer, pools }) =>
    balancer.proxy ? pools.flatMap(each => each.servers) : [],
  )
  return [...Map.groupBy(servers, ({ name }) => name)].map(([name, same]) => ({
    name,
    addresses: [
      ...new Set(same.flatMap(({ address }) => [address, parseEndpoint(address)?.host ?? address])),
    ],
  }))
}

export function listPlaces(cluster: Cluster, name: string): readonly Place[] {
  return cluster.trees.flatMap(({ director: host, balancer, socket, pools }) =>
    (balancer.proxy ? pools : []).flatMap(pool => {
      const isActive = pool.services.some(key => {
        const [service] = cluster.index.findServices(key)
        return service ? service.branches[0]?.director === host : cluster.findDirector(host)?.isActive
      })
      const program = { name: balancer.name, socket }
      return pool.servers.flatMap(server =>
        server.name === name ? { host, program, pool, server, isActive } : [],
      )
    }),
  )
}

export const isServing = ({ pool, server }: Place): boolean => listServing(pool).includes(server)
const listLeft = ({ pool, server }: Place): Server[] =>
  listServing({ ...pool, servers: pool.servers.filter(each => each !== server) })
export const listKeys = (places: readonly Place[]): string[] => [
  ...new Set(places.flatMap(({ pool }) => pool.services)),
]
export const nameServices = (places: readonly Place[]): string =>
  joinWords(listKeys(places).map(shortenKey), 3)
export const listHosts = (places: readonly Place[]): string =>
  joinWords([...new Set(places.map(({ host }) => host))], 3)

export function predictBackEndFailure(cluster: Cluster, name: string): Prediction {
  const used: Place[] = listPlaces(cluster, name).filter(each => each.isActive && isServing(each))
  const left: string[] = [...new Set(used.flatMap(listLeft).map(each => each.name))]
  const outcome: string =
    used.length === 0
      ? `${name} gets no new clients anyway`
      : left.length === 0
        ? 'no back end remains'
        : `${used[0]?.program.name} sends its clients to ${joinWords(left, 3)}`
  const concerns = groupAlike(used, findLoss).flatMap(same => judgeLoss(same, name, cluster))
  return makePrediction({ kind: 'fail', host: name }, { outcome, concerns })
}

function findLoss(place: Place): 'only' | 'last' | 'role' | 'unproven' | 'unnoticed' | undefined {
  const [{ pool, server }, left] = [place, listLeft(place)]
  if (left.length === 0 && !pool.isPartial) {
    if (pool.servers.some(({ whyUnused }) => whyUnused === 'other role')) return 'role'
    return pool.servers.length === 1 ? 'only' : 'last'
  }
  if (server.isUnchecked) return 'unnoticed'
  return left.some(isUsable) ? undefined : 'unproven'
}

function judgeLoss(same: readonly Place[], name: string, { isVouched, index }: Cluster): Problem | [] {
  const [first] = same
  const loss = first && findLoss(first)
  if (first === undefined || loss === undefined) return []
  const [services, about] = [nameServices(same), { services: listKeys(same), backEnds: [name] }]
  const edit = (text: string): Action[] => [elsewhere(fix(text))]
  if (loss === 'unnoticed')
    return {
      ...{
        rule: 'failure-would-go-unnoticed',
        state: 'CRITICAL',
        about,
        values: { cause: 'no health check' },
      },
      text: `${first.host} keeps sending clients of ${services} to ${name}, where they get no answer`,
      because: `${name} has no health check there`,
      actions: edit('Add the word check to its server line on all directors'),
    }
  if (loss === 'role' || loss === 'unproven') {
    if (about.services.every(key => isVouched(index.findServices(key)[0]))) return []
    const list: string = about.services
      .slice(0, 4)
      .map(key => `"${shortenKey(key)}"`)
      .join(', ')
    return {
      ...{
        rule: 'cannot-predict',
        state: 'UNKNOWN',
        about,
        values: { reason: `back end ${loss}` },
        isByDesign: true,
      },
      text: `it is unknown whether another back end serves ${services}`,
      because:
        loss === 'role'
          ? 'the database must first give its role to another one'
          : 'no check shows that another one answers',
      actions: edit(`Test that once. If it works, write into the site file: failover-tested: [${list}]`),
    }
  }
  const isOnly: boolean = loss === 'only'
  return {
    ...{ rule: harms['no server'].rule, state: 'CRITICAL', about, values: { outcome: 'no server' } },
    text: harms['no server'].tell(services),
    because: `${name} is the ${isOnly ? 'only' : 'last working'} back end of ${first.pool.name}`,
    actions: edit(isOnly ? 'Add a second back end on all directors' : 'Bring another back end back first'),
    isByDesign: isOnly || undefined,
  }
}

/** The back ends that get clients now, but none from the director that takes over. judgeHandicaps() reports an empty pool. */
export function judgeLostBackEnds(moves: readonly Move[], cluster: Cluster): Problem[] {
  const moved = new Map(
    moves.flatMap(each => (hasMoved(each) && !each.doubt ? each.vips.map(vip => [vip, each] as const) : [])),
  )
  const listNames = (host: string | undefined, key: string): Set<string> =>
    new Set(
      (cluster.index.findServices(key)[0]?.branches ?? [])
        .flatMap(({ director, balancer, pools }) => (director === host && balancer.proxy ? pools : []))
        .flatMap(pool => listServing(pool).map(({ name }) => name)),
    )
  const losses = cluster.services.flatMap(({ key, vip = '' }) => {
    const { before: [from] = [], after: [host] = [] } = moved.get(vip) ?? {}
    const [before, after] = [listNames(from, key), listNames(host, key)]
    const lost: string[] = after.size > 0 && after.size < before.size ? [...before.difference(after)] : []
    return lost.length === 0 ? [] : { key, from, host, lost }
  })
  return groupAlike(losses, ({ host, lost }) => `${host} ${lost}`).map(same => {
    const [{ from, host, lost }] = same
    const services: string[] = same.map(({ key }) => key)
    return {
      ...{ rule: 'fewer-servers-would-remain', state: 'WARNING', about: { host, services, backEnds: lost } },
      text: `fewer back ends remain for ${joinWords(services.map(shortenKey), 3)}`,
      because: `${withVerb(lost, 'gets', 'get', 3)} clients from ${from}, but none from ${host}`,
      actions: [elsewhere(fix(`Compare the back ends of ${host} with those of ${from}`))],
    }
  })
}
