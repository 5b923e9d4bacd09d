/**
 * Explains why no failover has saved a service that fails on the director with its VIP. `values.role` is `holder` for a problem
 * of a service on the director with its VIP. `standing` of an instance has its trackers and its notify script, and `sockets` of a
 * director the services that it serves itself.
 */

import type { Cluster } from '#model/cluster.ts'
import type { Fault } from '#model/fault.ts'
import type { Service } from '#model/parts.ts'
import { isOfWebsite, type Problem, problemsOf } from '#model/problem.ts'
import { hasTrait } from '#rules/rule-index.ts'
import type { MissedFailover } from '../details.ts'
import { findInstanceOfVip, findNoFailoverReason, findVipOwner, type VipOwner } from './reason.ts'

/** For this many seconds after a change of role, a service that does not run has probably never started. */
const maxSecondsAfterTakeover = 3_600
/**
 * Returns why the VIP has not moved.
 * Returns undefined unless this fault is a failure on the one director that has a VIP, and the reason is known.
 */
export function findMissedFailover(fault: Fault, cluster: Cluster): MissedFailover | undefined {
  if (hasTrait(fault.cause.rule, 'address not moved')) return findFailedAddressMove(fault.cause, cluster)
  if (isOfWebsite(fault.cause)) return undefined
  const all = problemsOf(fault)
  const outage = all.find(isLocalOutage)
  // A tracked script fails on a director, but the VIPs are still there.
  const stuck = all.find(({ rule, values }) => rule === 'no-takeover' && values.holder === 'this host')
  const [vip] = (outage ?? stuck)?.vips ?? []
  const vipOwner = vip === undefined ? undefined : findVipOwner(vip, cluster)
  if (vip === undefined || vipOwner === undefined) return undefined
  const [service] = outage?.services ?? []
  const ownerProblems = all.filter(
    ({ host, values, state }) => host === vipOwner.name && values.role === 'holder' && state !== 'UNKNOWN',
  )
  // Something must show that the fault is on the VIP owner. A failover does not help with one in front of it or behind it.
  if (ownerProblems.length === 0 && stuck?.host !== vipOwner.name && !isWorseThanStandby(vipOwner, service))
    return undefined
  // `service-down`: no program listens for the service.
  const notify = ownerProblems.some(({ rule }) => rule === 'service-down')
    ? findNotify(vipOwner, service, cluster)
    : undefined
  const reason = findNoFailoverReason(vipOwner, cluster)
  const caveat = findCaveat(ownerProblems, service, cluster)
  return (
    (notify ?? reason) && {
      vip,
      holder: vipOwner.name,
      instance: vipOwner.instance.name,
      notify,
      reason,
      caveat,
    }
  )
}

/**
 * Returns why the usual tracked script would not help: a local request would meet none of the problems (the trait `of program`),
 * or the service only runs on the MASTER. A socket is `not started` if a notify script may still start the service.
 */
function findCaveat(
  problems: readonly Problem[],
  service: Service | undefined,
  { directors }: Cluster,
): MissedFailover['caveat'] {
  if (problems.length > 0 && problems.every(({ rule }) => !hasTrait(rule, 'of program')))
    return 'fault before the socket'
  const sockets = directors.flatMap(({ sockets }) => sockets.filter(({ key }) => key === service?.key))
  return sockets.some(({ socket }) => socket === 'not started') ? 'started by notify' : undefined
}

/**
 * Finds the notify script of the new MASTER that should have moved a floating address, but has not.
 * The log must show that keepalived has run or refused it.
 * A script that only `starts` a unit moves no address, and no script is to blame in a split brain.
 */
function findFailedAddressMove(
  { host, vips, variant }: Problem,
  cluster: Cluster,
): MissedFailover | undefined {
  const [vip] = vips ?? []
  const instance = vip === undefined ? undefined : findInstanceOfVip(vip, host, cluster)
  const notify =
    instance?.role === 'MASTER' && variant !== 'two-masters' ? instance.standing?.notify : undefined
  if (vip === undefined || instance === undefined || notify === undefined || notify.starts !== undefined)
    return undefined
  const isLogged = notify.refusal !== undefined || notify.seconds !== undefined
  return isLogged
    ? { vip, holder: host, instance: instance.name, notify: { ...notify, task: 'address' } }
    : undefined
}

/** True for a failed request to a service that the directors serve themselves. Only IPVS has a `scheduler`. */
function isLocalOutage({ place, state, services = new Set() }: Problem): boolean {
  return (
    place === 'service' &&
    state === 'CRITICAL' &&
    [...services].some(service => service.scheduler === undefined)
  )
}

/** True if the VIP owner fails a direct request too, but a standby responds to it. */
function isWorseThanStandby({ name }: VipOwner, service: Service | undefined): boolean {
  const { direct = [] } = service ?? {}
  return (
    direct.some(({ host, problem }) => host === name && problem !== undefined) &&
    direct.some(({ host }) => host !== name && service?.answersOn(host).or(false))
  )
}

/**
 * Returns the notify script that should have started the service: keepalived has refused to run it (`refusal`), or has run it
 * `seconds` ago. A service that also runs on a standby does not wait for it, unless the script `starts` a unit.
 */
function findNotify(
  { instance }: VipOwner,
  service: Service | undefined,
  { directors }: Cluster,
): MissedFailover['notify'] {
  const { notify } = instance.standing
  const { starts, refusal, seconds = maxSecondsAfterTakeover } = notify ?? {}
  const runsElsewhere = directors.some(({ sockets }) =>
    sockets.some(
      ({ key, isHeld, socket }) =>
        key === service?.key && !isHeld && (socket === 'open' || socket === 'VIP only'),
    ),
  )
  if (notify === undefined || (runsElsewhere && starts === undefined)) return undefined
  return refusal !== undefined || seconds < maxSecondsAfterTakeover
    ? { ...notify, task: 'service' }
    : undefined
}
