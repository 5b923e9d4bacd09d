/** The schema of the requests to the websites of a cluster, each with its last response. One run only sends some of them. */

import { obstacles } from '@lvs/balancers/pools'
import type { TypeOf } from '@lvs/host/data'
import * as z from 'zod'
import { certificateEnd, chainSchema } from './certificate.ts'
import {
  arrayOf,
  flag,
  name,
  optionalName,
  optionalNames,
  optionalText,
  optionalTime,
  port,
  text,
  time,
} from './fields.ts'
import { clusterLimits } from './limits.ts'

export const answerSchema = z.object({
  time,
  status: z.int().min(0).max(999).optional(),
  /** Why the request failed after the server had accepted the connection. */
  failure: optionalText,
  /** `isForeign`: it is meant for other names, as the default certificate of a proxy is. `problem`: why this host rejects it. */
  certificate: chainSchema
    .extend({ start: certificateEnd, isForeign: flag, problem: optionalText })
    .optional(),
  /** When the website has last had a certificate for its name, and a trusted one. */
  named: optionalTime,
  trusted: optionalTime,
  /** True if each failure counts, because an earlier response has been good, or has counted. */
  isProven: flag,
  /** True if the website has once responded with a status below 400. */
  hasWorked: flag,
  /** When it has last responded with 4xx. */
  rejected: optionalTime,
  /** The `generation` of the request when the response came. */
  generation: optionalText,
  /** The status is from this earlier request. Since then, only the TLS handshake was repeated. */
  page: z.object({ time, generation: optionalText }).optional(),
})
export type WebsiteAnswer = TypeOf<typeof answerSchema>

/** The last response for each request. */
export const storedAnswersSchema = z.array(z.tuple([z.string(), answerSchema]))

const visit = z.object({
  /** The key of the service, as formatService() writes it. */
  service: name,
  vip: name,
  port,
  name,
  /** The path without its query. Absent if the request only fetches the certificate. */
  path: optionalText,
  pool: optionalName,
  /** Set if the request goes to the own address of this director, and not to the VIP. */
  standby: optionalName,
  /**
   * `listed`: the site file has this URL. `discovered`: the proxy leads its `/` to a pool. `doubtful`: a healthy site may fail
   * it.
   */
  kind: z.enum(['listed', 'discovered', 'doubtful']),
  /** True if the request is not sent, because its pool or its service is down, and has an alarm of its own. */
  isPaused: flag,
  /** Names the director that answers, and the load of its proxy. It changes with each failover and reload. */
  generation: optionalText,
  answer: answerSchema.optional(),
})
/** A request to one website, with its last response. */
export type WebsiteRequest = TypeOf<typeof visit>

export const skipReasons = [
  ...obstacles,
  'wildcard',
  'pattern',
  'excluded',
  'no page',
  'no service',
  'limit',
] as const

const skipped = z.object({ name, reason: z.enum(skipReasons) })
export type SkippedWebsite = TypeOf<typeof skipped>

/** A VIP or a standby that this run could not reach. */
const unreached = z.object({ service: name, standby: optionalName, reason: text })
export type Unreached = TypeOf<typeof unreached>

export const websitesSchema = z.object({
  visits: arrayOf(visit, clusterLimits.visits),
  /** The websites that the test request of their service covers. */
  ofServices: optionalNames,
  skipped: arrayOf(skipped, clusterLimits.visits),
  unreached: z.array(unreached),
  /** True if another service reports the certificates that are about to expire. */
  ignoresExpiring: flag,
})
export type Websites = TypeOf<typeof websitesSchema>
