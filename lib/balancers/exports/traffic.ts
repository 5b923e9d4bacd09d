/** `@lvs/balancers/traffic` has the traffic of real clients, and the tests for an impact and a recovery. */

export { type CounterReading, followCounters } from '../traffic/counters.ts'
export { evidenceForThreshold, findImpact, hasReached, type TrafficImpact } from '../traffic/impact.ts'
export { joinTraffic } from '../traffic/join.ts'
export {
  defaultLimits,
  findPoolTraffic,
  judgePool,
  judgeWhole,
  listJudged,
  showsStatus,
  type TrafficLimits,
  type TrafficQuestion,
} from '../traffic/judge.ts'
export { keyOfServer } from '../traffic/keys.ts'
export { hasImpact, mayAlarm, shortenPast } from '../traffic/past.ts'
export { isRepaired } from '../traffic/repair.ts'
export { continueTraffic, loadTraffic } from '../traffic/saved-traffic.ts'
export { chooseTraffic, listByServer, type ServerTraffic } from '../traffic/select.ts'
export { evidence, evidenceBelowShare } from '../traffic/significance.ts'
export {
  bucketRangeSeconds,
  countIdle,
  defaultFailureThreshold,
  failureKinds,
  freshSeconds,
  type HistoryBucket,
  maxBuckets,
  maxPastBuckets,
  maxPastSeconds,
  maxRunIntervalSeconds,
  medianShare,
  minFailures,
  type RequestFailure,
  roundSeconds,
  shareOf,
  slowMs,
  sumBuckets,
  sumPresent,
  type TimeBucket,
  type Traffic,
  type TrafficBaseline,
  type TrafficSample,
  type TrafficSource,
  testRequestsPerRun,
  tooLarge,
  trafficSources,
  type VisitorCounts,
} from '../traffic/traffic.ts'
export type { MeasuredServer, TrafficVerdict } from '../traffic/verdict.ts'
export { remoteClients } from '../traffic/visitors/remote.ts'
export { rateImpact, type TrafficWindow } from '../traffic/windows.ts'
