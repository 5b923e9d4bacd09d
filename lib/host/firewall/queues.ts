/** Handles firewall rules that pass packets to a program: NFQUEUE of iptables, and `queue` of nft. */

import type { FirewallAction, Ruleset } from './ruleset.ts'

/** Parses /proc/net/netfilter/nfnetlink_queue: the number of a queue is the first column of its line. */
export function parseQueues(text: string): ReadonlySet<number> {
  return new Set([...text.matchAll(/^ *(\d+) /gm)].map(([, number]) => Number(number)))
}

export function hasQueues(ruleset: Ruleset): boolean {
  return ruleset.some(({ rules }) =>
    rules.some(({ actions }) => actions.some(action => action.do === 'queue')),
  )
}

/**
 * Replaces each action for a queue that no program reads with a drop, as the kernel does.
 * That happens when an intrusion detection system has ended.
 */
export function dropUnreadQueues(ruleset: Ruleset, read: ReadonlySet<number>): Ruleset {
  const decide = (action: FirewallAction): FirewallAction =>
    action.do === 'queue' && !read.has(action.number) ? { do: 'drop' } : action
  return ruleset.map(chain => ({
    ...chain,
    rules: chain.rules.map(rule => ({ ...rule, actions: rule.actions.map(decide) })),
  }))
}
