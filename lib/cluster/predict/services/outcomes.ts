/**
 * Reports the virtual servers that do not serve all new clients after an event, with the reason and the advice.
 * An impact has the `outcome` for clients, its `cause`, and the outcome before the event (`was`). `wrong` are dead servers
 * that still get clients. `quorum` is set if the quorum is lost, and `pool` only behind a proxy.
 */

import { ipvs } from '@lvs/balancers/ipvs'
import { addressesOf } from '@lvs/host/addresses'
import { findMax, groupAlike, keysOf, type NonEmpty } from '@lvs/host/data'
import { type Action, elsewhere, fix, inspect, joinAbout, type ProblemSubjects } from '@lvs/host/findings'
import { findScheduler } from '@lvs/host/ipvs'
import type { OutcomeReason, PredictedServiceImpact } from '@lvs/host/simulation'
import { toSiteKey } from '@lvs/objects/site'
import { joinWords, plural } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import type { Cluster } from '#model/cluster.ts'
import type { Concern, Problem } from '#model/problem.ts'
import type { ReasonId } from '#rules/concerns.ts'
import { explainByProblem, findBrokenCheck, findBrokenServer, isCertain } from '../broken.ts'
import {
  aboutServices,
  adviseVouching,
  checkDrift,
  expireTemplates,
  formatPlace,
  listWrong,
  nameServices,
  serviceFails,
  unpredictable,
} from '../sentences.ts'
import { findTreePool } from './lose.ts'
import { findPool, nameServers } from './places.ts'
import { isPartOf } from './subjects.ts'

/** The predicted impacts on several services that share one concern. */
export type CourseGroup = NonEmpty<PredictedServiceImpact>
type Words = Pick<Concern, 'rule' | 'text' | 'because' | 'actions' | 'isByDesign' | 'location'>

/** The rule and the sentence for each bad outcome, whether a failure or a reload causes it. */
export const impacts = {
  'no server': { rule: 'no-server-would-remain', tell: (of: string) => `clients of ${of} get no answer` },
  'sorry server': {
    rule: 'sorry-server-would-answer',
    tell: (of: string) => `clients of ${of} get the sorry server`,
  },
  'some refused': {
    rule: 'clients-would-be-refused',
    tell: (of: string) => `some clients of ${of} are refused`,
  },
  unknown: { rule: 'clients-would-be-refused', tell: (of: string) => `clients of ${of} may be refused` },
} as const

/** Returns the advice that makes a hashing scheduler skip real servers with weight 0. */
export function adviseOnHash(scheduler: string, place: string): string {
  const { fallback } = findScheduler(scheduler)
  return fallback === undefined
    ? `Replace ${scheduler} with another scheduler in ${place}`
    : `Add ${fallback} to ${place}`
}

/** Explains why a hashing scheduler refuses clients. Without `isCertain`, the hash only may lead to the server with weight 0. */
export function explainHash(scheduler: string, where: string, isCertain: boolean): string {
  if (isCertain) return `${scheduler}${where} keeps choosing a real server with weight 0`
  return findScheduler(scheduler).skipsUnused
    ? `${scheduler}${where} keeps choosing a real server with weight 0, if that has ever had another weight`
    : `${scheduler}${where} sends all clients of a VIP to one real server, even if that has weight 0`
}

/**
 * Returns one concern for each director and cause. `server` is the server that stops responding, or undefined for a failover.
 * `keyOf` separates the impacts that need different sentences, and returns undefined for one without a concern.
 */
export function judgeOutcomes(
  cluster: Cluster,
  serviceImpacts: readonly PredictedServiceImpact[],
  server?: string,
): Concern[] {
  const keyOf = (serviceImpact: PredictedServiceImpact) => {
    const { outcome, was, cause, gateway, quorum } = serviceImpact
    if (outcome === 'served') return quorum && server !== undefined ? 'quorum' : undefined
    if (untestable.has(cause) && cluster.isVouched(cluster.index.findServices(serviceImpact.key)[0]))
      return undefined
    const isOfScheduler: boolean = cause === 'hash' || cause === 'threshold'
    const scheduler = isOfScheduler
      ? findPool(cluster, serviceImpact.director, serviceImpact.key)?.scheduler
      : ''
    // `hash`: the scheduler chooses a server with weight 0. No check reports these cases, so they count even if not new.
    const isUnreported =
      cause === 'hash' &&
      outcome !== 'sorry server' &&
      (cluster.isFilesOnly || outcome === 'unknown' || scheduler === 'dh')
    // An outcome that clients already get has nothing to do with the event. A dead server without a health check always counts.
    if (outcome === was && cause !== 'no health check' && !isUnreported) return undefined
    return [
      outcome,
      cause,
      scheduler,
      gateway?.address,
      // With no weight left, the lack of servers is the reason, and not the quorum.
      (quorum?.weight ?? 0) > 0,
      isOnlyServer(serviceImpact, cluster, server),
      serviceImpact.pool === undefined,
      findUnnoticedCause(serviceImpact, cluster)?.rule,
    ].join()
  }
  const outcomes: Concern[] = judgeGroups(serviceImpacts, keyOf, group => {
    const [{ outcome, cause, quorum }] = group
    const brokenCheck: Problem | undefined = findUnnoticedCause(group[0], cluster)
    if (brokenCheck !== undefined) return reportUnnoticedFailure(group, brokenCheck, cluster)
    return {
      ...describe(group, cluster, server),
      state: outcome === 'served' ? 'WARNING' : outcome === 'unknown' ? 'UNKNOWN' : 'CRITICAL',
      about: aboutCourses(group, listWrong(group), server),
      values: {
        outcome,
        cause,
        quorum: quorum?.weight ? quorum.needed : undefined,
        reason: untestable.get(cause)?.reason,
      },
    }
  })
  return [...outcomes, ...judgeRemaining(serviceImpacts, cluster)]
}

/** Judges the impacts with the same director and key together, and skips those without a key. */
export function judgeGroups(
  serviceImpacts: readonly PredictedServiceImpact[],
  keyOf: (serviceImpact: PredictedServiceImpact) => string | false | undefined,
  judge: (group: CourseGroup) => Concern | undefined,
): Concern[] {
  const alike = groupAlike(
    serviceImpacts.filter(keyOf),
    serviceImpact => `${serviceImpact.director} ${keyOf(serviceImpact)} ${serviceImpact.mayStay}`,
  )
  return alike.flatMap(group => {
    const concern = judge(group)
    if (concern === undefined || !group[0].mayStay) return concern ?? []
    // The concern only holds if the VIP of the firewall mark is among those that move.
    const because = `${concern.because}. But only some VIPs move, and the VIP of a firewall mark is unknown`
    const nameVip = fix('Name the VIP of each firewall mark in a site file', 'lvs-checks docs site-file')
    return { ...concern, state: 'UNKNOWN', because, actions: [elsewhere(nameVip)] }
  })
}

/** Returns the subjects of a concern about a group. `servers` are addresses, or names behind a proxy. */
export function aboutCourses(
  group: CourseGroup,
  servers: readonly string[],
  subject?: string,
): ProblemSubjects {
  const [{ director, pool }] = group
  if (pool === undefined) return aboutServices(group, director, servers)
  const backends: readonly string[] = servers.length > 0 || subject === undefined ? servers : [subject]
  const { websites, pools } = joinAbout(
    group.map(impact => ({ websites: impact.websites, pools: [impact.pool ?? ''] })),
  )
  return { ...aboutServices(group, director), backEnds: backends, websites, pools }
}

/** The causes of an unknown outcome that no check can settle. `failover-tested` in the site file ends such a doubt. */
const untestable = new Map<
  PredictedServiceImpact['cause'],
  { readonly reason: ReasonId; readonly because: string }
>([
  ['leader', { reason: 'back end role', because: 'the database must first choose a new leader' }],
  [
    'unproven',
    { reason: 'back end unproven', because: 'no check shows that another one is in use and answers' },
  ],
  [
    'etcd',
    {
      reason: 'majority of etcd',
      because: 'at most half of the API servers remain. If their hosts also run etcd, it loses its quorum',
    },
  ],
  [
    'pool unseen',
    { reason: 'pools unseen', because: 'the director with the clients has not shown its pools' },
  ],
])

/** True if the pool has no other configured server than the lost one, or than those on the lost host. */
function isOnlyServer(
  serviceImpact: PredictedServiceImpact,
  cluster: Cluster,
  server: string | undefined,
): boolean {
  const { director, key, pool } = serviceImpact
  if (server === undefined) return false
  if (pool !== undefined)
    return (
      findTreePool(cluster, serviceImpact)?.pool.servers.every(isPartOf({ name: server, addresses: [] })) ===
      true
    )
  const addresses = addressesOf(findPool(cluster, director, key)?.block.realServers ?? [])
  const names = nameServers(cluster, addresses)
  return names.length === 1 && names[0] === server
}

function describeUntestable(group: CourseGroup, noun: string): Words {
  const [{ cause }] = group
  const keys: string[] = uniq(group.map(({ key }) => toSiteKey(key)))
  const steps: Partial<Record<OutcomeReason, Action>> = {
    'pool unseen': inspect('See why', 'lvs-checks status'),
    etcd: fix('Bring the other API servers back first'),
  }
  return {
    rule: 'cannot-predict',
    text: `it is unknown whether another ${noun} serves ${nameServices(group)}`,
    because: untestable.get(cause)?.because,
    actions: [elsewhere((cause && steps[cause]) ?? adviseVouching('Test that once. If it works', keys))],
    isByDesign: true,
  }
}

/** Returns the rule, the text, the reason and the advice for a group, from the outcome and the cause of its first impact. */
function describe(group: CourseGroup, cluster: Cluster, server: string | undefined): Words {
  const [first] = group
  const { outcome, cause, director, gateway, quorum } = first
  const { noun, addHealthCheck } = findTreePool(cluster, first)?.balancer ?? ipvs
  if (untestable.has(cause)) return describeUntestable(group, noun)
  const services = nameServices(group)
  const wrong = joinWords(nameServers(cluster, listWrong(group)), 3)
  const pool = findPool(cluster, director, first.key)
  const inspectDrift = checkDrift(director)
  const these = plural(group.length, 'this virtual server', 'these virtual servers')
  const edit = (text: string): Action => elsewhere(fix(`${text} on all directors`))
  const editBlock = (because: string, text: string) => ({
    because,
    actions: [edit(text)],
    location: pool && formatPlace(cluster, director, pool.block.mark),
  })
  const report = (impact: keyof typeof impacts) => ({
    rule: impacts[impact].rule,
    text: impacts[impact].tell(services),
  })
  const quorumAdvice = editBlock(describeQuorum(quorum), 'Add a real server, or lower the quorum,')
  if (outcome === 'missing') {
    const isConfigured = cause !== 'not configured'
    return {
      rule: 'service-would-be-missing',
      text: `clients of ${services} are refused`,
      because: `${isConfigured ? 'the IPVS table' : 'keepalived.conf'} of ${director} lacks ${these}`,
      actions: [
        isConfigured
          ? inspectDrift
          : elsewhere(fix(`Add ${these} on ${director}, and reload keepalived there`)),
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
  const scheduler = pool?.scheduler ?? ''
  if (cause === 'threshold') {
    const limit: string = findScheduler(scheduler).isLimitedByWeight
      ? `weights, which limit ${scheduler}`
      : 'uthreshold'
    const because = `with the present connections, the remaining real servers on ${director} would reach their ${limit}`
    return { ...report('some refused'), ...editBlock(because, 'Raise that limit, or add a real server,') }
  }
  if (cause === 'hash' && (outcome === 'some refused' || outcome === 'unknown')) {
    const because = explainHash(scheduler, ` on ${director}`, outcome !== 'unknown')
    return { ...report(outcome), ...editBlock(because, adviseOnHash(scheduler, these)) }
  }
  if (cause === 'persistence')
    return {
      rule: 'clients-would-stay',
      text: `persistent clients of ${services} stay on ${wrong}, and get no answer`,
      because: `inhibit_on_failure keeps it in the table, and net.ipv4.vs.expire_quiescent_template is 0 on ${director}`,
      actions: expireTemplates,
    }
  if (outcome === 'some fail')
    return {
      rule: 'failure-would-go-unnoticed',
      text: `${director} keeps sending clients of ${services} to ${wrong}, where they get no answer`,
      ...editBlock(
        `${wrong} has no health check there`,
        addHealthCheck?.(undefined, keysOf(group)) ?? 'Let the balancer skip it',
      ),
    }
  if (outcome === 'served')
    return {
      rule: 'quorum-would-be-lost',
      text: `${services} ${plural(group.length, 'loses its', 'lose their')} quorum, although clients are still served`,
      ...quorumAdvice,
    }
  // From here on, no real server is left, or the sorry server replaces them. Only the reason differs.
  const isSorry = outcome === 'sorry server'
  const plain = report(isSorry ? outcome : 'no server')
  const words = cause === 'hash' ? { ...plain, text: `${plain.text}, or are refused` } : plain
  if (server === undefined) {
    const because = `${director} has ${isSorry ? 'too few real servers' : 'no real server'} for them`
    return cluster.isFilesOnly
      ? { ...words, ...editBlock(because, 'Use the same real servers and weights') }
      : { ...words, because, actions: [inspectDrift] }
  }
  if ((quorum?.weight ?? 0) > 0) return { ...words, ...quorumAdvice }
  if (first.pool !== undefined) return { ...words, ...explainLast(first, server, noun, cluster) }
  if (isOnlyServer(first, cluster, server)) {
    const because = `${server} is ${plural(group.length, 'its', 'their')} only real server`
    return { ...words, ...editBlock(because, 'Add a second real server'), isByDesign: true }
  }
  const actions = [
    elsewhere(fix('Bring another real server back first')),
    ...(cluster.isFilesOnly ? [] : [inspectDrift]),
  ]
  return { ...words, because: `${server} is the last real server that gets new clients`, actions }
}

/** Explains that a named pool loses its only or its last working server. */
function explainLast(
  serviceImpact: PredictedServiceImpact,
  subject: string,
  noun: string,
  cluster: Cluster,
): Omit<Words, 'rule' | 'text'> {
  const { before, pool } = serviceImpact
  const isOnly: boolean = isOnlyServer(serviceImpact, cluster, subject)
  const isItself: boolean = before.length === 1 && before[0] === subject
  const last: string = `the ${isOnly ? 'only' : 'last working'} ${noun}${plural(before.length, '', 's')} of ${pool}`
  const add: string = isItself ? `Add a second ${noun} on all directors` : `Add a ${noun} on another host`
  return {
    because: isItself ? `${subject} is ${last}` : `${subject} runs ${joinWords(before, 3)}, ${last}`,
    actions: [elsewhere(fix(isOnly ? add : `Bring another ${noun} back first`))],
    isByDesign: isOnly || undefined,
  }
}

export function describeQuorum(quorum: PredictedServiceImpact['quorum']): string {
  return `the remaining weights add up to ${quorum?.weight}, but the quorum needs ${quorum?.needed}`
}

/** Returns the longest time in seconds until a dead server is noticed, or Infinity if a time is unknown. */
export function findLongestNotice(serviceImpacts: readonly PredictedServiceImpact[]): number {
  return findMax(serviceImpacts, ({ noticed }) => noticed?.most ?? Infinity)
}

/** Finds the problem that keeps a dead real server in the table, although it has a health check. */
function findUnnoticedCause(
  { outcome, cause, director, key, wrong = [] }: PredictedServiceImpact,
  cluster: Cluster,
): Problem | undefined {
  if (outcome !== 'some fail' || cause !== 'no health check') return undefined
  return findPool(cluster, director, key)
    ?.members.filter(({ address }) => wrong.includes(address))
    .flatMap(member => findBrokenCheck(cluster, director, key, member) ?? [])[0]
}

function reportUnnoticedFailure(
  group: NonEmpty<PredictedServiceImpact>,
  problem: Problem,
  cluster: Cluster,
): Concern {
  const [{ director }] = group
  const wrong: string[] = listWrong(group)
  const impact: string = `sending clients of ${nameServices(group)} to ${joinWords(nameServers(cluster, wrong), 3)}, where they get no answer`
  const common = { ...explainByProblem(problem, cluster), about: aboutServices(group, director, wrong) }
  return isCertain(problem)
    ? {
        ...common,
        rule: 'failure-would-go-unnoticed',
        state: 'CRITICAL',
        text: `${director} keeps ${impact}`,
      }
    : { ...common, ...unpredictable, text: `${director} may keep ${impact}` }
}

/** Reports a broken real server that gets its first clients, or that remains after a loss with only broken ones (`isLast`). */
function judgeRemaining(serviceImpacts: readonly PredictedServiceImpact[], cluster: Cluster): Concern[] {
  if (cluster.problems.length === 0) return []
  const found = serviceImpacts.flatMap(serviceImpact => {
    const { key, pool, before, after } = serviceImpact
    if (pool !== undefined) return []
    const findProblem = (address: string): Problem | undefined => findBrokenServer(cluster, address, key)
    const isLast: boolean = after.length < before.length && after.every(findProblem)
    const server = after.find(each => findProblem(each) && (isLast || !before.includes(each)))
    const problem = server && findProblem(server)
    return problem ? { ...serviceImpact, server, problem } : []
  })
  return groupAlike(found, ({ director, server }) => `${director} ${server}`).map(group => {
    const [{ director, server, problem }] = group
    const start: string = `${director} sends clients of ${nameServices(group)} to ${problem.host}`
    const common = { ...explainByProblem(problem, cluster), about: aboutServices(group, director, [server]) }
    if (problem.state !== 'CRITICAL')
      return { ...common, ...unpredictable, text: `${start}, which may not answer them` }
    // A director may reach a server that the monitoring host does not.
    return problem.shows === 'reach'
      ? { ...common, ...unpredictable, text: `${start}, which may be down` }
      : { ...common, ...serviceFails, text: `${start}, which cannot serve them` }
  })
}
