/** The schema of the certificates that a request has seen, and of those that one run saves for the next. */

import type { TypeOf } from '@lvs/host/data'
import * as z from 'zod'
import { amount, name, optionalName, state, time } from './fields.ts'

/** The expiry time, in milliseconds since the epoch. That may be long ago, or in the year 9999. */
export const certificateEnd = z.number().min(-1e15).max(1e15)

export const chainSchema = z.object({
  /** The subject of the server's own certificate. */
  subject: name,
  /** When the first certificate of the chain expires. */
  end: certificateEnd,
  /** Set if the first certificate to expire is not the server's own. */
  issuer: z.enum(['intermediate', 'root']).optional(),
})
export type CertificateChain = TypeOf<typeof chainSchema>

/** The thresholds of -C, in days. With `state`, the user has chosen another state for the rule. */
export const limitsSchema = z.object({ warning: amount, critical: amount, state: state.optional() })

export const certificateSchema = z.object({
  /** The key of the service, as formatService() writes it. */
  service: name,
  /** A real server or a director. undefined: the VIP. */
  host: optionalName,
  /** Only for the certificate of a website. undefined: the request of the service has seen it. */
  website: optionalName,
  limits: limitsSchema,
  /** undefined if no check has seen it. */
  chain: chainSchema.optional(),
  /** When a check has last seen it. */
  time,
})
/** The certificate of a service in one place. */
export type Certificate = TypeOf<typeof certificateSchema>
