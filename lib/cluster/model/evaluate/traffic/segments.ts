/**
 * Reports the hosts whose packets get lost, from their TCP retransmissions and pings.
 * An IPVS director only forwards packets, so a loss there shows on its real servers.
 */

import { type Server, splitAddress } from '@lvs/balancers/pools'
import { findImpact, shareOf, type TrafficImpact } from '@lvs/balancers/traffic'
import { groupAlike, orderBy } from '@lvs/host/data'
import { type Action, elsewhere, inspect } from '@lvs/host/findings'
import { formatCount } from '@lvs/plugin/text'
import { sumBy } from 'es-toolkit/math'
import { clusterRules } from '#rules/cluster.ts'
import { describeWindow } from '#rules/traffic-sentences.ts'
import { resentLimits } from '#rules/traffic-thresholds.ts'
import type { HostView } from '#wire/answer.ts'
import { measureSince } from '#wire/occurrence-times.ts'
import type { Snapshot } from '#wire/snapshot.ts'
import type { Facts } from '../../facts.ts'
import { listEarlierOccurrences } from '../../occurrences/outages.ts'
import type { ClusterParts } from '../../parts.ts'
import type { Problem } from '../../problem.ts'
import { findTrafficThresholds } from '../../traffic.ts'

interface PacketLoss {
  readonly host: string
  readonly impact: TrafficImpact
  /**
   * `link`: its pings to each neighbour get lost too. `server`: of all pings of another host, only those to this one get lost.
   * `way`: the loss may be anywhere on the path. `common`: all real servers behind this director have a loss.
   */
  readonly place: 'link' | 'server' | 'way' | 'common'
  readonly text: string
  readonly numbers: string
  /** True if the host has no clients: a standby, or a server that is not in use. */
  readonly isIdle: boolean
}

/** The share of retransmitted segments that clients on the Internet cause anyway. */
const usualShare: number = 0.02
/** A loss of more than the share `begin` is over once the share is below `end`: old connections still resend for a while. */
const heavyLoss = { begin: 0.1, end: 0.06 }
/** The minimum number of retransmitted segments that counts, and of peers that confirm a loss if no ping gets lost. */
const min = { resent: 15, peers: 3 }
/** Seconds after a failover in which the old connections still retransmit. */
const settlingSeconds: number = 15

/**
 * Returns one problem for each host with a loss. It skips a host with `slow-link`, which explains a loss already.
 * If all real servers that send counters have a loss, and there are at least two, it returns one problem of the director instead.
 */
export function judgePacketLoss(facts: Facts): Problem[] {
  const { snapshot, findDirector } = facts
  if (findTrafficThresholds(snapshot.trafficSettings) === undefined) return []
  const calmSeconds: number = findCalmSeconds(snapshot)
  const slowLinks = new Set(facts.findings.flatMap(({ rule, host }) => (rule === 'slow-link' ? host : [])))
  const all: PacketLoss[] = snapshot.views.flatMap(view =>
    slowLinks.has(view.host) ? [] : (findLoss(view, calmSeconds, facts) ?? []),
  )
  // Several hosts may show the loss of one. Its own numbers come first.
  const losses: PacketLoss[] = groupAlike(
    all.toSorted(orderBy(({ place }) => place === 'server')),
    ({ host }) => host,
  ).map(([loss]) => loss)
  const ofServers: PacketLoss[] = losses.filter(
    ({ host, place }) => place !== 'server' && !findDirector(host),
  )
  const { length: serverCount } = snapshot.views.filter(
    ({ host, segments }) => segments && !findDirector(host),
  )
  const host: string | undefined = facts.directors.find(({ isActive }) => isActive)?.name
  const [first] = ofServers
  if (first === undefined || host === undefined || ofServers.length < Math.max(2, serverCount))
    return losses.map(loss => reportLoss(loss, facts))
  // All real servers have lost packets. That is one fault, on the path through the director.
  const text: string = 'all real servers resend lost packets, probably on the network path that they share'
  // A problem of the director itself already stands for that fault.
  const isKnown: boolean = slowLinks.has(host) || losses.some(loss => loss.host === host)
  return [
    ...losses.filter(loss => !ofServers.includes(loss)),
    ...(isKnown ? [] : [{ ...first, host, text, place: 'common' as const }]),
  ].map(loss => reportLoss(loss, facts))
}

/** Returns the seconds since the last failover has settled, or since the last outage. Infinity if there was neither. */
function findCalmSeconds(snapshot: Snapshot): number {
  const { views, ended } = snapshot
  const failovers = views.flatMap(({ instances = [], clock, time = ended }) =>
    instances.flatMap(({ past, isJustTaken }) => {
      if (isJustTaken) return 0
      return past?.master?.kind === 'failover'
        ? (time + (clock?.ahead ?? 0) - past.master.since) / 1000 - settlingSeconds
        : []
    }),
  )
  return Math.min(
    ...failovers,
    ...listEarlierOccurrences(snapshot, 'outage').map(({ last }) => measureSince(last, snapshot)),
  )
}

/**
 * Finds packet loss on one host.
 * Counters cannot tell one client with a bad line from a loss for all, so pings or several peers must confirm them.
 */
function findLoss(
  { host, segments }: HostView,
  calmSeconds: number,
  parts: ClusterParts,
): PacketLoss | undefined {
  // In `traffic`, a resent segment counts as failed. `others` sums the connections to all peers except the worst one.
  const { traffic, pings = [], others = { peers: 0, sent: 0, resent: 0 } } = segments ?? {}
  const lossy = pings.filter(({ lost }) => lost > 0)
  const limit: number = lossy.length > 0 ? resentLimits.withPings : resentLimits.withPeers
  const hasManyPeers: boolean =
    others.peers >= min.peers && others.resent >= others.sent * resentLimits.withPings
  if (traffic === undefined || (lossy.length === 0 && !hasManyPeers)) return undefined
  // `since` skips the retransmissions of a past failover or outage. Lost pings show a present loss, and need no such limit.
  const impact = findImpact(traffic, {
    limit,
    share: usualShare,
    since: lossy.length > 0 ? undefined : calmSeconds,
  })
  if (impact === undefined || impact.failed < min.resent) return undefined
  // Without lost pings, a heavy loss counts as over as soon as it has fallen below `heavyLoss.end`.
  const isHeavy: boolean = lossy.length === 0 && shareOf(impact) >= heavyLoss.begin
  if (isHeavy && !findImpact(traffic, { limit: heavyLoss.end, share: usualShare, since: calmSeconds }))
    return undefined
  // If the pings to only one of several neighbours get lost, the loss is on that neighbour.
  const address: string | undefined = lossy.length === 1 && pings.length > 1 ? lossy[0]?.server : undefined
  const sum = (key: 'sent' | 'lost'): number => sumBy(address ? lossy : pings, ping => ping[key])
  const ofPings: string = `${sum('lost')} of ${sum('sent')} pings`
  const numbers: string = `${host} has resent ${formatCount(impact.failed)} of ${formatCount(impact.requests)} segments ${describeWindow(impact.age + impact.seconds)}`
  if (address !== undefined) {
    const own: Server[] = parts.trees
      .flatMap(({ pools }) => pools.flatMap(({ servers }) => servers))
      .filter(server => splitAddress(server.address).host === address)
    const name: string = own[0]?.name ?? parts.index.nameOf(address)
    const text: string = `${name} loses packets: it has not answered ${ofPings} of ${host}`
    const isIdle: boolean = own.length > 0 && own.every(({ inUse }) => inUse === 'no')
    return { host: name, impact, place: 'server', text, numbers, isIdle }
  }
  const isLink: boolean = lossy.length > 0 && lossy.length === pings.length
  const subject: string = isLink ? `${host} loses packets` : `packets between ${host} and others get lost`
  return {
    host,
    impact,
    place: isLink ? 'link' : 'way',
    text: `${subject}: it has resent ${Math.round(100 * shareOf(impact))} % of its TCP segments`,
    numbers: pings.length > 0 ? `${numbers}. ${ofPings} to its neighbours got lost` : numbers,
    isIdle: parts.findDirector(host)?.isActive === false,
  }
}

function reportLoss(
  { host, impact, place, text, numbers, isIdle }: PacketLoss,
  { findDirector }: ClusterParts,
): Problem {
  const isServer: boolean = place === 'server' || !findDirector(host)
  const ofHost: Action =
    place === 'way'
      ? inspect(`On ${host}, see which peers get the resent segments (retrans)`, 'ss -tin')
      : inspect(
          `On ${host}, check the cable and the switch port, and look for errors and drops`,
          'ip -s -s link',
        )
  const ofPath: Action = inspect('Check the switches, the routers and the uplink on the path')
  return {
    rule: 'segments-resent',
    variant: place,
    state: clusterRules['segments-resent'].state,
    text,
    clients: isIdle ? 'nothing yet' : 'slow',
    values: { lasted: impact.lasted, symptom: text, numbers },
    actions: [ofHost, ofPath].map(elsewhere),
    host,
    check: 'check_lvs_cluster',
    place: isServer ? 'real server' : 'director',
    about: {},
    servers: isServer ? new Set([host]) : undefined,
    // Only a loss with a known place explains the lost pings of other checks.
    explains: place === 'way' ? undefined : clusterRules['segments-resent'].explains,
  }
}
