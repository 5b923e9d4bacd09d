/** `@lvs/host/firewall` reads the rules of the firewall, and follows a packet through them. */

export { type AddressRange, contains, overlaps, readAddressRange } from '../firewall/address-range.ts'
export { type ArpRule, parseArptables } from '../firewall/arp-rules.ts'
export { countReachable } from '../firewall/chain-index.ts'
export { describeRule } from '../firewall/describe-rule.ts'
export {
  exceedsLimit,
  findTranslation,
  follow,
  followMark,
  followUnlisted,
  mayStop,
} from '../firewall/follow.ts'
export { findMarkedPackets, findMarkedPorts, findMarkedValues, findOverwriter } from '../firewall/marks.ts'
export { matchAll, toTracedPacket } from '../firewall/match.ts'
export {
  answersThroughNat,
  betweenDirectors,
  inboundHooks,
  meetsNat,
  outboundHooks,
  type Packet,
} from '../firewall/packet.ts'
export { readFirewall } from '../firewall/probe/firewall.ts'
export { runFirewallProgram } from '../firewall/probe/program.ts'
export type { FirewallSnapshot } from '../firewall/probe/snapshot.ts'
export {
  type Chain,
  type Condition,
  type FirewallRule,
  type Hook,
  listSources,
  listValues,
  programIn,
  type Ruleset,
  removalOf,
  type ValueRange,
} from '../firewall/ruleset.ts'
export { trimRuleset } from '../firewall/trim.ts'
export {
  findUndecidedRule,
  isDropped,
  mayBeUntracked,
  type UndecidedRule,
} from '../firewall/undecided-rule.ts'
export { type FilterPosition, type PacketStop, walkLimits } from '../firewall/walk.ts'
