/**
 * Decides whether the requests since a fault prove that it has ended. Often they prove nothing.
 * This is the second half of the sequential test that `findImpact` begins.
 */
import { evidence, evidenceBelowShare } from './significance.ts'
import {
  bucketRangeSeconds,
  maxImpactAge,
  minFailures,
  type RequestSample,
  shareOf,
  type Traffic,
  testRequestsPerRun,
  type VisitorCounts,
} from './traffic.ts'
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

/** An open alarm only ends below this fraction of its threshold. */
const repairedPart: number = 0.5
/** The minimum duration of a repair. A slow response only reaches the log at its end, so a shorter time shows as much. */
const minRepairSeconds = { ofFailures: 2.5, ofWaits: 2 }
/**
 * The bounds for a very busy log. Each run only sees a moment of it, which may be a pause of the fault.
 * So a repair takes two runs.
 */
const ofMoments = { minPerSecond: 100, minRepairSeconds: 90 }
/**
 * How long the repair of a long fault must last: a part of the fault's duration, up to `ifThin` or `ifBusy` seconds.
 * A long fault meets swarms of robots that it does not affect.
 */
const afterLongFault = { part: 0.5, ifThin: 900, ifBusy: 170, busyRequests: 120 }
/** The number of visitors that is representative of all. */
const manyVisitors: number = 100

/**
 * True if the newest requests of a proof show that the fault has ended.
 * That needs little evidence, because isRepaired() guards an open alarm.
 */
export function hasEnded(all: readonly TrafficWindow[], proof: TrafficWindow, limit: number): boolean {
  const weighEnd = (window: TrafficWindow): number => {
    const before = { requests: proof.requests - window.requests, failed: proof.failed - window.failed }
    const share: number = (rateFault(proof) * shareOf(before)) / shareOf(proof)
    return before.failed >= proof.failed / 2 && coversPages(window, proof) && rateImpact(window) < limit
      ? weighRepair(window, proof, share, proof.visitors && countUntouched(window, proof))
      : 0
  }
  return listEnds(all, proof).some(end => weighEnd(end) >= evidence.ofEnd)
}

/** Whether the requests since an open alarm prove its end. */
export function isRepaired(
  traffic: Traffic,
  { proof, lasted, lastSeen }: OpenFault,
  limit: number,
  minMs?: number,
): boolean {
  const all: readonly TrafficWindow[] = selectImpact(traffic.past ?? traffic.stretches, minMs)
  const usual: number = minMs === undefined ? 1.25 * (traffic.usual?.share ?? 0) : 0
  const maxShare: number = Math.max(limit * repairedPart, Math.min(limit, usual))
  // A fault has few pauses of hours, so it has few chances to pass for a repair.
  const needed: number = lastSeen > 2 * maxImpactAge ? evidence.ofEnd : evidence.ofOpenAlarm
  const weigh = (window: TrafficWindow): number => {
    // A calm history has long buckets, which may begin before the impact.
    const newPart: number = Math.min(1, (lastSeen - window.age) / Math.max(1, window.seconds))
    if (newPart < 1 && window.failed >= Math.min(minFailures, proof.failed / 2)) return 0
    return newPart * weighRepair(window, proof, rateFault(proof), countUntouched(window, proof))
  }
  const isLongEnough = ({ age, seconds, requests }: TrafficWindow): boolean => {
    const { part, ifThin, ifBusy, busyRequests } = afterLongFault
    const isBusy: boolean = requests >= busyRequests
    const ofLong: number = Math.min(part * (lasted - bucketRangeSeconds), isBusy ? ifBusy : ifThin)
    const older: TrafficWindow | undefined = all.find(
      window => window.age + window.seconds > age + seconds + 0.05,
    )
    const isMoment: boolean = isBusy && requests > ofMoments.minPerSecond * seconds
    return (older?.age ?? lastSeen) >= ofLong && (!isMoment || lastSeen >= ofMoments.minRepairSeconds)
  }
  // A rollback may remove the broken pages, so nobody waits for them longer than an hour.
  const hasPages = (window: TrafficWindow): boolean => lastSeen > maxImpactAge || coversPages(window, proof)
  return listEnds(all, proof).some(
    end => rateImpact(end) <= maxShare && hasPages(end) && isLongEnough(end) && weigh(end) >= needed,
  )
}

/**
 * True if the broken pages were served again, or if the fault was not limited to a few pages.
 * The success of other pages shows nothing.
 */
function coversPages({ visitors }: TrafficWindow, fault: TrafficWindow): boolean {
  const isOfFewPages: boolean = Number(fault.visitors?.brokenPages?.failed) > fault.failed / 2
  const pages: RequestSample | undefined = isOfFewPages ? visitors?.brokenPages : undefined
  return pages === undefined || pages.requests - pages.failed >= 2
}

/**
 * Estimates the requests of a window that the fault would not have affected.
 * Test requests and those of other monitors may have succeeded during the fault too, so as many prove nothing afterwards.
 */
function countUntouched(
  { seconds }: TrafficWindow,
  { requests, failed, visitors, ...fault }: TrafficWindow,
): number {
  const ofAffected: number = visitors?.returned?.requests ?? 0
  const perSecond: number = (requests - Math.max(ofAffected, failed)) / Math.max(1, fault.seconds)
  // Their rate varies.
  return seconds * (ofAffected > 0 ? 1.5 * perSecond : Math.min(testRequestsPerRun / 60, perSecond))
}

/** Returns the windows that are longer than the pauses of a fault that comes and goes. */
function listEnds(all: readonly TrafficWindow[], fault: TrafficWindow): TrafficWindow[] {
  const min: number = all.some(({ failure }) => failure)
    ? minRepairSeconds.ofFailures
    : minRepairSeconds.ofWaits
  const minSeconds: number = Math.max(min, 2 * measureFaultDuration(all, fault).pause)
  return listWindows(all).filter((_, at) => (all[at + 1]?.age ?? minSeconds) >= minSeconds)
}

function rateFault(fault: TrafficWindow): number {
  return Math.max(rateImpact(fault), shareOf(fault))
}

/**
 * Returns the evidence that a fault has ended.
 * It needs the visitors that were affected, or enough others: one poller or one burst is not enough.
 */
function weighRepair(
  window: TrafficWindow,
  fault: TrafficWindow,
  share: number,
  untouched: number = 0,
): number {
  const { requests, visitors } = window
  const weighRequests = (count: number): number =>
    evidenceBelowShare({ requests: count, failed: count * rateImpact(window) }, share)
  if (visitors === undefined || fault.visitors === undefined) return weighRequests(requests - untouched)
  const { returned, main, brokenPages = window } = visitors
  const before: RequestSample = toSample(fault.visitors)
  const after: RequestSample = toSample(visitors)
  const isCalm: boolean = shareOf(after) <= shareOf(before) / 4
  const ofOthers: number =
    isCalm && after.requests >= manyVisitors
      ? Number.POSITIVE_INFINITY
      : evidenceBelowShare(after, shareOf(before))
  const ofVisitors: number = Math.max(
    Math.min(ofOthers, weighRequests(requests)),
    returned ? evidenceBelowShare(returned, share) : 0,
  )
  // A main address may have changed, and after a failover nobody knows it. Then its requests must be back.
  if (fault.visitors.main !== undefined && shareOf(fault.visitors.main) >= share / 2) {
    const ofMain: number = main ? evidenceBelowShare(main, share) : 0
    if (shareOf(window) >= shareOf(fault) / 2) return ofMain
    const back: number = Math.min(brokenPages.requests, requests - untouched)
    return Math.max(ofVisitors, ofMain, weighRequests(back))
  }
  // A small website has no more visitors than these, and a new director cannot tell whether they are the same.
  const areAll: boolean = returned === undefined && isCalm && after.requests >= before.requests
  return Math.max(ofVisitors, areAll ? weighRequests(requests - untouched) : 0)
}

function toSample({ count, hurt: affected }: VisitorCounts): RequestSample {
  return { requests: count, failed: affected }
}
