/** Evaluates the conditions of a firewall rule for a sample packet, with the result yes, no or maybe. */

import { sumBy } from 'es-toolkit/math'
import { type AddressRange, contains, isWhole, readAddressRange } from './address-range.ts'
import type { Packet } from './packet.ts'
import type { Condition, Hook, TextField, ValueRange } from './ruleset.ts'

/** Whether a condition matches a packet. A field that is unknown may have any value. */
export type Match = 'yes' | 'no' | 'maybe'

/** A function that decides a condition which the packet leaves open, without regard to its `not`. */
export type Assume = (condition: Condition, packet: TracedPacket) => Match

/** A packet with `address`, `source` and `outside` also as numbers (`to`, `from`, `except`), because each rule needs them. */
export interface TracedPacket extends Packet {
  readonly to: AddressRange | undefined
  readonly from: AddressRange | undefined
  readonly except: readonly AddressRange[]
}

/** The incoming interface of a packet from this host, and the outgoing one of a packet for it. */
const noInterface = ['']

/**
 * Prepares a packet for matching.
 * All results have the same fields in the same order: with `...packet`, V8 would need several times longer for each rule.
 */
export function toTracedPacket(packet: Packet, hooks: readonly Hook[] = []): TracedPacket {
  const { family, protocol, source, outside, address, place, sourcePort, port, out, states, flags, type } =
    packet
  const { mark, rate, bytes, connections, isUnlucky, isUnpacked, isRedirected, length, skipsNat, notTo } =
    packet
  return {
    family,
    protocol,
    source,
    outside,
    address,
    notTo,
    place,
    sourcePort,
    port,
    in: hooks[0] === 'output' ? noInterface : packet.in,
    out: hooks.at(-1) === 'input' ? noInterface : out,
    states,
    flags,
    type,
    mark,
    rate,
    bytes,
    connections,
    isUnlucky,
    isUnlisted: packet.isUnlisted,
    isUnpacked,
    isRedirected,
    length,
    skipsNat,
    mayBeMasked: packet.mayBeMasked,
    to: address === undefined ? undefined : readAddressRange(address),
    from: source === undefined ? undefined : readAddressRange(source),
    except: outside?.map(readAddressRange) ?? [],
  } satisfies Record<keyof TracedPacket, unknown>
}

/** Tests whether a packet meets all conditions of a rule. The result may be uncertain. */
export function matchAll(conditions: readonly Condition[], packet: TracedPacket, assume?: Assume): Match {
  let result: Match = 'yes'
  for (const condition of conditions) {
    const match = matchOne(condition, packet, assume)
    if (match === 'no') return 'no'
    if (match === 'maybe') result = 'maybe'
  }
  return result
}

function matchOne(condition: Condition, packet: TracedPacket, assume: Assume | undefined): Match {
  const known = matchValues(condition, packet, assume)
  const match = known === 'maybe' && assume !== undefined ? assume(condition, packet) : known
  if (condition.not !== true || match === 'maybe') return match
  return match === 'yes' ? 'no' : 'yes'
}

function matchValues(condition: Condition, packet: TracedPacket, assume: Assume | undefined): Match {
  switch (condition.on) {
    case 'port':
    case 'length':
    case 'source port': {
      const value = packet[condition.on === 'source port' ? 'sourcePort' : condition.on]
      if (value === undefined)
        return condition.on === 'length' ? 'maybe' : matchClientPort(condition.ranges, packet)
      return answer(condition.ranges.some(([from, to]) => from <= value && value <= to))
    }
    case 'hops':
      // The TTL is only known for VRRP and neighbour discovery (ICMPv6 types 135 and 136), which demand 255.
      if (packet.protocol !== 'vrrp' && packet.type !== '135' && packet.type !== '136') return 'maybe'
      return answer(condition.ranges.some(([from, to]) => from <= 255 && 255 <= to))
    case 'connections':
      return (packet.connections?.[condition.isShared ? 'all' : 'own'] ?? 0) > condition.above
        ? 'yes'
        : 'maybe'
    case 'bytes':
      return (packet.bytes ?? 0) > condition.perSecond ? 'yes' : 'maybe'
    case 'reverse path':
      // The condition is "the route back uses another interface". That holds for a packet that has come out of a tunnel.
      return packet.isUnpacked ? 'yes' : 'maybe'
    case 'chance':
      // `isUnlucky` marks a sample packet that all random rules hit.
      return packet.isUnlucky ? 'yes' : 'maybe'
    case 'mark':
      if (packet.mark === undefined) return 'maybe'
      return answer((packet.mark & condition.mask) >>> 0 === condition.value)
    case 'flags': {
      const { flags } = packet
      if (flags === undefined) return 'maybe'
      return answer(condition.among.every(flag => flags.includes(flag) === condition.set.includes(flag)))
    }
    case 'any':
      return anyOf(condition.lists.map(list => matchAll(list, packet, assume)))
    case 'limit':
      // A limit matches the packets below it. At a higher rate, most packets do not match.
      return packet.rate !== undefined && condition.perSecond <= packet.rate ? 'no' : 'maybe'
    case 'listed':
      // The sender must be in a list that the check does not read, such as an ipset.
      return packet.isUnlisted ? 'no' : 'maybe'
    case 'unknown':
      return 'maybe'
    default:
      return matchText(condition, packet)
  }
}

/** The ephemeral ports from which Linux connects. Most of those of other systems are among them. */
export const clientPorts: ValueRange = [32_768, 60_999]

/** Matches the unknown port of a usual client. With UDP, the clients of NTP, SIP or IKE may use the port of the service. */
function matchClientPort(ranges: readonly ValueRange[], { protocol, port, sourcePort }: TracedPacket): Match {
  const own: number | undefined = port ?? sourcePort
  if (own === undefined) return 'maybe'
  const usual: Match = matchMost(ranges, clientPorts)
  if (protocol === 'tcp' || own === 53) return usual
  return usual === answer(ranges.some(([from, to]) => from <= own && own <= to)) ? usual : 'maybe'
}

/**
 * Returns `yes` if the ranges cover nearly all of a range, and `no` if they cover nearly none.
 * Up to `few` values make no difference.
 */
export function matchMost(ranges: readonly ValueRange[], [from, to]: ValueRange, few = 100): Match {
  const count = sumBy(ranges, ([low, high]) => Math.max(0, Math.min(high, to) - Math.max(low, from) + 1))
  if (count <= few) return 'no'
  return count > to - from - few ? 'yes' : 'maybe'
}

function answer(matches: boolean): Match {
  return matches ? 'yes' : 'no'
}

function anyOf(matches: readonly Match[]): Match {
  if (matches.includes('yes')) return 'yes'
  return matches.includes('maybe') ? 'maybe' : 'no'
}

type TextCondition = Extract<Condition, { readonly on: TextField }>

function matchText(condition: TextCondition, packet: TracedPacket): Match {
  const { on, values } = condition
  switch (on) {
    case 'family':
      return answer(values.includes(String(packet.family)))
    case 'protocol':
      return answer(values.includes(packet.protocol))
    case 'type':
    case 'place': {
      const value = packet[on]
      return value === undefined ? 'maybe' : answer(values.includes(value))
    }
    case 'state':
      if (packet.isRedirected && values.includes('dnat')) return 'yes'
      return matchEach(packet.states, state => values.includes(state))
    case 'in':
    case 'out':
      return matchEach(packet[on], name => values.some(value => isNamed(name, value)))
    case 'address':
      return packet.to === undefined
        ? matchUnknownAddress(packet, values)
        : answer(isAmong(packet.to, condition))
    case 'source':
      return packet.from === undefined
        ? matchClients(packet, spansOf(condition))
        : answer(isAmong(packet.from, condition))
  }
}

/** Matches a field that has several possible values: `yes` if all of them pass the test, `maybe` if some do. */
function matchEach(possible: readonly string[] | undefined, test: (value: string) => boolean): Match {
  if (possible === undefined) return 'maybe'
  if (possible.every(test)) return 'yes'
  return possible.some(test) ? 'maybe' : 'no'
}

function isNamed(name: string, value: string): boolean {
  return value.endsWith('*') ? name.startsWith(value.slice(0, -1)) : name === value
}

function matchUnknownAddress({ notTo }: TracedPacket, values: readonly string[]): Match {
  const isExcluded =
    notTo !== undefined && values.every(each => notTo.has(each.replace(/(?<=\.\d+)\/32$|\/128$/, '')))
  return isExcluded ? 'no' : 'maybe'
}

/** Matches an unknown source address. A client may have any address, except those of some networks. */
function matchClients({ except }: TracedPacket, spans: readonly AddressRange[]): Match {
  if (spans.some(isWhole)) return 'yes'
  return spans.every(span => except.some(range => contains(range, span))) ? 'no' : 'maybe'
}

function isAmong(address: AddressRange, condition: TextCondition): boolean {
  return spansOf(condition).some(span => contains(span, address))
}

/** Caches the addresses of a condition as numbers, because each packet needs them again. */
const known = new WeakMap<TextCondition, readonly AddressRange[]>()

function spansOf(condition: TextCondition): readonly AddressRange[] {
  return known.getOrInsertComputed(condition, () => condition.values.map(readAddressRange))
}
