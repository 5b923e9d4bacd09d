/**
 * Reports the hosts whose packets get lost, from their TCP retransmissions and pings.
 * An IPVS director only forwards packets, so a loss there shows on its real servers.
 */

import { findImpact, type Server, shareOf, splitAddress, type TrafficImpact } from '@lvs/checks/balancers'
import { type Action, elsewhere, groupAlike, inspect, sumOf } from '@lvs/checks/core'
import { formatCount, joinWords } from '@lvs/plugin/text'
import { describeWindow } from '#balancers/traffic/sentences.ts'
import { resentLimits } from '#balancers/traffic/thresholds.ts'
import { clusterRules } from '#rules/cluster.ts'
import type { HostView } from '#wire/answer.ts'
import { measureSince } from '#wire/occurrence-times.ts'
import type { Snapshot } from '#wire/snapshot.ts'
import type { Segments } from '#wire/traffic.ts'
import type { Facts } from '../../facts.ts'
import { listEarlierOccurrences } from '../../occurrences/outages.ts'
import type { ClusterParts } from '../../parts.ts'
import type { Problem } from '../../problem.ts'
import { findTrafficThresholds } from '../../traffic.ts'

interface PacketLoss {
  readonly host: string
  readonly harm: TrafficImpact
  /** `link`: its pings to each neighbour get lost too. `way`: the loss may be anywhere on the path. */
  readonly place: 'link' | 'way'
  /** Only the pings to this server get lost. */
  readonly server: string | undefined
  readonly pings: NonNullable<Segments['pings']>
}

/** The share of retransmitted segments that clients on the Internet cause anyway. */
const usualShare: number = 0.02
const heavyLoss = { begin: 0.1, end: 0.06 }
const min = { resent: 15, peers: 3 }
/** Seconds after a failover in which the old connections still retransmit. */
const settling: number = 15

export function judgePacketLoss(facts: Facts): Problem[] {
  const { snapshot, findDirector } = facts
  if (findTrafficThresholds(snapshot.trafficSettings) === undefined) return []
  const since: number = findCalmSeconds(snapshot)
  const slowLinks = new Set(facts.findings.flatMap(({ rule, host }) => (rule === 'slow-link' ? host : [])))
  const all: PacketLoss[] = snapshot.views.flatMap(view =>
    slowLinks.has(view.host) ? [] : (findLoss(view, since) ?? []),
  )
  const losses: PacketLoss[] = all.filter(({ server }) => server === undefined)
  const ofServers: Problem[] = groupAlike(all, ({ server }) => server)
    .flatMap(([loss]) => blameServer(loss, facts) ?? [])
    .filter(({ servers }) => !losses.some(({ host }) => servers?.has(host)))
  const servers = snapshot.views.filter(({ host, segments }) => segments && !findDirector(host))
  const shared: PacketLoss[] = losses.filter(({ host }) => !findDirector(host))
  const [director] = facts.directors.filter(({ isActive }) => isActive)
  const [first] = shared
  if (first === undefined || director === undefined || shared.length < Math.max(2, servers.length))
    return [...ofServers, ...losses.map(loss => reportLoss(loss, facts))]
  const ofDirectors = losses.flatMap(loss => (shared.includes(loss) ? [] : reportLoss(loss, facts)))
  const isKnown: boolean = slowLinks.has(director.name) || losses.some(({ host }) => host === director.name)
  const common: Problem = reportLoss({ ...first, host: director.name }, facts)
  return [...ofServers, ...ofDirectors, ...(isKnown ? [] : [blameCommonPath(common, shared)])]
}

/** Returns the seconds since the last failover or outage. */
function findCalmSeconds(snapshot: Snapshot): number {
  const { views, ended } = snapshot
  const failovers = views.flatMap(({ instances = [], clock, time = ended }) =>
    instances.flatMap(({ past, isJustTaken }) => {
      if (isJustTaken) return 0
      return past?.master?.kind === 'failover'
        ? (time + (clock?.ahead ?? 0) - past.master.since) / 1000 - settling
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
function findLoss({ host, segments }: HostView, since: number): PacketLoss | undefined {
  const { traffic, pings = [], others = { peers: 0, sent: 0, resent: 0 } } = segments ?? {}
  const lossy = pings.filter(({ lost }) => lost > 0)
  const limit: number = lossy.length > 0 ? resentLimits.withPings : resentLimits.withPeers
  const isWide: boolean = others.peers >= min.peers && others.resent >= others.sent * resentLimits.withPings
  if (traffic === undefined || (lossy.length === 0 && !isWide)) return undefined
  // A loss of pings is a present state, so no earlier event explains it.
  const impact = findImpact(traffic, {
    limit,
    share: usualShare,
    since: lossy.length > 0 ? undefined : since,
  })
  if (impact === undefined || impact.failed < min.resent) return undefined
  // After a heavy loss, old connections still resend for a while. So it ends at a higher share.
  const isHeavy: boolean = lossy.length === 0 && shareOf(impact) >= heavyLoss.begin
  if (isHeavy && !findImpact(traffic, { limit: heavyLoss.end, share: usualShare, since })) return undefined
  const server = lossy.length === 1 && pings.length > 1 ? lossy[0]?.server : undefined
  return {
    host,
    harm: impact,
    pings,
    server,
    place: lossy.length > 0 && lossy.length === pings.length ? 'link' : 'way',
  }
}

function describeShare({ harm }: PacketLoss): string {
  return `${Math.round(100 * shareOf(harm))} %`
}

function reportLoss(loss: PacketLoss, { findDirector }: ClusterParts): Problem {
  const { host, harm, place, pings } = loss
  const director = findDirector(host)
  const subject: string =
    place === 'link' ? `${host} loses packets` : `packets between ${host} and others get lost`
  const text: string = `${subject}: it has resent ${describeShare(loss)} of its TCP segments`
  const sum = (key: 'sent' | 'lost'): number => sumOf(pings, ping => ping[key])
  const ofPings: string =
    sum('lost') > 0
      ? `. ${sum('lost')} of ${sum('sent')} pings to its neighbours got lost too`
      : pings.length > 0
        ? ', but its neighbours answer each ping'
        : ''
  const actions: Action[] =
    place === 'link'
      ? [inspect('Check its cable and its switch port, and look for errors and drops', 'ip -s -s link')]
      : [
          inspect('See which peers get the resent segments (retrans)', 'ss -tin'),
          inspect('Check the switches, the routers and the uplink on the path to them'),
        ]
  return {
    rule: 'segments-resent',
    variant: place,
    state: clusterRules['segments-resent'].state,
    text,
    clients: director?.isActive === false ? 'nothing yet' : 'slow',
    values: {
      lasted: harm.lasted,
      symptom: text,
      numbers: `${host} has resent ${formatCount(harm.failed)} of ${formatCount(harm.requests)} segments ${describeWindow(harm.age + harm.seconds)}${ofPings}`,
    },
    actions,
    host,
    check: 'check_lvs_cluster',
    place: director === undefined ? 'real server' : 'director',
    about: {},
    servers: director === undefined ? new Set([host]) : undefined,
    explains: place === 'link' ? ['packets-lost', 'loss'] : undefined,
  }
}

function blameServer(loss: PacketLoss, parts: ClusterParts): Problem | undefined {
  const { host, server: address, pings } = loss
  const { sent = 0, lost = 0 } = pings.find(({ server }) => server === address) ?? {}
  if (address === undefined) return undefined
  const own: Server[] = parts.trees
    .flatMap(({ pools }) => pools.flatMap(({ servers }) => servers))
    .filter(server => splitAddress(server.address).host === address)
  const name: string = own[0]?.name ?? parts.index.nameOf(address)
  const text: string = `${name} loses packets: it has not answered ${lost} of ${sent} pings of ${host}`
  const usual: Problem = reportLoss(loss, parts)
  return {
    ...usual,
    variant: 'server',
    text,
    clients: own.some(({ inUse }) => inUse !== 'no') ? 'slow' : 'nothing yet',
    values: { ...usual.values, symptom: text, numbers: `The other neighbours of ${host} answer each ping` },
    actions: [
      elsewhere(
        inspect(
          `On ${name}, check its cable and its switch port, and look for errors and drops`,
          'ip -s -s link',
        ),
      ),
    ],
    host: name,
    place: 'real server',
    servers: new Set([name]),
    explains: ['packets-lost', 'loss'],
  }
}

function blameCommonPath(ofDirector: Problem, losses: readonly PacketLoss[]): Problem {
  const { host } = ofDirector
  const text: string = 'all real servers resend lost packets, so the network path that they share is suspect'
  const shares: string[] = losses.map(loss => `${describeShare(loss)} on ${loss.host}`)
  return {
    ...ofDirector,
    variant: 'common',
    text,
    values: {
      lasted: Math.max(...losses.map(({ harm }) => harm.lasted)),
      symptom: text,
      numbers: `The share of resent TCP segments is ${joinWords(shares, 3)}`,
    },
    actions: [
      inspect('Check the cable and the switch port of this director', 'ip -s -s link'),
      elsewhere(inspect(`If ${host} is fine, check the switch, the router and the uplink`)),
    ],
    explains: ['packets-lost', 'loss'],
  }
}
