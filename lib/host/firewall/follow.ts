/** Traces a sample packet through a firewall ruleset: where it stops, whether it is translated, and which mark it gets. */

import type { Packet } from './packet.ts'
import type { Hook, Ruleset } from './ruleset.ts'
import { type FilterPosition, meetsRules, type PacketStop, PacketWalk } from './walk.ts'

/**
 * Follows a packet through the hooks. Returns a stop only if the packet ends there whatever the unknown conditions are.
 * So undefined means that it passes, or may pass. `findUndecidedRule` distinguishes these two.
 */
export function follow(ruleset: Ruleset, hooks: readonly Hook[], packet: Packet): PacketStop | undefined {
  if (!meetsRules(ruleset, hooks, packet)) return undefined
  const { passed, ends, hasGivenUp } = new PacketWalk(ruleset, hooks, packet)
  if (passed.length > 0 || hasGivenUp) return undefined
  // A rule that only drops bare ACKs is no certain stop: short responses have PSH too, and still arrive.
  if (packet.flags?.join() === 'ack' && !follow(ruleset, hooks, { ...packet, flags: ['psh', 'ack'] }))
    return undefined
  const last = ends.at(-1)?.stop
  // A packet that may go elsewhere is not certainly dropped.
  return last?.how === 'dropped' && ends.some(({ stop }) => stop.how === 'redirected') ? undefined : last
}

/** False only if the packet passes whatever the unknown conditions are. */
export function mayStop(ruleset: Ruleset, hooks: readonly Hook[], packet: Packet): boolean {
  const { ends, hasGivenUp } = new PacketWalk(ruleset, hooks, packet)
  return ends.length > 0 || hasGivenUp
}

/** Returns the first rule that may change an address or a port of the packet. */
export function findTranslation(
  ruleset: Ruleset,
  hooks: readonly Hook[],
  packet: Packet,
): PacketStop | undefined {
  return new PacketWalk(ruleset, hooks, packet).ends.find(({ stop }) => stop.how !== 'dropped')?.stop
}

/** True if the packet meets so many rules that `follow` gives up. */
export function exceedsLimit(ruleset: Ruleset, hooks: readonly Hook[], packet: Packet): boolean {
  return new PacketWalk(ruleset, hooks, packet).hasGivenUp
}

/** Returns the rule that gives a packet its last firewall mark, and this mark; undefined unless both are certain. */
export function followMark(
  ruleset: Ruleset,
  hooks: readonly Hook[],
  packet: Packet,
): (FilterPosition & { readonly mark: number }) | undefined {
  const { passed, hasGivenUp } = new PacketWalk(ruleset, hooks, packet)
  const [path] = passed
  const mark = path?.packet.mark
  const isCertain = mark !== undefined && !hasGivenUp && passed.every(path => path.packet.mark === mark)
  return isCertain && path?.marker !== undefined ? { ...path.marker, mark } : undefined
}

/** Like `follow`, for a client whose address no rule names. The source 0.0.0.0/0 or ::/0 stands for such a client. */
export function followUnlisted(
  ruleset: Ruleset,
  hooks: readonly Hook[],
  packet: Packet,
): PacketStop | undefined {
  if (packet.source !== undefined) return undefined
  return follow(ruleset, hooks, { ...packet, source: packet.family === 4 ? '0.0.0.0/0' : '::/0' })
}
