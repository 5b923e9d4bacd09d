import type { LocalDirectorFacts } from '@lvs/checks/facts'
import type { DirectorOptions } from '@lvs/checks/options'
import { judgeSenders } from '@lvs/checks/rules'
import type { AdvertFilter } from '#wire/answer.ts'
import { summarize } from '#wire/summarize.ts'

const maxDrops = 20

/**
 * Lists the senders whose multicast VRRP adverts the firewall of this director would drop, for the response of its agent.
 * `senders` are the networks of its instances, and parts of them. undefined if it drops none, or if the firewall is unknown.
 */
export function describeAdvertFilter(
  facts: LocalDirectorFacts,
  options: DirectorOptions,
): AdvertFilter | undefined {
  const { firewall = 'not asked', senders = [] } = facts.packetFilter ?? {}
  if (firewall === 'not asked' || !firewall.ok) return undefined
  const drops = judgeSenders(facts, options, firewall.value.ruleset, senders)
    .slice(0, maxDrops)
    .flatMap(({ finding, ...drop }) => {
      // The user may have changed the state of this rule with --state.
      const { state = finding.state } = options.state.findLast(({ rule }) => rule === finding.rule) ?? {}
      return summarize({ ...finding, state }).problems.map(problem => ({ ...drop, problem }))
    })
  return drops.length === 0 ? undefined : { senders, drops }
}
