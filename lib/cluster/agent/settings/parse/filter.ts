/**
 * Turns a firewall ruleset into settings that can be compared: its policies and rules, without bans, and without the chains
 * that programs keep changing.
 */

import { omission, type Setting, withChecksum } from '@lvs/host/data'
import {
  type AddressRange,
  type Chain,
  describeRule,
  type FirewallRule,
  listValues,
  overlaps,
  programIn,
  type Ruleset,
  readAddressRange,
} from '@lvs/host/firewall'

/** Matches the tables and chains that programs keep changing. */
const managedChain: RegExp =
  /\b(?:f2b|fail2ban|crowdsec|sshguard|keepalived|kube-|cali-|cilium|cni-|docker(?!-user))/i

/** The most rules of a chain that are listed. A longer chain only shows that it has changed. */
const maxRules: number = 300
/** A chain that drops more senders than this is a ban list. */
const maxOutsideBanList: number = 10

/**
 * Returns the policies and rules of a firewall as settings.
 * `networks` are those of this host: a ban of a neighbour counts, because that may be a director.
 */
export function listFilterSettings(ruleset: Ruleset, networks: readonly string[]): Setting[] {
  const near: AddressRange[] = networks.map(readAddressRange)
  return ruleset.flatMap((chain): Setting[] => {
    if (managedChain.test(`${chain.table} ${chain.name}`)) return []
    const name: string = nameChain(chain)
    const isBanList: boolean =
      chain.rules.filter(dropsSenders).flatMap(rule => listValues(rule.conditions, 'source')).length >
      maxOutsideBanList
    const rules = chain.rules.flatMap((rule): Setting | [] => {
      const kept: FirewallRule | undefined = withoutBans(rule, near, isBanList)
      const isManaged: boolean = rule.actions.some(
        action => 'chain' in action && managedChain.test(action.chain),
      )
      if (kept === undefined || isManaged || rule.text === '') return []
      return {
        name: `${name} rule`,
        value: formatRule(kept, chain),
        // A rule does not replace another one with its name (`isItem`), and its position matters (`isOrdered`).
        label: labelSnat(rule),
        isItem: true,
        isOrdered: true,
      }
    })
    const summarize = (): Setting => ({
      name,
      value: withChecksum(`${rules.length} rules`, rules.map(({ value }) => value).join()),
    })
    // A table appears as soon as somebody lists it, so an empty chain that accepts is not a setting.
    return [
      ...(chain.base?.drops ? [{ name: `${name} policy`, value: 'DROP' }] : []),
      ...(rules.length > maxRules ? [summarize()] : rules),
    ]
  })
}

/**
 * Returns `SNAT` and the senders for a rule that translates all packets of its senders, and undefined for any other rule.
 * Such a rule may select by interface and family, and exclude anything but senders. The action `source` is SNAT or MASQUERADE.
 */
function labelSnat({ conditions, actions }: FirewallRule): string | undefined {
  const isGeneral: boolean = conditions.every(({ on, not }) =>
    not ? on !== 'source' : ['source', 'in', 'out', 'family'].includes(on),
  )
  return isGeneral && actions.some(action => action.do === 'source')
    ? ['SNAT', ...listValues(conditions, 'source')].join(' ')
    : undefined
}

/** Returns a name such as `iptables -t nat PREROUTING`. `table` begins with the program that has listed the chain. */
function nameChain({ table, name }: Chain): string {
  const [program = '', ...rest] = table.split(' ')
  return `${/^ip6?tables/.test(program) ? programIn(program, rest) : table} ${name}`
}

function dropsSenders({ conditions, actions }: FirewallRule): boolean {
  return (
    actions.some(action => action.do === 'drop') && conditions.some(({ on, not }) => on === 'source' && !not)
  )
}

/**
 * Removes the bans of remote addresses from a rule, and returns undefined if nothing remains.
 * An address in the networks of this host (`near`) always stays. Outside a long ban list, a whole network stays too.
 */
function withoutBans(
  rule: FirewallRule,
  near: readonly AddressRange[],
  isBanList: boolean,
): FirewallRule | undefined {
  if (!dropsSenders(rule)) return rule
  const values: string[] = listValues(rule.conditions, 'source').filter(value => {
    const span: AddressRange = readAddressRange(value)
    return (!isBanList && span.first !== span.last) || near.some(range => overlaps(range, span))
  })
  if (values.length === 0) return undefined
  const conditions = rule.conditions.map(condition =>
    condition.on === 'source' && !condition.not ? { ...condition, values } : condition,
  )
  return { ...rule, conditions }
}

const freeText: RegExp = /(--(?:hex-)?string) (?:"(?:\\.|[^"\\])*"|\S+)/g
const comment: RegExp = /-m comment --comment (?:"(?:\\.|[^"\\])*"|\S+) ?/g

/** Formats a rule without its comment. What the text omits, such as a string to match, only counts through a checksum. */
function formatRule(rule: FirewallRule, { table }: Chain): string {
  // For these programs, `rule.text` is only a handle, which changes with each reload. So the text comes from the parsed rule.
  if (/^(?:nft|tc) /.test(table)) {
    const words: string = describeRule(rule)
    const isComplete: boolean =
      !words.includes(omission) && !rule.actions.some(action => action.do === 'mark')
    return isComplete ? words : withChecksum(words, JSON.stringify([rule.conditions, rule.actions]))
  }
  const whole: string = rule.text
    .slice(0, 2_000)
    .replace(comment, '')
    .replace(/ -m (?:tcp|udp)\b/, '')
  const shown: string = whole.replace(freeText, `$1 ${omission}`)
  return shown === whole ? shown : withChecksum(shown, whole)
}
