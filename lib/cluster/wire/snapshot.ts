/**
 * The schema of a snapshot: all that one run has collected about a cluster. Times are milliseconds since the epoch.
 * A `flag` is `true` or absent. A description is what a director says about its configuration.
 */

import type { TypeOf } from '@lvs/host/data'
import { configurationSchema } from '@lvs/host/keepalived-conf'
import * as z from 'zod'
import { viewSchema } from './answer.ts'
import { type Certificate, certificateEnd } from './certificate.ts'
import { collectionErrorSchema } from './collection-error.ts'
import { descriptionSchema } from './description/description.ts'
import {
  actions,
  flag,
  longText,
  name,
  optionalName,
  optionalNames,
  optionalSeconds,
  optionalText,
  optionalTime,
  port,
  rule,
  states,
  text,
  time,
} from './fields.ts'
import { layoutSchema } from './layout.ts'
import { occurrencesSchema } from './occurrences.ts'
import { databaseSchema, replicaSchema } from './replication.ts'
import { problemSchema, reportSchema } from './report.ts'
import { pastSchema } from './settings/schema.ts'
import { serverTrafficSchema, trafficSettingSchema } from './traffic.ts'
import { websitesSchema } from './websites.ts'

const source = z.object({
  name,
  /** What its keepalived has loaded: from its description, or else from its copy. Without both, it is empty. */
  model: configurationSchema,
  /** When the director has described itself. */
  time: optionalTime,
  description: descriptionSchema.omit({ model: true }).optional(),
  /** Only without a description: the copy on the monitoring host. */
  copy: optionalText,
  /** The id that selects the lines with `@ID` in a new file. */
  configId: name,
  /** Set if the director has sent this model in this run, or has shown that keepalived still uses it. */
  isCurrent: flag,
  /** Why the director has not described itself. */
  silence: z.object({ text, hint: actions.optional() }).optional(),
})
/** The configuration of one director. */
export type DirectorConfiguration = TypeOf<typeof source>

const directAnswer = z.object({
  host: name,
  /** The key of the service, as formatService() writes it. */
  key: name,
  from: z.enum(['monitoring host', 'agent']),
  /** When it arrived. */
  time: optionalTime,
  /** Set if the request failed. `rule` is a rule of check_vip_service. `doesHurt` is false for a mere risk. */
  problem: z.object({ rule, symptom: text, doesHurt: z.boolean() }).optional(),
  certificateEnd: certificateEnd.optional(),
  database: databaseSchema.optional(),
})
/** The response of one director for a service that it serves itself. */
export type DirectAnswer = TypeOf<typeof directAnswer>

const vipNeighbour = z.object({
  vip: name,
  /** Absent if no host has answered. */
  mac: optionalName,
  /** The director that has this MAC address. */
  director: optionalName,
  /** Only if the entry is wrong: this other director had the VIP before and after the entry was read. */
  holder: optionalName,
})
/** Where the monitoring host sends the packets for a VIP in its own network. */
export type VipNeighbour = TypeOf<typeof vipNeighbour>

const origin = z.object({
  host: name,
  from: z.enum(['director', 'earlier answer', 'copy', 'nothing']),
  file: optionalText,
  /** The version of keepalived. */
  keepalived: optionalName,
  loaded: descriptionSchema.shape.loaded.optional(),
  /** Seconds since the earlier response. */
  age: z.number().min(-1e10).max(1e10).optional(),
  /** Why the director has not described itself. */
  silence: optionalText,
  /** Its unicast peers that belong to no director. */
  strangers: optionalNames,
  /** The ports on which its programs may serve a VIP. */
  ports: z.array(port).optional(),
  /** True if the director sends its adverts by multicast, and no other director is known. */
  isAlone: flag,
})
/** How the check knows the configuration of a director. */
export type ConfigurationOrigin = TypeOf<typeof origin>

export const snapshotSchema = z.object({
  /** Set if nothing was checked: the reason. `isCutOff`: the monitoring host has lost its own link or router. */
  problem: problemSchema.pick({ text: true, actions: true }).extend({ isCutOff: flag }).optional(),
  layout: layoutSchema,
  /** When the checks began and ended. */
  began: time,
  ended: time,
  reports: z.array(reportSchema),
  collectionErrors: z.array(collectionErrorSchema).optional(),
  /** One view for each host that has responded. */
  views: z.array(viewSchema),
  /** What the directors respond if they get the request to a VIP themselves. */
  direct: z.array(directAnswer).optional(),
  /** The times of the test requests to the real servers of a service, if one of them was slow. */
  timings: serverTrafficSchema,
  /** The requests to websites. Absent if neither a proxy nor the site file names one. */
  websites: websitesSchema.optional(),
  /** The ARP or neighbour entries of the VIPs, only if a VIP has failed. A VIP behind a router has no entry. */
  neighbours: z.array(vipNeighbour).optional(),
  /** The number of real servers of a large cluster whose agents were not queried, because nothing points to them. */
  skipped: z.int().min(0).optional(),
  /** The names of the hosts in maintenance. */
  planned: optionalNames,
  /** For each director, how its configuration is known. */
  origins: z.array(origin).optional(),
  /** The states that --state, or the same option in the site file, gives to rules. */
  states: states.optional(),
  /** Advice about the site file. */
  notes: z.array(text).optional(),
  /** With --configuration: no host and no service was checked. */
  isOnlyConfiguration: flag,
  /** What is known about the keepalived.conf of each director. */
  sources: z.array(source).optional(),
  /** Trackers whose weight is not meant to move a VIP. */
  preferences: optionalNames,
  /** The services and VIPs whose failover the user has tested, as the site file names them. */
  failoverTested: optionalNames,
  /** Tracked scripts that only the leader of a database passes. */
  leaderScripts: optionalNames,
  /** The pools that the site file calls unused, and those that earlier snapshots have shown in use. */
  unusedPools: optionalNames,
  usedPools: optionalNames,
  /** The thresholds for traffic in the site file. */
  trafficSettings: z.array(trafficSettingSchema).optional(),
  /** What earlier runs have seen, and when. The model adds this run. */
  occurrences: occurrencesSchema.optional(),
  /** True if the occurrences could not be loaded or saved, so no notification may wait for a later run. */
  hasNoStore: flag,
  /** The saved occurrences after this run, and why it could not save them. Absent if the state directory is switched off. */
  savedState: occurrencesSchema
    .pick({ since: true, confirmed: true })
    .extend({ refusal: z.object({ reason: longText, actions }).optional() })
    .optional(),
  /**
   * Who has taken the snapshot. It begins with `service` or `person`.
   * Runs with the same observer have the same rights on the hosts.
   */
  observer: optionalName,
  /** The changes of settings that earlier snapshots have shown. */
  past: pastSchema.optional(),
  /** The seconds that the notification about a lost server waits. */
  grace: optionalSeconds,
  /** The replicas of the databases behind the services. */
  replicas: z.array(replicaSchema).optional(),
  /** The rules that the site file has switched off for check_lvs_failover. */
  accepted: optionalNames,
  /** The words that name this cluster on a command line: `--site shop.yaml`. */
  naming: z.array(text).optional(),
  /** The run has left no time for predictions. */
  isLate: flag,
  /** The monitoring host was overloaded. */
  isStarved: flag,
})

/** All that one run has collected about a cluster, as plain JSON without secrets. Equal snapshots give equal output. */
export interface Snapshot extends TypeOf<typeof snapshotSchema> {
  /** With --describe or --boot: the response. */
  readonly description?: string
  /** Only in a snapshot that another service has taken: its age in seconds. */
  readonly age?: number
  /** With --certificates only: the certificates that earlier runs have seen. */
  readonly lastCertificates?: readonly Certificate[]
}
