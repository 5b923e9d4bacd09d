import { fix, thisHost } from '@lvs/host/findings'
import type { Failure } from '@lvs/host/probes'
import { formatCount, joinWords, plural, say, withVerb } from '@lvs/plugin/text'
import type { Finding } from '#findings.ts'
import { interfacesOf, type LocalServerFacts, type RealServerExpectations } from '../facts.ts'
import { listGlobalAddresses } from '../interfaces/director-links.ts'
import { report as reportInterface } from '../interfaces/rules.ts'
import { report } from './rules.ts'
import { serviceLimit, targetLimit } from './targets.ts'

/**
 * Reports that the expected services are unknown, because the file or the addresses of this host are unreadable.
 * The addresses decide which real server of the file this host is.
 */
export function reportUnreadable({ text, hint }: Failure, { interfaces }: LocalServerFacts): Finding {
  return interfaces.ok
    ? report('config-unreadable', text, { actions: hint })
    : reportInterface('addresses-unreadable', text, { actions: hint })
}

/** Reports services that are configured but not checked. */
export function reportLimits(
  { from }: LocalServerFacts,
  { marks, excess, targets }: RealServerExpectations,
): Finding[] {
  const actions = [fix('Name the VIPs and ports: --vip VIP -p PORT')]
  const unnamed = `firewall ${plural(marks.length, 'mark', 'marks')} ${withVerb(marks.map(String))} not checked: ${from} does not contain the VIPs`
  const limit: number = targets.length < targetLimit ? serviceLimit : targetLimit
  const tooMany = say`${from} has more than ${formatCount(limit)} services for ${thisHost}: the others are not checked`
  const found: Finding[] = []
  if (marks.length > 0)
    found.push(report('mark-without-vip', unnamed, { values: { marks: marks.join(' ') }, actions }))
  if (excess) found.push(report('too-many', tooMany, { values: { checked: targets.length }, actions }))
  return found
}

export function reportNoEntry(facts: LocalServerFacts): Finding {
  const { from } = facts
  const own = interfacesOf(facts).flatMap(listGlobalAddresses)
  const shown = own.length === 0 ? '' : ` (${joinWords(own)})`
  return report('no-entry', say`${from} has no real server with an address of ${thisHost}${shown}`, {
    values: { file: from, addresses: own.slice(0, 20).join(' ') },
    actions: [fix('Use the file of this cluster, or name the service: --vip VIP -p PORT')],
  })
}
