/** Predicts the state of one real server after a reload of keepalived. */

import type { DescribedChecker, DescribedRealServer } from '@lvs/host/keepalived-conf'
import { isServing, type SimulatedServer } from '@lvs/host/simulation'

/** A real server of one service after a reload. */
export interface ServerPlan extends SimulatedServer {
  readonly real: DescribedRealServer
  /** True if keepalived counts the server for the quorum. */
  readonly isAlive: boolean
  /** True if keepalived starts the server from the beginning. */
  readonly isNew?: boolean
  /** Its health checks that the loaded file does not have in the same way. */
  readonly untried: readonly DescribedChecker[]
  /**
   * Set if the server is down. `surely`: the reload brings it back.
   * `perhaps`: only if the failing check is among the changed ones.
   */
  readonly returns?: 'surely' | 'perhaps'
  /** Set if somebody has changed the weight with ipvsadm, or has removed the server: what the reload does with that change. */
  readonly byHand?: 'kept' | 'undone'
}

/** The same real server before the reload. */
export interface ServerBeforeReload {
  readonly member: SimulatedServer
  readonly loaded: DescribedRealServer
  readonly isDown: boolean
  /** True if the sorry server stands in for it, so the table does not show its state. */
  readonly isReplaced: boolean
}

/**
 * Predicts a real server after a reload.
 * keepalived compares the two files, not a file with the kernel: clear_diff_rs() of its ipwrapper.c.
 * `isKnown` means that keepalived recognises the virtual server, and so keeps the states of its real servers.
 */
export function planServer(
  real: DescribedRealServer,
  former: ServerBeforeReload | undefined,
  isKnown: boolean,
): ServerPlan {
  const { address, weight, checkers } = real
  if (former === undefined)
    return {
      address,
      real,
      weight,
      hadWeight: weight > 0,
      entries: 0,
      open: 0,
      isAlive: true,
      isNew: true,
      untried: checkers,
    }
  const { member, loaded, isDown, isReplaced } = former
  const untried = checkers.filter(checker => !loaded.checkers.some(old => isSameCheck(old, checker)))
  const same = { ...member, hadWeight: isServing(member) || member.hadWeight, real, untried, isNew: !isKnown }
  // The server gets no clients at present. It only counts as alive afterwards if keepalived certainly forgets the failed checks.
  if (isDown || isReplaced) {
    const returns = findReturn(isKnown ? loaded.checkers : [], checkers)
    if (returns === 'surely') return { ...same, weight, isAlive: true, returns: isDown ? returns : undefined }
    return { ...same, isAlive: false, returns: isDown ? returns : undefined }
  }
  // keepalived only sends a new or changed real server to the kernel. That also adds one again that somebody has removed.
  const isSentToKernel = !isKnown || weight !== loaded.weight || real.method !== loaded.method
  // The weight in the table (`member`) is that of neither file, and no health check changes it (`dynamicWeight`).
  const isByHand =
    loaded.dynamicWeight === false && member.weight !== loaded.weight && member.weight !== weight
  const byHand = isByHand ? (isSentToKernel ? 'undone' : 'kept') : undefined
  return { ...same, weight: isSentToKernel ? weight : member.weight, isAlive: true, byHand }
}

/**
 * Predicts whether a reload brings a failed real server back. With alpha, it must pass its new checks first.
 * A check only inherits its failure from an equal one: migrate_checkers() of keepalived's ipwrapper.c.
 */
function findReturn(
  before: readonly DescribedChecker[],
  after: readonly DescribedChecker[],
): ServerPlan['returns'] {
  const equal = before.filter(old => after.some(each => isSameCheck(old, each)))
  if (equal.length > 0) return equal.length < before.length ? 'perhaps' : undefined
  return after.some(({ alpha }) => alpha) ? undefined : 'surely'
}

/**
 * True if keepalived takes two health checks for the same. The interval and the retries do not count, but connect_timeout does.
 * `edition` is a checksum of the other compared settings. A shortened description lacks it.
 */
function isSameCheck(old: DescribedChecker, current: DescribedChecker): boolean {
  const keys = ['type', 'address', 'port', 'subject', 'virtualHost'] as const
  return (
    keys.every(key => old[key] === current[key]) &&
    (old.timeout === current.timeout || old.type === 'MISC_CHECK') &&
    (old.edition === current.edition || old.edition === undefined || current.edition === undefined)
  )
}
