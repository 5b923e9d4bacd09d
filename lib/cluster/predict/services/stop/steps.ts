/**
 * Lists the steps that take a server out of service, and marks those that are done.
 * In `DrainProgress`, `shares` are its virtual servers of IPVS, and `serving` those that send it clients. `uses` also has its
 * pools in proxies: those with `membership`. `own` are its entries in a pool, and `isActive` marks a director with the clients.
 */

import { ipvs } from '@lvs/balancers/ipvs'
import { isPaused, type ServerAdminState, type SwitchRequest } from '@lvs/balancers/pools'
import { familyOf } from '@lvs/host/addresses'
import { groupAlike } from '@lvs/host/data'
import { type Action, elsewhere, fix } from '@lvs/host/findings'
import { isDown, isServing, lacksFallback, type PredictedServiceImpact } from '@lvs/host/simulation'
import { count, joinWords, plural } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import type { WorkStep } from '../../prediction.ts'
import { formatSeconds, lowerFirst, nameServices } from '../../sentences.ts'
import { adviseOnHash } from '../outcomes.ts'
import {
  type DrainProgress,
  formatConnections,
  type PoolUse,
  type VirtualServerMembership,
} from './progress.ts'

/** A step before it gets its status. `isDone` is undefined if no check can see it. */
type Draft = readonly [isDone: boolean | undefined, action: Action, detail?: string]

interface Findings {
  /** True if the tables of all directors are known. */
  readonly isSeen: boolean
  /** The pools whose other servers cannot serve the clients of this one. */
  readonly short: readonly PredictedServiceImpact[]
  readonly hasStandby: boolean
}

/**
 * Lists the steps in the order in which no client notices: the leader, the standby, the active director, the connections,
 * the service, the VIP, the files.
 */
export function listSteps(progress: DrainProgress, findings: Findings): WorkStep[] {
  return toSteps([...draftSteps(progress, findings)])
}

/**
 * Lists only the steps before the service on a director stops. `isSeen`: the tables of all directors are known.
 * Its VIPs move in the meantime, so each other director may have clients.
 */
export function listDrainSteps(progress: DrainProgress, isSeen: boolean): WorkStep[] {
  return toSteps([...draftLeader(progress), ...draftDrain(progress, isSeen, () => true)])
}

/** Lists the steps that undo a drain. */
export function listReturnSteps({ host, uses }: DrainProgress): WorkStep[] {
  return switchAll(uses, 'ready', host.name).map(action => ({ status: 'later', action: elsewhere(action) }))
}

/** Gives each step its status. The first one that is not done is `next`, or `unknown` if no check can see it. */
function toSteps(drafts: readonly Draft[]): WorkStep[] {
  const next = drafts.findIndex(([isDone]) => isDone !== true)
  return drafts.map(([isDone, action, detail], at) => ({
    action: elsewhere(action),
    detail,
    status: isDone ? 'done' : at > next ? 'later' : isDone === undefined ? 'unknown' : 'next',
  }))
}

function* draftLeader({ host, leading }: DrainProgress): Generator<Draft> {
  if (leading.length === 0) return
  const isCertain: boolean = leading.some(use => use.isCertain)
  const change: string = 'another server the leader of the database, and wait until its pool uses that one'
  yield isCertain
    ? [false, fix(`Make ${change}`), 'writes fail during the change']
    : [undefined, fix(`If ${host.name} is the leader, make ${change}`)]
}

function nameDirectors(uses: readonly PoolUse[]): string {
  return joinWords(uniq(uses.map(({ director }) => director)))
}

function listServers(uses: readonly PoolUse[]): SwitchRequest['servers'] {
  return uses.flatMap(({ membership: each }) => each?.own.map(server => ({ pool: each.pool, server })) ?? [])
}

/** Returns a command that prints nothing once the server has no clients: that of its only balancer, or else ss. */
function formatCount(uses: readonly PoolUse[]): string | undefined {
  const [[first] = [], other] = groupAlike(uses, ({ balancer }) => balancer.name)
  const request = { servers: listServers(uses), socket: first?.membership?.tree.socket }
  return (other === undefined ? first?.balancer.formatCount?.(request) : undefined) ?? formatConnections(uses)
}

/** Returns one action for each balancer that puts the server into the given state. */
function switchAll(uses: readonly PoolUse[], to: ServerAdminState, subject: string): Action[] {
  return groupAlike(uses, ({ balancer }) => balancer.name).flatMap(same => {
    const [{ balancer, membership }] = same
    const servers = listServers(same)
    const directors: string = nameDirectors(same)
    const { socket, reload } = membership?.tree ?? {}
    return balancer.switchServers({ to, directors, subject, servers, socket, reload }) ?? []
  })
}

/**
 * Returns the pools in which the server is not drained.
 * HAProxy does not show the drain of a server that has another role, but another pool of the same director may show it.
 */
function listUndrained(uses: readonly PoolUse[]): PoolUse[] {
  const draining = new Set(uses.flatMap(use => (use.membership?.own.some(isPaused) ? use.director : [])))
  return uses.filter(
    ({ director, membership }) =>
      !membership?.own.every(
        server => isPaused(server) || (server.whyUnused === 'other role' && draining.has(director)),
      ),
  )
}

/**
 * Drafts the drain: weight 0 on the standbys, then on the active directors, the drain in the proxies, the wait for the
 * connections, and maintenance in the proxies. `mayHaveClients` selects the pools of proxies whose connections to wait for.
 */
function* draftDrain(
  progress: DrainProgress,
  isSeen: boolean,
  mayHaveClients: (use: PoolUse) => boolean,
): Generator<Draft> {
  const { host, uses, shares, serving, open } = progress
  // A director with the VIP of one service may be the standby of another.
  const activeDirectors = new Set(shares.flatMap(({ director, isActive }) => (isActive ? director.name : [])))
  const { active = [], standby = [] } = Object.groupBy(shares, ({ director }) =>
    activeDirectors.has(director.name) ? 'active' : 'standby',
  )
  yield* draftWeightZero(standby, host.name)
  yield* draftWeightZero(active, host.name)
  const ofProxies: PoolUse[] = uses.filter(({ membership }) => membership)
  const undrained: PoolUse[] = listUndrained(ofProxies)
  for (const action of switchAll(undrained.length > 0 ? undrained : ofProxies, 'drain', host.name))
    yield [undrained.length === 0, action]
  const left = describeLeft(progress)
  const isDrained: boolean = serving.length === 0 && undrained.length === 0
  const counted: PoolUse[] = ofProxies.filter(mayHaveClients)
  const where: string = counted.length === 0 ? '' : ` on ${nameDirectors(counted)}`
  // The end of the wait is unknown without the tables or the count, and if a missing virtual server only seems to be drained.
  const isKnown: boolean = isSeen && open !== undefined && (!isDrained || !active.some(hidesWeight))
  const isIdle = isKnown ? isDrained && left === undefined : undefined
  yield [
    undrained.length > 0 ? false : isIdle,
    fix(`Wait until its connections${where} have ended`, formatCount(counted)),
    left,
  ]
  const isOff: boolean = ofProxies.every(({ membership }) =>
    membership?.own.every(({ whyUnused }) => whyUnused === 'maintenance'),
  )
  for (const action of switchAll(ofProxies, 'maintenance', host.name)) yield [isOff, action]
}

function* draftSteps(progress: DrainProgress, { isSeen, short, hasStandby }: Findings): Generator<Draft> {
  const { host, uses, shares, leading, service, binding, vips } = progress
  yield* draftLeader(progress)
  // The step that changes the leader covers the services of `leading`.
  const isShort: boolean = short.some(
    ({ key }) => !leading.some(({ services }) => services.some(service => service.key === key)),
  )
  if (isShort)
    yield [
      false,
      fix(
        `Make sure that the other ${uses[0]?.balancer.noun ?? 'real server'}s can serve all clients, or schedule a downtime`,
      ),
    ]
  yield* draftDrain(progress, isSeen, ({ isActive }) => isActive)
  const ofProxies: PoolUse[] = uses.filter(({ membership }) => membership)
  // A server that is only behind proxies has no step to stop its service, and none for keepalived.conf.
  if (shares.length === 0 && ofProxies.length > 0) yield [false, fix(`Do your work on ${host.name}`)]
  else
    yield [service === 'unknown' ? undefined : service === 'stopped', fix(`Stop the service on ${host.name}`)]
  const text = `Remove the ${plural(vips.length, 'VIP', 'VIPs')} from ${host.name}`
  const remove = host.hasVipsElsewhere
    ? fix(`${text}: delete the address, or the rule that redirects it`)
    : fix(text, removeVips(vips))
  if (vips.length > 0) yield [binding === 'unknown' ? undefined : binding === 'removed', remove]
  for (const action of switchAll(ofProxies, 'ready', host.name)) yield [false, action]
  const order: string = hasStandby ? ', on the standby first' : ''
  if (shares.length > 0 || ofProxies.length === 0)
    yield [false, fix(`If ${host.name} leaves for good, remove it from keepalived.conf${order}`)]
}

/**
 * True if the table lacks the virtual server, but the file gives the server a weight.
 * A script may fill the table when the director becomes MASTER.
 */
function hidesWeight({ own, pool }: VirtualServerMembership): boolean {
  return pool.isMissing && own.some(({ real }) => (real?.weight ?? 0) > 0)
}

/** Drafts the step that gives the server weight 0 in these virtual servers. A sorry server needs none. */
function draftWeightZero(shares: readonly VirtualServerMembership[], host: string): Draft[] {
  const weighted = shares.filter(({ own }) => own.some(({ isSorry }) => !isSorry))
  if (weighted.length === 0) return []
  const directors = joinWords(uniq(weighted.map(({ director }) => director.name)))
  const serving = shares.filter(({ own }) => own.some(isServing))
  // A hashing scheduler without its fallback flag refuses the clients of a server with weight 0.
  const hashed = serving.filter(({ pool }) => lacksFallback(pool))
  const isFailing = weighted.some(({ own, pool }) =>
    own.some(server => isDown(server, pool) && (server.real?.weight ?? 0) > 0),
  )
  const missingInTable = weighted.filter(hidesWeight)
  const details = [
    serving.length > 0 && `it has a weight in ${nameServices(serving.map(({ pool }) => pool))}`,
    ...[...Map.groupBy(hashed, ({ pool }) => pool.scheduler)].map(([scheduler, same]) => {
      const advice = adviseOnHash(scheduler, nameServices(same.map(({ pool }) => pool)))
      return `${lowerFirst(advice)} too, or weight 0 refuses some clients`
    }),
    serving.length === 0 && isFailing && 'only its failing health checks keep clients away',
    missingInTable.length > 0 &&
      `the table lacks ${nameServices(missingInTable.map(({ pool }) => pool))} now, so it shows no weight`,
  ]
  const action = ipvs.switchServers({ to: 'drain', directors, subject: host, servers: [] })
  const detail = details.filter(Boolean).join('; ') || undefined
  const isUnknown: boolean = serving.length === 0 && missingInTable.length > 0
  return action === undefined ? [] : [[isUnknown ? undefined : serving.length === 0, action, detail]]
}

/** Describes the connections and clients that are left. Returns undefined if there are none. */
function describeLeft({
  open = 0,
  flows,
  sticky,
  remembered: saved,
  reusable,
}: DrainProgress): string | undefined {
  const parts = [
    open > 0 && count(open, 'open connection'),
    flows > 0 && count(flows, 'UDP flow'),
    sticky.length > 0 &&
      (saved === undefined
        ? 'perhaps persistent clients'
        : `${count(saved.clients, 'persistent client')} for at least ${formatSeconds(saved.seconds)}`),
    reusable > 0 && count(reusable, 'reusable entry', 'reusable entries'),
  ].filter(each => each !== false)
  return parts.length === 0 ? undefined : `left: ${joinWords(parts)}`
}

/** Returns the command that removes the VIPs from lo, or undefined if there are so many that a script must have added them. */
function removeVips(vips: readonly string[]): string | undefined {
  if (vips.length > 4) return undefined
  return vips.map(vip => `ip address del ${vip}/${familyOf(vip) === 4 ? 32 : 128} dev lo`).join('; ')
}
