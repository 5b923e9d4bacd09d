/** Virtual servers that do not serve all new clients after an event. */

import { type Action, elsewhere, fix, look } from '../../../core/action.ts'
import { joinWords, plural } from '../../../core/text.ts'
import type { ServiceCourse } from '../../../simulation/ipvs/course.ts'
import type { Cluster } from '../../model/cluster.ts'
import type { Problem } from '../../model/problem.ts'
import { formatPlace } from '../words.ts'
import { findPool, nameServers } from './places.ts'
import { aboutServices, groupCourses, nameServices } from './words.ts'

type Group = readonly [ServiceCourse, ...ServiceCourse[]]
type Words = Pick<Problem, 'rule' | 'text' | 'because' | 'actions' | 'isByDesign'> & {
  readonly hasPlace?: true
}

/**
 * One concern for each director and cause. An outcome that clients already get has nothing to do with the event.
 * @param server the real server that stops answering; undefined for a failover
 */
export function judgeOutcomes(
  cluster: Cluster,
  courses: readonly ServiceCourse[],
  server?: string,
): Problem[] {
  const keyOf = (course: ServiceCourse) => {
    const { outcome, was, cause, gateway, quorum } = course
    if (outcome === 'served') return quorum && server !== undefined ? 'quorum' : undefined
    if (outcome === was && cause !== 'no health check') return undefined
    return [
      outcome,
      cause,
      gateway?.address,
      (quorum?.weight ?? 0) > 0,
      isOnlyServer(course, cluster, server),
    ].join()
  }
  return groupCourses(courses, keyOf).map(group => {
    const [first] = group
    const { hasPlace, ...words } = describe(group, cluster, server)
    const mark = hasPlace && findPool(cluster, first.director, first.key)?.block.mark
    const wrong = [...new Set(group.flatMap(each => each.wrong ?? []))]
    return {
      ...words,
      state: first.outcome === 'served' ? 'WARNING' : 'CRITICAL',
      location: mark && formatPlace(cluster, first.director, mark),
      about: aboutServices(group, first.director, wrong.length > 0 ? wrong : undefined),
      values: {
        outcome: first.outcome,
        cause: first.cause,
        quorum: first.quorum?.weight ? first.quorum.needed : undefined,
      },
      ...(first.mayStay && doubtMark(words)),
    }
  })
}

/** The concern only holds if the VIP of the firewall mark is among those that move. */
export function doubtMark({
  because,
}: Pick<Problem, 'because'>): Pick<Problem, 'state' | 'because' | 'actions'> {
  return {
    state: 'UNKNOWN',
    because: `${because}. But only some VIPs move, and the VIP of a firewall mark is unknown`,
    actions: [
      elsewhere(fix('Name the VIP of each firewall mark in a site file', 'lvs-checks docs site-file')),
    ],
  }
}

function isOnlyServer(
  { director, key }: ServiceCourse,
  cluster: Cluster,
  server: string | undefined,
): boolean {
  if (server === undefined) return false
  const addresses = findPool(cluster, director, key)?.block.realServers.map(({ address }) => address) ?? []
  const names = nameServers(cluster, addresses)
  return names.length === 1 && names[0] === server
}

function describe(group: Group, cluster: Cluster, server: string | undefined): Words {
  const [first] = group
  const { outcome, cause, director, gateway, quorum } = first
  const services = nameServices(group)
  const wrong = joinWords(
    nameServers(
      cluster,
      group.flatMap(each => each.wrong ?? []),
    ),
    3,
  )
  const compare = elsewhere(look(`On ${director}, run`, 'check_ipvs_drift'))
  const these = plural(group.length, 'this virtual server', 'these virtual servers')
  const edit = (text: string): Action => elsewhere(fix(`${text} on all directors`))
  if (outcome === 'missing') {
    const isConfigured = cause !== 'not configured'
    return {
      rule: 'service-would-be-missing',
      text: `clients of ${services} are refused`,
      because: `${isConfigured ? 'the IPVS table' : 'keepalived.conf'} of ${director} lacks ${these}`,
      actions: [
        isConfigured ? compare : elsewhere(fix(`Add ${these} on ${director}, and reload keepalived there`)),
      ],
    }
  }
  if (gateway !== undefined)
    return {
      rule: 'gateway-would-part',
      text: `clients of ${services} on ${director} get no answer`,
      because: `the real servers send their answers to the gateway ${gateway.address}, which is then on ${gateway.director}`,
      actions: [edit('Put the instances of the VIP and of the gateway into one vrrp_sync_group')],
    }
  if (cause === 'threshold')
    return {
      rule: 'clients-would-be-refused',
      text: `some clients of ${services} are refused`,
      because: `the remaining real servers on ${director} would reach their uthreshold with the present connections`,
      actions: [edit('Raise uthreshold, or add a real server,')],
      hasPlace: true,
    }
  if (cause === 'hash') {
    const scheduler = findPool(cluster, director, first.key)?.scheduler === 'mh' ? 'mh' : 'sh'
    return {
      rule: 'clients-would-be-refused',
      text: `some clients of ${services} are refused`,
      because: `${scheduler} on ${director} keeps choosing a real server with weight 0`,
      actions: [edit(`Add ${scheduler}-fallback to ${these}`)],
      hasPlace: true,
    }
  }
  if (cause === 'persistence')
    return {
      rule: 'clients-would-stay',
      text: `persistent clients of ${services} stay on ${wrong}, and get no answer`,
      because: `inhibit_on_failure keeps it in the table, and net.ipv4.vs.expire_quiescent_template is 0 on ${director}`,
      actions: [elsewhere(fix('Run on all directors', 'sysctl -w net.ipv4.vs.expire_quiescent_template=1'))],
    }
  const isByDesign = isOnlyServer(first, cluster, server) || undefined
  if (outcome === 'some fail')
    return {
      rule: 'failure-would-go-unnoticed',
      text: `${director} keeps sending clients of ${services} to ${wrong}, where they get no answer`,
      because: `${wrong} has no health check there`,
      actions: [edit('Add a health check such as TCP_CHECK to its real_server')],
      hasPlace: true,
    }
  if (outcome === 'served')
    return {
      rule: 'quorum-would-be-lost',
      text: `${services} ${plural(group.length, 'loses its', 'lose their')} quorum, although clients are still served`,
      because: describeQuorum(quorum),
      actions: [edit('Add a real server, or lower the quorum,')],
      hasPlace: true,
    }
  const isSorry = outcome === 'sorry server'
  const words = {
    rule: isSorry ? 'sorry-server-would-answer' : 'no-server-would-remain',
    text: `clients of ${services} ${isSorry ? 'get the sorry server' : 'get no answer'}`,
  }
  if (server === undefined) {
    const because = `${director} has ${isSorry ? 'too few real servers' : 'no real server'} for them`
    return cluster.isFilesOnly
      ? { ...words, because, actions: [edit('Use the same real servers and weights')], hasPlace: true }
      : { ...words, because, actions: [compare] }
  }
  if ((quorum?.weight ?? 0) > 0)
    return {
      ...words,
      because: describeQuorum(quorum),
      actions: [edit('Add a real server, or lower the quorum,')],
      hasPlace: true,
    }
  if (isByDesign)
    return {
      ...words,
      because: `${server} is ${plural(group.length, 'its', 'their')} only real server`,
      actions: [edit('Add a second real server')],
      hasPlace: true,
      isByDesign,
    }
  return {
    ...words,
    because: `${server} is the last real server that gets their clients`,
    actions: [
      elsewhere(fix('Bring another real server back first')),
      ...(cluster.isFilesOnly ? [] : [compare]),
    ],
  }
}

function describeQuorum(quorum: ServiceCourse['quorum']): string {
  return `the remaining weights add up to ${quorum?.weight}, but the quorum needs ${quorum?.needed}`
}
