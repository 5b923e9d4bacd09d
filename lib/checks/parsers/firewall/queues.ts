import type { Action, Ruleset } from './ruleset.ts'

/** /proc/net/netfilter/nfnetlink_queue: the number of a queue is the first column of its line. */
export function parseQueues(text: string): ReadonlySet<number> {
  return new Set([...text.matchAll(/^ *(\d+) /gm)].map(([, number]) => Number(number)))
}

export function hasQueues(ruleset: Ruleset): boolean {
  return ruleset.some(({ rules }) => rules.some(({ actions }) => actions.some(each => each.do === 'queue')))
}

/** The kernel drops packets for a queue that no program reads, as after the end of an intrusion detection. */
export function dropUnread(ruleset: Ruleset, read: ReadonlySet<number>): Ruleset {
  const decide = (action: Action): Action =>
    action.do === 'queue' && !read.has(action.number) ? { do: 'drop' } : action
  return ruleset.map(chain => ({
    ...chain,
    rules: chain.rules.map(rule => ({ ...rule, actions: rule.actions.map(decide) })),
  }))
}
