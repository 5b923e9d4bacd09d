/**
 * Decides whether the requests since a fault show that it has ended. Silence shows nothing.
 * docs/traffic.md gives the rule in "When it ends". A window sums the time buckets from the newest one backwards.
 * `retried` counts the requests that the fault would have affected, so not those of monitors that it has spared.
 * Only a log has `visitors`: of their `count`, `hurt` were affected, and `returned` has the later requests of affected ones.
 */
import { evidence, evidenceBelowShare } from './significance.ts'
import { shareOf, type Traffic, testRequestsPerRun } from './traffic.ts'
import { listWindows, measureFaultDuration, rateImpact, selectImpact, type TrafficWindow } from './windows.ts'

/** What is known about the fault of an open alarm. Its times are seconds. */
export interface OpenFault {
  /** The window with the most evidence. A repair must differ from it. */
  readonly proof: TrafficWindow
  /** The proven duration of the fault. */
  readonly lasted: number
  /** The time since the last affected request. */
  readonly lastSeen: number
}

/** An alarm ends after so many seconds without errors, if what had failed has answered so many requests since. */
const recovery = { seconds: 3_000, requests: 20 }
/** With enough visitors, an alarm ends after half the duration of its fault, but after so many seconds at most. */
const maxEarlySeconds: number = 180
/** Up to so many of the visitors that a fault has spared are assumed to be monitoring systems. */
const maxMonitors: number = 5
/**
 * The minimum pause that ends a fault of failures, and one of slow responses.
 * A slow response only reaches the log at its end, so a shorter pause shows as much.
 */
const minPauseSeconds = { ofFailures: 2.5, ofWaits: 2 }

/**
 * True if the requests since the fault of an open alarm end this alarm.
 * @param limit the threshold of the alarm. The share must fall to half of it, or to the usual share plus 25 %.
 * @param minMs set for an alarm about responses that take so long
 */
export function isRepaired(
  traffic: Traffic,
  { proof, lasted, lastSeen }: OpenFault,
  limit: number,
  minMs?: number,
): boolean {
  const all: readonly TrafficWindow[] = selectImpact(traffic.past ?? traffic.buckets, minMs)
  const usual: number = minMs === undefined ? 1.25 * (traffic.usual?.share ?? 0) : 0
  const maxShare: number = Math.max(limit / 2, Math.min(limit, usual))
  return listWindows(all).some((window, at) => {
    // After a failover, a long bucket without errors may begin before the fault.
    const newPart: number = Math.min(1, (lastSeen - window.age) / Math.max(1, window.seconds))
    if (rateImpact(window) > maxShare || (newPart < 1 && window.failed > 0)) return false
    const calmSeconds: number = Math.min(lastSeen, all[at + 1]?.age ?? lastSeen)
    const retried: number = newPart * (window.visitors?.retried ?? estimateRetried(window, proof))
    return (
      (calmSeconds >= recovery.seconds &&
        retried >= recovery.requests &&
        !areBrokenPagesUntested(window, proof) &&
        window.failed <= maxShare * retried) ||
      (calmSeconds >= Math.min(lasted / 2, maxEarlySeconds) &&
        weighRepair(window, retried, proof, rateFault(proof)) >= evidence.ofOpenAlarm)
    )
  })
}

/**
 * True if the newest requests of the window `proof` no longer show its fault. `all` are the buckets, the newest first.
 * That needs little evidence, because an open alarm only ends with isRepaired().
 */
export function hasEnded(all: readonly TrafficWindow[], proof: TrafficWindow, limit: number): boolean {
  const { ofFailures, ofWaits } = minPauseSeconds
  // A fault that comes and goes has pauses of its own.
  const minSeconds: number = Math.max(
    all.some(({ failure }) => failure) ? ofFailures : ofWaits,
    2 * measureFaultDuration(all, proof).pause,
  )
  return listWindows(all).some((window, at) => {
    const before = { requests: proof.requests - window.requests, failed: proof.failed - window.failed }
    const share: number = (rateFault(proof) * shareOf(before)) / shareOf(proof)
    return (
      (all[at + 1]?.age ?? minSeconds) >= minSeconds &&
      before.failed >= proof.failed / 2 &&
      rateImpact(window) < limit &&
      weighRepair(window, window.visitors?.retried ?? window.requests, proof, share) >= evidence.ofEnd
    )
  })
}

/**
 * Estimates `retried` for a source that cannot count it: counters, or a director that has not seen the fault.
 * Test requests and those of other monitors may have succeeded during the fault too. Their rate varies, so it gets a margin.
 */
function estimateRetried({ requests, seconds, visitors }: TrafficWindow, fault: TrafficWindow): number {
  // Scanners are no visitors, so their requests must come with more visitors than the fault has spared.
  const { count = 0, hurt = 0 } = fault.visitors ?? {}
  if (visitors && visitors.count <= Math.min(count - hurt, maxMonitors)) return 0
  const spared: number = (fault.requests - fault.failed) / Math.max(1, fault.seconds)
  return requests - 1.5 * seconds * Math.min(testRequestsPerRun / 60, spared)
}

/** True if only a few pages have failed, and nobody has requested them since. The other pages have worked all the time. */
function areBrokenPagesUntested({ visitors }: TrafficWindow, fault: TrafficWindow): boolean {
  const broken = fault.visitors?.brokenPages
  if (broken === undefined || visitors?.brokenPages?.requests !== 0) return false
  return broken.failed > 0.9 * fault.failed && shareOf(broken) > 2 * shareOf(fault)
}

function rateFault(fault: TrafficWindow): number {
  return Math.max(rateImpact(fault), shareOf(fault))
}

/**
 * Returns the evidence that a fault with this share has ended.
 * A fault may spare some pages or some visitors, so the weakest of requests, pages and visitors counts.
 */
function weighRepair(window: TrafficWindow, retried: number, fault: TrafficWindow, share: number): number {
  const ofRequests = evidenceBelowShare({ requests: retried, failed: retried * rateImpact(window) }, share)
  const [after, before] = [window.visitors, fault.visitors]
  if (after === undefined || before === undefined) return ofRequests
  const ofPages: number =
    after.brokenPages && before.brokenPages && before.brokenPages.failed > fault.failed / 2
      ? evidenceBelowShare(after.brokenPages, shareOf(before.brokenPages))
      : ofRequests
  // `main` has the addresses that bring most requests, such as a CDN. If the fault has affected them, all later requests count:
  // such an address may have changed, and after a failover the new director does not know it.
  const isOfMain: boolean = before.main !== undefined && shareOf(before.main) >= share / 2
  const ofMain = isOfMain ? { requests: retried, failed: window.failed } : undefined
  const ofVisitors: number = Math.max(
    evidenceBelowShare({ requests: after.count, failed: after.hurt }, before.hurt / before.count),
    ...[after.returned, after.main, ofMain].map(sample => (sample ? evidenceBelowShare(sample, share) : 0)),
  )
  return Math.min(ofRequests, ofPages, ofVisitors)
}
