/** Chooses the actions for failed or slow requests of real clients: which log to read, and whether to drain a server. */

import { formatLogCommand, type Server, splitAddress } from '@lvs/balancers/pools'
import { type MeasuredServer, slowMs } from '@lvs/balancers/traffic'
import { shortenKey } from '@lvs/host/addresses'
import { namesOf } from '@lvs/host/data'
import { type Action, elsewhere, fix, inspect, orElse } from '@lvs/host/findings'
import { canDrain, poolsOf, type SimulatedPool, type TableRow } from '@lvs/host/simulation'
import { joinWords } from '@lvs/plugin/text'
import { sumBy } from 'es-toolkit/math'
import { writeCommandLine } from '#load/options/command-line.ts'
import type { Snapshot } from '#wire/snapshot.ts'
import { findProgramOfTree } from '../../hosts.ts'
import type { ClusterParts } from '../../parts.ts'
import { isUncompared, lacksServers, listCandidates, listCulprits, mayBeOfProxy } from './culprits.ts'
import type { TrafficFinding } from './subject.ts'

/** The maximum factor by which a drain may raise the load of the other servers. Nothing shows whether they can take more. */
const maxLoad: number = 2.5

/**
 * Returns the actions for one finding. It needs `all` findings, because a server may fail in several pools.
 * Outliers are the servers that do worse than the others of their pool (their siblings). `balancer.proxy` is absent for IPVS.
 * The first case that applies decides: faults of the proxy or the network, failures without an outlier, outliers that are not
 * proven, and last the drain of a proven outlier. Culprits are the outliers, or else the servers whose traffic shows the impact.
 */
export function adviseOnTraffic(
  finding: TrafficFinding,
  all: readonly TrafficFinding[],
  parts: ClusterParts,
): Action[] {
  const { tree, impact, outliers, source } = finding
  const { director, balancer } = tree
  const { kind: failure, code, isMisrouted } = impact.failure ?? {}
  const culprits: Server[] = listCulprits(finding)
  const names: string =
    joinWords(namesOf(culprits.length > 0 ? culprits : listCandidates(finding)), 3) ||
    `the servers behind ${balancer.name}`
  const program = findProgramOfTree(tree, parts)
  const log: string | undefined = program && formatLogCommand(program)
  const checkProxy: Action = inspect(`On ${director}, read the log of ${balancer.name}`, log && `sudo ${log}`)
  // The proxy has not sent the requests to the pool or website that has their page.
  if (isMisrouted && balancer.proxy)
    return [
      inspect(`On ${director}, check the names and the paths in the routes of ${balancer.name}`),
      orElse(fix('If you have removed these pages on purpose, answer 410 for them')),
    ]
  // This source shows TCP handshakes that IPVS has forwarded, but that never complete.
  if (source === 'handshakes')
    return [
      inspect(`On ${names}, check the firewall, and the route back to the clients`),
      inspect(`On ${director}, list the clients that wait (SYN_RECV)`, 'sudo ipvsadm -Lnc'),
    ]
  // The proxy has answered with an error itself. With IPVS, that proxy runs on a real server, which the cases below name.
  if (failure === 'proxy' && balancer.proxy) return [checkProxy]
  const isLate: boolean = finding.kind === 'slow' || failure === 'timeout' || failure === 'queue'
  const checkServer: Action = inspect(
    `On ${names}, ${isLate ? 'check the load, and what the application waits for' : 'read the log of the application'}`,
  )
  // The proxy has stopped using all servers after their errors, or nothing shows whether it or a server has chosen a 4xx.
  if (failure === 'suspended' || (mayBeOfProxy(finding) && Number(code) < 500))
    return [checkProxy, checkServer]
  // `logServers` is the change that makes the log name the server of each request.
  if (balancer.logServers && culprits.length === 0 && lacksServers(finding))
    return [checkServer, inspect(`To see which server it is, ${balancer.logServers}`)]
  // 499 is the status of nginx for a client that has given up. A longer timeout of the proxy would not help that client.
  if (outliers.length === 0)
    return failure === 'timeout' && code !== 499 && balancer.timeoutSetting
      ? [
          checkServer,
          orElse(fix(`If this time is normal, raise ${balancer.timeoutSetting} of ${balancer.name}`)),
        ]
      : [checkServer, ...(balancer.proxy && failure !== 'status' ? [checkProxy] : [])]
  // No sibling has served the failing pages, so they may be broken on every server.
  if (isUncompared(finding))
    return [checkServer, inspect('Request one of these pages from another server of the pool')]
  // `lifetimes` only compares how long connections last. The other servers may seem fast because they refuse their work.
  if (source === 'lifetimes' && finding.kind === 'slow')
    return [
      checkServer,
      orElse(inspect('If long connections are normal, find out why the others end theirs at once')),
    ]
  const drain: Action | undefined = adviseDrain(finding, all, names, parts)
  if (drain === undefined) return [checkServer]
  // The drain only covers pools with a finding. One with fewer requests needs longer to prove the same fault.
  const hasOtherPools: boolean = tree.pools.some(pool => !all.some(other => other.pool === pool))
  const again: string = '. Check again after the drain, because other pools may fail too'
  return [drain, hasOtherPools ? inspect(checkServer.text + again) : checkServer]
}

/** Returns the action with which a person ends an alarm that no traffic can end. */
export function adviseConfirmation(condition: string, { naming = [] }: Pick<Snapshot, 'naming'>): Action {
  const command: string = `${writeCommandLine('status', naming)} --confirm-repair`
  return elsewhere(fix(`If ${condition}, run on the monitoring host`, command))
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
  // One action drains the same hosts from all pools of this tree. A server on the director itself is identified by its name.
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
  const weigh = (some: readonly MeasuredServer[]): number => sumBy(some, ({ server }) => server.weight ?? 1)
  return 1 + weigh(finding.outliers) / weigh(listStaying(finding))
}

/**
 * True if the other servers can take the load of the outliers. Never for a pool that needs a database role, or has a queue.
 * Each of them must be fast, and stay below its connection `limit`. The negated comparison also rejects a load of NaN.
 */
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
    // A description that was too long lacks the thresholds.
    return !model.isAbridged && canDrain(pool, server => addresses.has(server.address), own.kernel?.settings)
  })
  return verdicts.length > 0 && verdicts.every(Boolean)
}
