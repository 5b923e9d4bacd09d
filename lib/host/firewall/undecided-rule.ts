/**
 * Finds the firewall rule that keeps the check from deciding whether a client's packet passes, so that it can be reported as
 * not checked.
 */

import { contains, readAddressRange } from './address-range.ts'
import { follow, followUnlisted } from './follow.ts'
import { type Assume, clientPorts, matchAll, matchMost, type TracedPacket } from './match.ts'
import type { Packet } from './packet.ts'
import {
  type Chain,
  type Condition,
  type FirewallRule,
  type Hook,
  listAllowedSources,
  type Ruleset,
} from './ruleset.ts'
import { type Assumptions, meetsRules, type PacketPath, PacketWalk, type walkLimits } from './walk.ts'

/** The rule, or the policy of a chain, at which the check cannot tell whether a packet passes. */
export interface UndecidedRule {
  readonly chain: Chain
  readonly rule?: FirewallRule
  /** The check has given up in this chain because of a limit. */
  readonly exceeded?: keyof typeof walkLimits
}

/**
 * Returns the rule at which it is undecided whether a packet passes. undefined if the packet of an ordinary client passes,
 * whatever the unknown parts of the rules do. Rules may also let in only some addresses: that is intended.
 */
export function findUndecidedRule(
  ruleset: Ruleset,
  hooks: readonly Hook[],
  packet: Packet,
): UndecidedRule | undefined {
  if (!meetsRules(ruleset, hooks, packet)) return undefined
  const ordinary = new PacketWalk(ruleset, hooks, packet, unlistedClientAssumptions)
  // A walk has `lost` if it hit a limit, `ends` for its stops, and `passed` for the paths that get through.
  // `doubt` of a path is the last rule on it that the check does not understand.
  if (ordinary.lost !== undefined) return ordinary.lost
  if (ordinary.ends.length === 0) return undefined
  const doubtful = ordinary.ends.findLast(({ way: path }) => path.doubt !== undefined)
  const last = ordinary.ends.at(-1)?.stop
  // An uncertain redirect is undecided, because the check only tests the target of a certain one.
  const isRedirected: boolean = last?.how === 'redirected' && ordinary.passed.length === 0
  if (isRedirected && !follow(ruleset, hooks, packet) && !followUnlisted(ruleset, hooks, packet)) return last
  if (listPassing(ordinary).length > 0) return doubtful && findRuleToBlame(doubtful.way, doubtful.stop)
  const paths = listClients(ruleset, packet).flatMap(client =>
    listPassing(new PacketWalk(ruleset, hooks, client, anyClientAssumptions)),
  )
  if (paths.some(({ doubt }) => doubt === undefined)) return undefined
  return paths[0] === undefined ? last : findRuleToBlame(paths[0], last)
}

function findRuleToBlame(
  { doubt, marker, packet }: PacketPath,
  stop: UndecidedRule | undefined,
): UndecidedRule | undefined {
  // A rule without text only means that the packet may skip its chain. The rule that stops the packet says more.
  if (doubt?.rule.text === '') return stop
  // If the rule tests an unknown mark, the rule that has set this mark (`marker`) is to blame.
  const asksForMark = doubt?.rule.conditions.some(({ on }) => on === 'mark')
  return asksForMark && packet.mark === undefined ? (marker ?? doubt) : doubt
}

/**
 * Returns a copy of the packet for each sender that the rules let in, if these are few.
 * One rule may allow a sender that another one bans.
 */
function listClients(ruleset: Ruleset, packet: Packet): readonly Packet[] {
  const outside = packet.outside?.map(readAddressRange) ?? []
  const allowedSources = listAllowedSources(ruleset).filter(
    source =>
      source.includes(':') === (packet.family === 6) &&
      !outside.some(one => contains(one, readAddressRange(source))),
  )
  // The whole network represents the clients that no rule names.
  const clients = [...allowedSources, packet.family === 4 ? '0.0.0.0/0' : '::/0']
  // A packet with a source port but no destination is a response, so the client is its destination.
  if (packet.address === undefined && packet.sourcePort !== undefined)
    return clients.map(address => ({ ...packet, address }))
  return packet.source === undefined && allowedSources.length > 0
    ? clients.map(source => ({ ...packet, source }))
    : [packet]
}

/** True if the packet is certainly dropped. The check reports that, so it needs no gap. */
export function isDropped(ruleset: Ruleset, hooks: readonly Hook[], packet: Packet): boolean {
  return follow(ruleset, hooks, packet)?.how === 'dropped'
}

/** Whether a rule may exempt the packet from connection tracking. */
export function mayBeUntracked(ruleset: Ruleset, hooks: readonly Hook[], packet: Packet): boolean {
  return new PacketWalk(ruleset, hooks, packet, unlistedClientAssumptions).passed.some(
    path => path.packet.states?.[0] === 'untracked',
  )
}

function listPassing({ passed, ends }: PacketWalk): PacketPath[] {
  return [...passed, ...ends.flatMap(({ way: path, stop }) => (stop.how === 'dropped' ? [] : path))]
}

/**
 * Decides open conditions as they would be for an ordinary client.
 * `judgeLimits` reports the limits that are too low for such clients.
 */
const assumeUsualClient: Assume = (condition, packet) => {
  switch (condition.on) {
    case 'limit':
      return 'yes'
    case 'connections':
      return condition.above < 1 ? 'yes' : 'no'
    case 'bytes':
    case 'chance':
    case 'listed':
    case 'reverse path':
      return 'no'
    case 'place':
      // `place` is the address type. A packet with only a source port is a response, which goes to another host (`unicast`).
      if (packet.sourcePort === undefined || packet.port !== undefined) return 'maybe'
      return condition.values.includes('unicast') ? 'yes' : 'no'
    case 'in':
      return packet.place === 'local' && condition.values.join() === 'lo' ? 'no' : 'maybe'
    case 'port':
    case 'source port':
      return isClientPort(condition, packet) ? matchMost(condition.ranges, clientPorts) : 'maybe'
    case 'length':
      // The usual lengths in bytes: of a SYN, and of any other packet.
      return matchMost(condition.ranges, packet.flags?.includes('syn') ? [44, 80] : [28, 1500], 0)
    default:
      return 'maybe'
  }
}

function isClientPort({ on }: Condition, { port, sourcePort }: TracedPacket): boolean {
  return (on === 'port' ? sourcePort : port) !== undefined
}

/** The fields that differ from packet to packet. The check understands each rule about them. */
const varying: readonly Condition['on'][] = [
  'source',
  'address',
  'place',
  'in',
  'out',
  'state',
  'type',
  'flags',
]

/** True if the condition tests the destination of a redirected packet, which is one of the addresses of this host. */
function isOwnAddress({ on }: Condition, { isRedirected }: TracedPacket): boolean {
  return on === 'address' && isRedirected === true
}

function isUnknown(condition: Condition, packet: TracedPacket): boolean {
  if (isOwnAddress(condition, packet)) return true
  if (varying.includes(condition.on) || matchAll([condition], packet, assumeUsualClient) !== 'maybe')
    return false
  if (condition.on === 'any')
    return condition.lists.some(list => list.some(condition => isUnknown(condition, packet)))
  return (condition.on !== 'port' && condition.on !== 'source port') || isClientPort(condition, packet)
}

const anyClientAssumptions: Assumptions = { assume: assumeUsualClient, isUnknown }

/** The assumptions for a client whose address no rule names. */
const unlistedClientAssumptions: Assumptions = {
  assume: (condition, packet) =>
    condition.on === 'source' || (condition.on === 'address' && !isOwnAddress(condition, packet))
      ? 'no'
      : assumeUsualClient(condition, packet),
  isUnknown,
}
