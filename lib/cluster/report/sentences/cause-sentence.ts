/**
 * Writes the sentence about the cause of a fault, and the evidence that follows it in an alarm. `alike` is the cause on each host
 * that has it. In `values`, `symptom` is the failure in a few words, `comparison` says how the other directors respond, and
 * `namesCause` means that the server has explained the failure itself. `shows` is the component that a problem shows to fail,
 * such as `tracker`, `pool` or `member` (a server that keepalived has removed). A problem with the place `service` or `VIP` was
 * seen through the VIP, which is its `host`. `hurtsUsers`: clients are affected.
 */

import { listServing } from '@lvs/balancers/pools'
import { joinClauses } from '@lvs/checks/rules'
import { describeAge, groupAlike, type NonEmpty, namesOf } from '@lvs/host/data'
import { count, joinWords, plural, splitSentences, withVerb } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import type { MissedFailover } from '#diagnose/details.ts'
import type { RootCause } from '#diagnose/root-cause.ts'
import type { Cluster } from '#model/cluster.ts'
import type { Fault } from '#model/fault.ts'
import { describeProblem, nameService, namesHost, type SentenceLength } from '#model/names.ts'
import { hostsOf, type Problem, problemsOf } from '#model/problem.ts'
import { hasTrait } from '#rules/rule-index.ts'

/**
 * Returns a short wording for a frequent cause: an ended keepalived, or a failing tracked script. It fits any number of hosts.
 * `stay` explains why the VIP has not moved.
 */
function describeBriefly(
  { cause, alike, consequences }: Fault,
  stay: MissedFailover | undefined,
): string | undefined {
  const hosts: string = joinWords(hostsOf(alike), 3)
  const { program, holder } = cause.values
  if (cause.rule === 'vip-bound-without-keepalived')
    return `keepalived on ${hosts} has ended and left its VIPs behind`
  if (cause.rule === 'keepalived-not-running')
    return `keepalived on ${hosts} ${describeEnd(alike)}${describeStoppingScript(cause)}`
  if (cause.shows !== 'tracker' || cause.trackers === undefined) return undefined
  // `program` is the process that the tracked script looks for. `holder` says who has the VIP after its failure.
  if (program !== undefined && alike.every(({ values }) => values.program === program)) {
    const isStuck = alike.length === 1 && holder === 'this host' && stay?.reason === undefined
    const stays = isStuck ? ', but no other director has taken over' : ''
    const error = consequences.find(({ values }) => values.unit && values.error)?.values.error
    return `${program} is not running on ${hosts}${stays}${error ? `. Its last error: ${error}` : ''}`
  }
  // The rules of a failing tracker differ in who has the VIP afterwards. Only name the script if the hosts differ in that,
  // or if a later sentence explains why the VIP stays.
  const isOneRule: boolean = alike.every(({ rule }) => rule === cause.rule) && stay?.reason === undefined
  return isOneRule ? undefined : describeScripts(cause, hosts)
}

function describeScripts({ trackers = new Set() }: Problem, hosts: string): string {
  return `the tracked ${plural(trackers.size, 'script', 'scripts')} ${withVerb([...trackers], 'fails', 'fail', 3)} on ${hosts}`
}

/**
 * Returns a wording that begins with the cause, for the checks that name it at the end of a long sentence: a failing tracker, a
 * stopped `unit`, unusable backends (`summary` says why), or failed health checks (`failure`) that empty a pool without a quorum.
 */
function describeTersely({ cause, alike }: Fault): string | undefined {
  const { shows, servers = [], values } = cause
  const { summary, unit, error, role, failure, httpStatus } = values
  const same: Problem[] = alike.filter(
    ({ values: other }) => other.cause === values.cause && other.unit === unit,
  )
  const hosts: string = joinWords(hostsOf(same), 3)
  const names: string[] = [...servers]
  if (shows === 'tracker' && cause.trackers?.size) return describeScripts(cause, joinWords(hostsOf(alike), 3))
  if (unit && hasTrait(values.reason ?? cause.rule, 'no socket'))
    return `${unit} is not running on ${role === 'standby' ? 'the standby ' : ''}${hosts}${error ? `. Its last error: ${error}` : ''}`
  if (names.length === 0) return undefined
  if (summary !== undefined)
    return `${hosts} cannot use ${plural(names.length, 'backend', 'backends')} ${joinWords(names, 3)}: ${summary}`
  return failure && shows === 'pool' && !('quorum' in values)
    ? `${withVerb(names, 'fails', 'fail', 3)} the health checks of ${hosts}${httpStatus ? ` with ${httpStatus}` : ''}`
    : undefined
}

/** `stopper` is a tracked script that contains a command to stop keepalived. It is empty if the script has no useful name. */
function describeStoppingScript({ values: { stopper, ending } }: Problem): string {
  if (stopper === undefined) return ''
  const script: string = `its tracked script ${stopper}`.trim()
  return ending === 'stopped' ? `, perhaps by ${script}` : `, and ${script} may have stopped it`
}

/** Says how keepalived has ended, if `ending` is the same on all hosts: `stopped` in an orderly way, or `unclean`. */
function describeEnd(alike: readonly Problem[]): string {
  const isEach = (ending: string) => alike.every(({ values }) => values.ending === ending)
  const seconds = alike.length === 1 ? alike[0]?.values.seconds : undefined
  if (isEach('stopped'))
    return typeof seconds === 'number' ? `was stopped ${describeAge(seconds)} ago` : 'was stopped'
  return isEach('unclean') ? 'was killed or has crashed' : 'is not running'
}

/**
 * Describes the cause of a fault, after the sentence about what clients get. The second wording, if any, may be shorter.
 * The special wordings come first: for client traffic, a doubted cause, a mere symptom, and a frequent cause.
 * Otherwise it uses the sentence of the check. Its length `short` omits what clients would get, and `terse` also addresses.
 */
export function describeCause(
  fault: Fault,
  cluster: Cluster,
  stay: MissedFailover | undefined,
): NonEmpty<string> {
  const { cause, hurtsUsers, consequences } = fault
  if (hasTrait(cause.rule, 'of traffic')) return [cause.values.symptom ?? describeProblem(cause, cluster)]
  // The text of a doubted cause contains the evidence against it, which a shorter wording would omit.
  if (cause.isDoubted && hurtsUsers) return [describeAlike(fault, cluster, 'whole')]
  if (isSymptom(fault)) return [describeSymptom(fault, cluster)]
  const brief: string | undefined = describeBriefly(fault, stay)
  if (brief !== undefined) return [brief]
  // `whole` includes what clients would get, which the reader needs if the fault has no consequence yet.
  const length: SentenceLength = hurtsUsers || consequences.length > 0 ? 'short' : 'whole'
  const whole: string = describeAlike(fault, cluster, length)
  const terse: string | undefined = describeTersely(fault)
  if (terse === undefined) return [whole, describeAlike(fault, cluster, 'terse')]
  const [first = '', ...later] = splitSentences(describeProblem(cause, cluster, length))
  // The terse wording lacks why the health checks fail. The sentence of the check has that after its first colon.
  const reason: string[] = cause.values.failure
    ? [`The reason: ${first.slice(first.indexOf(': ') + 1).trimStart()}`]
    : []
  return [whole, [terse, ...reason, ...later].join('. ')]
}

/**
 * Describes a fault that only shows in the connections to a service, by the best hint there is: the `servers` that fail a direct
 * request too, the comparison of the directors, or the reason that the server or its certificate gives.
 */
function describeSymptom({ cause, alike }: Fault, { findVip }: Cluster): string {
  const { host, values } = cause
  const servers = uniq(alike.flatMap(problem => [...(problem.servers ?? [])]))
  if (servers.length > 0 && cause.clients === 'slow')
    return `${withVerb(servers, 'is', 'are', 3)} also slow without the director`
  if (servers.length > 0)
    return `${withVerb(servers, 'fails', 'fail', 3)} a direct request too: ${values.symptom}`
  const vipOwners: string = joinWords(findVip(host).holders, 3)
  if (values.comparison !== undefined) {
    const [service] = cause.services ?? []
    const [only, other] =
      service?.branches
        .find(({ director }) => director === vipOwners)
        ?.pools.flatMap(pool => listServing(pool)) ?? []
    // A proxy may only pass on the error of a server. That server is only known if there is no other.
    const where: string =
      values.namesCause && only && !other ? `${only.name} fails` : `the test request fails via ${vipOwners}`
    return `${where}: ${values.symptom}. ${values.comparison}`
  }
  if (values.namesCause || hasTrait(values.reason, 'certificate')) return `${values.symptom}`
  const where = vipOwners === '' ? 'The' : `The VIP is on ${vipOwners}, but the`
  return `${where} cause is unknown${cause.clients === 'slow' ? '' : ` (${values.symptom})`}`
}

/**
 * Describes the cause, and names the other hosts or services that have it too.
 * Each director runs check_vip_conflict, so several of its problems need not be more VIPs.
 */
function describeAlike({ cause, alike }: Fault, cluster: Cluster, length: SentenceLength): string {
  const hosts = hostsOf(alike)
  const text = describeProblem(cause, cluster, length)
  if (cause.place === 'service' || cause.place === 'VIP') {
    const others =
      cause.check === 'check_vip_conflict' ? 0 : alike.filter(({ place }) => place === cause.place).length - 1
    return others === 0 ? text : `${text}. The same for ${count(others, `more ${cause.place}`)}`
  }
  if (hosts.length === 1) return text
  const onAllHosts = { ...cause, host: joinWords(hosts, 3) }
  const factsOf = ({ about, values }: Problem) => JSON.stringify([about, { ...values, seconds: 0 }])
  const hasSameFacts = alike.every(problem => factsOf(problem) === factsOf(cause))
  const isOfSameBackends: boolean =
    hasTrait(cause.rule, 'of backend') && alike.every(({ values }) => values.cause === cause.values.cause)
  // One sentence names all hosts if it is true for each: for silent agents, for backends that fail for the same reason, and for
  // equal facts (apart from their age) in a sentence that only gets its hosts as a prefix.
  if (cause.shows === 'agent' || isOfSameBackends || (hasSameFacts && !namesHost(cause, cluster)))
    return describeProblem(onAllHosts, cluster, length)
  return `${text}. The same on ${joinWords(hosts.slice(1), 3)}`
}

/**
 * Describes what the connections have shown if they are the only evidence, and whether the cause is unknown.
 * A doubted cause (`isDoubted`) with a certain fix (`hasOwnFix`) gets nothing. `change` and `numbers` are ready sentences about
 * client traffic: the change with which the clients have stopped coming, and the counts of each server.
 */
export function describeEvidence(fault: Fault, cluster: Cluster, { certainty }: RootCause): string[] {
  const { values, servers, services: [service] = [] } = fault.cause
  if (fault.cause.isDoubted && fault.cause.hasOwnFix) return []
  if (values.change !== undefined) return [values.change]
  const unknown: string[] = certainty === 'unknown' ? ['No check has found the cause'] : []
  const numbers: string[] = problemsOf(fault).flatMap(problem => problem.values.numbers ?? [])
  if (numbers.length > 0 || !isSymptom(fault) || values.comparison !== undefined || values.namesCause)
    return [...numbers.slice(0, 1), ...unknown]
  if (fault.cause.shows !== 'service') return []
  // Without named servers, the first line already says that the cause is unknown.
  if (servers === undefined || service === undefined || !values.failed)
    return [describeAlike(fault, cluster, 'whole')]
  const effect: string = fault.cause.clients === 'slow' ? 'were too slow' : 'failed'
  return [
    `${values.failed} of ${values.connections} connections to ${nameService(service)} ${effect}`,
    ...unknown,
  ]
}

/**
 * Names full file systems as a possible cause.
 * One alone proves nothing, but it is the first suspect if a program on its host fails.
 */
export function describeFullDisks(fault: Fault, cluster: Cluster): string[] {
  const { cause } = fault
  const isOfProgram: boolean =
    cause.place === 'service' ||
    hasTrait(cause.rule, 'of traffic') ||
    cause.shows === 'member' ||
    cause.shows === 'pool' ||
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
  // If the fault names no server, each real server and each VIP owner of its services is a suspect.
  const suspects = new Set([cause.host, ...(named.length > 0 ? named : behind)])
  return [...cluster.realServers, ...cluster.directors]
    .flatMap(({ name, fullDisks = [] }) =>
      suspects.has(name) ? uniq(fullDisks).map(text => `A possible cause: on ${name}, ${text}`) : [],
    )
    .slice(0, 2)
}

/** True if the cause is only a failed test request that affects clients. A response from a wrong address is a cause in itself. */
function isSymptom({ cause, hurting: affecting }: Fault): boolean {
  return (
    cause.place === 'service' &&
    affecting.includes(cause) &&
    Boolean(cause.values.symptom) &&
    cause.rule !== 'wrong-source'
  )
}

/**
 * If the fault leaves a VIP without a MASTER, says since when, and what happened last on each director. `idle` is what the log of
 * a director shows: for how many `seconds` it has not been MASTER, and the `last` event that stopped it.
 */
export function describeMissingMaster(fault: Fault, cluster: Cluster): string[] {
  const vip = problemsOf(fault)
    .flatMap(({ shows, vips = [] }) => (shows === 'holder' ? [...vips] : []))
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
