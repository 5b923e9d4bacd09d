/** Reduces a firewall ruleset to the chains and rules that can matter for some sample packets, to keep the facts small. */

import { uniq } from 'es-toolkit/array'
import { type AddressRange, isWhole, readAddressRange } from './address-range.ts'
import { mapReached } from './chain-index.ts'
import { meetsNat, type Packet } from './packet.ts'
import { type Chain, type Condition, type FirewallRule, listAllowedSources, type Ruleset } from './ruleset.ts'

/** Maximum length of a list of addresses. Longer ones, such as those of banned clients, are shortened. */
const maxListLength = 50

/** Returns the chains that one of these packets may reach, with the rules that may match. The facts contain no others. */
export function trimRuleset(ruleset: Ruleset, packets: readonly Packet[]): Ruleset {
  const trimFrom = (
    isNat: boolean,
    meeting: readonly Packet[],
  ): ReadonlyMap<Chain, readonly FirewallRule[]> => {
    const selection = new RuleTrimmer(packets, meeting, listAllowedSources(ruleset))
    const bases = ruleset.filter(({ base }) => base?.isNat === isNat)
    return mapReached(ruleset, bases, ({ rules }) => rules.flatMap(rule => selection.trim(rule) ?? []))
  }
  // A response may go to any address, but never meets the thousands of chains that Kubernetes has for NAT.
  const [ofAll, ofNat] = [trimFrom(false, packets), trimFrom(true, packets.filter(meetsNat))]
  return ruleset.flatMap(chain => {
    const rules = ofAll.get(chain) ?? ofNat.get(chain)
    return rules === undefined ? [] : { ...chain, rules }
  })
}

class RuleTrimmer {
  readonly #addresses: SortedNumbers
  readonly #sources: SortedNumbers
  readonly #ports: SortedNumbers
  readonly #outside: readonly AddressRange[]
  /** Caches the results for large sets, because many rules may use the same one. */
  readonly #otherSourcesCache = new Map<Condition, boolean>()

  /** `meeting` are those of the packets that reach the chains to trim. Bans of `allowedSources` are kept too. */
  constructor(packets: readonly Packet[], meeting: readonly Packet[], allowedSources: readonly string[]) {
    const bits = (text: string | undefined) => (text === undefined ? undefined : readAddressRange(text).first)
    this.#addresses = new SortedNumbers(uniq(meeting.map(({ address }) => address)).map(bits))
    this.#sources = new SortedNumbers(
      [...new Set(packets.map(({ source }) => source)), ...allowedSources].flatMap(each => bits(each) ?? []),
    )
    const hasPort = ({ protocol }: Packet) => ['tcp', 'udp', 'sctp'].includes(protocol)
    this.#ports = new SortedNumbers(meeting.filter(hasPort).map(({ port }) => port))
    this.#outside = uniq(packets.flatMap(({ outside = [] }) => outside)).map(readAddressRange)
  }

  trim(rule: FirewallRule): FirewallRule | undefined {
    // A rule that drops single clients never stops all of them.
    const isBan =
      rule.actions.some(action => action.do === 'drop') &&
      rule.conditions.some(condition => this.#namesOnlyOtherSources(condition))
    if (isBan || !this.#mayMatch(rule.conditions)) return undefined
    const conditions = rule.conditions.map(condition => this.#shorten(condition))
    return conditions.every((condition, at) => condition === rule.conditions[at])
      ? rule
      : { ...rule, conditions }
  }

  #mayMatch(conditions: readonly Condition[]): boolean {
    return conditions.every(condition => {
      if (condition.not === true) return true
      if (condition.on === 'port') return condition.ranges.some(([from, to]) => this.#ports.isAnyIn(from, to))
      if (condition.on === 'address') return condition.values.some(value => this.#isAddressed(value))
      return condition.on !== 'any' || condition.lists.some(list => this.#mayMatch(list))
    })
  }

  #isAddressed(value: string): boolean {
    const { first, last } = readAddressRange(value)
    return this.#addresses.isAnyIn(first, last)
  }

  /** True for a condition that lists source addresses, if no packet and no allowed source is among them. */
  #namesOnlyOtherSources(condition: Condition): boolean {
    if (condition.on !== 'source' || condition.not === true) return false
    const test = () =>
      condition.values.every(value => {
        const span = readAddressRange(value)
        return !isWhole(span) && !this.#sources.isAnyIn(span.first, span.last)
      })
    return condition.values.length > maxListLength
      ? this.#otherSourcesCache.getOrInsertComputed(condition, test)
      : test()
  }

  #shorten(condition: Condition): Condition {
    if (condition.on === 'any') {
      const lists = condition.lists.filter(list => this.#mayMatch(list))
      return { ...condition, lists }
    }
    if (condition.on === 'address' && condition.values.length > maxListLength)
      return { ...condition, values: condition.values.filter(value => this.#isAddressed(value)) }
    const isList =
      condition.on === 'source' && condition.values.length > maxListLength && this.#outside.length === 0
    // None of the packets comes from one of these addresses, so a few of them have the same effect.
    return isList && this.#namesOnlyOtherSources(condition)
      ? { ...condition, values: condition.values.slice(0, 4) }
      : condition
  }
}

/** Sorted numbers, to find one in a range quickly. If one of them is unknown, any range may contain it. */
class SortedNumbers {
  readonly #isOpen: boolean
  readonly #sorted: readonly (number | bigint)[]

  constructor(values: readonly (number | bigint | undefined)[]) {
    this.#isOpen = values.includes(undefined)
    const known = new Set(values.flatMap(value => value ?? []))
    this.#sorted = [...known].toSorted((one, other) => (one < other ? -1 : 1))
  }

  isAnyIn(from: number | bigint, to: number | bigint): boolean {
    if (this.#isOpen) return true
    let [low, high] = [0, this.#sorted.length]
    while (low < high) {
      const middle = (low + high) >> 1
      if ((this.#sorted[middle] ?? from) < from) low = middle + 1
      else high = middle
    }
    const next = this.#sorted[low]
    return next !== undefined && next <= to
  }
}
