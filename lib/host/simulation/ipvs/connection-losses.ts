/** Predicts how many connections break when a virtual server moves, from how well the directors sync them. */

import { isLoopbackAddress } from '#addresses/address.ts'
import { findScheduler } from '#ipvs/parse/schedulers.ts'
import type { SimulatedDirector } from '../cluster-state.ts'
import type { ConnectionListStatistics, VirtualServerConnections } from '../kernel.ts'
import { countOpen, type DirectorPool, type SimulatedPool, type SimulatedServer } from './pool.ts'
import type { PredictedServiceImpact } from './service-impact.ts'

type Losses = Pick<PredictedServiceImpact, 'broken' | 'young' | 'loss'>

type Uncopied = Readonly<Record<'idle' | 'busy', number>>

/** The minimum number of ended connections that shows a failing sync. Single copies can get lost. */
const minEnded = 3

/** The share by which the counters of two directors may differ, because they are not read at the same moment. */
const tolerance = 0.1

/** Counts the established connections of a virtual server that break if another director gets their packets. */
export function countLosses(old: DirectorPool, next: DirectorPool, isStarting: boolean): Losses {
  const uncopied = countUncopied(old, next, isStarting)
  const staysWithOldDirector = ({ address, real }: SimulatedServer): boolean =>
    isLoopbackAddress(address) ||
    ((old.director.addresses.includes(address) || real?.notifiesDown === true) &&
      next.pool.members.every(member => member.address !== address))
  const left =
    (old.director.kernel?.services && countOpen(old.pool.members.filter(staysWithOldDirector))) ?? 0
  return left > 0 && left >= (uncopied.broken ?? 0) ? { broken: left, loss: 'own server' } : uncopied
}

function countUncopied(old: DirectorPool, next: DirectorPool, isStarting: boolean): Losses {
  const open = old.director.kernel?.services && countOpen(old.pool.members)
  const isSynced = [old, next].every(({ director }) => director.model.global.syncDaemon !== undefined)
  const isFailing = isSynced && !isStarting && isSyncFailing(old.director, next.director)
  const isSloppy = next.director.kernel?.settings.sloppy_tcp === 1 && isHashed(next.pool)
  if (isSloppy && choosesAlike(old.pool, next.pool)) return { broken: 0 }
  if (isStarting || !isSynced || isFailing) {
    const cause = isSloppy ? 'other hash' : isFailing ? 'sync fails' : isSynced ? 'start' : 'no sync'
    // The copies from before the fault still count.
    const lacking = isFailing ? findLacking(old, next) : undefined
    return { broken: lacking ? lacking.idle + lacking.busy : open, loss: cause }
  }
  if (open === 0) return { broken: 0 }
  const lacking = findLacking(old, next)
  if (lacking === undefined) return {}
  const loss = lacking.idle + lacking.busy > 0 ? 'not copied' : undefined
  return { broken: lacking.idle, young: lacking.busy || undefined, loss }
}

/**
 * True if connections have ended on the sender, but the receiver has no copy of any.
 * IPVS copies each connection that ends, however short it was.
 * Established ones prove nothing: they are copied at their third packet, and then only at every 50th.
 */
function isSyncFailing(
  { kernel: sender }: SimulatedDirector,
  { kernel: receiver }: SimulatedDirector,
): boolean {
  if (sender?.settings.sync_persist_mode === 1) return false
  return (sender?.sample?.ended ?? 0) >= minEnded && receiver?.sample?.endedCopies === 0
}

function findLacking(old: DirectorPool, next: DirectorPool): Uncopied | undefined {
  const [own, other] = [old.director.kernel?.sample, next.director.kernel?.sample]
  if (own === undefined || other === undefined) return undefined
  if (own.hasFingerprints && other.hasFingerprints) return compareFingerprints(old.pool.load, next.pool.load)
  return compareCounters(own, countOpen(old.pool.members), countOpen(next.pool.members))
}

function compareFingerprints(
  own: VirtualServerConnections | undefined,
  other: VirtualServerConnections | undefined,
): Uncopied {
  const copies = new Set([other?.idle, other?.busy, other?.closed].flatMap(split))
  const count = (text: string | undefined) => split(text).filter(each => !copies.has(each)).length
  return { idle: count(own?.idle), busy: count(own?.busy) }
}

function split(text = ''): string[] {
  const length = Math.floor(text.length / fingerprintLength)
  return Array.from({ length }, (_, at) => text.slice(at * fingerprintLength, (at + 1) * fingerprintLength))
}

/**
 * Estimates the connections without a copy from the counters, because the two directors have read different parts of a long
 * list. The copies should be at least as many as the idle connections.
 */
function compareCounters(
  { idleShare }: ConnectionListStatistics,
  open: number | undefined,
  copies: number | undefined,
): Uncopied | undefined {
  if (open === undefined || copies === undefined) return undefined
  const missing = Math.round(open * idleShare) - copies
  // The square root allows for random variation in small numbers.
  const idle = missing > open * tolerance + 3 * Math.sqrt(open) ? missing : 0
  return { idle, busy: Math.max(0, open - copies - idle) }
}

/** True if the choice of the real server depends only on the addresses in the packet. */
function isHashed({ scheduler, members }: SimulatedPool): boolean {
  return (
    findScheduler(scheduler).hashes !== undefined ||
    members.filter(member => member.weight !== undefined).length === 1
  )
}

/**
 * True if both pools hash a client to the same real server.
 * Schedulers with a hash fill their buckets in the order of the kernel's list.
 */
function choosesAlike(one: SimulatedPool, other: SimulatedPool): boolean {
  const describe = ({ scheduler, block, members }: SimulatedPool) =>
    [
      scheduler,
      block.flags.toSorted(),
      members.flatMap(({ address, weight }) => (weight === undefined ? [] : `${address} ${weight}`)),
    ].join()
  return describe(one) === describe(other)
}

const fingerprintLength = 4
