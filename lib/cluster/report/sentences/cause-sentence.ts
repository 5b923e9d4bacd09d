/** Writes the sentence about the cause of a fault, and the evidence that follows it in an alarm. */

import { joinClauses } from '@lvs/checks/advice'
import { listServing } from '@lvs/checks/balancers'
import { describeAge, groupAlike, type NonEmpty, unique } from '@lvs/checks/core'
import { count, joinWords, plural, splitSentences, withVerb } from '@lvs/plugin/text'
import { namesOf } from '#core/lists.ts'
import type { MissedFailover } from '#diagnose/details.ts'
import type { Cluster } from '#model/cluster.ts'
import type { Fault } from '#model/fault.ts'
import { isUnexplained } from '#model/group/group-faults.ts'
import { describeProblem, nameService, namesHost, type SentenceLength } from '#model/names.ts'
import { hostsOf, type Problem, problemsOf } from '#model/problem.ts'
import { hasTrait } from '#rules/rule-index.ts'

/** Returns the short form of a frequent cause, if it has one. It fits any number of hosts. */
function describeBriefly(fault: Fault, stay: MissedFailover | undefined): string | undefined {
  const { cause, alike, consequences } = fault
  const hosts = joinWords(hostsOf(alike), 3)
  if (cause.rule === 'vip-bound-without-keepalived')
    return `keepalived on ${hosts} has ended and left its VIPs behind`
  if (cause.rule === 'keepalived-not-running')
    return `keepalived on ${hosts} ${describeEnd(alike)}${describeStoppingScript(cause)}`
  const { program, holder } = cause.values
  if (cause.shows !== 'tracker' || cause.trackers === undefined) return undefined
  if (program !== undefined && alike.every(({ values }) => values.program === program)) {
    const isStuck = alike.length === 1 && holder === 'this host' && stay?.reason === undefined
    const stays = isStuck ? ', but no other director has taken over' : ''
    const error = consequences.find(({ values }) => values.unit && values.error)?.values.error
    return `${program} is not running on ${hosts}${stays}${error ? `. Its last error: ${error}` : ''}`
  }
  // The rule only says who has the VIP afterwards.
  const isAlike: boolean = alike.every(({ rule }) => rule === cause.rule) && stay?.reason === undefined
  return isAlike ? undefined : describeTersely(fault)
}

/** Returns a wording that begins with the cause, for the checks that name it at the end of a long sentence. */
function describeTersely({ cause, alike }: Fault): string | undefined {
  const { rule, shows, trackers = [], vips = [], servers = [], values } = cause
  const hosts: string = joinWords(hostsOf(alike), 3)
  const [scripts, names] = [[...trackers], [...servers]]
  const [vip, ...more] = vips
  const address: string = more.length > 0 ? 'the VIPs' : (vip ?? 'the VIP')
  if (shows === 'tracker' && scripts.length > 0)
    return `the tracked ${plural(scripts.length, 'script', 'scripts')} ${withVerb(scripts, 'fails', 'fail', 3)} on ${hosts}`
  if (rule === 'vip-bound-on-backup')
    return `${hosts} should be ${values.role}, but still answers for ${address}`
  if (rule === 'service-not-on-vip') return `the service on ${hosts} does not listen on ${address}`
  if (rule === 'not-accepted' && Number(values.waiting) > 0)
    return `the service on ${hosts} hangs or is overloaded`
  if (rule === 'no-back-end' && names.length > 0 && values.summary !== undefined) {
    const same: string[] = hostsOf(alike.filter(problem => problem.values.cause === values.cause))
    return `${joinWords(same, 3)} cannot use ${plural(names.length, 'backend', 'backends')} ${joinWords(names, 3)}: ${values.summary}`
  }
  if (rule === 'several-leaders')
    return `${joinWords(names, 3)} pass the health check for the leader on ${hosts}`
  if (
    (values.reason ?? rule) === 'service-down' &&
    values.unit &&
    alike.every(problem => problem.values.unit === values.unit)
  )
    return `${values.unit} is not running on ${values.role === 'standby' ? 'the standby ' : ''}${hosts}`
  if (rule === 'standby-failed' && values.symptom) return `the standby ${cause.host} fails: ${values.symptom}`
  if (rule === 'gateway' && values.client) return `the answers of ${hosts} do not pass the director`
  if ((rule === 'no-real-server' || rule === 'sorry-server-active') && values.failure && names.length > 0)
    return `${withVerb(names, 'fails', 'fail', 3)} the health checks of ${hosts}${values.httpStatus ? ` with ${values.httpStatus}` : ''}`
  return undefined
}

function describeStoppingScript({ values: { stopper, ending } }: Problem): string {
  if (stopper === undefined) return ''
  const script: string = `its tracked script ${stopper}`.trim()
  return ending === 'stopped' ? `, perhaps by ${script}` : `, and ${script} may have stopped it`
}

function describeEnd(alike: readonly Problem[]): string {
  const isEach = (ending: string) => alike.every(({ values }) => values.ending === ending)
  const seconds = alike.length === 1 ? alike[0]?.values.seconds : undefined
  if (isEach('stopped'))
    return typeof seconds === 'number' ? `was stopped ${describeAge(seconds)} ago` : 'was stopped'
  return isEach('unclean') ? 'was killed or has crashed' : 'is not running'
}

/** Describes the cause of a fault, after the sentence about what clients get. The second wording, if any, may be shorter. */
export function describeCause(
  fault: Fault,
  cluster: Cluster,
  stay: MissedFailover | undefined,
): NonEmpty<string> {
  const { cause, hurtsUsers, consequences } = fault
  if (hasTrait(cause.rule, 'of traffic')) return [cause.values.symptom ?? describeProblem(cause, cluster)]
  // A shorter wording would omit the evidence against it.
  if (cause.isDoubted && hurtsUsers) return [describeAlike(fault, cluster, 'whole')]
  if (isSymptom(fault)) return [describeSymptom(fault, cluster)]
  const write = (text: string): string => (fault.isUnproven ? `A possible cause: ${text}` : text)
  const brief: string | undefined = describeBriefly(fault, stay)
  if (brief !== undefined) return [write(brief)]
  // Without a consequence, the reader needs to know what it would be.
  const length: SentenceLength = hurtsUsers || consequences.length > 0 ? 'short' : 'whole'
  const whole: string = describeAlike(fault, cluster, length)
  const terse: string | undefined = describeTersely(fault)
  if (terse === undefined) return [write(whole), write(describeAlike(fault, cluster, 'terse'))]
  const hasAllHosts: boolean = hostsOf(fault.alike).every(host => terse.includes(host))
  const source: string = hasAllHosts ? describeProblem(cause, cluster, length) : whole
  return [write(whole), write([terse, ...listAdditions(cause, source)].join('. '))]
}

/** Lists the parts of the full text of a cause that `describeTersely` omits, but that the repair needs. */
function listAdditions({ rule, values }: Problem, whole: string): string[] {
  const [first = '', ...later] = splitSentences(whole)
  if (rule === 'service-not-on-vip' || rule === 'not-accepted' || rule === 'gateway') return [first, ...later]
  if (values.unit && values.error) return [`Its last error: ${values.error}`, ...later]
  if (rule !== 'no-real-server' && rule !== 'sorry-server-active') return later
  return [`The reason: ${first.slice(first.indexOf(': ') + 1).trimStart()}`, ...later]
}

/** Describes a fault that only shows in the connections to a service. */
function describeSymptom({ cause, alike }: Fault, { findVip }: Cluster): string {
  const { host, values } = cause
  const servers = unique(alike.flatMap(problem => [...(problem.servers ?? [])]))
  if (servers.length > 0 && values.reason === 'slow')
    return `${withVerb(servers, 'is', 'are', 3)} also slow without the director`
  if (servers.length > 0)
    return `${withVerb(servers, 'fails', 'fail', 3)} a direct request too: ${values.symptom}`
  const holding: string = joinWords(findVip(host).holders, 3)
  if (values.comparison !== undefined) {
    if (values.reason === 'slow') return `${holding} answers too slowly. ${values.comparison}`
    const [service] = cause.services ?? []
    const same = service?.direct.flatMap(({ host, problem }) => (problem?.rule === values.reason ? host : []))
    const { holders } = findVip(host)
    const behind =
      service?.branches
        .find(({ director }) => director === holders[0])
        ?.pools.flatMap(pool => listServing(pool)) ?? []
    // A proxy only passes on the error message of a database.
    const failing: string[] =
      values.namesCause && behind.length === 1 ? namesOf(behind) : unique([...holders, ...(same ?? [])])
    return `${withVerb(failing, 'fails', 'fail', 3)}: ${values.symptom}. ${values.comparison}`
  }
  if (hasTrait(values.reason, 'certificate')) return `${values.symptom}`
  if (values.namesCause)
    return `The reason: ${values.symptom}${holding === '' ? '' : `. The VIP is on ${holding}`}`
  const where = holding === '' ? 'The' : `The VIP is on ${holding}, but the`
  return `${where} cause is unknown${values.reason === 'slow' ? '' : ` (${values.symptom})`}`
}

function describeAlike({ cause, alike }: Fault, cluster: Cluster, length: SentenceLength): string {
  const hosts = hostsOf(alike)
  const text = describeProblem(cause, cluster, length)
  if (cause.place === 'service' || cause.place === 'VIP') {
    const others =
      cause.check === 'check_vip_conflict' ? 0 : alike.filter(({ place }) => place === cause.place).length - 1
    return others === 0 ? text : `${text}. The same for ${count(others, `more ${cause.place}`)}`
  }
  if (hosts.length === 1) return text
  const all = { ...cause, host: joinWords(hosts, 3) }
  const factsOf = ({ about, values }: Problem) => JSON.stringify([about, { ...values, seconds: 0 }])
  const isSame = alike.every(problem => factsOf(problem) === factsOf(cause))
  const isShared = ({ values }: Problem) =>
    values.cause === cause.values.cause && values.unit === cause.values.unit
  const isOfAll: boolean =
    (hasTrait(cause.rule, 'of backend') || cause.rule === 'not-enabled') && alike.every(isShared)
  if (cause.rule === 'agent-silent' || isOfAll || (isSame && !namesHost(cause, cluster)))
    return describeProblem(all, cluster, length)
  return `${text}. The same on ${joinWords(hosts.slice(1), 3)}`
}

/** Describes what the connections have shown if they are the only evidence, and whether the cause is unknown. */
export function describeEvidence(fault: Fault, cluster: Cluster): string[] {
  const { cause, consequences, hasOtherFaultOnPath } = fault
  const { values, servers, services: [service] = [] } = cause
  if (values.change !== undefined) return [values.change]
  const numbers: string[] = problemsOf(fault).flatMap(problem => problem.values.numbers ?? [])
  if (numbers.length > 0) return numbers.slice(0, 1)
  const doubt: string[] = hasOtherFaultOnPath
    ? ['Its cause is unknown, but other faults lie on its path']
    : []
  if (!isSymptom(fault)) {
    const isOpen: boolean = isUnexplained(cause) && (cause.place === 'service' || consequences.length === 0)
    return isOpen ? [doubt[0] ?? 'No check has found the cause'] : []
  }
  if (values.comparison !== undefined || values.namesCause || cause.shows !== 'service') return []
  if (servers === undefined || service === undefined || !values.failed)
    return [describeAlike(fault, cluster, 'whole'), ...(isUnexplained(cause) ? doubt : [])]
  const effect: string = values.reason === 'slow' ? 'were too slow' : 'failed'
  return [`${values.failed} of ${values.connections} connections to ${nameService(service)} ${effect}`]
}

/**
 * Names full file systems as a possible cause.
 * One alone proves nothing, but it is the first suspect if a program on its host fails.
 */
export function describeFullDisks(fault: Fault, cluster: Cluster): string[] {
  const { cause } = fault
  const isOfProgram: boolean =
    cause.place === 'service' ||
    cause.shows === 'member' ||
    cause.shows === 'pool' ||
    cause.rule === 'server-outlier' ||
    hasTrait(cause.rule, 'of program')
  if (!isOfProgram || cause.state === 'UNKNOWN') return []
  const all: Problem[] = problemsOf(fault)
  const named: string[] = all.flatMap(({ servers = [] }) => [...servers])
  const behind: string[] = all.flatMap(({ services = [] }) =>
    [...services].flatMap(service => [
      ...cluster.index.serversOf(service),
      ...cluster.findVip(service.vip).holders,
    ]),
  )
  const suspects = new Set([cause.host, ...(named.length > 0 ? named : behind)])
  return [...cluster.realServers, ...cluster.directors]
    .flatMap(({ name, fullDisks = [] }) =>
      suspects.has(name) ? unique(fullDisks).map(text => `A possible cause: on ${name}, ${text}`) : [],
    )
    .slice(0, 2)
}

function isSymptom({ cause, hurting: affecting }: Fault): boolean {
  return (
    cause.place === 'service' &&
    affecting.includes(cause) &&
    Boolean(cause.values.symptom) &&
    cause.rule !== 'wrong-source'
  )
}

/** If the fault leaves a VIP without a MASTER, says since when, and what happened last on each director. */
export function describeMissingMaster(fault: Fault, cluster: Cluster): string[] {
  const vip = problemsOf(fault)
    .flatMap(({ rule, vips = [] }) => (rule === 'vip-unanswered' ? [...vips] : []))
    .find(each => !cluster.findVip(each).hasMaster.or(true))
  if (vip === undefined) return []
  const { instances } = cluster.findVip(vip)
  const directors = cluster.directors.map(({ name }) => ({ name, idle: instances.get(name)?.past?.idle }))
  const lasts = directors
    .flatMap(({ name, idle }) => (idle?.last === undefined ? [] : { ...idle.last, name }))
    .toSorted((one, other) => other.seconds - one.seconds)
    .map(({ name, text, seconds }) => ({ name, text, age: describeAge(seconds) }))
  const events = groupAlike(lasts, ({ text, age }) => `${text} ${age}`).map(
    same => `${same[0].text} on ${joinWords(namesOf(same))} ${same[0].age} ago`,
  )
  if (events.length === 0) return []
  const known = directors.flatMap(({ idle }) => idle ?? [])
  const [latest] = known.toSorted((one, other) => one.seconds - other.seconds)
  // A director without a log may have been MASTER until a moment ago.
  if (latest === undefined || known.length < directors.length)
    return [`According to the log, ${joinClauses(events)}`]
  const age = `${latest.isExact ? '' : 'at least '}${describeAge(latest.seconds)}`
  return [`No director has been MASTER for ${age}: ${joinClauses(events)}`]
}
