/**
 * Judges what a reload does to the clients of the virtual servers.
 * `health` has the results of trying the new health checks: `failures` by real server, and the addresses that have `passed`.
 * A server has `entries` in the connection table, also for ended connections. `open` counts the established ones, if known.
 */

import { ownConnections } from '@lvs/balancers/ipvs'
import { groupAlike, type LineMark } from '@lvs/host/data'
import { fix } from '@lvs/host/findings'
import {
  countEntries,
  countOpen,
  failChecks,
  hasAlpha,
  hasFlows,
  isDnsServiceKey,
  isServing,
  listServerAddresses,
  type PredictedServiceImpact,
  predictOutcome,
  type SimulatedPool,
  type SimulatedServer,
  timeToAdmit,
  timeToNotice,
} from '@lvs/host/simulation'
import { count, joinWords, plural } from '@lvs/plugin/text'
import { sumBy } from 'es-toolkit/math'
import type { Concern } from '#model/problem.ts'
import { aboutServices, checkDrift, formatSeconds, nameServices } from '../sentences.ts'
import { adviseOnHash, describeQuorum, explainHash, impacts } from '../services/outcomes.ts'
import type { PlannedReload } from './health.ts'
import { placeOf } from './pending.ts'
import type { ServerPlan } from './simulation/servers.ts'
import type { ServicePlan } from './simulation/services.ts'

/** A director at the moment of its reload. */
export interface ReloadContext extends PlannedReload {
  /** True if the IPVS table of the director was read. */
  readonly isLive: boolean
  /** True if the director has the clients of this service. */
  isActive(service: Pick<ServicePlan, 'key' | 'vip'>): boolean
}

/** A concern that services and real servers with the same finding share. */
interface SharedConcern extends Pick<Concern, 'rule' | 'state'> {
  /** Distinguishes findings with the same rule. */
  readonly kind?: unknown
  readonly members?: readonly SimulatedServer[]
  readonly mark?: LineMark
  describe(group: Group): Pick<Concern, 'text' | 'because' | 'actions'>
}

/** The services and real servers that share a concern, and their names. */
interface Group {
  readonly plans: readonly ServicePlan[]
  readonly services: string
  readonly members: readonly SimulatedServer[]
  readonly servers: string
}

type SharedConcerns = Generator<SharedConcern>

/**
 * Runs each judge on each virtual server, and merges equal findings. `before` and `after` of a service are its pool with the
 * loaded and with the new file. `before` is absent for a new service, and `after` for a removed one.
 */
export function judgeServices(context: ReloadContext): Concern[] {
  const judges = [
    judgeRemoval,
    judgeOutcome,
    judgeAdmission,
    judgeDeparture,
    judgeReturn,
    judgeHealth,
    judgeManualChanges,
  ]
  const findings = context.plan.services.flatMap(service =>
    judges.flatMap(judge => [...judge(service, context)].map(concern => ({ ...concern, service }))),
  )
  return groupAlike(findings, ({ rule, state, kind }) => JSON.stringify([rule, state, kind])).map(all => {
    const [{ rule, state, mark, describe }] = all
    const plans = all.map(({ service }) => service)
    const members = all.flatMap(each => each.members ?? [])
    const servers = listServerAddresses(members)
    const words = describe({ services: nameServices(plans), servers: joinWords(servers, 3), members, plans })
    const about = aboutServices(plans, context.host, servers)
    return { rule, state, ...words, location: mark && placeOf(mark, context), about }
  })
}

/** Returns the impact on each service whose outcome or real servers change, if this director has its clients. */
export function listCourses(context: ReloadContext): PredictedServiceImpact[] {
  return context.plan.services.flatMap((service): PredictedServiceImpact | [] => {
    const { key, vip, before, after } = service
    const old = before && predictOutcome(before)
    const result =
      after === undefined
        ? ({ after: [], outcome: 'missing' } as const)
        : predictOutcome(applyFailingChecks(after, context).pool)
    const leaving = listLeaving(service)
    const isSame =
      old?.outcome === result.outcome && `${old.after.toSorted()}` === `${result.after.toSorted()}`
    if (!context.isActive(service) || (isSame && leaving.length === 0)) return []
    const broken = context.isLive ? countOpen(leaving) : undefined
    const earlier = { before: old?.after ?? [], was: old?.outcome }
    return { key, vip, director: context.host, ...earlier, ...result, broken }
  })
}

/** Returns a pool as it is once the health checks that are known to fail on the director have run. */
export function applyFailingChecks(
  pool: SimulatedPool,
  { health }: Pick<ReloadContext, 'health'>,
): ReturnType<typeof failChecks> {
  const isFailing = ({ real }: SimulatedServer) =>
    real !== undefined && health.failures.get(real)?.isFromDirector === true
  return pool.members.some(isFailing) ? failChecks(pool, isFailing) : { pool }
}

function listLeaving({ before, after, removed }: ServicePlan): readonly SimulatedServer[] {
  return after === undefined ? (before?.members ?? []) : removed
}

/** Counts the established connections, or all entries of IPVS if it is unknown which are established. */
function countUse(members: readonly SimulatedServer[]): number {
  return countOpen(members) ?? sumBy(members, ({ entries }) => entries)
}

function describeUse(members: readonly SimulatedServer[]): string {
  const [open, number] = [countOpen(members), countUse(members)]
  return number === 0
    ? 'connections that have just ended'
    : count(number, open === undefined ? 'recent connection' : 'open connection')
}

/**
 * True if a pool has more connections than the test requests explain.
 * The checks and this prediction probe each service, and their connections stay in the table for two minutes.
 */
export function hasClients(pool: SimulatedPool): boolean {
  // With UDP, one entry may be a busy client.
  const ofChecks: number = pool.key.startsWith('TCP') ? 2 * ownConnections * pool.members.length : 0
  return countUse(pool.members) > 0 || countEntries(pool) > ofChecks
}

/** Reports a virtual server that the new file removes, on the director with its clients, unless it has no connection entry. */
function* judgeRemoval(service: ServicePlan, { isActive, isLive, host }: ReloadContext): SharedConcerns {
  const { before, after } = service
  if (before === undefined || after !== undefined) return
  if (!isActive(service) || (isLive && countEntries(before) === 0)) return
  const ofChecks: string = isLive ? '. The few recent connections may all be from the checks' : ''
  const isUsed: boolean = isLive && hasClients(before)
  const describe = ({ services, plans }: Group) => ({
    text: `${isUsed ? '' : 'any '}clients of ${services} are refused`,
    because: `the new file lacks ${plural(plans.length, 'this virtual server', 'these virtual servers')}${isUsed ? `, but ${host} has ${describeUse(plans.flatMap(listLeaving))} there` : ofChecks}`,
    actions: [fix('Keep the virtual server until its clients have gone')],
  })
  yield { rule: 'service-would-be-removed', state: isUsed ? 'CRITICAL' : 'WARNING', describe }
}

/**
 * Reports a bad outcome that a service did not have before, such as no server or the sorry server, or else a lost quorum.
 * `quorum` is only set if it is lost: by the reload itself, or when the failing health checks have run.
 */
function* judgeOutcome(service: ServicePlan, context: ReloadContext): SharedConcerns {
  const { before, after } = service
  if (after === undefined) return
  const { pool, quorum: quorumAfterChecks } = applyFailingChecks(after, context)
  const quorum = service.quorum ?? quorumAfterChecks
  const { outcome } = predictOutcome(pool)
  const isNewOutcome =
    before === undefined || predictOutcome(before).outcome !== outcome || outcome === 'unknown'
  const impact = isNewOutcome && outcome in impacts ? impacts[outcome as keyof typeof impacts] : undefined
  if (impact === undefined && (quorum === undefined || outcome !== 'served')) return
  // The scheduler if its hash meets weight 0, or else the quorum if some weight remains.
  const cause =
    outcome === 'some refused' || outcome === 'unknown' ? pool.scheduler : quorum?.weight ? quorum : undefined
  const [because, action] = explainImpact(cause, outcome !== 'unknown')
  const isActive = context.isActive(service)
  // A new service has no clients yet.
  const affectsClients = isActive && impact !== undefined && before !== undefined
  const state = !affectsClients ? 'WARNING' : outcome === 'unknown' ? 'UNKNOWN' : 'CRITICAL'
  const describe = ({ services }: Group) => ({
    text: impact
      ? `${isActive ? '' : `after a failover to ${context.host}, `}${impact.tell(services)}`
      : `the quorum of ${services} is lost, although clients are still served`,
    because,
    actions: [fix(action)],
  })
  const kind = [impact && isActive, cause]
  yield { rule: impact?.rule ?? 'quorum-would-be-lost', state, kind, mark: after.block.mark, describe }
}

/**
 * Returns the reason for an outage and the advice.
 * `cause` is a scheduler that refuses clients, or a quorum that the remaining weights miss.
 */
function explainImpact(
  cause: string | PredictedServiceImpact['quorum'],
  isCertain: boolean,
): [because: string, action: string] {
  if (typeof cause === 'string')
    return [explainHash(cause, '', isCertain), adviseOnHash(cause, 'the virtual server')]
  if (cause !== undefined) return [describeQuorum(cause), 'Keep more weight, or lower the quorum']
  return [
    'each remaining real server is down, fails its health check, or has weight 0',
    'Keep a healthy real server with a weight above 0',
  ]
}

/** The approximate seconds that a failover takes. A longer wait for the first health check is CRITICAL. */
const failoverSeconds = 5

/** Reports the outage if all real servers are new and have alpha. They wait for their first check; the old ones go at once. */
function* judgeAdmission(service: ServicePlan, { isActive }: ReloadContext): SharedConcerns {
  const { before, after, servers } = service
  const members = servers.filter(isServing)
  const isWaiting = (server: ServerPlan) => server.isNew && hasAlpha(server)
  if (before === undefined || members.length === 0 || !members.every(isWaiting)) return
  if (!isActive(service) || predictOutcome(before).outcome !== 'served') return
  const { most: max = Infinity } = timeToAdmit(members, 'warmup') ?? {}
  const seconds = Number.isFinite(max) ? formatSeconds(max) : undefined
  const describe = ({ services }: Group) => ({
    text: `clients of ${services} get ${after?.block.sorryServer ? 'the sorry server' : 'no answer'} ${seconds ? `for up to ${seconds}` : 'until a health check has passed'}`,
    because:
      'keepalived takes all its real servers for new, and with alpha they must pass their checks first',
    actions: [fix('Add the new real servers with one reload and remove the old ones later, or lower warmup')],
  })
  const state = max > failoverSeconds ? 'CRITICAL' : 'WARNING'
  yield { rule: 'servers-would-wait', state, kind: seconds, members, mark: after?.block.mark, describe }
}

/** Warns about the open connections of the real servers that the reload removes. */
function* judgeDeparture(service: ServicePlan, { isActive, isLive }: ReloadContext): SharedConcerns {
  // A UDP flow is never established, so all its entries count. DNS is left out, because resolvers use a new port for each query.
  const isUdp = service.before !== undefined && hasFlows(service.before) && !isDnsServiceKey(service.key)
  const removed = isUdp ? service.removed.map(server => ({ ...server, open: undefined })) : service.removed
  // Without the table, each server that gets clients may have connections.
  const members = removed.filter(server => (isLive ? (server.open ?? server.entries) > 0 : isServing(server)))
  if (members.length === 0 || !isActive(service)) return
  const describe = ({ services, servers, members: all }: Group) => ({
    text: `${isLive ? describeUse(all) : 'any open connections'} to ${servers} ${isLive && countUse(all) === 1 ? 'breaks' : 'break'}`,
    because: `keepalived removes ${plural(listServerAddresses(all).length, 'it', 'them')} from ${services} at once`,
    actions: [fix('Use weight 0 first, and remove the real server when its connections have ended')],
  })
  yield { rule: 'connections-would-break', state: 'WARNING', members, describe }
}

function describeWait(members: readonly SimulatedServer[]): string {
  const { most: max } = timeToNotice(members, 'warmup') ?? {}
  return max === undefined ? 'until a health check notices' : `for up to ${formatSeconds(max)}`
}

const addAlpha = fix('Add alpha to the virtual server, so that a real server must pass its checks first')

/**
 * Warns if a changed health check brings back a server that is down (`returns`).
 * Servers on which the new check was tried are left out: they are healthy, or judgeHealth() reports them.
 */
function* judgeReturn(service: ServicePlan, { isActive, health }: ReloadContext): SharedConcerns {
  const isDoubtful = ({ returns, real }: ServerPlan) =>
    returns !== undefined && !health.passed.includes(real.address) && !health.failures.has(real)
  const members = service.servers.filter(isDoubtful)
  if (members.length === 0 || !isActive(service)) return
  const isCertain = members.every(({ returns }) => returns === 'surely')
  const describe = ({ services, servers }: Group) => ({
    text: `clients of ${services} ${isCertain ? 'go' : 'may go'} to ${servers} again, which is down now`,
    because: 'a changed health check forgets its failure',
    actions: [addAlpha],
  })
  const mark = members[0]?.real.mark
  yield { rule: 'dead-server-would-return', state: 'WARNING', kind: isCertain, members, mark, describe }
}

/**
 * Reports the real servers whose new health check has failed in a trial. One that is down and stays down is skipped.
 * It is CRITICAL if the trial ran on the director, and the server gets clients of an existing service before its first check.
 */
function* judgeHealth(service: ServicePlan, { isActive, health, host }: ReloadContext): SharedConcerns {
  for (const member of service.servers) {
    const { real, isNew, returns, untried } = member
    const failure = health.failures.get(real)
    if (failure === undefined || (!member.isAlive && returns === undefined)) continue
    const { text, isFromDirector } = failure
    // keepalived uses a new server without alpha at once, and a failed one if the reload forgets its failure (`returns`).
    const isUsedUnchecked = (isNew && !hasAlpha(member)) || returns === 'surely'
    const isAffecting =
      isUsedUnchecked && isServing(member) && isActive(service) && service.before !== undefined
    const describe = ({ services, servers, members }: Group) => ({
      text: isAffecting
        ? `some clients of ${services} go to ${servers} ${describeWait(members)}, although it fails its health check`
        : `${host} ${isFromDirector ? 'does' : 'may'} not use ${servers} for ${services}`,
      because: `the ${isNew ? '' : 'changed '}check fails from ${isFromDirector ? host : `this host (not run on ${host})`}: ${text}`,
      actions: [
        fix('Repair the real server, or correct its health check'),
        ...(isUsedUnchecked ? [addAlpha] : []),
      ],
    })
    const state = isAffecting && isFromDirector ? 'CRITICAL' : 'WARNING'
    const kind = [isAffecting, text]
    const mark = untried[0]?.mark
    yield { rule: 'health-check-would-fail', state, kind, members: [member], mark, describe }
  }
}

/**
 * Reports changes that were made with ipvsadm. A reload compares two files, so it neither knows nor repairs the kernel.
 * `byHand` says whether a changed weight is kept or undone. `strangers` were added by hand, and `isMissing` was removed by hand.
 */
function* judgeManualChanges(
  { after, servers, strangers }: ServicePlan,
  { host }: ReloadContext,
): SharedConcerns {
  const undone = servers.filter(({ byHand }) => byHand === 'undone')
  const kept = [...servers.filter(({ byHand }) => byHand === 'kept'), ...strangers]
  if (undone.length > 0) {
    const describe = (group: Group) => ({
      text: `${group.servers} in ${group.services} gets the weight of the file again`,
      because: 'its weight in the kernel differs from the loaded file, and this reload sets it again',
      actions: [fix('Write the weight that it should have into the file'), checkDrift(host)],
    })
    const mark = undone[0]?.real.mark
    yield { rule: 'change-by-hand-undone', state: 'WARNING', members: undone, mark, describe }
  }
  if (after && (kept.length > 0 || after.isMissing || after.scheduler !== after.block.scheduler)) {
    const describe = ({ services }: Group) => ({
      text: `the kernel still differs from the file in ${services}`,
      because: 'a reload only applies what differs between the two files',
      actions: [checkDrift(host)],
    })
    yield { rule: 'change-by-hand-stays', state: 'OK', members: kept, describe }
  }
}
