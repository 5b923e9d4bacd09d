import { type FilterPosition, followMark } from './follow.ts'
import type { Packet } from './packet.ts'
import type { Action, Chain, Condition, Range, Rule, Ruleset } from './ruleset.ts'

/**
 * The ports of the rules that may give a packet this mark before it reaches a service of this host; `any` if one of them
 * names no ports.
 */
export function findMarkedPorts(ruleset: Ruleset, family: 4 | 6, mark: number): readonly Range[] | 'any' {
  const rules = findSetters(ruleset, family, mark)
  const ports = rules.map(({ conditions }) =>
    conditions.flatMap(each => (each.on === 'port' && each.not !== true ? each.ranges : [])),
  )
  return ports.some(({ length }) => length === 0) ? 'any' : ports.flat()
}

/** The addresses and ports for which a rule sets this mark, as far as it names them. */
export function findMarkedPackets(ruleset: Ruleset, family: 4 | 6, mark: number): Packet[] {
  return findSetters(ruleset, family, mark).map(({ conditions }) =>
    packetFor(conditions, family, () => undefined),
  )
}

/** The interfaces or addresses to which all rules for this mark are limited; none if one of them is not. */
export function findMarkedValues(
  ruleset: Ruleset,
  family: 4 | 6,
  mark: number,
  on: 'in' | 'address',
): string[] {
  const values = findSetters(ruleset, family, mark).map(({ conditions }) =>
    conditions.flatMap(each => (each.on === on && each.not !== true ? each.values : [])),
  )
  return values.some(({ length }) => length === 0) ? [] : values.flat()
}

/** The rules that may set this mark. */
function findSetters(ruleset: Ruleset, family: 4 | 6, mark: number): readonly Rule[] {
  const own = ruleset.filter(({ families }) => families.includes(family))
  return listReached(own).flatMap(chain =>
    chain.rules.filter(({ actions }) =>
      actions.some(action => maySet(action, mark) || isTarget(action, chain, ruleset)),
    ),
  )
}

/**
 * A later rule that certainly replaces this mark, for all packets that get it.
 * @param findLinks the interfaces by which packets to this address arrive; without an address, those of all VIPs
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
  const firstOf = (on: 'address' | 'protocol') =>
    conditions.flatMap(each => (each.on === on && each.not !== true ? each.values : []))[0]
  const port = conditions.flatMap(each => (each.on === 'port' && each.not !== true ? each.ranges : []))[0]
  const address = firstOf('address')?.replace(/[/-].*/, '')
  return {
    family,
    protocol: firstOf('protocol') ?? 'tcp',
    address,
    in: findLinks(address),
    port: port?.[0],
    mark: 0,
    states: ['new'],
  }
}

/** Chains that incoming packets may reach. After a reload, a chain may exist to which no rule leads. */
function listReached(ruleset: Ruleset): Chain[] {
  const reached = new Set(ruleset.filter(({ base }) => base?.hook === 'prerouting' || base?.hook === 'input'))
  for (const chain of reached) {
    for (const action of chain.rules.flatMap(({ actions }) => actions)) {
      if (action.do !== 'jump' && action.do !== 'goto') continue
      const next = ruleset.find(({ table, name }) => table === chain.table && name === action.chain)
      if (next !== undefined) reached.add(next)
    }
  }
  return [...reached]
}

/** What looks like a jump to an unknown chain is a target that the parser does not know, such as TPROXY: it may set marks. */
function isTarget(action: Action, { table }: Chain, ruleset: Ruleset): boolean {
  if (action.do !== 'jump') return false
  return !ruleset.some(each => each.table === table && each.name === action.chain)
}

/** Bits outside the mask may come from another rule. */
function maySet(action: Action, mark: number): boolean {
  if (action.do === 'mark') return ((action.value ^ mark) & action.mask) === 0 && action.value !== 0
  return action.do === 'restore mark' || action.do === 'unknown'
}
