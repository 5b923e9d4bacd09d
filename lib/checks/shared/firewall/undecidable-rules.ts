/** Records a gap ("not checked" in the result) if a firewall rule makes it impossible to decide whether a packet passes. */

import { type Action, firewallGap, inspect } from '@lvs/host/findings'
import {
  type Chain,
  type Condition,
  findUndecidedRule,
  isDropped,
  mayBeUntracked,
  type Packet,
  programIn,
  type Ruleset,
  type UndecidedRule,
  walkLimits,
} from '@lvs/host/firewall'
import { failure, type GapRecorder, noteGap } from '@lvs/host/probes'
import { formatCount, quoteWord } from '@lvs/plugin/text'
import type { PacketToTrace } from './packet-to-follow.ts'
import { nameRule } from './sentences.ts'

/** Records the first rule at which the check cannot decide whether a packet passes, and returns the reason. */
export function noteUndecidableRule(
  ruleset: Ruleset,
  journeys: readonly PacketToTrace[],
  probes: GapRecorder,
): string | undefined {
  for (const { hooks, packet } of journeys) {
    const doubt = findUndecidedRule(ruleset, hooks, packet)
    if (doubt !== undefined && !isDropped(ruleset, hooks, packet)) return noteRule(doubt, packet, probes)
  }
  return noteAnyLoss(ruleset, listLater(ruleset, journeys), probes)
}

/** Like `noteUndecidableRule`, for packets that no judge function evaluates. For these, even a certain drop is recorded as a gap. */
export function noteAnyLoss(
  ruleset: Ruleset,
  journeys: Iterable<PacketToTrace>,
  probes: GapRecorder,
): string | undefined {
  for (const { hooks, packet } of journeys) {
    const doubt = findUndecidedRule(ruleset, hooks, packet)
    if (doubt !== undefined) return noteRule(doubt, packet, probes)
  }
  return undefined
}

/** Yields the later packets of the same connections, if rules may treat them differently: by TCP flags, or after a notrack. */
function* listLater(ruleset: Ruleset, journeys: readonly PacketToTrace[]): Generator<PacketToTrace> {
  const rules = ruleset.flatMap(chain => chain.rules)
  const asksForFlags = rules.some(({ conditions }) => conditions.some(isAboutFlags))
  const hasNotrack = rules.some(({ actions }) => actions.some(action => action.do === 'notrack'))
  if (!asksForFlags && !hasNotrack) return
  const serviceOf = ({ protocol, source, address, sourcePort, port }: Packet) =>
    `${protocol} ${sourcePort === undefined ? address : source} ${sourcePort ?? port}`
  const selectServices = (test: typeof isDropped) =>
    new Set(journeys.flatMap(({ hooks, packet }) => (test(ruleset, hooks, packet) ? serviceOf(packet) : [])))
  const dropped = selectServices(isDropped)
  const untracked = hasNotrack ? selectServices(mayBeUntracked) : undefined
  for (const { hooks, packet } of journeys) {
    if (dropped.has(serviceOf(packet))) continue
    const isEstablished = packet.states?.join() === 'established'
    if (asksForFlags && packet.flags?.includes('ack') && (isEstablished || !packet.flags.includes('syn')))
      for (const flags of [['ack'], ['psh', 'ack']]) yield { hooks, packet: { ...packet, flags } }
    // After a notrack, connection tracking may see only one direction, and takes such a packet for invalid or new.
    if (isEstablished && untracked?.has(serviceOf(packet)))
      for (const state of ['invalid', 'new'])
        yield { hooks, packet: { ...packet, states: [state], skipsNat: true } }
  }
}

function isAboutFlags(condition: Condition): boolean {
  return (
    condition.on === 'flags' ||
    (condition.on === 'any' && condition.lists.some(list => list.some(isAboutFlags)))
  )
}

const counted = { rules: 'rules', depth: 'nested chains', ways: 'possible ways' } as const

function noteRule({ chain, rule, exceeded }: UndecidedRule, packet: Packet, probes: GapRecorder): string {
  const place = nameRule({ how: 'dropped', chain, rule, isMissing: rule?.text === '' })
  const kind = rule === undefined ? 'the policy of ' : ''
  const text =
    exceeded === undefined
      ? `the check cannot tell whether ${namePackets(packet)} pass ${kind}${place}`
      : `${namePackets(packet)} exceed the limit of ${formatCount(walkLimits[exceeded])} ${counted[exceeded]} in ${place}`
  return noteGap(firewallGap('a part of the firewall'), failure('malformed', text, hintToList(chain)), probes)
    .text
}

function namePackets({ protocol, address, port, sourcePort }: Packet): string {
  if (sourcePort !== undefined) return `answers from port ${sourcePort}`
  const to = [port === undefined ? [] : `port ${port}`, address ?? []].flat().join(' of ')
  return `${protocol.toUpperCase()} packets${to === '' ? '' : ` to ${to}`}`
}

function hintToList(chain: Chain): Action[] {
  const [program = '', ...names] = chain.table.split(' ').map(quoteWord)
  const name = quoteWord(chain.name)
  const commands: Readonly<Record<string, string>> = {
    nft: `nft -a list table ${names.join(' ')}`,
    tc: `tc filter show dev ${names.join()} ${name}`,
    IPsec: 'ip xfrm policy',
  }
  return [inspect('Read the rules', commands[program] ?? `${programIn(program, names)} -S ${name}`)]
}
