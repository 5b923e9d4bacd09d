import { viewDirector } from '../../checks/lvs-director/director-view.ts'
import type { LocalFacts } from '../../checks/lvs-director/facts.ts'
import type { DirectorOptions } from '../../checks/lvs-director/options.ts'
import { judgeSenders } from '../../checks/lvs-director/packet-filter/judge/adverts.ts'
import type { AdvertFilter } from '../wire/answer.ts'
import { summarize } from './summarize.ts'

const mostDrops = 20

/** The senders whose multicast adverts this director would not receive. */
export function describeAdvertFilter(facts: LocalFacts, options: DirectorOptions): AdvertFilter | undefined {
  const { firewall = 'not asked', senders = [] } = facts.packetFilter ?? {}
  if (firewall === 'not asked' || !firewall.ok) return undefined
  const drops = judgeSenders(viewDirector(facts, options), firewall.value.ruleset, senders)
    .slice(0, mostDrops)
    .flatMap(({ finding, ...drop }) => {
      const { state = finding.state } = options.state.findLast(({ rule }) => rule === finding.rule) ?? {}
      return summarize({ ...finding, state }).problems.map(problem => ({ ...drop, problem }))
    })
  return drops.length === 0 ? undefined : { senders, drops }
}
