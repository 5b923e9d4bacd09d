/**
 * The schema of the traffic of real clients. lib/balancers/traffic/ explains each field, in the types that `KeysOf` names.
 * A `flag` is `true` or absent. `lenient` drops an invalid value instead of refusing the whole response.
 */

import { maxSources, type SourceReport } from '@lvs/balancers/pools'
import {
  failureKinds,
  type HistoryBucket,
  maxBuckets,
  maxPastBuckets,
  type RequestFailure,
  remoteClients,
  type TrafficSample as Sample,
  type ServerTraffic,
  type TimeBucket,
  type Traffic,
  type TrafficBaseline,
  trafficSources,
  type VisitorCounts,
} from '@lvs/balancers/traffic'
import type { TypeOf } from '@lvs/host/data'
import * as z from 'zod'
import {
  actions,
  amount,
  arrayOf,
  flag,
  type KeysOf,
  lenient,
  longText,
  name,
  names,
  optionalAmount,
  optionalName,
  seconds,
} from './fields.ts'

const share = amount.max(1)

const code = z.int().min(100).max(999)

const failure = z.object({
  kind: z.enum(failureKinds).catch('status'),
  code: code.optional(),
  isMisrouted: flag,
} satisfies KeysOf<RequestFailure>)

/**
 * The requests that have ended within `seconds`, `age` seconds before the snapshot. `ms` is their response time.
 * `late` counts those of a second or more, and `denied` the 4xx that are not failures.
 */
const bucketKeys = {
  age: seconds,
  seconds,
  requests: amount,
  failed: amount,
  failure: failure.optional(),
  ms: optionalAmount,
  denied: optionalAmount,
  late: optionalAmount,
} satisfies KeysOf<TimeBucket>

const isPossible = ({ requests, failed }: Sample): boolean => failed <= requests
const bucket = z.object(bucketKeys).refine(isPossible)
const sample = z.object({ requests: amount, failed: amount }).optional()
/**
 * Counts of client addresses: all (`count`), the affected ones (`hurt`), and those that have only got 4xx (`rejected`).
 * The samples give the impact if each visitor has the same weight (`equal`), on the busiest addresses (`main`), on the
 * affected ones that are back (`returned`), and on the pages that have failed repeatedly. `retried`: the requests that the
 * last fault could have hit.
 */
const visitors = z
  .object({
    count: amount,
    hurt: amount,
    rejected: optionalAmount,
    equal: sample,
    main: sample,
    returned: sample,
    brokenPages: sample,
    retried: optionalAmount,
  } satisfies KeysOf<VisitorCounts>)
  .optional()

/**
 * A bucket of the history. `timed` counts the requests with a response time, and `lateMs` is that of their slowest 5 %.
 * `visitors` is about failures, and `waiting` about slow responses.
 */
const pastBucket = z
  .object({
    ...bucketKeys,
    timed: optionalAmount,
    lateMs: optionalAmount,
    visitors,
    waiting: visitors,
  } satisfies KeysOf<HistoryBucket>)
  .refine(isPossible)

export const windowSchema = z.object({ ...bucketKeys, visitors })

const traffic = z.object({
  source: z.enum(trafficSources),
  /** The time buckets of the recent traffic. */
  buckets: arrayOf(bucket, maxBuckets),
  /** The long-term history, newest first. */
  past: arrayOf(pastBucket, maxPastBuckets).optional(),
  usual: z
    .object({ share: share.optional(), ms: optionalAmount } satisfies KeysOf<TrafficBaseline>)
    .optional(),
  /** The number of errors that are not counted, because only one or two visitors had them. */
  lone: optionalAmount,
  /** The most frequent 4xx that has not counted as a failure. `isWide`: many clients get it. */
  rejected: z.object({ code, share, isWide: flag }).optional(),
  slowShare: share.optional(),
  /** The seconds since each of the last clients from other networks has got a response. */
  remote: arrayOf(seconds, remoteClients.regular).optional(),
  /** Set if the numbers are an estimate: the source has only shown one of so many. */
  oneIn: amount.min(1).optional(),
} satisfies KeysOf<Traffic>)

const trafficList = arrayOf(traffic, 10)

const sourceReport = z.object({
  name: longText,
  isReadable: z.boolean(),
  reason: longText.optional(),
  actions: actions.optional(),
  hidesRequests: flag,
  isPartial: flag,
  needsRequests: flag,
} satisfies KeysOf<SourceReport>)

/** The state of the data sources of a host, such as logs. */
export const sourcesSchema = lenient(arrayOf(sourceReport, maxSources))

/** The traffic of one part, with one entry for each source. */
export const trafficSchema = lenient(trafficList)

const ofServer = z.object({
  service: name,
  server: name,
  traffic: trafficList,
} satisfies KeysOf<ServerTraffic>)

/** The traffic of the real servers of IPVS. */
export const serverTrafficSchema = lenient(arrayOf(ofServer, 20_000))

/** What the proxy of a real server has recorded. A key is `192.0.2.10:80`, or with NAT only the port of the real server. */
export const servedSchema = z.object({ keys: names, traffic: trafficList })
export type Served = TypeOf<typeof servedSchema>

/** The TCP segments of a host, in which a resent one counts as failed. `pings` and `others` are only sent if many were resent. */
export const segmentsSchema = z.object({
  traffic,
  /** The pings to each neighbour that responds. Only a server of the configuration has its address. */
  pings: arrayOf(z.object({ sent: amount, lost: amount, server: optionalName }), 20).optional(),
  /** Its open connections, without those of the worst peer. `peers` counts those that have got a resent segment. */
  others: z.object({ peers: amount, sent: amount, resent: amount }).optional(),
})
export type Segments = TypeOf<typeof segmentsSchema>

/** The key `traffic` in one place of the site file. */
export const trafficSettingSchema = z.object({
  /** A name of a website, or the key of a service as formatService() writes it. Absent for the whole cluster. */
  of: optionalName,
  isOff: flag,
  warning: share.optional(),
  critical: share.optional(),
  slowMs: optionalAmount,
})
export type TrafficSetting = TypeOf<typeof trafficSettingSchema>
