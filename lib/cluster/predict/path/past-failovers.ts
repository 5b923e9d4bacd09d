/** Uses failovers that have really happened as evidence for the hops that only a failover can test. */

import { groupAlike } from '@lvs/host/data'
import { type Event, keyOfTracker } from '@lvs/host/simulation'
import { joinWords } from '@lvs/plugin/text'
import type { Cluster } from '#model/cluster.ts'
import type { PastFailover, PossibleFailover } from '#model/evidence/evidence.ts'
import { nameService } from '#model/names.ts'
import type { Service } from '#model/parts.ts'
import { formatDay } from '#model/time.ts'
import type { ReasonId } from '#rules/concerns.ts'
import type { Move } from '../moves.ts'
import { type Hop, type HopContext, yes } from './hop.ts'

/**
 * The doubts that a past failover does not settle.
 * They are about servers that may have died since, or about servers and clients that a test request does not cover.
 */
const uncovered: readonly ReasonId[] = ['pools unseen', 'servers unseen', 'network differs']
/** The doubts about a program that serves the VIP on the director itself. */
const ofProgram: readonly ReasonId[] = ['untested', 'own address']

/**
 * Maps each VIP that one event moves to its handover. Empty for several events or a new file: no past failover stands for those.
 * `recovers` is not counted as an event. A VIP must go from the director of the event alone to exactly one other, without doubt.
 */
export function indexHandovers(
  events: readonly Event[] = [],
  moves: readonly Move[] = [],
): Map<string | undefined, PossibleFailover> {
  const [only, other] = events.filter(({ kind }) => kind !== 'recovers')
  const event: string | undefined = only && nameEvent(only)
  if (only === undefined || other !== undefined || event === undefined) return new Map()
  const from: string = only.director
  const moved: Move[] = moves.filter(
    ({ before, after, doubt }) => `${before}` === from && after.length === 1 && after[0] !== from && !doubt,
  )
  return new Map(
    [...Map.groupBy(moved, ({ after }) => `${after}`)].flatMap(([to, own]) => {
      const handover: PossibleFailover = { from, to, event, vips: new Set(own.flatMap(({ vips }) => vips)) }
      return [...handover.vips].map(vip => [vip, handover] as const)
    }),
  )
}

function nameEvent(event: Event): string | undefined {
  if (event.kind === 'fails') return keyOfTracker(event.tracker)
  return event.kind === 'dies' ? 'death' : event.kind === 'stops' ? 'stop' : undefined
}

/**
 * Turns an untestable hop into a yes if a past failover has proven it.
 * Otherwise returns the hop, with the `flaw` of such a failover: the reason why it does not count, such as its age.
 */
export function applyPastFailover(
  hop: Hop,
  { cluster, service, vip = '' }: HopContext,
  handover: PossibleFailover | undefined,
): Hop {
  const { is, reason } = hop
  if (!reason?.isUntestable || uncovered.includes(reason.id) || !handover) return hop
  // A service without branches has no known balancer. The settings of its program are unknown, and may have changed since.
  if (ofProgram.includes(reason.id) && service?.branches.length === 0) return hop
  // A VIP without a service may be a NAT gateway. The services whose responses pass it then prove it.
  const services: Service[] = service
    ? [service]
    : [...cluster.gateways].flatMap(([each, vips]) => (vips.includes(vip) ? each : []))
  const found: PastFailover[] = services.flatMap(
    service => cluster.evidence.ofFailover(service, handover) ?? [],
  )
  if (found.some(({ flaw }) => flaw === undefined)) return yes
  const [first] = found
  const because: string = first
    ? `${reason.because}. The failover of ${formatDay(first.time)} does not count: ${first.flaw}`
    : reason.because
  // A recorded failover only counts for a service that gets test requests (`asked`).
  const test: string | undefined = services.some(service => service.test === 'asked')
    ? 'Test this failover once, while the checks run. If it works but does not count'
    : undefined
  return { is, reason: { test, ...reason, because } }
}

/** A past failover that supports a prediction. */
export interface ProvenFailover {
  /** `lvs2 served all 3 services on 14 March, and its settings have not changed since` */
  readonly text: string
  readonly host: string
}

/** Lists the past failovers that are the same as the predicted one, and still count. */
export function listProvenFailovers(
  events: readonly Event[],
  moves: readonly Move[],
  cluster: Cluster,
): ProvenFailover[] {
  const handovers = indexHandovers(events, moves)
  if (handovers.size === 0) return []
  const served = cluster.services.flatMap(service => {
    const handover: PossibleFailover | undefined = handovers.get(service.vip)
    const found: PastFailover | undefined = handover && cluster.evidence.ofFailover(service, handover)
    return handover && found && !found.flaw ? { service, host: handover.to, day: formatDay(found.time) } : []
  })
  return groupAlike(served, ({ host, day }) => `${host} ${day}`).map(same => {
    const [{ host, day }] = same
    const names: string[] = same.map(({ service }) => nameService(service))
    const isAll: boolean = names.length > 2 && names.length === cluster.services.length
    const subject: string = isAll ? `all ${names.length} services` : joinWords(names, 3)
    return { host, text: `${host} served ${subject} on ${day}, and its settings have not changed since` }
  })
}
