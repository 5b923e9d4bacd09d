/** Chooses the actions for failed or slow requests of real clients: which log to read, and whether to drain a server. */

import { formatLogCommand, type Server, slowMs, splitAddress } from '@lvs/checks/balancers'
import { type Action, fix, inspect, orElse, shortenKey, sumOf } from '@lvs/checks/core'
import type { TableRow } from '@lvs/checks/simulation'
import { joinWords } from '@lvs/plugin/text'
import type { MeasuredServer } from '#balancers/traffic/verdict.ts'
import { namesOf } from '#core/lists.ts'
import { canDrain } from '#simulation/ipvs/drain.ts'
import { poolsOf, type SimulatedPool } from '#simulation/ipvs/pool.ts'
import { findProgramOfTree } from '../../hosts.ts'
import type { ClusterParts } from '../../parts.ts'
import { lacksServers, listSuspects } from './sentences.ts'
import type { TrafficFinding } from './subject.ts'

/** The maximum factor by which a drain may raise the load of the other servers. Nothing shows whether they can take more. */
const maxLoad: number = 2.5

/** Returns the actions for one finding. It needs `all` findings, because a server may fail in several pools. */
export function adviseOnTraffic(
  finding: TrafficFinding,
  all: readonly TrafficFinding[],
  parts: ClusterParts,
): Action[] {
  const { tree, harm } = finding
  const actions: Action[] = adviseOnImpact(finding, all, parts)
  const { logServers } = tree.balancer
  if (logServers === undefined || harm.failure?.kind === 'proxy' || !lacksServers(finding)) return actions
  return [...actions.slice(0, 1), inspect(`To see which server it is, ${logServers}`)]
}

function adviseOnImpact(
  finding: TrafficFinding,
  all: readonly TrafficFinding[],
  parts: ClusterParts,
): Action[] {
  const { tree, harm, outliers, kind } = finding
  const { director, balancer } = tree
  const names: string = joinWords(namesOf(listSuspects(finding)), 3)
  const program = findProgramOfTree(tree, parts)
  const log: string | undefined = program && formatLogCommand(program)
  const ofProxy: Action = inspect(`On ${director}, read the log of ${balancer.name}`, log && `sudo ${log}`)
  const failure = kind === 'slow' ? undefined : harm.failure?.kind
  if (failure === 'proxy' && harm.failure?.isMisrouted && balancer.proxy)
    return [
      inspect(`On ${director}, check the names and the paths in the routes of ${balancer.name}`),
      orElse(fix('If you have removed these pages on purpose, answer 410 for them')),
    ]
  if (harm.failure?.code === 429)
    return [fix('Raise the limit. Behind a CDN or a proxy, count by the address of the real client')]
  if (finding.source === 'handshakes')
    return [
      inspect(`On ${names}, check the firewall, and the route back to the clients`),
      inspect(`On ${director}, list the clients that wait (SYN_RECV)`, 'sudo ipvsadm -Lnc'),
    ]
  if (names === '' || (failure === 'proxy' && balancer.proxy)) return [ofProxy]
  if (failure === 'suspended')
    return [ofProxy, fix('If only some requests fail there, add max_fails=0 to these servers, and reload')]
  const isLate: boolean = kind === 'slow' || failure === 'timeout' || failure === 'queue'
  const ofServer: Action = inspect(
    isLate
      ? `On ${names}, check the load, and what the application waits for`
      : `On ${names}, read the log of the application`,
  )
  if (outliers.length === 0)
    return failure === 'timeout' && harm.failure?.code !== 499 && balancer.timeoutSetting !== undefined
      ? [
          ofServer,
          orElse(fix(`If this time is normal, raise ${balancer.timeoutSetting} of ${balancer.name}`)),
        ]
      : [ofServer, ...(balancer.proxy && failure !== 'status' ? [ofProxy] : [])]
  // Another server that refuses its work also ends its connections at once.
  if (finding.source === 'lifetimes' && kind === 'slow')
    return [
      ofServer,
      orElse(inspect('If long connections are normal, find out why the others end theirs at once')),
    ]
  const drain: Action | undefined = adviseDrain(finding, all, names, parts)
  if (drain === undefined) return [ofServer]
  const again: string = '. Check again after the drain, because its other pools may fail too'
  return [drain, hasOtherPools(finding, all) ? inspect(ofServer.text + again) : ofServer]
}

/**
 * True if the outliers also serve a pool without a finding.
 * A pool with fewer requests needs longer to prove the same fault, so the drain omits it.
 */
function hasOtherPools({ tree, outliers }: TrafficFinding, all: readonly TrafficFinding[]): boolean {
  const hosts = new Set(outliers.map(({ server }) => splitAddress(server.address).host))
  return tree.pools.some(
    pool =>
      pool.servers.some(({ address }) => hosts.has(splitAddress(address).host)) &&
      !all.some(finding => finding.pool === pool),
  )
}

/** Returns the action that drains the outliers; undefined unless the other servers of the pool can take over. */
function adviseDrain(
  finding: TrafficFinding,
  all: readonly TrafficFinding[],
  subject: string,
  parts: ClusterParts,
): Action | undefined {
  const { tree, pool } = finding
  if (!canTakeOver(finding, parts)) return undefined
  const identify = ({ outliers }: TrafficFinding): string =>
    `${outliers.map(({ server }) => (server.host === tree.director ? server.name : (server.host ?? server.name)))}`
  const same = all.filter(
    trafficFinding =>
      trafficFinding.tree === tree &&
      identify(trafficFinding) === identify(finding) &&
      canTakeOver(trafficFinding, parts),
  )
  const directors = parts.trees.flatMap(directorTree =>
    directorTree.balancer === tree.balancer && directorTree.pools.some(({ name }) => name === pool?.name)
      ? directorTree.director
      : [],
  )
  const services: string[] = same.flatMap(finding => finding.services.map(shortenKey))
  const action: Action | undefined = tree.balancer.switchServers({
    to: 'drain',
    directors: joinWords(directors),
    subject: tree.balancer.proxy ? subject : `${subject} for ${joinWords(services)}`,
    servers: same.flatMap(({ pool: own, outliers }) =>
      own ? outliers.map(({ server }) => ({ pool: own, server })) : [],
    ),
    socket: tree.socket,
    reload: tree.reload,
  })
  const load: number = findLoad(finding)
  const more: string = load === 2 ? 'twice the load' : `${Math.round((load - 1) * 100)} % more load`
  const names: string[] = listStaying(finding).map(({ server }) => server.name)
  return action && { ...action, text: `${joinWords(names, 3)} will get ${more}. ${action.text}` }
}

function listStaying({ siblings }: TrafficFinding): MeasuredServer[] {
  return siblings.filter(({ seen }) => seen.requests > 0)
}

/** Returns the factor by which the load of the other servers grows if the outliers are drained. */
function findLoad(finding: TrafficFinding): number {
  const weigh = (some: readonly MeasuredServer[]): number => sumOf(some, ({ server }) => server.weight ?? 1)
  return 1 + weigh(finding.outliers) / weigh(listStaying(finding))
}

function canTakeOver(finding: TrafficFinding, parts: ClusterParts): boolean {
  const { tree, pool, outliers } = finding
  const load: number = findLoad(finding)
  if (pool === undefined || pool.needs !== 'any' || pool.queued || !(load <= maxLoad)) return false
  const hasRoom = ({ server: { connections = 0, limit }, seen: { ms = 0 } }: MeasuredServer): boolean =>
    ms < slowMs && (!limit || connections * load < limit)
  const leaving: Server[] = outliers.map(({ server }) => server)
  return (
    listStaying(finding).every(hasRoom) &&
    (tree.balancer.proxy !== undefined || pool.services.every(key => canDrainEverywhere(key, leaving, parts)))
  )
}

/** True if the servers can be drained on each director. The new weight also reaches the standby, whose file may differ. */
function canDrainEverywhere(key: string, leaving: readonly Server[], parts: ClusterParts): boolean {
  const addresses = new Set(leaving.map(({ address }) => splitAddress(address).host))
  const verdicts: boolean[] = parts.directors.flatMap(({ model, table, kernel }) => {
    const row: TableRow | undefined = table.or(undefined)?.get(key)
    const own = { model, table: row && [row], kernel: kernel.or(undefined) }
    const pool: SimulatedPool | undefined = poolsOf(own).get(key)
    if (pool === undefined) return []
    // An older agent does not send the thresholds.
    return !model.isAbridged && canDrain(pool, server => addresses.has(server.address), own.kernel?.settings)
  })
  return verdicts.length > 0 && verdicts.every(Boolean)
}
