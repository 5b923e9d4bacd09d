/**
 * The schema of the failovers that the monitoring host has seen. One only counts as evidence while the settings are the same.
 * The journal of changed settings expires earlier, so each failover keeps checksums of the settings.
 */

import type { TypeOf } from '@lvs/host/data'
import * as z from 'zod'
import { amount, arrayOf, flag, name, names, optionalAmount, optionalName, time } from './fields.ts'

export const maxFailovers: number = 16

const hostSumsSchema = z.object({
  host: name,
  /** The checksum of the packed settings. While it is the same, they need no unpacking. */
  packed: amount,
  /** The checksum of each section. An unreadable section has none. */
  sections: arrayOf(z.object({ name, sum: optionalAmount }), 200),
})
/** The checksums of the settings and scripts of one host. */
export type HostSums = TypeOf<typeof hostSumsSchema>

const hosts = arrayOf(hostSumsSchema, 20_000)

const failoverSchema = z.object({
  from: name,
  to: name,
  /**
   * The cause: `stop`, `death`, or a tracker as keyOf() writes it.
   * Absent for any other cause, such as the return of a director.
   */
  event: optionalName,
  /** The time of the failover according to the log, or else that of the last run before it. */
  time,
  vips: names,
  /** The keys of the services that have worked after the failover, and of those that have not. */
  served: names,
  failed: names,
  /** The checksums of the hosts in the last run before the failover. */
  hosts,
  /** True if `to` has had the VIPs in each run since. */
  isOpen: flag,
  /** True if the clock has been set back since. */
  hasUnknownAge: flag,
})
export type Failover = TypeOf<typeof failoverSchema>

export const failoversSchema = z.object({
  /** The run with which the next one compares the VIP owners. */
  last: z.object({ time, holders: arrayOf(z.object({ host: name, vips: names }), 100), hosts }),
  /** Newest first. */
  list: arrayOf(failoverSchema, maxFailovers),
})
export type Failovers = TypeOf<typeof failoversSchema>
