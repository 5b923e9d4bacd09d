/**
 * Summarizes a cluster for all outputs: its state, its faults, the sentence for the first line, and further notes.
 * `planned` of a cluster has the names in maintenance.
 */

import { describeSkipped } from '@lvs/balancers/pools'
import { type State, worst } from '@lvs/plugin'
import { count, formatPhrase, withVerb } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import type { FaultDetails } from '#diagnose/details.ts'
import { type FailoverRisks, findFailoverRisks } from '#diagnose/failover-risks.ts'
import type { Cluster } from '#model/cluster.ts'
import type { Fault } from '#model/fault.ts'
import { isUnexplained } from '#model/group/group-faults.ts'
import { isDoubt } from '#model/group/impacts.ts'
import { listTestedServices } from '#model/services.ts'
import { followClients } from '#predict/path/follow.ts'
import { explainFault, type FaultExplanation, findDetails } from './explanation.ts'
import { listTexts, makeLines, type OutputLine } from './sentences/budget.ts'
import { describeFailoverRisks } from './sentences/failover-risks.ts'
import {
  describeUnchecked,
  describeUnknownConfigurations,
  describeUnreadProxies,
  mentionUnchecked,
} from './sentences/gaps.ts'
import { describeHealthy } from './sentences/healthy.ts'
import { describeUntested } from './sentences/local-services.ts'
import { describePersistentClients } from './sentences/persistence.ts'
import {
  claimsOwnRequests,
  describePendingImpact,
  describeServed,
  noLastingFault,
} from './sentences/served.ts'
import { describeTrafficEvidence } from './sentences/traffic.ts'
import { adviseOnServices } from './sentences/unchecked-services.ts'
import { describeWebsites } from './sentences/websites.ts'

/** What is wrong with a cluster. */
export interface Summary {
  readonly cluster: Cluster
  readonly state: State
  /** The first cause, or a description of the healthy cluster. */
  readonly sentence: string
  /** The same as `sentence`, without its suffix about what was not checked. */
  readonly headline: string
  /** The traffic on which an OK result about clients is based. Empty if clients are affected. */
  readonly basis: readonly string[]
  readonly causes: readonly Fault[]
  /** The faults that result from planned work. They do not change the state. */
  readonly planned: readonly Fault[]
  /** The number of checks that are not OK. */
  readonly alarms: number
  /** What else the reader should know, each a sentence. */
  readonly remarks: readonly string[]
  /** The same as `remarks`, each with its kind. */
  readonly notes: readonly OutputLine[]
  /** More remarks, about the directors whose configuration is unknown. */
  readonly unknowns: readonly string[]
  /** The risks of the next failover, without those that would only repeat a fault. */
  readonly outlook: FailoverRisks | undefined
  /** Returns the text for one of these faults. It is written once, at the first call. */
  explain(fault: Fault): FaultExplanation
}

const maxPlanned = 10
/** Only so many faults get a comparison of the settings, which is slow. */
const maxInquiries: number = 10

/**
 * Summarizes a cluster, whose faults come with the most important first. With `foresees`, it also simulates each single failure.
 * Only the text of the first fault says that clients are still served.
 */
export function summarizeCluster(cluster: Cluster, foresees = true): Summary {
  const { faults } = cluster
  const { causes = [], planned = [] } = Object.groupBy(faults, fault =>
    fault.isPlanned ? 'planned' : 'causes',
  )
  const [firstFault] = causes
  const explanations = new Map<Fault, FaultExplanation>()
  const explain = (fault: Fault): FaultExplanation =>
    explanations.getOrInsertComputed(fault, () => {
      const details: FaultDetails = findDetails(fault, cluster, faults.indexOf(fault) < maxInquiries)
      return explainFault(
        fault,
        cluster,
        details,
        fault === firstFault ? describeServedDespiteFault(cluster, faults) : undefined,
      )
    })
  const outlook = foresees ? findFailoverRisks(cluster) : undefined
  const isAffected: boolean = causes.some(({ hurtsUsers }) => hurtsUsers)
  // Failures of clients that are too new for a notification.
  const pendingImpact: string | undefined = describePendingImpact(cluster)
  const describeNoFault = (): string =>
    pendingImpact === undefined ? describeHealthy(cluster) : `${noLastingFault}. ${pendingImpact}`
  // The advice to read the statistics of HAProxy would distract from a fault whose cause is known.
  const notes: OutputLine[] = [
    ...makeLines('planned', describePlanned(cluster, planned, explain)),
    ...describeFailoverRisks(outlook, cluster),
    ...describeUntested(cluster),
    ...makeLines('remark', describeShares(cluster)),
    ...makeLines('remark', describePersistentClients(cluster)),
    ...makeLines('gap', [...adviseOnServices(cluster), ...describeUnchecked(cluster)]),
    ...describeWebsites(cluster),
    ...makeLines('gap', describeSkipped(cluster.directors.flatMap(({ programs }) => programs))),
    ...makeLines(
      'remark',
      causes.every(({ cause }) => isUnexplained(cause)) ? describeUnreadProxies(cluster) : [],
    ),
  ]
  const headline: string = firstFault ? explain(firstFault).sentence : describeNoFault()
  return {
    cluster,
    state: worst(['OK', ...causes.map(({ state }) => state)]),
    sentence: firstFault || pendingImpact ? headline : headline + mentionUnchecked(cluster),
    headline,
    // The two flags say what the first line has already: that only test requests succeed, and that clients have stopped coming.
    basis: isAffected
      ? []
      : describeTrafficEvidence(
          cluster,
          firstFault !== undefined && claimsOwnRequests(cluster),
          !firstFault && !pendingImpact,
        ),
    causes,
    planned,
    outlook,
    explain,
    alarms: cluster.results.filter(({ state }) => state !== 'OK').length,
    notes,
    remarks: listTexts(notes),
    unknowns: describeUnknownConfigurations(cluster),
  }
}

/**
 * Returns the sentence that clients are served, which shows the reader how urgent a fault is. Returns undefined unless a service
 * got a test request, no fault affects clients, no service was impossible to test (`isDoubt`), and all services are known.
 * A path (`ways`) without a service and a VIP stands for unknown ones. After CRITICAL, the sentence has the word "still".
 */
function describeServedDespiteFault(cluster: Cluster, faults: readonly Fault[]): string | undefined {
  const isWell: boolean =
    listTestedServices(cluster).length > 0 &&
    !faults.some(({ hurtsUsers, impacts }) => hurtsUsers || impacts.length > 0) &&
    !cluster.problems.some(isDoubt) &&
    followClients(cluster).ways.every(({ service, vip }) => service || vip)
  return isWell ? describeServed(cluster, faults[0]?.state === 'CRITICAL') : undefined
}

function describePlanned(
  { planned: hosts }: Cluster,
  planned: readonly Fault[],
  explain: Summary['explain'],
): string[] {
  const lines = planned.slice(0, maxPlanned).map(fault => `planned: ${explain(fault).sentence}`)
  if (planned.length > maxPlanned) lines.push(`planned: ${count(planned.length - maxPlanned, 'more fault')}`)
  return hosts.length === 0 ? [] : [`${withVerb(hosts)} in maintenance`, ...lines]
}

const maxRemarks = 3

/**
 * Returns the advice of the agents about uneven shares of connections.
 * It omits a standby, which has only copies of the connections, and real servers in maintenance.
 */
function describeShares({ directors, services, planned, index }: Cluster): string[] {
  const advice = directors.flatMap(({ isActive, shares }) => (isActive ? shares : []))
  // Omit the advice about real servers close to their uthreshold if a test request shows whether they are full.
  const isDecided = (key: string): boolean =>
    services.some(service => service.key === key && service.test === 'asked')
  const texts = advice
    .filter(({ rule, about }) => rule !== 'real-servers-full' || !about?.services?.every(isDecided))
    .filter(({ about }) => !about?.realServers?.every(address => planned.includes(index.nameOf(address))))
    .map(({ text, phrase = text }) =>
      formatPhrase(phrase, ({ text, address = '' }) =>
        index.nameOf(address) === address ? text : `${index.nameOf(address)} at ${text}`,
      ),
    )
  return uniq(texts).toSorted().slice(0, maxRemarks)
}
