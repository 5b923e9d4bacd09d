/** The failovers that the monitoring host has seen. They outlast the journal of the settings, so they have checksums of their own. */

import type { TypeOf } from '@lvs/checks/parsers'
import * as z from 'zod'
import { amount, flag, name, names, time } from './fields.ts'

export const maxFailovers: number = 16

const hostSumsSchema = z.object({
  host: name,
  /** Of the packed texts. While it is the same, nobody unpacks them. */
  packed: amount,
  /** An unreadable section has no sum. */
  sections: z.array(z.object({ name, sum: amount.optional() })).max(200),
})
/** HostSums are the checksums of the settings and scripts of one host. */
export type HostSums = TypeOf<typeof hostSumsSchema>

const hosts = z.array(hostSumsSchema).max(20_000)

const failoverSchema = z.object({
  from: name,
  to: name,
  /** `stop`, `death`, or a tracker as keyOf() writes it. Absent for any other cause, such as the return of a director. */
  event: name.optional(),
  /** According to the log, or else the last run before it. */
  time,
  vips: names,
  /** The keys of the services. */
  served: names,
  failed: names,
  /** From the last run before it. */
  hosts,
  /** `to` has had the VIPs in each run since. */
  isOpen: flag,
  /** The clock has been set back since. */
  hasUnknownAge: flag,
})
export type Failover = TypeOf<typeof failoverSchema>

export const failoversSchema = z.object({
  /** The run with which the next one compares the holders. */
  last: z.object({ time, holders: z.array(z.object({ host: name, vips: names })).max(100), hosts }),
  /** Newest first. */
  list: z.array(failoverSchema).max(maxFailovers),
})
export type Failovers = TypeOf<typeof failoversSchema>
