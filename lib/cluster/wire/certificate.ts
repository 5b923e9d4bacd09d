/** The certificates that a request has seen, and those that one run leaves for the next. */

import type { TypeOf } from '@lvs/checks/parsers'
import * as z from 'zod'
import { amount, name, state, time } from './fields.ts'

/** Milliseconds since the epoch. That may be long ago, or in the year 9999. */
export const certificateEnd = z.number().min(-1e15).max(1e15)

export const chainSchema = z.object({
  /** That of the server's own certificate. */
  subject: name,
  /** When the first certificate of the chain expires. */
  end: certificateEnd,
  /** That is not the server's own. */
  issuer: z.enum(['intermediate', 'root']).optional(),
})
export type Chain = TypeOf<typeof chainSchema>

/** The days of -C. With `state`, the user has chosen another one for the rule. */
export const limitsSchema = z.object({ warning: amount, critical: amount, state: state.optional() })

export const certificateSchema = z.object({
  /** As formatService() writes it. */
  service: name,
  /** A real server or a director. undefined: the VIP. */
  host: name.optional(),
  /** Only for that of a website. undefined: the request of the service has seen it. */
  website: name.optional(),
  limits: limitsSchema,
  /** undefined if no check has seen it. */
  chain: chainSchema.optional(),
  /** When a check has last seen it. */
  time,
})
/** The certificate of a service in one place. */
export type Certificate = TypeOf<typeof certificateSchema>
