/**
 * The schema of the settings of a host, and of their history.
 * Most runs only need to know that they are the same, so they stay packed.
 */

import { settingKinds, type TypeOf } from '@lvs/host/data'
import * as z from 'zod'
import { arrayOf, name, optionalBoolean, optionalName, optionalText, optionalTime, time } from '../fields.ts'
import { clusterLimits } from '../limits.ts'

const packed = z.string().max(1_000_000)

const section = z.object({
  /** For example `keepalived.conf` or `routes`. */
  name,
  kind: z.enum(settingKinds).catch('program'),
  /** What the host uses, as packSettings() writes it. */
  used: packed.optional(),
  /** Why `used` is absent. */
  gap: optionalText,
  /** What a reload would load, if that may differ. */
  pending: packed.optional(),
  /** When its program has last loaded it, on the clock of its host. */
  loaded: optionalTime,
  /** With `pending`: the command for a reload, unless it is that of keepalived. */
  reload: optionalName,
  /** True if the proxy does not run, so `used` is what a start would load. */
  isStopped: optionalBoolean,
  /** Of keepalived.conf: the result of sumScripts(). Absent if a script is unreadable. */
  scripts: z.int().min(0).optional(),
  /** Of keepalived.conf: the IP addresses that the scripts of vrrp_script name. */
  tested: arrayOf(name, clusterLimits.testedAddresses).optional(),
  /** Of keepalived.conf: the agent may not read the script of a vrrp_script, so `tested` may be incomplete. */
  hasUnreadScript: optionalBoolean,
  /** Only for a section that the monitoring host has saved: when a snapshot has last had it. */
  seen: optionalTime,
})
/** The settings from one source. */
export type SettingsSection = TypeOf<typeof section>

export const maxSections: number = 60
export const sectionsSchema = arrayOf(section, maxSections)

export const hostPastSchema = z.object({
  host: name,
  /** The journal has all changes after this time. */
  since: time,
  /** These sections are only known since a later time. */
  later: arrayOf(z.object({ name, since: time }), maxSections).optional(),
  /** The changes, as packChanges() writes them. */
  journal: packed.optional(),
  /** The saved sections. In a snapshot, only those of a director that does not respond. */
  sections: sectionsSchema.optional(),
})
export type HostSettingsHistory = TypeOf<typeof hostPastSchema>

export const pastSchema = z.object({ hosts: z.array(hostPastSchema) })
export type SettingsHistory = TypeOf<typeof pastSchema>
