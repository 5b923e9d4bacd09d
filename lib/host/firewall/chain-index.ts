/** Indexes of firewall chains and rules, so that packets can be traced quickly through a large ruleset. */

import { sumBy } from 'es-toolkit/math'
import { type AddressRange, readAddressRange } from './address-range.ts'
import { type Chain, type FirewallRule, listPorts, listValues, type Ruleset } from './ruleset.ts'

/** A rule with its position. `allows` is true if the chain has an accepting rule up to this position. */
export interface IndexedRule {
  readonly at: number
  readonly rule: FirewallRule
  readonly allows: boolean
}

/**
 * Indexes the rules of a chain by destination address and port.
 * Many hosts have a rule for each address or port, and a packet only needs those for its own.
 */
export class ChainIndex {
  readonly #all: readonly IndexedRule[]
  readonly #general: IndexedRule[] = []
  readonly #byAddress = new Map<number | bigint, IndexedRule[]>()
  readonly #byPort = new Map<number, IndexedRule[]>()

  constructor({ rules }: Chain) {
    // A rule without text is artificial: it only lets packets skip the chain.
    const accepting = rules.findIndex(
      ({ text, actions }) => text !== '' && actions.some(action => action.do === 'accept'),
    )
    this.#all = rules.map((rule, at) => ({ at, rule, allows: accepting >= 0 && accepting <= at }))
    for (const entry of this.#all) {
      const address = addressOf(entry.rule)
      const port = portOf(entry.rule)
      if (address !== undefined) this.#byAddress.getOrInsert(address, []).push(entry)
      else if (port !== undefined) this.#byPort.getOrInsert(port, []).push(entry)
      else this.#general.push(entry)
    }
  }

  /** Returns the rules that may match packets to this address and port, in their order. */
  select(address: AddressRange | undefined, port: number | undefined): readonly IndexedRule[] {
    if ((address === undefined && this.#byAddress.size > 0) || (port === undefined && this.#byPort.size > 0))
      return this.#all
    const rules = (this.#byAddress.get(address?.first ?? -1) ?? []).concat(this.#byPort.get(port ?? -1) ?? [])
    return rules.length === 0
      ? this.#general
      : rules.concat(this.#general).sort((one, other) => one.at - other.at)
  }
}

const named = new WeakMap<Ruleset, Map<string, Map<string, Chain>>>()

/** Finds a chain by table and name in a cached index, because Kubernetes makes thousands of chains. */
export function findChain(ruleset: Ruleset, table: string, name: string): Chain | undefined {
  let tables = named.get(ruleset)
  if (tables === undefined) {
    tables = new Map()
    for (const chain of ruleset)
      tables.getOrInsertComputed(chain.table, () => new Map()).set(chain.name, chain)
    named.set(ruleset, tables)
  }
  return tables.get(table)?.get(name)
}

/** Returns the selected rules of these chains, and of all chains to which a selected rule leads. */
export function mapReached(
  ruleset: Ruleset,
  starts: readonly Chain[],
  select: (chain: Chain) => readonly FirewallRule[],
): ReadonlyMap<Chain, readonly FirewallRule[]> {
  const reached = new Map(starts.map(chain => [chain, select(chain)]))
  for (const [{ table }, rules] of reached)
    for (const { actions } of rules)
      for (const action of actions) {
        const next = 'chain' in action ? findChain(ruleset, table, action.chain) : undefined
        if (next !== undefined && !reached.has(next)) reached.set(next, select(next))
      }
  return reached
}

/** Returns the maximum number of rules that a packet can meet: a chain counts once for each path to it. */
export function countReachable(ruleset: Ruleset): number {
  const counts = new Map<Chain, number>()
  const countFrom = (chain: Chain | undefined): number => {
    if (chain === undefined) return 0
    const known = counts.get(chain)
    if (known !== undefined) return known
    // The kernel refuses a loop, but a damaged text may have one.
    counts.set(chain, Infinity)
    let sum = chain.rules.length
    for (const { actions } of chain.rules)
      for (const action of actions)
        if ('chain' in action) sum += countFrom(findChain(ruleset, chain.table, action.chain))
    counts.set(chain, sum)
    return sum
  }
  return sumBy(ruleset, chain => (chain.base === undefined ? 0 : countFrom(chain)))
}

/** Returns the destination port of a rule, if it has exactly one. */
function portOf({ conditions }: FirewallRule): number | undefined {
  const ranges = listPorts(conditions)
  return ranges.length === 1 && ranges[0]?.[0] === ranges[0]?.[1] ? ranges[0]?.[0] : undefined
}

/** Returns the destination address of a rule, if it has exactly one. */
function addressOf({ conditions }: FirewallRule): number | bigint | undefined {
  const [value, ...others] = listValues(conditions, 'address')
  if (value === undefined || others.length > 0) return undefined
  const { first, last } = readAddressRange(value)
  return first === last ? first : undefined
}
