/** What a reload does to the clients of the virtual servers. */

import { type Action, elsewhere, fix, look } from '../../../core/action.ts'
import type { Mark } from '../../../core/mark.ts'
import type { State } from '../../../core/state.ts'
import { count, joinWords, plural } from '../../../core/text.ts'
import type { ServiceCourse } from '../../../simulation/ipvs/course.ts'
import { countEntries, failChecks, serve } from '../../../simulation/ipvs/outcome.ts'
import { addressesOf, countOpen, isServing, type Member, type Pool } from '../../../simulation/ipvs/pool.ts'
import { timeToAdmit, timeToNotice } from '../../../simulation/ipvs/timing.ts'
import type { ServerPlan } from '../../../simulation/reload/servers.ts'
import type { ServicePlan } from '../../../simulation/reload/services.ts'
import type { Problem } from '../../model/problem.ts'
import { aboutServices, nameServices } from '../services/words.ts'
import { formatSeconds } from '../words.ts'
import type { Health } from './health.ts'
import { type Pending, placeOf } from './pending.ts'

/** The director, at the moment of its reload. */
export interface Setting {
  readonly pending: Pending
  readonly health: Health
  /** Its table was read. */
  readonly isLive: boolean
  /** It has the clients of this service. */
  isActive(service: Pick<ServicePlan, 'key' | 'vip'>): boolean
}

/** Services and real servers with the same finding share a concern. */
interface Finding {
  readonly rule: string
  readonly state: State
  /** Tells findings with the same rule apart. */
  readonly kind?: string
  readonly service: ServicePlan
  readonly members?: readonly Member[]
  readonly mark?: Mark
  describe(
    services: string,
    servers: string,
    all: readonly Finding[],
  ): Pick<Problem, 'text' | 'because' | 'actions'>
}

export function judgeServices(setting: Setting): Problem[] {
  const { host, plan, next } = setting.pending
  const findings = plan.services.flatMap(service =>
    [
      judgeRemoval,
      judgeOutcome,
      judgeAdmission,
      judgeDeparture,
      judgeReturn,
      judgeHealth,
      judgeHandwork,
    ].flatMap(judge => judge(service, setting)),
  )
  return [...Map.groupBy(findings, ({ rule, state, kind }) => `${rule} ${state} ${kind}`).values()].flatMap(
    all =>
      all.slice(0, 1).map(({ rule, state, mark, describe }) => {
        const services = all.map(({ service }) => service)
        const servers = addressesOf(all.flatMap(({ members = [] }) => members))
        return {
          rule,
          state,
          ...describe(nameServices(services), joinWords(servers, 3), all),
          location: mark && placeOf(`${mark.file}:${mark.line}`, next, host),
          about: aboutServices(services, host, servers.length > 0 ? servers : undefined),
        }
      }),
  )
}

/** The services whose real servers change, on the director that has their clients. */
export function listCourses(setting: Setting): ServiceCourse[] {
  return setting.pending.plan.services.flatMap((service): ServiceCourse | [] => {
    const { key, vip, before, after } = service
    const old = before && serve(before)
    const result =
      after === undefined ? ({ after: [], outcome: 'missing' } as const) : serve(settle(after, setting).pool)
    const leaving = listLeaving(service)
    const isSame =
      old?.outcome === result.outcome && `${old.after.toSorted()}` === `${result.after.toSorted()}`
    if (!setting.isActive(service) || (isSame && leaving.length === 0)) return []
    const broken = setting.isLive ? countOpen(leaving) : undefined
    return {
      key,
      vip,
      director: setting.pending.host,
      before: old?.after ?? [],
      was: old?.outcome,
      ...result,
      broken,
    }
  })
}

/** After the health checks that are known to fail on the director have run. */
export function settle(pool: Pool, { health }: Pick<Setting, 'health'>): ReturnType<typeof failChecks> {
  const isFailing = ({ real }: Member) =>
    real !== undefined && health.failures.get(real)?.isFromDirector === true
  return pool.members.some(isFailing) ? failChecks(pool, isFailing) : { pool }
}

function listLeaving({ before, after, removed }: ServicePlan): readonly Member[] {
  return after === undefined ? (before?.members ?? []) : removed
}

function countUse(members: readonly Member[]): number {
  return countOpen(members) ?? members.reduce((sum, { entries }) => sum + entries, 0)
}

function describeUse(members: readonly Member[]): string {
  const [open, number] = [countOpen(members), countUse(members)]
  return number === 0
    ? 'connections that have just ended'
    : count(number, open === undefined ? 'recent connection' : 'open connection')
}

function judgeRemoval(service: ServicePlan, { isActive, isLive, pending: { host } }: Setting): Finding[] {
  const { before, after } = service
  if (
    before === undefined ||
    after !== undefined ||
    !isActive(service) ||
    (isLive && countEntries(before) === 0)
  )
    return []
  const describe: Finding['describe'] = (services, _, all) => ({
    text: `${isLive ? '' : 'any '}clients of ${services} are refused`,
    because: `the new file lacks ${plural(all.length, 'this virtual server', 'these virtual servers')}${isLive ? `, but ${host} has ${describeUse(all.flatMap(each => listLeaving(each.service)))} there` : ''}`,
    actions: [fix('Keep the virtual server until its clients have gone')],
  })
  return [{ rule: 'service-would-be-removed', state: isLive ? 'CRITICAL' : 'WARNING', service, describe }]
}

const outcomeWords: Partial<
  Record<ServiceCourse['outcome'], readonly [rule: string, text: (services: string) => string]>
> = {
  'no server': ['no-server-would-remain', services => `clients of ${services} get no answer`],
  'sorry server': ['sorry-server-would-answer', services => `clients of ${services} get the sorry server`],
  'some refused': ['clients-would-be-refused', services => `some clients of ${services} are refused`],
}

function judgeOutcome(service: ServicePlan, setting: Setting): Finding[] {
  const { before, after } = service
  if (after === undefined) return []
  const { pool, quorum: later } = settle(after, setting)
  const quorum = service.quorum ?? later
  const { outcome } = serve(pool)
  const words = before !== undefined && serve(before).outcome === outcome ? undefined : outcomeWords[outcome]
  if (words === undefined && (quorum === undefined || outcome !== 'served')) return []
  const [rule, describeClients] = words ?? [
    'quorum-would-be-lost',
    (services: string) => `the quorum of ${services} is lost, although clients are still served`,
  ]
  const [because, action] =
    outcome === 'some refused'
      ? [
          `${pool.scheduler} keeps choosing a real server with weight 0`,
          `Add ${pool.scheduler}-fallback to the virtual server`,
        ]
      : quorum !== undefined && quorum.weight > 0
        ? [
            `the remaining weights add up to ${quorum.weight}, but the quorum needs ${quorum.needed}`,
            'Keep more weight, or lower the quorum',
          ]
        : [
            'each remaining real server is down, fails its health check, or has weight 0',
            'Keep a healthy real server with a weight above 0',
          ]
  const isActive = setting.isActive(service)
  // A new service has no clients yet.
  const state = isActive && words !== undefined && before !== undefined ? 'CRITICAL' : 'WARNING'
  const start = isActive || words === undefined ? '' : `after a failover to ${setting.pending.host}, `
  const describe = (services: string) => ({
    text: `${start}${describeClients(services)}`,
    because,
    actions: [fix(action)],
  })
  return [{ rule, state, kind: `${start}${because}`, service, mark: after.block.mark, describe }]
}

/** A failover takes about so many seconds. */
const usualGap = 5

/** With alpha, a new real server waits for its first check. But the old ones go at once. */
function judgeAdmission(service: ServicePlan, { isActive }: Setting): Finding[] {
  const { before, after, servers } = service
  const members = servers.filter(isServing)
  const isWaiting = ({ isNew, real }: ServerPlan) => isNew && real.checkers.some(({ alpha }) => alpha)
  if (before === undefined || members.length === 0 || !members.every(isWaiting)) return []
  if (!isActive(service) || serve(before).outcome !== 'served') return []
  const { most = Number.POSITIVE_INFINITY } = timeToAdmit(members, 'warmup') ?? {}
  const wait = Number.isFinite(most) ? `for up to ${formatSeconds(most)}` : 'until a health check has passed'
  const describe = (services: string) => ({
    text: `clients of ${services} get ${after?.block.sorryServer ? 'the sorry server' : 'no answer'} ${wait}`,
    because:
      'keepalived takes all its real servers for new, and with alpha they must pass their checks first',
    actions: [fix('Add the new real servers with one reload and remove the old ones later, or lower warmup')],
  })
  const state = most > usualGap ? 'CRITICAL' : 'WARNING'
  return [
    { rule: 'servers-would-wait', state, kind: wait, service, members, mark: after?.block.mark, describe },
  ]
}

function judgeDeparture(service: ServicePlan, { isActive, isLive }: Setting): Finding[] {
  const members = service.removed.filter(each => (isLive ? (each.open ?? each.entries) > 0 : isServing(each)))
  if (members.length === 0 || !isActive(service)) return []
  const describe: Finding['describe'] = (services, servers, all) => {
    const leaving = all.flatMap(each => each.members ?? [])
    const use = isLive ? describeUse(leaving) : 'any open connections'
    return {
      text: `${use} to ${servers} ${isLive && countUse(leaving) === 1 ? 'breaks' : 'break'}`,
      because: `keepalived removes ${plural(addressesOf(leaving).length, 'it', 'them')} from ${services} at once`,
      actions: [fix('Use weight 0 first, and remove the real server when its connections have ended')],
    }
  }
  return [{ rule: 'connections-would-break', state: 'WARNING', service, members, describe }]
}

function describeWait(members: readonly Member[]): string {
  const { most } = timeToNotice(members, 'warmup') ?? {}
  return most === undefined ? 'until a health check notices' : `for up to ${formatSeconds(most)}`
}

/** A check that was only too strict may have been repaired. */
function judgeReturn(service: ServicePlan, { isActive, health }: Setting): Finding[] {
  const isDoubtful = ({ returns, real }: ServerPlan) =>
    returns !== undefined && !health.passed.includes(real.address) && !health.failures.has(real)
  const members = service.servers.filter(isDoubtful)
  if (members.length === 0 || !isActive(service)) return []
  const verb = members.every(({ returns }) => returns === 'surely') ? 'go' : 'may go'
  const describe = (services: string, servers: string) => ({
    text: `clients of ${services} ${verb} to ${servers} again, which is down now`,
    because: 'a changed health check forgets its failure',
    actions: [fix('Add alpha to the virtual server, so that a real server must pass its checks first')],
  })
  return [
    {
      rule: 'dead-server-would-return',
      state: 'WARNING',
      kind: verb,
      service,
      members,
      mark: members[0]?.real.mark,
      describe,
    },
  ]
}

function judgeHealth(service: ServicePlan, { isActive, health, pending: { host } }: Setting): Finding[] {
  return service.servers.flatMap((member): Finding | [] => {
    const { real, isNew, returns, untried } = member
    const failure = health.failures.get(real)
    if (failure === undefined || (!member.isAlive && returns === undefined)) return []
    const { text, isFromDirector } = failure
    const isTrusted = (isNew && !real.checkers.some(({ alpha }) => alpha)) || returns === 'surely'
    const isHurting = isTrusted && isServing(member) && isActive(service) && service.before !== undefined
    const actions: Action[] = [fix('Repair the real server, or correct its health check')]
    if (isTrusted)
      actions.push(fix('Add alpha to the virtual server, so that a real server must pass its checks first'))
    const describe: Finding['describe'] = (services, servers, all) => ({
      text: isHurting
        ? `some clients of ${services} go to ${servers} ${describeWait(all.flatMap(({ members = [] }) => members))}, although it fails its health check`
        : `${host} ${isFromDirector ? 'does' : 'may'} not use ${servers} for ${services}`,
      because: `the ${isNew ? '' : 'changed '}check fails from ${isFromDirector ? host : `this host (not run on ${host})`}: ${text}`,
      actions,
    })
    const state = isHurting && isFromDirector ? 'CRITICAL' : 'WARNING'
    return {
      rule: 'health-check-would-fail',
      state,
      kind: `${isHurting} ${text}`,
      service,
      members: [member],
      mark: untried[0]?.mark,
      describe,
    }
  })
}

/** A reload compares two files, so it neither knows nor repairs what differs in the kernel. */
function judgeHandwork(service: ServicePlan, { pending: { host } }: Setting): Finding[] {
  const { after, servers, strangers } = service
  const compare = [elsewhere(look(`On ${host}, run`, 'check_ipvs_drift'))]
  const undone = servers.filter(({ byHand }) => byHand === 'undone')
  const kept = [...servers.filter(({ byHand }) => byHand === 'kept'), ...strangers]
  const findings: Finding[] = []
  if (undone.length > 0) {
    const describe = (services: string, names: string) => ({
      text: `${names} in ${services} gets the weight of the file again`,
      because: 'somebody has changed it with ipvsadm, and this reload sends the real server to the kernel',
      actions: [fix('Write the weight that it should have into the file'), ...compare],
    })
    findings.push({
      rule: 'change-by-hand-undone',
      state: 'WARNING',
      service,
      members: undone,
      mark: undone[0]?.real.mark,
      describe,
    })
  }
  if (
    after !== undefined &&
    (kept.length > 0 || after.isMissing || after.scheduler !== after.block.scheduler)
  ) {
    const describe = (services: string) => ({
      text: `the kernel still differs from the file in ${services}`,
      because: 'a reload does not undo what somebody has changed with ipvsadm',
      actions: compare,
    })
    findings.push({ rule: 'change-by-hand-stays', state: 'OK', service, members: kept, describe })
  }
  return findings
}
