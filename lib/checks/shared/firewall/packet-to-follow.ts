/** Traces packets through the firewall rules, and groups them by the rule that stops them. */

import { limits } from '@lvs/host/data'
import {
  countReachable,
  exceedsLimit,
  follow,
  followUnlisted,
  type Hook,
  meetsNat,
  type Packet,
  type PacketStop,
  type Ruleset,
} from '@lvs/host/firewall'

/** A packet to trace, and the netfilter hooks that it must pass. */
export interface PacketToTrace {
  readonly hooks: readonly Hook[]
  readonly packet: Packet
  /** Clients that have recently sent or received such packets. */
  readonly clients?: readonly string[]
  /** True if these clients have used the address, but perhaps another port. */
  readonly mayHaveOthers?: boolean
  /** True if there are more clients than these. */
  readonly isSample?: boolean
}

/** A rule or policy that stops packets, and all packets that it stops. */
export interface BlockedPackets<J extends PacketToTrace> {
  readonly stop: PacketStop
  readonly journeys: readonly [J, ...J[]]
}

/**
 * Traces all packets, and returns the rules that stop them.
 * Of packets with the same `subjectOf`, only the first stopped one is kept.
 */
export function findBlockedPackets<J extends PacketToTrace>(
  ruleset: Ruleset,
  journeys: readonly J[],
  subjectOf: (journey: J) => string,
): BlockedPackets<J>[] {
  const found = new Map<string, { readonly stop: PacketStop; readonly journeys: [J, ...J[]] }>()
  const blocked = new Set<string>()
  for (const journey of journeys) {
    const stop =
      follow(ruleset, journey.hooks, journey.packet) ??
      followClients(ruleset, journey) ??
      followDiverted(ruleset, journey)
    if (stop === undefined) continue
    const subject = subjectOf(journey)
    if (blocked.has(subject)) continue
    blocked.add(subject)
    // `isMissing`: no rule allows the packet. Packets with a known source, such as health checks, need another rule than clients.
    const missing = stop.isMissing && journey.packet.source !== undefined
    const key = JSON.stringify([stop.how, stop.chain.table, stop.chain.name, stop.rule?.text, missing])
    const same = found.get(key)
    if (same === undefined) found.set(key, { stop, journeys: [journey] })
    else same.journeys.push(journey)
  }
  return [...found.values()]
}

/** True if a packet meets more rules than the check evaluates. */
export function isTooLong(ruleset: Ruleset, journeys: readonly PacketToTrace[]): boolean {
  return (
    countReachable(ruleset) > limits.metRules &&
    journeys.some(({ hooks, packet }) => exceedsLimit(ruleset, hooks, packet))
  )
}

/**
 * Returns the rule that stops the packet for all recent clients. A ban of some clients is intended.
 * A ban of all who have used the service is not: they may be behind one proxy.
 */
function followClients(ruleset: Ruleset, journey: PacketToTrace): PacketStop | undefined {
  const { hooks, packet, clients = [], mayHaveOthers, isSample } = journey
  let stop: PacketStop | undefined
  const field = clientFieldOf(packet)
  for (const client of clients) {
    stop = follow(ruleset, hooks, { ...packet, [field]: client })
    const isBan = stop?.rule?.conditions.some(({ on, not }) => on === 'source' && not !== true)
    // A ban proves nothing if there are more clients than these. Any other stop proves nothing if these clients may have
    // used another port: this one may be open only to clients that have not connected recently.
    if (stop === undefined || stop.how === 'masked' || (isBan ? isSample : mayHaveOthers)) return undefined
  }
  return stop && { ...stop, clients }
}

/** Returns the rule that redirects all clients except those of some addresses, unless only those have come recently. */
function followDiverted(
  ruleset: Ruleset,
  { hooks, packet, clients = [] }: PacketToTrace,
): PacketStop | undefined {
  const stop = meetsNat(packet) ? followUnlisted(ruleset, hooks, packet) : undefined
  if (stop?.how !== 'redirected') return undefined
  const isMet = (source: string): boolean => follow(ruleset, hooks, { ...packet, source }) !== undefined
  return clients.length === 0 || clients.some(isMet) ? stop : undefined
}

/**
 * Returns the field of a packet that holds the client's address.
 * A response has a known source, so its client is the destination.
 */
function clientFieldOf({ source }: Packet): 'source' | 'address' {
  return source === undefined ? 'source' : 'address'
}

/** The packets for which the rules must be kept. */
export function listPackets(journeys: readonly PacketToTrace[]): Packet[] {
  const known = new Map(
    journeys.flatMap(({ packet, clients = [] }) => clients.map(client => [client, packet] as const)),
  )
  return [
    ...journeys.map(({ packet }) => packet),
    ...[...known].map(([source, packet]) => ({ ...packet, source })),
  ]
}
