/** Finds the firewall rules that set a mark for an IPVS fwmark service, and the packets to which they apply. */

import { findChain, mapReached } from './chain-index.ts'
import { followMark } from './follow.ts'
import type { Packet } from './packet.ts'
import {
  type Chain,
  type Condition,
  type FirewallAction,
  type FirewallRule,
  listPorts,
  listValues,
  type Ruleset,
  type ValueRange,
} from './ruleset.ts'
import type { FilterPosition } from './walk.ts'

/**
 * Returns the ports of the rules that may give a packet this mark before it reaches a service of this host; `any` if one of
 * them names no ports.
 */
export function findMarkedPorts(
  ruleset: Ruleset,
  family: 4 | 6,
  mark: number,
): readonly ValueRange[] | 'any' {
  const rules = findSetters(ruleset, family, mark)
  const ports = rules.map(({ conditions }) => listPorts(conditions))
  return ports.some(({ length }) => length === 0) ? 'any' : ports.flat()
}

/** Returns a sample packet for each rule that sets this mark, with the address and port as far as the rule names them. */
export function findMarkedPackets(ruleset: Ruleset, family: 4 | 6, mark: number): Packet[] {
  return findSetters(ruleset, family, mark).map(({ conditions }) =>
    packetFor(conditions, family, () => undefined),
  )
}

/** Returns the interfaces or addresses to which all rules for this mark are limited; none if one of the rules has no such limit. */
export function findMarkedValues(
  ruleset: Ruleset,
  family: 4 | 6,
  mark: number,
  on: 'in' | 'address',
): string[] {
  const values = findSetters(ruleset, family, mark).map(({ conditions }) => listValues(conditions, on))
  return values.some(({ length }) => length === 0) ? [] : values.flat()
}

/** The rules that may set this mark. */
function findSetters(ruleset: Ruleset, family: 4 | 6, mark: number): readonly FirewallRule[] {
  return marking
    .getOrInsertComputed(ruleset, () => new Map())
    .getOrInsertComputed(family, () => listMarking(ruleset, family))
    .filter(({ chain, rule }) =>
      rule.actions.some(action => maySet(action, mark) || isUnknownTarget(action, chain, ruleset)),
    )
    .map(({ rule }) => rule)
}

/**
 * Finds a later rule that certainly replaces this mark, for all packets that get it.
 * `findLinks` returns the interfaces by which packets to an address arrive; without an address, those of all VIPs.
 */
export function findOverwriter(
  ruleset: Ruleset,
  family: 4 | 6,
  mark: number,
  findLinks: (address: string | undefined) => readonly string[] | undefined,
): (FilterPosition & { readonly mark: number }) | undefined {
  const ends = findSetters(ruleset, family, mark).map(({ conditions }) =>
    followMark(ruleset, ['prerouting', 'input'], packetFor(conditions, family, findLinks)),
  )
  const [first] = ends
  return ends.every(end => end !== undefined && end.mark !== mark) ? first : undefined
}

/** A packet that meets the conditions of a rule. */
function packetFor(
  conditions: readonly Condition[],
  family: 4 | 6,
  findLinks: Parameters<typeof findOverwriter>[3],
): Packet {
  const [port] = listPorts(conditions)
  const address = listValues(conditions, 'address')[0]?.replace(/[/-].*/, '')
  return {
    family,
    protocol: listValues(conditions, 'protocol')[0] ?? 'tcp',
    address,
    in: findLinks(address),
    port: port?.[0],
    mark: 0,
    states: ['new'],
  }
}

/** Caches the results of `listMarking`. */
const marking = new WeakMap<Ruleset, Map<4 | 6, readonly FilterPosition[]>>()

/**
 * Lists the rules that may change the mark of an incoming packet.
 * Only reachable chains count: after a reload, a chain may exist to which no rule leads.
 */
function listMarking(ruleset: Ruleset, family: 4 | 6): readonly FilterPosition[] {
  const starts = ruleset.filter(
    ({ base, families }) =>
      (base?.hook === 'prerouting' || base?.hook === 'input') && families.includes(family),
  )
  const found: FilterPosition[] = []
  for (const chain of mapReached(ruleset, starts, ({ rules }) => rules).keys())
    for (const rule of chain.rules)
      if (
        rule.actions.some(
          action => action.do === 'mark' || maySet(action, 0) || isUnknownTarget(action, chain, ruleset),
        )
      )
        found.push({ chain, rule })
  return found
}

/**
 * True if the action is a target that the parser does not know, such as TPROXY.
 * It looks like a jump to an unknown chain, and may set marks.
 */
function isUnknownTarget(action: FirewallAction, { table }: Chain, ruleset: Ruleset): boolean {
  return action.do === 'jump' && findChain(ruleset, table, action.chain) === undefined
}

/** True if the action may set this mark. Bits outside the mask may come from another rule. */
function maySet(action: FirewallAction, mark: number): boolean {
  if (action.do === 'mark') return ((action.value ^ mark) & action.mask) === 0 && action.value !== 0
  return action.do === 'restore mark' || action.do === 'unknown'
}
