/** The common model of firewall rules, into which the output of iptables, nft, tc and IPsec is parsed. */

import { quoteWord, splitWords } from '@lvs/plugin/text'

/** The rules of all firewalls of a network namespace, as plain JSON. */
export type Ruleset = readonly Chain[]

/** A place in the kernel at which netfilter sees a packet. */
export type Hook = 'prerouting' | 'input' | 'forward' | 'output' | 'postrouting'

/** A chain of firewall rules. Only a chain with `base` is attached to a hook. */
export interface Chain {
  /** The table with its program: `nft inet filter`, `iptables mangle`, `tc eth0`, `IPsec`. Rules jump only within their table. */
  readonly table: string
  readonly name: string
  readonly families: readonly (4 | 6)[]
  /** The hook to which this base chain is attached; undefined if only other chains lead here. */
  readonly base?: ChainBase
  readonly rules: readonly FirewallRule[]
}

export interface ChainBase {
  readonly hook: Hook
  /** Chains with a lower number come first. */
  readonly priority: number
  /** The chain belongs to NAT, so it sees only the first packet of a connection. */
  readonly isNat: boolean
  /** The policy of the chain drops packets that no rule decides about. */
  readonly drops: boolean
}

/** One rule of the firewall: its actions apply if a packet meets all its conditions. */
export interface FirewallRule {
  /**
   * The rule as its program shows it: `-p tcp --dport 80 -j DROP`, `handle 7`.
   * Empty for the artificial rule with which packets skip a chain.
   */
  readonly text: string
  /** The conditions, which must all match. */
  readonly conditions: readonly Condition[]
  /** What the rule does with a packet, in order. */
  readonly actions: readonly FirewallAction[]
}

/** A condition matches if the packet has one of the values; with `not`, if it has none of them. */
export type Condition = { readonly not?: true } & (
  | { readonly on: TextField; readonly values: readonly string[] }
  | { readonly on: RangeField; readonly ranges: readonly ValueRange[] }
  /** Matches if `mark & mask == value`. */
  | { readonly on: 'mark'; readonly value: number; readonly mask: number }
  /** Of these TCP flags, only `set` are set. */
  | { readonly on: 'flags'; readonly among: readonly string[]; readonly set: readonly string[] }
  /** A set of combined values: all conditions of one of these lists match. */
  | { readonly on: 'any'; readonly lists: readonly (readonly Condition[])[] }
  /** At most so many packets match in a second. */
  | { readonly on: 'limit'; readonly perSecond: number }
  /** A client has opened more connections than this in a moment; `isShared`: all clients together have. */
  | { readonly on: 'connections'; readonly above: number; readonly isShared?: true }
  /** Packets match after so many bytes in a second. */
  | { readonly on: 'bytes'; readonly perSecond: number }
  /** The route to the sender leads through another interface. */
  | { readonly on: 'reverse path' }
  /** Some packets match by chance. */
  | { readonly on: 'chance' }
  /** The sender is in a list that the check does not read, such as the bans in an ipset. */
  | { readonly on: 'listed' }
  /** A condition that the parser does not know. */
  | { readonly on: 'unknown' }
)

/**
 * Fields with text values. Addresses are `192.0.2.10`, `192.0.2.0/24` or `192.0.2.1-192.0.2.9`; names of interfaces may end
 * with `*`; states are those of connection tracking in lower case; types are the numbers of ICMP; `place` is the kind of the
 * address for this host: `local`, `unicast`.
 */
export type TextField =
  | 'family'
  | 'protocol'
  | 'source'
  | 'address'
  | 'place'
  | 'in'
  | 'out'
  | 'state'
  | 'type'

/** `hops` is the TTL, or the hop limit of IPv6. */
export type RangeField = 'port' | 'source port' | 'length' | 'hops'

export const unknownCondition: Condition = { on: 'unknown' }
export const never: Condition = { on: 'any', lists: [] }
export const always: Condition = { on: 'any', lists: [[]] }

/** A range of numbers such as ports, including both ends. */
export type ValueRange = readonly [from: number, to: number]

export type FirewallAction =
  | { readonly do: 'accept' | 'drop' | 'return' | 'notrack' }
  | { readonly do: 'jump' | 'goto'; readonly chain: string }
  /** The new mark is `(mark & ~mask) ^ value`. */
  | { readonly do: 'mark'; readonly value: number; readonly mask: number }
  /** Passes the packet to a program, and drops it if none reads this queue. */
  | { readonly do: 'queue'; readonly number: number }
  /** Restores a mark that the check does not know. */
  | { readonly do: 'restore mark' }
  /** `redirect` is DNAT and REDIRECT, with the new destination if the rule names one; `source` is SNAT and MASQUERADE. */
  | { readonly do: 'redirect' | 'source'; readonly to?: string }
  /** An action that the parser does not know. It may decide about the packet. */
  | { readonly do: 'unknown' }

/** The ports to which these conditions limit a rule. */
export function listPorts(conditions: readonly Condition[]): ValueRange[] {
  return conditions.flatMap(condition =>
    condition.on === 'port' && condition.not !== true ? condition.ranges : [],
  )
}

/** The values of a field to which these conditions limit a rule. */
export function listValues(conditions: readonly Condition[], on: TextField): string[] {
  return conditions.flatMap(condition =>
    condition.on === on && condition.not !== true ? condition.values : [],
  )
}

/**
 * Returns the source addresses in the conditions that pass the test.
 * It builds no intermediate list, because a host may ban 50,000 clients.
 */
export function listSources(
  ruleset: Ruleset,
  isSelected: (value: string, isNegated: boolean, rule: FirewallRule) => boolean,
): string[] {
  const found = new Set<string>()
  for (const { rules } of ruleset)
    for (const rule of rules)
      for (const condition of rule.conditions)
        if (condition.on === 'source')
          for (const value of condition.values)
            if (isSelected(value, condition.not === true, rule)) found.add(value)
  return [...found]
}

const allowedSourcesCache = new WeakMap<Ruleset, readonly string[]>()
const maxAllowedSources = 10

/** Returns the source addresses that rules name for another reason than a ban. Empty if they exceed `maxAllowedSources`. */
export function listAllowedSources(ruleset: Ruleset): readonly string[] {
  return allowedSourcesCache.getOrInsertComputed(ruleset, () => {
    const found = new Set<string>()
    listSources(ruleset, (value, isNegated, { actions }) => {
      if (found.size <= maxAllowedSources && (isNegated || !actions.some(action => action.do === 'drop')))
        found.add(value)
      return false
    })
    return found.size > maxAllowedSources ? [] : [...found]
  })
}

/** Returns the command that removes a rule. */
export function removalOf(chain: Pick<Chain, 'table' | 'name'>, rule: Pick<FirewallRule, 'text'>): string {
  const [program = '', ...names] = chain.table.split(' ').map(quoteWord)
  const name = quoteWord(chain.name)
  // iptables-save puts a comment in double quotes, where a shell still runs commands.
  const text = splitWords(rule.text)
    .map(word => (word === '!' ? word : quoteWord(word)))
    .join(' ')
  if (program === 'tc') return `tc filter del dev ${names.join()} ${name} ${text}`
  if (program === 'IPsec') return `ip xfrm policy delete ${text}`
  return program === 'nft'
    ? `nft delete rule ${names.join(' ')} ${name} ${text}`
    : `${programIn(program, names)} -D ${name} ${text}`
}

/** Formats a program with its table: `iptables`, `ip6tables -t mangle`. filter is the default table. */
export function programIn(program: string, [table = 'filter']: readonly string[]): string {
  return table === 'filter' ? program : `${program} -t ${table}`
}
