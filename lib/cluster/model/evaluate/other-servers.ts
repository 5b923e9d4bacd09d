/**
 * Watches the IPVS entries that ipvsadm, a script or ldirectord has added.
 * No file on a director lists them, so only the cluster knows which ones it needs.
 */

import { reportDrift as report } from '@lvs/checks/rules'
import { shortenKey } from '@lvs/host/addresses'
import { elsewhere, fix, inspect } from '@lvs/host/findings'
import { plural, withVerb } from '@lvs/plugin/text'
import type { Finding } from '#rules/findings.ts'
import type { Facts } from '../facts.ts'
import type { RuleHandlers } from '../handlers.ts'
import type { Service } from '../parts.ts'
import { isLeftToScript } from '../table-scripts.ts'

export const tableHandlers: RuleHandlers = { 'pair-virtual-server': { isUsual: isLeftToScript } }

/** Reports the needed entries that have left the table of the director with their VIP. */
export function judgeLostEntries(director: string, { services, findVip, findings }: Facts): Finding[] {
  // check_ipvs_drift reports an empty table itself.
  const reported = new Set(
    findings.flatMap(({ rule, host, about }) =>
      host === director && rule === 'virtual-server-missing' ? (about.services ?? []) : [],
    ),
  )
  const isLost = ({ vip, branches, answers }: Service): boolean =>
    !answers.or(false) &&
    findVip(vip).holders.includes(director) &&
    branches.some(branch => branch.director === director && branch.pools.some(({ isMissing }) => isMissing))
  const keys: string[] = services
    .filter(
      service =>
        service.origin === 'table' && !service.isUnused && !reported.has(service.key) && isLost(service),
    )
    .map(({ key }) => key)
  if (keys.length === 0) return []
  const it: string = plural(keys.length, 'it', 'them')
  const text: string = `${withVerb(keys.map(shortenKey), 'is', 'are', 3)} missing from the IPVS table`
  const actions = [
    inspect('Read the log of the program that fills the table, such as ldirectord'),
    elsewhere(fix(`If you have retired ${it}, use a site file that does not list ${it}`)),
  ]
  return [report('virtual-server-missing', text, { about: { services: keys }, actions })]
}
