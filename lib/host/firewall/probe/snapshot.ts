import type { Failure } from '#probes/outcome.ts'
import type { ArpRule } from '../arp-rules.ts'
import type { Ruleset } from '../ruleset.ts'

/** The firewall rules of this network namespace. */
export interface FirewallSnapshot {
  /** The commands that were used: `nft -j list ruleset`, `iptables-save`. */
  readonly asked: readonly string[]
  readonly ruleset: Ruleset
  /** The ARP rules of nftables, if it has any. */
  readonly arpRules?: readonly ArpRule[]
  /** Why some rules are missing. The others can still show a fault. */
  readonly gap?: Failure
  /** Why the check cannot tell whether one of its packets passes these rules. */
  readonly doubt?: string
}
