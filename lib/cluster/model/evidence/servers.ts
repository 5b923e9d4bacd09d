/** Turns what a balancer knows about its servers into entries. */

import {
  describeDefect,
  listChosen,
  type Pool,
  type Server,
  splitAddress,
  type Traffic,
} from '@lvs/checks/balancers'
import { chooseTraffic } from '#balancers/traffic/select.ts'
import type { OwnTree, Service } from '../parts.ts'
import { readTraffic, type TrafficContext } from './clients.ts'
import { type Coverage, type Entry, type KeyedEntry, toResult } from './evidence.ts'

export function listServerEntries(
  tree: OwnTree,
  context: TrafficContext,
  services: ReadonlyMap<string, Service>,
): KeyedEntry[] {
  const { director, time } = context
  const readServer = (server: Server, pool: Pool): Entry[] => {
    const [key = ''] = pool.services
    const covers: Coverage = { path: 'direct', director, layer: 'connection', pool: pool.name || key }
    const detail: string | undefined = server.defect ? describeDefect(server.defect) : server.whyUnused
    const entries: Entry[] = [
      { source: 'health check', time, covers, detail, ...toResult(passesCheck(server, tree), 'no result') },
    ]
    if (!tree.balancer.proxy)
      entries.push({ source: 'kernel', time, covers, ...toResult(isForwarded(server), 'not asked') })
    const service: Service | undefined = services.get(key)
    const { host: address = '', port = 0 } = splitAddress(server.address)
    const answers: boolean | undefined = service?.findDirect({ address, port })?.answers
    if (answers !== undefined) {
      const own: Coverage = {
        path: 'direct',
        layer: service?.onlyConnects ? 'connection' : 'answer',
        pool: covers.pool,
      }
      entries.push({ source: 'our request', time, covers: own, result: answers ? 'works' : 'fails' })
    }
    const traffic: Traffic | undefined = chooseTraffic(server.traffic)
    const ofClients: Entry | undefined = traffic && readTraffic(traffic, context)
    return ofClients
      ? [...entries, { ...ofClients, covers: { ...ofClients.covers, pool: covers.pool } }]
      : entries
  }
  return tree.pools.flatMap(pool =>
    pool.servers.flatMap(server => readServer(server, pool).map(entry => ({ key: server.name, entry }))),
  )
}

/** undefined for a server that is meant to have no clients. */
function isForwarded({ inUse, whyUnused }: Server): boolean | undefined {
  return whyUnused === 'missing' || whyUnused === 'weight 0' ? false : inUse === 'yes' || undefined
}

/** keepalived only shows its results in the IPVS table. If a proxy has no health checks, the agent has tried a connection. */
function passesCheck(server: Server, { balancer }: OwnTree): boolean | undefined {
  if (balancer.proxy) return server.alive === 'unknown' ? undefined : server.alive === 'yes'
  return server.isUnchecked || server.isStray || server.isBackup ? undefined : isForwarded(server)
}

/** Sums up the servers of each pool, for its services. */
export function listPoolEntries(tree: OwnTree, { director, time }: TrafficContext): KeyedEntry[] {
  return tree.pools.flatMap(pool => {
    const covers: Coverage = { path: 'direct', director, layer: 'connection', pool: pool.name || undefined }
    const results = pool.servers.map(each => passesCheck(each, tree))
    const isKnown: boolean = results.length > 0 && !results.includes(undefined)
    const passes: boolean | undefined = results.includes(true) || (isKnown ? false : undefined)
    const entries: Entry[] = [{ source: 'health check', time, covers, ...toResult(passes, 'no result') }]
    if (!tree.balancer.proxy)
      entries.push({
        source: 'kernel',
        time,
        covers,
        result: listChosen(pool).length > 0 ? 'works' : 'fails',
      })
    return pool.services.flatMap(key => entries.map(entry => ({ key, entry })))
  })
}
