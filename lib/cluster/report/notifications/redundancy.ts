/**
 * Computes the alarms of the redundancy service: the faults that do not affect clients yet, and the failover risks. An alarm is a
 * key with a state, and a new key notifies. A key is a host, a tab, and what is wrong there. A fault has a `cause`, the same
 * problem on each host (`alike`), and `consequences`. `shows` is the component that a problem shows to fail. `planned` are the
 * names in maintenance, and `outlook` has the simulated failures. `.or(x)` gives x for an unknown value.
 */

import { describeAge } from '@lvs/host/data'
import { type Action, inspect } from '@lvs/host/findings'
import type { State } from '@lvs/plugin'
import { overload } from '@lvs/plugin/runner'
import { joinWords, withVerb } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import { belongsToEarlierIncident } from '#diagnose/earlier-incident.ts'
import type { FailoverRisks } from '#diagnose/failover-risks.ts'
import { writeCommandLine } from '#load/options/command-line.ts'
import type { Cluster } from '#model/cluster.ts'
import type { Fault } from '#model/fault.ts'
import { isDoubt } from '#model/group/impacts.ts'
import { isInGrace, listLostServers, listPausedReplicas } from '#model/occurrences/incidents.ts'
import { emptiesPool, isOfWebsite, type Problem, problemsOf } from '#model/problem.ts'
import { hasTrait, isMistakeInFile } from '#rules/rule-index.ts'
import { type AlarmLevels, findWorst, joinLevels, toLevels } from '#wire/levels.ts'
import { adviseOnFailoverRisk, describeFailoverRisk } from '../sentences/failover-risks.ts'
import { mentionUnchecked } from '../sentences/gaps.ts'
import { mentionUntestedStandbys } from '../sentences/local-services.ts'
import { describePendingImpact, noLastingFault } from '../sentences/served.ts'
import type { Summary } from '../summary.ts'
import { type Cause, dropEmpty, type LevelsByCause } from './causes.ts'
import {
  type AlarmReport,
  describeAffectedClients,
  isBlindSpot,
  listClientAlarms,
  listLevels,
} from './client-alarms.ts'

/**
 * Computes the alarms about faults that do not affect clients yet. It sets three kinds of faults aside: those that the service
 * Clients reports, the traces of an earlier incident, and those within their grace period. Then it adds the failover risks.
 * `notified` holds the open alarms, which do not end when clients begin to be affected.
 */
export function reportRedundancyAlarms(summary: Summary, notified: AlarmLevels): AlarmReport {
  const { cluster, causes, outlook, explain } = summary
  const { planned, failure, findDirector } = cluster
  const clientAlarms = listClientAlarms(summary)
  const withImpact = new Set<Cause>(causes.filter(({ impacts }) => impacts.length > 0))
  // True if clients are affected because a tracked script fails, and no other director has taken over.
  const lacksTakeover = causes.some(
    cause => withImpact.has(cause) && cause.alike.some(({ rule }) => rule === 'no-takeover'),
  )
  // True if the service Clients reports this fault. It opens no alarm here, but an open one continues.
  const isLeftToClients = (fault: Fault) => {
    const { cause } = fault
    const director = cause.place === 'director' ? findDirector(cause.host) : undefined
    const isAbsent = director !== undefined && !(director.isUp.or(true) && director.keepalived.or(true))
    // A cause that is only suspected (`isUnproven`) may be a fault of its own, so it alarms here too.
    // The exceptions are a tracked script, which watches the service, and a director that is absent during its downtime.
    if (withImpact.has(fault))
      return (
        !fault.isUnproven ||
        cause.shows === 'tracker' ||
        (isAbsent && fault.alike.every(({ host }) => planned.includes(host)))
      )
    // Clients reports a service that could not be tested. If nothing at all was checked (`failure`), both services report that.
    if (isDoubt(cause)) return failure === undefined
    if (isBehindOutage(fault, causes)) return true
    // An absent standby is why the VIP stays with a dead service, so it belongs to that outage.
    return lacksTakeover && isAbsent && hasTrait(cause.rule, 'absence')
  }
  const leftToClients = new Set(causes.filter(isLeftToClients))
  // Log lines of an earlier incident do not notify again. A run for a person (no `isForNotification`) hides and delays nothing.
  const traces = new Set(
    causes.filter(cause => cluster.isForNotification && belongsToEarlierIncident(cause, cluster)),
  )
  const waiting = new Set(
    causes.filter(
      cause => cluster.isForNotification && !leftToClients.has(cause) && mayWait(cause, cluster, notified),
    ),
  )
  // A fault that is left to Clients only keeps the keys that are notified already, at their notified levels.
  const levelsOf = (fault: Fault): AlarmLevels =>
    joinLevels(
      listKeyedProblems(fault).map(problem =>
        listFaultKeys(findOriginalProblem(problem, cluster, notified), notified).flatMap(key => {
          const level = leftToClients.has(fault) ? notified.get(key) : problem.state
          return level === undefined ? [] : [[key, level] as const]
        }),
      ),
    )
  const due: Fault[] = causes.filter(cause => !traces.has(cause) && !waiting.has(cause))
  const alarms: LevelsByCause = dropEmpty([
    ...due.map(fault => [fault, levelsOf(fault)] as const),
    ...listFailoverRisks(summary, notified),
  ])
  const uncheckedSuffix = mentionUnchecked(cluster, outlook?.unseen)
  const silentHosts = [...cluster.directors, ...cluster.realServers].flatMap(({ name, agent, isPlanned }) =>
    agent.or(true) || isPlanned ? [] : name,
  )
  const withoutHelper = cluster.problems.flatMap(({ rule, host }) => (rule === 'door-failed' ? host : []))
  const [who] = describeAffectedClients(clientAlarms, cluster)
  const hasNoClientAlarm = clientAlarms.size === 0
  const hasPendingImpact: boolean = describePendingImpact(cluster) !== undefined
  const isServed: boolean = hasNoClientAlarm && !hasPendingImpact
  const heldRisks: string[] = (outlook?.weaknesses ?? [])
    .filter(({ keys }) => !keys.some(key => isDue(key, outlook, notified)))
    .map(describeFailoverRisk)
  const describeNoAlarm = (): string => {
    const start: string = isServed ? '' : 'No alarm yet. '
    const lost: string[] = [...waiting]
      .flatMap(listKeyedProblems)
      .flatMap(each => [...listLostServers(each), ...listPausedReplicas(each)])
    if (lost.length > 0)
      return `${start}The loss of ${joinWords(uniq(lost), 3)} only notifies after ${describeAge(cluster.grace)}`
    if (heldRisks.length > 0)
      return `${start}A failover is not safe, but that only notifies after the work on the director`
    if (!hasNoClientAlarm) return 'Nothing is broken beyond what the service Clients reports'
    if (planned.length > 0)
      return `${withVerb(planned, 'is', 'are', 3)} in maintenance, and nothing else is broken`
    return (hasPendingImpact ? noLastingFault : 'Nothing is broken') + mentionUntestedStandbys(cluster)
  }
  return {
    alarms,
    held: [...heldRisks, ...[...waiting].map(fault => explain(fault).reason[0])].map(
      reason => `no alarm yet: ${reason}`,
    ),
    traces: [...traces].map(trace => `part of an earlier incident: ${explain(trace).reason[0]}`),
    levels: listLevels(alarms),
    deferred: [...leftToClients]
      .flatMap(listKeyedProblems)
      .flatMap(problem => listFaultKeys(problem, notified)),
    // Redundancy is never CRITICAL.
    stateOf: some => (findWorst(some.values()) === 'CRITICAL' ? 'WARNING' : findWorst(some.values())),
    // No alarm ends while nothing was checked, or while the agent or the privileged helper of its host fails.
    isHidden: key => failure !== undefined || [...silentHosts, ...withoutHelper].includes(hostOfFault(key)),
    describeWho(some) {
      // If these causes affect clients themselves, name that impact, because the text calls them its possible cause.
      const own: LevelsByCause = new Map([...clientAlarms].filter(([cause]) => some.has(cause)))
      return [own.size > 0 ? describeAffectedClients(own, cluster)[0] : who]
    },
    isUnrelated: cause => withImpact.size > 0 && !withImpact.has(cause),
    allClear: describeNoAlarm() + uncheckedSuffix,
    describeEnd(keys, who) {
      const hosts = uniq(keys.map(hostOfFault).filter(Boolean))
      const excused = hosts.filter(host => planned.includes(host))
      const start: string = isServed ? `${who}. ` : ''
      if (excused.length > 0)
        return `${start}${withVerb(excused, 'is', 'are', 3)} in maintenance, but more is broken`
      return `${start}A fault${hosts.length === 0 ? '' : ` of ${joinWords(hosts, 3)}`} has ended, but more is broken`
    },
  }
}

/**
 * Returns why the snapshot shows nothing about redundancy, if the service Clients already reports that reason: the monitoring
 * host has lost its own network, no agent of a director responds, or the monitoring host is overloaded (`isStarved`).
 */
export function explainUnknownRedundancy(summary: Summary): string | undefined {
  const { failure, directors, isStarved } = summary.cluster
  if (failure?.isCutOff) return 'the monitoring host is cut off'
  const areAllSilent: boolean = directors.length > 0 && directors.every(({ agent }) => !agent.or(false))
  if (!areAllSilent && !isStarved) return undefined
  const clientState: State = findWorst(listLevels(listClientAlarms(summary)).values())
  // Any alarm of Clients covers directors that are dead. If one answers ping, an outage does not explain its silent agent.
  const isAnyAlive: boolean = directors.some(({ answersPing }) => answersPing.or(false))
  if (areAllSilent && (isAnyAlive ? clientState === 'UNKNOWN' : clientState !== 'OK'))
    return 'no director answers'
  return isStarved && clientState === 'UNKNOWN' && summary.state === 'UNKNOWN' ? overload.text : undefined
}

/**
 * True if the cause is an empty pool or a lost server, and the fault only empties a pool of services that are down for all
 * clients. The other outage hides the empty pool from the clients, which does not make the pool a new fault. An impact with a
 * `part` only concerns some websites or pools, so its service is not down.
 */
function isBehindOutage(fault: Fault, all: readonly Fault[]): boolean {
  const { cause } = fault
  if (!emptiesPool(cause) && listLostServers(cause).length === 0) return false
  const impacts = all.flatMap(fault => fault.impacts)
  const dead = new Set(
    impacts.flatMap(({ problem, part, target }) => (problem.clients === 'all fail' && !part ? target : [])),
  )
  return problemsOf(fault).some(
    problem => emptiesPool(problem) && problem.services?.size && problem.services.isSubsetOf(dead),
  )
}

/**
 * True if the fault is a lost server or a paused replica within the grace period, because a deploy stops one server after
 * the other. The last server of a pool never waits, and an alarm never goes back to waiting.
 */
function mayWait(fault: Fault, cluster: Cluster, notified: AlarmLevels): boolean {
  const isNewLoss = (problem: Problem): boolean => {
    const servers: string[] = listLostServers(problem)
    return (
      servers.length > 0 &&
      servers.every(name => !notified.has(keyOfLoss(name, problem, notified)) && isInGrace(name, cluster))
    )
  }
  return (
    !problemsOf(fault).some(emptiesPool) &&
    listKeyedProblems(fault).every(problem => isNewLoss(problem) || isNewPause(problem, cluster, notified))
  )
}

/**
 * True if a replica is paused, within the grace period and not yet notified.
 * A replication lag beyond the grace period shows that the pause began before any run saw it.
 */
function isNewPause(problem: Problem, cluster: Cluster, notified: AlarmLevels): boolean {
  return (
    listPausedReplicas(problem).some(name => isInGrace(name, cluster)) &&
    Number(problem.values.lag ?? 0) < cluster.grace &&
    !listFaultKeys(problem, notified).some(key => notified.has(key))
  )
}

/** The key prefix of a failover risk. It names no host, because the risk stays the same if the roles change. */
const ofFailoverRisk = '\tweakness '

/**
 * Lists the alarms for failover risks. An open alarm (a key in `notified`) does not end while a fault may hide the
 * risk: each fault would cause two more notifications. `undecided` has the keys of the risks that this run can neither
 * show nor rule out, or `all`.
 */
function listFailoverRisks({ outlook, cluster }: Summary, notified: AlarmLevels): [Cause, AlarmLevels][] {
  const command = writeCommandLine('what-if', cluster.naming)
  const { weaknesses: risks, undecided = [] } = outlook ?? { weaknesses: [], undecided: 'all' as const }
  const found = risks
    .filter(({ keys }) => keys.some(key => isDue(key, outlook, notified)))
    .map((risk): [Cause, AlarmLevels] => {
      const keys: string[] = risk.keys
        .filter(key => isDue(key, outlook, notified))
        .map(key => ofFailoverRisk + key)
      const actions: Action[] = adviseOnFailoverRisk(risk, command)
      return [
        { ...risk, state: 'WARNING', text: describeFailoverRisk(risk), actions },
        toLevels(keys, 'WARNING'),
      ]
    })
  const isUndecided = (key: string) =>
    undecided === 'all'
      ? key.startsWith(ofFailoverRisk)
      : undecided.some(each => ofFailoverRisk + each === key)
  const kept = [...notified.keys()].filter(key => isUndecided(key) && !found.some(([, own]) => own.has(key)))
  const undecidedCause: Cause = {
    rule: 'cannot-predict',
    state: 'WARNING',
    about: {},
    text: 'there was a failover risk, and the check cannot tell yet whether it has ended',
    actions: [inspect('See each failure on the monitoring host', command)],
  }
  return [...found, [undecidedCause, toLevels(kept, 'WARNING')]]
}

/** True if a failover risk should alarm. A new risk waits while somebody works on a director that takes part in it. */
function isDue(key: string, outlook: FailoverRisks | undefined, notified: AlarmLevels): boolean {
  return !outlook?.waiting?.has(key) || notified.has(ofFailoverRisk + key)
}

/**
 * Returns the alarm key of a lost server: that of its absence, whichever check notices it.
 * An open alarm under the rule itself keeps its key, as one about the weight of a server that is then drained.
 */
function keyOfLoss(server: string, { host, rule }: Problem, notified: AlarmLevels): string {
  const ofRule: string = `${host}\t${rule} ${server}`
  return notified.has(ofRule) ? ofRule : keyOfAbsence(server)
}

function keyOfAbsence(host: string): string {
  return `${host}\taway`
}

/**
 * Lists the problems of a fault that get their own alarm keys: its cause on each host, and some consequences.
 * Each dead service of a director counts, although one tracked script may stand for all of them.
 * A lost source and a fault that was merged into this one (`absorbed`) keep their keys, so that their alarms do not end.
 */
function listKeyedProblems({ alike, consequences, absorbed = [] }: Fault): Problem[] {
  const problems: Problem[] = consequences.filter(
    consequence => isDeadOnDirector(consequence) || isBlindSpot(consequence),
  )
  return [...alike, ...problems, ...absorbed.flatMap(listKeyedProblems)]
}

/**
 * True if no program listens for a service of a director. `values.reason` is the rule behind a finding that summarizes others.
 */
function isDeadOnDirector({ rule, place, values }: Problem): boolean {
  return hasTrait(values.reason ?? rule, 'no socket') && place === 'director'
}

const maxWebsites: number = 20

/**
 * Returns the keys that identify a problem as long as it lasts: its host, its kind, and each of its websites, services or
 * servers. A new key sends a notification. All rules about a failing tracker are one kind, so a failover changes no key.
 */
function listFaultKeys(problem: Problem, notified: AlarmLevels): string[] {
  const { rule, host, place, shows, servers, services = new Set() } = problem
  if (isOfWebsite(problem))
    return (problem.about.websites ?? []).slice(0, maxWebsites).map(name => `${host}\t${rule} ${name}`)
  const lost: string[] = listLostServers(problem)
  if (lost.length > 0) return lost.map(name => keyOfLoss(name, problem, notified))
  // A dead program and the tracked script that notices it later are one fault.
  if (isDeadOnDirector(problem))
    return [`${host}\ttracker`, ...[...services].map(({ key }) => `${host}\tdead ${key}`)]
  // The steps of a shutdown and a start are one fault.
  if (hasTrait(rule, 'absence') && place !== 'service') return [keyOfAbsence(host)]
  const kind = shows === 'tracker' ? shows : rule
  const subjects = place === 'service' ? [...services].map(({ key }) => key) : [...(servers ?? [])]
  return subjects.length === 0 ? [`${host}\t${kind}`] : subjects.map(subject => `${host}\t${kind} ${subject}`)
}

function hostOfFault(key: string): string {
  return key.split('\t', 1)[0] ?? ''
}

/**
 * Replaces a missing reload by the notified configuration mistake that precedes it.
 * The mistake notifies at once, and the missing reload minutes later, but both are one edit. An open alarm keeps its key.
 */
function findOriginalProblem(problem: Problem, { problems }: Cluster, notified: AlarmLevels): Problem {
  if (problem.rule !== 'config-not-loaded' || listFaultKeys(problem, notified).some(key => notified.has(key)))
    return problem
  // A mistake that a comparison of two directors has found belongs to its `host` and to its `peer`.
  const isNotifiedMistake = (each: Problem): boolean =>
    [each.host, each.peer].includes(problem.host) &&
    isMistakeInFile(each.check, each.rule) &&
    listFaultKeys(each, notified).some(key => notified.has(key))
  return problems.find(isNotifiedMistake) ?? problem
}
