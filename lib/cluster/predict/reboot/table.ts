import { fix } from '../../../core/action.ts'
import { parseEndpoint } from '../../../core/endpoint.ts'
import { spell } from '../../../core/phrase.ts'
import { joinWords } from '../../../core/text.ts'
import type { Cluster } from '../../model/cluster.ts'
import type { Problem, Statement } from '../../model/problem.ts'
import { findRule } from '../../rules/rule-index.ts'
import type { BootAnswer } from '../../wire/boot.ts'
import type { Change } from '../prediction.ts'

const byHand = ({ check, rule }: Statement): string | undefined => findRule(check, rule)?.setByHand

/** After a boot, the IPVS table only has what keepalived.conf and the scripts of the boot contain. */
export function judgeTable(
  cluster: Cluster,
  host: string,
  answer: BootAnswer | undefined,
): { readonly concerns: Problem[]; readonly changes: Change[] } {
  const description = cluster.findDirector(host)?.description
  // Otherwise the file explains the differences.
  if (description?.loaded !== 'yes') return { concerns: [], changes: [] }
  const entries = new Map(answer?.entries)
  const found = cluster.problems
    .filter(each => each.host === host && each.check === 'check_ipvs_drift')
    .filter(each => byHand(each) !== undefined && each.values.otherOwner === undefined)
    .map(problem => {
      const places = listNames(problem).map(name => entries.get(name))
      const { realServers = [], services = [] } = problem.about
      const isOfServers: boolean = realServers.length > 0 && problem.rule !== 'virtual-server-stray'
      const owner = `${isOfServers ? `${joinWords(realServers, 3)} in ` : ''}${joinWords(services, 3) || 'the IPVS table'}`
      return {
        problem,
        subject: `${byHand(problem)} of ${owner}`,
        place: places.includes(undefined) ? undefined : places[0],
      }
    })
  return {
    changes: found.map(({ subject, place }) =>
      place === undefined
        ? { effect: 'not found', subject }
        : { effect: 'restored', subject, detail: `by ${place}` },
    ),
    concerns: found
      .filter(({ place }) => place === undefined)
      .map(({ problem, subject }) => ({
        rule: 'not-found-at-boot',
        state: 'WARNING',
        text: `${subject} may be gone`,
        because: spell(problem.text),
        actions: [fix('To keep it, write it into keepalived.conf on all directors')],
        location: `${host}:${description.file}`,
        about: { ...problem.about, host },
        values: { kind: 'table', name: problem.rule },
      })),
  }
}

/** The addresses and marks that a command of ipvsadm needs for this entry. */
function listNames({ about: { services = [], realServers = [] } }: Statement): string[] {
  const ofService = (key: string): string => {
    const [protocol, rest = ''] = key.split(' ')
    return protocol === 'FWM' ? rest : (parseEndpoint(rest)?.host ?? rest)
  }
  return [...services.map(ofService), ...realServers]
}
