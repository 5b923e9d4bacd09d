import { describeSkipped } from '@lvs/checks/balancers'
import { type State, worst } from '@lvs/plugin'
import { count, withVerb } from '@lvs/plugin/text'
import type { Details } from '#diagnose/details.ts'
import { type FailoverRisks, findFailoverRisks } from '#diagnose/failover-risks.ts'
import type { Cluster } from '#model/cluster.ts'
import type { Fault } from '#model/fault.ts'
import { isUnexplained } from '#model/group/group-faults.ts'
import { isDoubt } from '#model/group/harms.ts'
import { listAsked } from '#model/services.ts'
import { followClients } from '#predict/path/follow.ts'
import { type Explanation, explainFault, findDetails } from './explanation.ts'
import { type Line, listTexts, makeLines } from './words/budget.ts'
import { claimsOwnRequests, describeBrief, describeServed, noLastingFault } from './words/clients.ts'
import { describeUnchecked, describeUnknown, describeUnreadProxies, mentionUnchecked } from './words/gaps.ts'
import { describeHealthy, describeShares } from './words/healthy.ts'
import { describeUntested } from './words/local-services.ts'
import { describeOutlook } from './words/outlook.ts'
import { describeBasis } from './words/traffic.ts'
import { adviseOnServices } from './words/unchecked-services.ts'
import { describeWebsites } from './words/websites.ts'

/** What is wrong with a cluster. */
export interface Summary {
  readonly cluster: Cluster
  readonly state: State
  /** The first cause, or a description of the healthy cluster. */
  readonly sentence: string
  /** The same without the gaps, for a reader who sees the notes too. */
  readonly headline: string
  /** The traffic on which good news about clients rests. Empty if they are hurt. */
  readonly basis: readonly string[]
  readonly causes: readonly Fault[]
  /** What follows from planned work. It does not change the state. */
  readonly planned: readonly Fault[]
  /** The number of checks that are not OK. */
  readonly alarms: number
  /** What else the reader should know, each a sentence. */
  readonly remarks: readonly string[]
  /** The same, each with its kind. */
  readonly notes: readonly Line[]
  /** More remarks, about the directors whose configuration is unknown. */
  readonly unknowns: readonly string[]
  /** The next failover. It omits what would only repeat a fault. */
  readonly outlook: FailoverRisks | undefined
  /** Returns the words for one of these faults. They are written once, at the first call. */
  explain(fault: Fault): Explanation
}

const maxPlanned = 10
const maxInquiries: number = 10

/** @param foresees also play each single failure */
export function summarizeCluster(cluster: Cluster, foresees = true): Summary {
  const { faults } = cluster
  const { causes = [], planned = [] } = Object.groupBy(faults, each =>
    each.isPlanned ? 'planned' : 'causes',
  )
  const [first] = causes
  const explanations = new Map<Fault, Explanation>()
  const explain = (fault: Fault): Explanation =>
    explanations.getOrInsertComputed(fault, () => {
      const details: Details = findDetails(fault, cluster, faults.indexOf(fault) < maxInquiries)
      return explainFault(
        fault,
        cluster,
        details,
        fault === first ? describeWell(cluster, faults) : undefined,
      )
    })
  const outlook = foresees ? findFailoverRisks(cluster) : undefined
  const isHurt: boolean = causes.some(({ hurtsUsers }) => hurtsUsers)
  const brief: string | undefined = describeBrief(cluster)
  const calm = (): string => (brief === undefined ? describeHealthy(cluster) : `${noLastingFault}. ${brief}`)
  const notes: Line[] = [
    ...makeLines('planned', describePlanned(cluster, planned, explain)),
    ...describeOutlook(outlook, cluster),
    ...describeUntested(cluster),
    ...makeLines('remark', describeShares(cluster)),
    ...makeLines('gap', [...adviseOnServices(cluster), ...describeUnchecked(cluster)]),
    ...describeWebsites(cluster),
    ...makeLines('gap', describeSkipped(cluster.directors.flatMap(({ programs }) => programs))),
    ...makeLines(
      'remark',
      causes.every(({ cause }) => isUnexplained(cause)) ? describeUnreadProxies(cluster) : [],
    ),
  ]
  const headline: string = first ? explain(first).sentence : calm()
  return {
    cluster,
    state: worst(['OK', ...causes.map(({ state }) => state)]),
    sentence: first || brief ? headline : headline + mentionUnchecked(cluster),
    headline,
    basis: isHurt ? [] : describeBasis(cluster, first !== undefined && claimsOwnRequests(cluster)),
    causes,
    planned,
    outlook,
    explain,
    alarms: cluster.results.filter(({ state }) => state !== 'OK').length,
    notes,
    remarks: listTexts(notes),
    unknowns: describeUnknown(cluster),
  }
}

/** At night, this decides how urgent it is. undefined unless the services are known, and each that was asked has answered. */
function describeWell(cluster: Cluster, faults: readonly Fault[]): string | undefined {
  const isWell: boolean =
    listAsked(cluster).length > 0 &&
    !faults.some(({ hurtsUsers, harms }) => hurtsUsers || harms.length > 0) &&
    !cluster.problems.some(isDoubt) &&
    followClients(cluster).ways.every(({ service, vip }) => service || vip)
  return isWell ? describeServed(cluster, faults[0]?.state === 'CRITICAL') : undefined
}

function describePlanned(
  { planned: hosts }: Cluster,
  planned: readonly Fault[],
  explain: Summary['explain'],
): string[] {
  const lines = planned.slice(0, maxPlanned).map(each => `planned: ${explain(each).sentence}`)
  if (planned.length > maxPlanned) lines.push(`planned: ${count(planned.length - maxPlanned, 'more fault')}`)
  return hosts.length === 0 ? [] : [`${withVerb(hosts)} in maintenance`, ...lines]
}
