/** Judges the open connections that a failover cuts outside the virtual servers of keepalived, such as those of HAProxy. */

import { keysOf } from '@lvs/host/data'
import { elsewhere, fix } from '@lvs/host/findings'
import { sumBy } from 'es-toolkit/math'
import type { Cluster } from '#model/cluster.ts'
import type { Service } from '#model/parts.ts'
import type { Concern } from '#model/problem.ts'
import { findSimulated, type Move } from '../moves.ts'
import { countBroken, type Prediction } from '../prediction.ts'
import { describeBroken, joinServices } from '../sentences.ts'
import { listPrograms } from './places.ts'

type CutConnections = Pick<Prediction, 'broken' | 'notes' | 'concerns'>

/** The VIPs that leave each director. */
type Leaving = readonly (readonly [host: string, vips: ReadonlySet<string>])[]

/**
 * Judges the connections that the simulation does not cover: those of programs, and of virtual servers outside keepalived.conf.
 * The result lacks `broken` if their number is unknown, as when a VIP leaves but no service is known.
 */
export function judgeCutConnections(
  moves: readonly Move[],
  cluster: Cluster,
  isPlanned: boolean,
): CutConnections {
  const left = moves.flatMap(({ before, after, vips }) =>
    before.flatMap(host => (after.includes(host) ? [] : vips.map(vip => ({ host, vip })))),
  )
  if (left.length > 0 && cluster.services.length === 0) return { concerns: [], notes: [] }
  const leaving: Leaving = [...Map.groupBy(left, ({ host }) => host)].map(([host, own]) => [
    host,
    new Set(own.map(({ vip }) => vip)),
  ])
  const cuts: CutConnections[] = [judgePrograms, judgeOtherTables].map(judge =>
    judge(leaving, cluster, isPlanned),
  )
  return {
    broken: countBroken(cuts),
    concerns: cuts.flatMap(({ concerns }) => concerns),
    notes: cuts.flatMap(({ notes }) => notes),
  }
}

/**
 * Judges the connections to a program on a director, such as HAProxy.
 * They end when their VIP leaves, because nothing copies them.
 */
function judgePrograms(leaving: Leaving, cluster: Cluster, isPlanned: boolean): CutConnections {
  const cut = leaving.flatMap(([host, vips]) => {
    const { sockets = [] } = cluster.findDirector(host) ?? {}
    return listPrograms(cluster, vips).map(service => {
      const seen = sockets.find(({ key }) => key === service.key)
      // If the agent has seen the director without the VIP, an earlier simulated event has moved it there. It has no connections.
      return { ...service, host, connections: seen?.isHeld === false ? 0 : seen?.connections }
    })
  })
  const uncounted = cut.filter(({ connections }) => connections === undefined)
  if (uncounted.length > 0)
    return { concerns: [], notes: [`all open connections to ${joinServices(uncounted)} break`] }
  const used = cut.filter(({ connections }) => connections !== 0)
  const broken = sumBy(used, ({ connections = 0 }) => connections)
  if (!isPlanned || broken === 0) return { broken, concerns: [], notes: [] }
  const because: string = `a program on ${used[0]?.host} serves ${joinServices(used)}, and no other director can continue its connections`
  const concern: Concern = { ...reportCut(used, describeBroken(broken), because), values: { broken } }
  return { broken, concerns: [concern], notes: [] }
}

/**
 * Judges the connections of virtual servers that keepalived does not provide. Only those have an `origin`.
 * keepalived.conf does not show whether they have a sync daemon. A service counts unless it is known to have no connection.
 */
function judgeOtherTables(
  leaving: Leaving,
  { services, situation }: Cluster,
  isPlanned: boolean,
): CutConnections {
  const others: Service[] = services.filter(({ origin, isUnused }) => origin !== undefined && !isUnused)
  const used = leaving.flatMap(([host, vips]) => {
    const loads = findSimulated(situation, host)?.kernel?.services
    const busy = new Set(loads?.flatMap(({ key, open }) => (open.some(each => each > 0) ? key : [])))
    const isIdle = (key: string): boolean => loads !== undefined && !busy.has(key)
    // A firewall mark may stand for any VIP.
    const mayLeave = ({ vip }: Service): boolean => vip === undefined || vips.has(vip)
    return others.flatMap(other => (mayLeave(other) && !isIdle(other.key) ? { ...other, host } : []))
  })
  if (used[0] === undefined) return { broken: 0, concerns: [], notes: [] }
  const text: string = `open connections to ${joinServices(used)} may break`
  if (!isPlanned) return { concerns: [], notes: [text] }
  const because: string = `keepalived does not fill the table of ${used[0].host}, so the checks do not know whether a sync daemon copies them`
  return { concerns: [reportCut(used, text, because)], notes: [] }
}

function reportCut(services: readonly Service[], text: string, because: string): Concern {
  return {
    rule: 'connections-would-break',
    state: 'WARNING',
    text,
    because,
    actions: [elsewhere(fix('Choose a quiet time'))],
    about: { services: keysOf(services) },
  }
}
