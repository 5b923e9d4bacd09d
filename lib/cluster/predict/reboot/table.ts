import { fix } from '../../../core/action.ts'
import { spell } from '../../../core/phrase.ts'
import { joinWords } from '../../../core/text.ts'
import type { Cluster } from '../../model/cluster.ts'
import { findRule } from '../../rules/rule-index.ts'
import type { Judged } from './configuration.ts'

/** After a boot, the IPVS table certainly has only what keepalived.conf contains. */
export function judgeTable(cluster: Cluster, host: string): Judged {
  const description = cluster.findDirector(host)?.description
  // Otherwise the file explains the differences.
  if (description?.loaded !== 'yes') return { concerns: [], changes: [] }
  const { concerns, changes }: Judged = { concerns: [], changes: [] }
  for (const problem of cluster.problems) {
    const { check, rule, about, values } = problem
    const setByHand = check === 'check_ipvs_drift' ? findRule(check, rule)?.setByHand : undefined
    if (problem.host !== host || setByHand === undefined || values.otherOwner !== undefined) continue
    const { realServers = [], services = [] } = about
    const isOfServers: boolean = realServers.length > 0 && rule !== 'virtual-server-stray'
    const owner = `${isOfServers ? `${joinWords(realServers, 3)} in ` : ''}${joinWords(services, 3) || 'the IPVS table'}`
    const subject = `${setByHand} of ${owner}`
    changes.push({ effect: 'not found', subject })
    concerns.push({
      rule: 'not-found-at-boot',
      state: 'WARNING',
      text: `${subject} may be gone`,
      because: spell(problem.text),
      actions: [fix('To keep it, write it into keepalived.conf on all directors')],
      location: `${host}:${description.file}`,
      about: { ...about, host },
      values: { kind: 'table', name: rule },
    })
  }
  return { concerns, changes }
}
