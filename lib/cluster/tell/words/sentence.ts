import { joinClauses } from '../../../checks/lvs-director/log/causes.ts'
import { describeAge } from '../../../core/days.ts'
import { groupAlike } from '../../../core/group-alike.ts'
import { count, joinWords, plural, withVerb } from '../../../core/text.ts'
import type { Fault } from '../../diagnose/diagnose.ts'
import { type Incident, isGuess, isUnexplained } from '../../diagnose/incidents.ts'
import type { Cluster } from '../../model/cluster.ts'
import { describeStatement, namesHost } from '../../model/names.ts'
import { hostsOf, type Statement } from '../../model/problem.ts'
import { hasTrait } from '../../rules/rule-index.ts'
import { describeStay } from './stay.ts'

/** The short form of a frequent cause. It fits any number of hosts. */
function describeBriefly({ cause, alike, consequences, stay }: Fault): string | undefined {
  const hosts = joinWords(hostsOf(alike), 3)
  if (cause.rule === 'vip-bound-without-keepalived')
    return `keepalived on ${hosts} has ended and left its VIPs behind`
  if (cause.rule === 'keepalived-not-running')
    return `keepalived on ${hosts} ${describeEnd(alike)}${describeStopper(cause)}`
  if (cause.shows !== 'tracker' || cause.trackers === undefined) return undefined
  const { program, holder } = cause.values
  if (program !== undefined && alike.every(({ values }) => values.program === program)) {
    const isStuck = alike.length === 1 && holder === 'this host' && stay?.reason === undefined
    const stays = isStuck ? ', but no other director has taken over' : ''
    const error = consequences.find(({ values }) => values.unit && values.error)?.values.error
    return `${program} is not running on ${hosts}${error ? ` (${error})` : ''}${stays}`
  }
  const scripts = [...cause.trackers]
  // A long list of VIPs would push the reason why they stay out of a mail.
  const isLong = stay?.reason !== undefined && (cause.vips?.size ?? 0) > 2
  return alike.every(({ rule }) => rule === cause.rule) && !isLong
    ? undefined
    : `the tracked ${plural(scripts.length, 'script', 'scripts')} ${withVerb(scripts, 'fails', 'fail', 3)} on ${hosts}`
}

function describeStopper({ values: { stopper, ending } }: Statement): string {
  if (stopper === undefined) return ''
  const script: string = `its tracked script ${stopper}`.trim()
  return ending === 'stopped' ? `, perhaps by ${script}` : `, and ${script} may have stopped it`
}

function describeEnd(alike: readonly Statement[]): string {
  const isEach = (ending: string) => alike.every(({ values }) => values.ending === ending)
  const seconds = alike.length === 1 ? alike[0]?.values.seconds : undefined
  if (isEach('stopped'))
    return typeof seconds === 'number' ? `was stopped ${describeAge(seconds)} ago` : 'was stopped'
  return isEach('unclean') ? 'was killed or has crashed' : 'is not running'
}

/**
 * The cause of an incident, and its main consequence.
 * @param guess the main one of those that it may explain, but need not
 */
export function describeIncident(
  incident: Fault,
  result: string | undefined,
  guess: string | undefined,
  cluster: Cluster,
): string {
  const { cause, hasOthersOnItsWay } = incident
  const short = describeBriefly(incident)
  const hasHeadline = (result ?? guess) !== undefined
  const doubt = hasOthersOnItsWay
    ? 'Its cause is unknown, but other faults lie on its way'
    : 'No check has found the cause'
  return [
    // A check says what clients would get. The headline says what they do get.
    short ?? describeCause(incident, cluster, hasHeadline),
    result && `${short === undefined ? '. As a result, ' : ', so '}${result}`,
    guess && `. This may ${result === undefined ? '' : 'also '}be why ${guess}`,
    !hasHeadline && isUnexplained(cause) ? `. ${doubt}` : '',
    describeStay(incident.stay),
  ].join('')
}

/** The cause of an incident, for a reader who has just been told what clients get. */
export function describeCauseAlone(incident: Fault, cluster: Cluster): string {
  const { cause, hurting } = incident
  if (
    cause.place === 'service' &&
    hurting.includes(cause) &&
    cause.values.symptom &&
    cause.rule !== 'wrong-source'
  )
    return describeSymptom(incident, cluster) + describeStay(incident.stay)
  const text = describeBriefly(incident) ?? describeCause(incident, cluster, true)
  return (isGuess(incident) ? `A possible cause: ${text}` : text) + describeStay(incident.stay)
}

/** Only the connections show this incident. */
function describeSymptom({ cause, alike }: Incident, { findVip }: Cluster): string {
  const { host, values } = cause
  const servers = [...new Set(alike.flatMap(each => [...(each.servers ?? [])]))]
  if (servers.length > 0 && values.reason === 'slow')
    return `${withVerb(servers, 'is', 'are', 3)} also slow without the director`
  if (servers.length > 0)
    return `${withVerb(servers, 'fails', 'fail', 3)} a direct request too: ${values.symptom}`
  if (values.comparison !== undefined) return `${values.comparison} (${values.symptom})`
  if (hasTrait(values.reason, 'certificate')) return `The reason: ${values.symptom}`
  const holding = findVip(host).holders
  if (values.namesCause)
    return `${holding.length === 0 ? 'The' : `The VIP is on ${joinWords(holding, 3)}. The`} reason: ${values.symptom}`
  const where = holding.length === 0 ? 'The' : `The VIP is on ${joinWords(holding, 3)}, but the`
  return `${where} cause is unknown${values.reason === 'slow' ? '' : ` (${values.symptom})`}`
}

function describeCause({ cause, alike }: Incident, cluster: Cluster, isShort: boolean): string {
  const hosts = hostsOf(alike)
  const text = describeStatement(cause, cluster, isShort)
  if (cause.place === 'service' || cause.place === 'VIP') {
    const others =
      cause.check === 'check_vip_conflict' ? 0 : alike.filter(({ place }) => place === cause.place).length - 1
    return others === 0 ? text : `${text} (and the same for ${count(others, `more ${cause.place}`)})`
  }
  if (hosts.length === 1) return text
  const all = { ...cause, host: joinWords(hosts, 3) }
  const factsOf = ({ about, values }: Statement) => JSON.stringify([about, { ...values, seconds: 0 }])
  const isSame = alike.every(each => factsOf(each) === factsOf(cause))
  const isShared = ({ values }: Statement) =>
    values.cause === cause.values.cause && values.unit === cause.values.unit
  const isOfAll: boolean =
    (hasTrait(cause.rule, 'of back end') || cause.rule === 'not-enabled') && alike.every(isShared)
  if (cause.rule === 'agent-silent' || isOfAll || (isSame && !namesHost(cause, cluster)))
    return describeStatement(all, cluster, isShort)
  return `${text} (and the same on ${joinWords(hosts.slice(1), 3)})`
}

/** If an incident leaves a VIP without a MASTER: a sentence about since when, and after what on each director. */
export function describeVacancy({ alike, consequences }: Incident, cluster: Cluster): string {
  const vip = [...alike, ...consequences]
    .flatMap(({ rule, vips = [] }) => (rule === 'vip-unanswered' ? [...vips] : []))
    .find(each => !cluster.findVip(each).hasMaster.or(true))
  if (vip === undefined) return ''
  const { instances } = cluster.findVip(vip)
  const directors = cluster.directors.map(({ name }) => ({ name, idle: instances.get(name)?.past?.idle }))
  const lasts = directors
    .flatMap(({ name, idle }) => (idle?.last === undefined ? [] : { ...idle.last, name }))
    .toSorted((one, other) => other.seconds - one.seconds)
    .map(({ name, text, seconds }) => ({ name, text, age: describeAge(seconds) }))
  const events = groupAlike(lasts, ({ text, age }) => `${text} ${age}`).map(
    same => `${same[0].text} on ${joinWords(same.map(({ name }) => name))} ${same[0].age} ago`,
  )
  if (events.length === 0) return ''
  const known = directors.flatMap(({ idle }) => idle ?? [])
  const [latest] = known.toSorted((one, other) => one.seconds - other.seconds)
  // A director without a log may have been MASTER until a moment ago.
  if (latest === undefined || known.length < directors.length)
    return `. According to the log, ${joinClauses(events)}`
  const age = `${latest.isExact ? '' : 'at least '}${describeAge(latest.seconds)}`
  return `. No director has been MASTER for ${age}: ${joinClauses(events)}`
}
