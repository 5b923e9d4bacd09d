/**
 * The schema of occurrences: the one record of when the monitoring host has first and last seen something. "Of a source" means
 * that only that kind has the field. Times are milliseconds since the epoch, and a `flag` is `true` or absent.
 */

import { trafficSources } from '@lvs/balancers/traffic'
import type { TypeOf } from '@lvs/host/data'
import * as z from 'zod'
import { failoversSchema } from './failovers.ts'
import {
  amount,
  arrayOf,
  flag,
  lenient,
  name,
  names,
  optionalAmount,
  optionalName,
  optionalNames,
  optionalText,
  optionalTime,
  text,
  time,
} from './fields.ts'
import { clusterLimits } from './limits.ts'
import { windowSchema } from './traffic.ts'

const kinds = [
  'lost server',
  'absence', // of a director
  'downtime', // of a director
  'planned', // a website or a pool in a downtime
  'fault', // of a director or a service, by its rule
  'problem', // each single one, for the changes of settings before it
  'outage', // of a service, or of one of its pools
  'unused page', // that fails for our request, although real clients are served
  'replica', // that does not follow its primary
  'source', // that a host could read
  'alarm', // about real clients
] as const

const alarmSchema = z.object({
  kind: z.enum(['failed', 'slow']),
  source: z.enum(trafficSources),
  services: names,
  isCritical: z.boolean(),
  /** The seconds for which the impact has lasted, and when it was last seen. */
  lasted: amount,
  lastImpact: time,
  /** Of a slow alarm: the milliseconds from which a response counts as slow, and the share of the slow requests. */
  minMs: optionalAmount,
  slowShare: optionalAmount,
  /** The counts for the text of the alarm (`shown`), and those from which a repair must differ (`proof`). */
  shown: windowSchema,
  proof: windowSchema,
  /** The servers that differ from their siblings. */
  outliers: arrayOf(z.object({ name, proof: windowSchema }), clusterLimits.partsOfAlarm),
})
/** The last evidence that real clients were affected. */
export type TrafficAlarm = TypeOf<typeof alarmSchema>

/** What a rate of clients counts. Each rate is per second. */
const unit = z.enum(['request', 'connection'])

/** A silence: the real clients of a service have stopped coming. */
const silenceSchema = z.object({
  unit,
  /** The rates before and during the silence. */
  usual: amount,
  remaining: amount,
  /** The event with which it has begun: a failover, or a `change` of a setting. */
  suspect: z.object({ text, change: optionalText }).optional(),
  /** The last run that has seen an outage of the service. */
  outageEnd: optionalTime,
  /** Set if no run has seen it begin. */
  isAfterPause: flag,
})
export type SavedSilence = TypeOf<typeof silenceSchema>

const clientRateSchema = z.object({
  service: name,
  time,
  unit,
  /** The number of services that the log or the counters cannot tell apart. */
  shared: optionalAmount,
  /** The lowest rate of the last five to ten minutes, and that of the present period. */
  steady: optionalAmount,
  period: z.object({ since: time, lowest: amount }).optional(),
  /** The last run that has seen regular clients from other networks. */
  regular: optionalTime,
  /** The VIP owner, and when it has taken over. */
  host: optionalName,
  takeover: optionalTime,
  /** The connection counter of IPVS on each director. */
  totals: arrayOf(z.object({ host: name, total: amount }), 100).optional(),
})
/** How many real clients a service has. */
export type ClientRate = TypeOf<typeof clientRateSchema>

export const occurrenceSchema = z.object({
  kind: z.enum(kinds),
  subject: name,
  /** The times of the run before the occurrence, of its first and its last run, and of the run after it. */
  before: optionalTime,
  first: time,
  last: time,
  after: optionalTime,
  /** Of a problem: the directors that had a VIP in the run before it. */
  active: optionalNames,
  /** Of an outage: the pool that is down. */
  pool: optionalName,
  /** Of an outage: only a test request to a page has shown it, with a 5xx. */
  isOfPage: flag,
  /** Of a source: its host, who has queried that host, and in how many runs it has failed since. */
  host: optionalName,
  observer: optionalName,
  misses: z.int().min(0).optional(),
  /** Of a source: the services whose failures it has shown in its last run. */
  alarms: optionalNames,
  /** Of a source: only a run with many requests can see its failure. */
  needsRequests: flag,
  alarm: lenient(alarmSchema),
  /** Of an alarm about clients that have vanished. */
  silence: lenient(silenceSchema),
})
/** Consecutive runs that have seen the same thing. */
export type Occurrence = TypeOf<typeof occurrenceSchema>

/** The part of an occurrence that one run knows. */
export type OccurrenceData = Omit<Occurrence, 'before' | 'first' | 'last' | 'after'>

/** For each value of `--about`, when this node has last taken its services over from another node. */
const termsSchema = z.object({ clients: optionalTime, redundancy: optionalTime })
export type TakeoverTimes = TypeOf<typeof termsSchema>
export type AlarmTopic = keyof TakeoverTimes

export const occurrencesSchema = z.object({
  /** The run that has saved them. */
  run: z.object({ began: time, ended: time, active: names }).optional(),
  list: arrayOf(occurrenceSchema, kinds.length * clusterLimits.occurrences),
  /** Set if the list already has the run of its snapshot, so the model adds nothing. */
  hasThisRun: flag,
  failovers: lenient(failoversSchema),
  /** When the runs of the last minute have ended. Each has sent test requests. */
  recentRuns: lenient(arrayOf(time, clusterLimits.occurrences)),
  rates: lenient(arrayOf(clientRateSchema, 20_000)),
  /** Only with several monitoring nodes. */
  terms: termsSchema.optional(),
  /** When the first run of this file began. Absent if that is unknown. */
  since: optionalTime,
  /** When the user has last run --confirm-repair. */
  confirmed: optionalTime,
})
export type Occurrences = TypeOf<typeof occurrencesSchema>
