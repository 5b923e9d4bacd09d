import { fix } from '../../../core/action.ts'
import { parseEndpoint } from '../../../core/endpoint.ts'
import type { RuleId } from '../../../core/rule.ts'
import { joinWords } from '../../../core/text.ts'
import type { SentProblem } from '../../wire/answer.ts'
import type { BootAnswer } from '../../wire/boot.ts'
import type { Cluster } from '../cluster.ts'
import type { Change, Concern } from '../prediction.ts'

/** What only ipvsadm can have set, by the rule of check_ipvs_drift that reports it. */
const byHand: Partial<Readonly<Record<RuleId, string>>> = {
  'virtual-server-stray': 'the entry',
  'real-server-stray': 'the entry',
  'weight-differs': 'the weight',
  'scheduler-differs': 'the scheduler',
  'persistence-differs': 'the persistence',
  'netmask-differs': 'the netmask',
  'flags-differ': 'the flags',
  'forward-differs': 'the forwarding method',
  'port-differs': 'the port',
}

/** After a boot, the IPVS table only has what keepalived.conf and the scripts of the boot contain. */
export function judgeTable(
  { directors, facts }: Cluster,
  host: string,
  answer: BootAnswer | undefined,
): { readonly concerns: Concern[]; readonly changes: Change[] } {
  const description = directors.find(({ name }) => name === host)?.description
  // Otherwise the file explains the differences.
  if (description?.loaded !== 'yes') return { concerns: [], changes: [] }
  const entries = new Map(answer?.entries)
  const found = facts.reports
    .flatMap(each => (each.host === host && each.check === 'check_ipvs_drift' ? each.problems : []))
    .filter(({ rule, values }) => rule in byHand && values?.otherOwner === undefined)
    .map(problem => {
      const places = listNames(problem).map(name => entries.get(name))
      const { realServers = [], services = [] } = problem.about ?? {}
      const isOfServers: boolean = realServers.length > 0 && problem.rule !== 'virtual-server-stray'
      const owner = `${isOfServers ? `${joinWords(realServers, 3)} in ` : ''}${joinWords(services, 3) || 'the IPVS table'}`
      return {
        problem,
        subject: `${byHand[problem.rule]} of ${owner}`,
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
        id: 'not-found-at-boot',
        state: 'WARNING',
        text: `${subject} may be gone`,
        because: problem.text,
        actions: [fix('To keep it, write it into keepalived.conf on all directors')],
        place: `${host}:${description.file}`,
        about: { ...problem.about, host },
        values: { kind: 'table', name: problem.rule },
      })),
  }
}

/** The addresses and marks that a command of ipvsadm needs for this entry. */
function listNames({ about: { services = [], realServers = [] } = {} }: SentProblem): string[] {
  const ofService = (key: string): string => {
    const [protocol, rest = ''] = key.split(' ')
    return protocol === 'FWM' ? rest : (parseEndpoint(rest)?.host ?? rest)
  }
  return [...services.map(ofService), ...realServers]
}
