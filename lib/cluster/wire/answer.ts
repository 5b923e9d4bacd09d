/**
 * The schema of a host's view: the JSON that an agent sends about its VRRP instances, its IPVS table, its traffic and its log.
 * `lenient` and `catch` drop a value that only a later agent knows, instead of refusing the whole response.
 * A `flag` is `true` or absent. `KeysOf` makes a schema fail to compile if it lacks a key of that type.
 */

import { type ServiceReadiness, socketStates } from '@lvs/checks/facts'
import type { TypeOf } from '@lvs/host/data'
import type { IpvsTrafficCounters } from '@lvs/host/ipvs'
import { type ElectionSettings, maxTrackers, plainProgram, type Tracker } from '@lvs/host/keepalived-conf'
import { type LoggedCause, refusals } from '@lvs/host/log'
import type {
  ConnectionListStatistics,
  Link,
  SimulatedIpvsState,
  TableRow,
  VirtualServerConnections,
} from '@lvs/host/simulation'
import * as z from 'zod'
import {
  amount,
  arrayOf,
  flag,
  id,
  type KeysOf,
  lenient,
  longText,
  managerSchema,
  name,
  names,
  optionalBoolean,
  optionalName,
  optionalSeconds,
  optionalText,
  optionalTime,
  seconds,
  text,
  time,
} from './fields.ts'
import { programSchema } from './program.ts'
import { problemSchema } from './report.ts'
import { sectionsSchema } from './settings/schema.ts'
import { segmentsSchema, servedSchema, serverTrafficSchema, sourcesSchema } from './traffic.ts'
import { sentTunnel, tunnelEnds } from './tunnels.ts'

/** Why keepalived does not run a script, according to its log. */
const refusal = z.enum(refusals).optional()
const program = z.string().regex(plainProgram)
const priority = z.int().min(0).max(255)

/** A tracker of an instance. With weight 0, its failure causes the FAULT state. `ignoredFor` says why keepalived ignores it. */
const tracker = z.object({
  kind: z.enum(['script', 'process', 'file', 'bfd', 'interface']),
  name,
  weight: z.int(),
  isReversed: flag,
  ignoredFor: z.enum(['sync group', 'priority 255']).optional(),
  path: longText.optional(),
  program: program.optional(),
  interval: optionalSeconds,
  fall: z.int().min(1).optional(),
  /** `begins to fail`: fewer than `fall` runs of a script have failed. */
  state: z.enum(['succeeds', 'begins to fail', 'hangs', 'fails', 'not run', 'unknown']),
  refusal,
} satisfies KeysOf<Tracker & { state: unknown; refusal: unknown }>)
export type TrackerState = TypeOf<typeof tracker>

const electionStateSchema = z.object({
  priority,
  /** With all weights. Absent if the log does not show it. */
  effectivePriority: priority.optional(),
  nopreempt: flag,
  preemptDelay: optionalSeconds,
  group: optionalName,
  trackers: arrayOf(tracker, maxTrackers),
  /** The notify script that the instance runs as MASTER. `seconds` counts since it became MASTER. */
  notify: z
    .object({ keyword: id, program, starts: program.optional(), seconds: optionalSeconds, refusal })
    .optional(),
} satisfies KeysOf<Omit<ElectionSettings, 'conduct'> & { effectivePriority: unknown }>)
/** The priority, preemption and trackers of an instance in the VRRP election, according to its configuration and the log. */
export type InstanceElectionState = TypeOf<typeof electionStateSchema>

const cause = z
  .object({
    kind: name,
    text: name,
    name: optionalName,
    detail: optionalName,
  } satisfies KeysOf<LoggedCause>)
  .extend({ seconds })
/** `ended`: if this director took over, when it gave the role back. */
const roleDisruptionSchema = cause.extend({ ended: seconds })
/** An event that began a series of role changes, with its cause. */
export type RoleDisruption = TypeOf<typeof roleDisruptionSchema>

const instanceHistorySchema = z.object({
  /** The events that began role changes, within --since of check_lvs_director, oldest first. */
  upsets: arrayOf(roleDisruptionSchema, 200),
  /**
   * For how long the instance has not been MASTER: at least `seconds`, if that is not exact.
   * `last` is the event that has made it FAULT or has stopped it.
   */
  idle: z.object({ seconds, isExact: z.boolean(), last: cause.optional() }).optional(),
  /** How it became MASTER. undefined if the log shows another role. */
  master: lenient(
    z.object({
      /** On the clock of its host. Unlike an age, this is the same in each run. */
      since: time,
      /** `before the log`: `since` is the beginning of the log. */
      kind: z.enum(['failover', 'start', 'before the log']),
    }),
  ),
})
/** What the log of a director shows about an instance. Seconds count back from its check, so they need no clock. */
export type InstanceHistory = TypeOf<typeof instanceHistorySchema>

const instance = z.object({
  name,
  /** According to its VIPs and the log. `stopped`: keepalived is not running. */
  role: z.enum(['MASTER', 'BACKUP', 'FAULT', 'stopped', 'unknown']),
  /** The VIPs of the instance that this director has. */
  held: names,
  notHeld: names,
  /** True if the VIPs have come to this director while its checks ran. */
  isJustTaken: flag,
  /** The priority, preemption and trackers. Absent if keepalived may use another configuration than its files contain. */
  standing: lenient(electionStateSchema),
  /** The addresses from which it may send multicast adverts. */
  sources: lenient(arrayOf(name, 20)),
  /** What the log shows about the instance. Absent without a log. */
  past: lenient(instanceHistorySchema),
})
export type Instance = TypeOf<typeof instance>

const senders = arrayOf(name, 100)
const advertFilter = z.object({
  /** Networks and addresses. The smallest one that contains a sender stands for it. */
  senders,
  /** The firewall rules that drop adverts. Each problem only exists if another director of the instance is among its senders. */
  drops: arrayOf(z.object({ instance: name, senders, problem: problemSchema }), 20),
})
export type AdvertFilter = TypeOf<typeof advertFilter>

const localService = z
  .object({
    key: name,
    isHeld: z.boolean(),
    socket: z.enum(socketStates).catch('unknown'),
  } satisfies KeysOf<ServiceReadiness>)
  /** `connections`: the established ones, on the VIP owner. Absent if they are unknown. */
  .extend({ connections: lenient(z.int().min(0)) })
export type LocalService = TypeOf<typeof localService>

const counters = z.object({
  key: name,
  traffic: z.object({
    connections: amount,
    packetsIn: amount,
    packetsOut: amount,
    bytesIn: amount,
    bytesOut: amount,
  } satisfies KeysOf<IpvsTrafficCounters>),
  /** The connections of each real server, in the order of its row in the table. null: it has just been removed. */
  connections: z.array(amount.nullable()).optional(),
})
/** The traffic of a virtual server, since it was added to the table. */
export type IpvsCounters = TypeOf<typeof counters>

/** The real servers of a virtual server, each as `[address, port, method, weight, connections]`. */
const servers = z.array(z.tuple([name, amount, name, amount, amount]))
const row = z.object({
  key: name,
  scheduler: name,
  /** Set if the sorry server is active, in an entry that looks like that of a real server. */
  hasSorryTwin: z.literal(true).optional(),
  servers,
} satisfies KeysOf<TableRow>)

/** Fingerprints of connections, four characters each. They show which connections the sync daemon has copied. */
const fingerprints = z.string().max(20_000).optional()
const connectionsOfService = z.object({
  key: name,
  open: z.array(amount),
  idle: fingerprints,
  busy: fingerprints,
  closed: fingerprints,
} satisfies KeysOf<VirtualServerConnections>)
/**
 * Statistics from the beginning of the IPVS list of connections. `isWhole`: they cover the whole list.
 * `endedCopies` counts the ended connections that the sync daemon has copied from another director.
 */
const sample = z.object({
  isWhole: z.boolean(),
  hasFingerprints: z.boolean(),
  idleShare: amount.max(1),
  ended: amount,
  endedCopies: amount,
  remembered: arrayOf(z.tuple([name, amount, seconds]), 20_000),
  flows: arrayOf(z.tuple([name, amount]), 20_000),
} satisfies KeysOf<ConnectionListStatistics>)
const kernel = z.object({
  settings: z.record(id, z.number()).refine(each => Object.keys(each).length <= 50),
  services: z.array(connectionsOfService).optional(),
  sample: sample.optional(),
} satisfies KeysOf<SimulatedIpvsState>)

const link = z.object({
  device: name,
  addresses: arrayOf(z.tuple([name, z.int().min(0).max(32)]), 200),
  /** The sysctl promote_secondaries. */
  promotes: optionalBoolean,
} satisfies KeysOf<Link>)

const event = z.object({
  /** On the clock of its host. */
  time,
  kind: z.enum(['MASTER', 'BACKUP', 'FAULT', 'removed', 'added', 'note']),
  /** An instance, the address of a real server, or a sentence. */
  subject: text,
})
export type LogEvent = TypeOf<typeof event>

const history = z.object({
  /** Oldest first. */
  events: arrayOf(event, 1_000),
  /** Older events are missing, although they were requested. */
  begins: optionalTime,
  /** Why the log could not be read. */
  problem: optionalText,
})
export type LogHistory = TypeOf<typeof history>

/** What an agent sends about its own host. */
export const sentView = z.object({
  /** The VRRP instances. Absent if the host is not a director, or if the check cannot read its addresses. */
  instances: arrayOf(instance, 2_000).optional(),
  table: z.array(row).optional(),
  /** The IPVS settings and connections. Absent without IPVS. */
  kernel: lenient(kernel),
  /** The traffic counters of the virtual servers. Absent without the permission for ipvsadm. */
  counters: lenient(z.array(counters)),
  /** The traffic of the real servers, according to the IPVS list of connections. Idle virtual servers are missing. */
  forwarded: serverTrafficSchema,
  /** Set if `forwarded` only lacks the idle virtual servers. Absent from a shortened response. */
  hasAllTraffic: flag,
  /** The addresses of a director that are not VIPs of its keepalived.conf. undefined if they are unknown, or too many. */
  addresses: lenient(names),
  /** The MAC addresses of a director, without virtual ones. */
  macs: lenient(arrayOf(name, 100)),
  /** How keepalived is run. Absent for keepalived.service. */
  manager: managerSchema,
  /** The VIPs that a director without VRRP has. */
  ownVips: lenient(names),
  /** VIPs outside its networks. */
  routed: lenient(names),
  /** The interfaces with their IPv4 addresses. Absent without IPv4 VIPs that have a subnet. */
  links: lenient(arrayOf(link, 100)),
  /** Set if the firewall drops the multicast adverts of some senders. */
  advertFilter: lenient(advertFilter),
  /**
   * The instances whose vmac may send IGMP.
   * Absent without a vmac, and if the firewall was not read completely.
   */
  igmpSenders: lenient(names),
  /** The tunnels of a director with TUN. */
  tunnels: lenient(arrayOf(sentTunnel, 100)),
  /** The tunnel endpoints of a real server whose check does not know the type of its tunnels. */
  tunnelEnds: lenient(tunnelEnds),
  /** Only for lvs_readiness: all networks whose packets this host accepts. Absent if a rule may redirect others. */
  accepted: lenient(arrayOf(z.object({ address: name, prefix: z.int().min(0).max(128) }), 2_000)),
  /** The services that a director serves itself. */
  services: arrayOf(localService, 2_000).optional(),
  /** The programs behind these services, with their backends. */
  programs: lenient(arrayOf(programSchema, 50)),
  /** What HAProxy or nginx on a real server has served. */
  served: lenient(arrayOf(servedSchema, 2_000)),
  /** The counts of TCP segments. */
  segments: lenient(segmentsSchema),
  /** The data sources, such as logs, that belong to none of its `programs`. */
  sources: sourcesSchema,
  /** The events of the keepalived log, with --since. */
  history: history.optional(),
})

export const viewSchema = sentView.extend({
  host: name,
  /** When the monitoring host got it. */
  time: optionalTime,
  /** The settings of the host, which are sent beside the results. */
  settings: sectionsSchema.optional(),
  /** Why its agent has not checked its services. */
  whyNoServices: optionalText,
  /** Milliseconds by which its clock is ahead of this host's, and the largest possible error of this value. */
  clock: z.object({ ahead: z.number().min(-1e13).max(1e13), error: time }).optional(),
})
/** What a host knows about itself, with what the monitoring host adds to it. */
export type HostView = TypeOf<typeof viewSchema>
