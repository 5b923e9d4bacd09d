/**
 * The zod schemas of a description: the part of the keepalived.conf model that a director sends to the monitoring host.
 * model.ts explains the keys.
 * Import only the types where zod is not needed: it is slow to load.
 * A key that is added here must be optional, or needs a migration: stored descriptions lack it.
 */
import * as z from 'zod'
import { parseAddress } from '#addresses/address.ts'
import { list, type TypeOf } from '#data/schema.ts'
import { plainProgram, switches } from './election-settings.ts'
import { toBits } from './values/address.ts'

/** The configuration that all code may rely on: a description, a saved snapshot and the parser's Model all have these keys. */
export type DescribedModel = TypeOf<typeof configurationSchema>
/** A VRRP instance in the description of a director. */
export type DescribedInstance = TypeOf<typeof instance>
/** The HMAC authentication of an instance in the description of a director. */
export type DescribedHmac = TypeOf<typeof hmac>
/** A VIP in the description of a director. */
export type DescribedVip = TypeOf<typeof vip>
/** A virtual server in the description of a director. */
export type DescribedVirtualServer = TypeOf<typeof virtualServer>
/** A virtual server that a director has, although it is not in keepalived.conf. */
export type OtherServer = TypeOf<typeof otherServer>
/** A real server in the description of a director. */
export type DescribedRealServer = TypeOf<typeof realServer>
/** A health check in the description of a director. */
export type DescribedChecker = TypeOf<typeof checker>
/** The request of DNS_CHECK or UDP_CHECK, as far as it contains no secret. */
export type PublicQuestion = TypeOf<typeof publicQuestion>

/** The schema of an IP address in its canonical form. */
export const address = z
  .string()
  .max(45)
  .refine(text => parseAddress(text)?.text === text)
/** The schema of a port number. */
export const port = z.int().min(0).max(65_535)
/** The schema of the path of a file. */
export const path = z.string().max(4_096)
/** A word of keepalived.conf. keepalived reads lines of 1,024 bytes. */
export const word = z.string().max(1_024)

const amount = z
  .number()
  .min(-(2 ** 32))
  .max(2 ** 32)
const count = z
  .number()
  .min(0)
  .max(2 ** 53)
const seconds = z.number().min(0).max(5_000)
const runs = z
  .number()
  .min(1)
  .max(2 ** 31)
const flag = z.literal(true).optional()
const program = z.string().regex(plainProgram)
const family = z.literal([4, 6])
const method = z.enum(['DR', 'NAT', 'TUN'])
const place = z.int().min(0).max(1e9)
/** A position in a configuration file. */
const mark = z.object({ file: path, line: place, column: place, length: place })
const sourced = <Value extends z.ZodType>(value: Value) => z.object({ value, mark: mark.optional() })

const tracking = {
  trackScripts: list(sourced(word).extend({ isReversed: z.boolean() }), 1_000),
  trackInterfaces: list(sourced(word).extend({ causesFault: z.boolean() }), 5_000),
}

const hmac = z.object({
  mark,
  keys: list(z.object({ id: amount, mark, bytes: word.optional() }), 256),
  activeKey: amount,
  mode: z.enum(['enforce', 'permissive', 'receive-only']),
  antiReplay: z.enum(['time', 'monotonic']),
})

const vip = z.object({
  family,
  address,
  prefix: z.int().min(0).max(128),
  device: word.optional(),
  excluded: z.boolean(),
  mark,
})

const tracker = z.object({
  kind: z.enum(['script', 'process', 'file', 'bfd', 'interface']),
  name: word,
  // keepalived accepts any number as the weight of a script.
  weight: z.number(),
  isReversed: flag,
  ignoredFor: z.enum(['sync group', 'priority 255']).optional(),
  path: path.optional(),
  program: program.optional(),
  interval: seconds.optional(),
  fall: runs.optional(),
})

const watch = tracker.extend({
  rise: runs.optional(),
  /** The process or unit, if the tracker only tests whether that runs. */
  looksFor: word.optional(),
  downDelay: seconds.optional(),
  upDelay: seconds.optional(),
  isOfGroup: flag,
  mark,
})

/** The settings that decide the elections of an instance. */
export const candidate = z.object({
  priority: amount,
  nopreempt: flag,
  preemptDelay: seconds.optional(),
  group: word.optional(),
  trackers: list(tracker, 5_000),
  notify: z.object({ keyword: word, program, starts: word.optional() }).optional(),
  /** The timing details that the simulation needs. */
  conduct: z
    .object({
      /** All trackers, also the interfaces that keepalived tracks by itself. */
      watches: list(watch, 5_000),
      downAdverts: z.number().min(1).max(100),
      // A later release may know more of them.
      switches: list(word, 50).transform(names => switches.filter(each => names.includes(each))),
      delayMark: mark.optional(),
      /** Keywords whose effect on elections the simulation does not know. */
      unmodelled: list(word, 50),
    })
    .optional(),
})

/**
 * The keys that only the simulation of elections needs.
 * They are absent if the description would be too long.
 */
export const elections = {
  global: z.object({
    delays: z.object({ startup: seconds.optional(), afterBoot: seconds.optional() }).optional(),
  }),
  instance: z.object({
    strict: z.boolean().optional(),
    candidate: candidate.optional(),
    /** Why the instance drops packets to its VIPs. */
    drops: sourced(z.enum(['no_accept', 'strict mode'])).optional(),
  }),
}

/** How each kind of block reacts to a failure. These keys are absent if the description was too long (`isAbridged`). */
export const balancing = {
  virtualServer: z.object({ alpha: z.boolean() }).partial(),
  sorryServer: z.object({ inhibit: z.boolean() }).partial(),
  realServer: z
    .object({ inhibitOnFailure: z.boolean(), dynamicWeight: z.boolean(), upper: count, lower: count })
    .partial(),
  checker: z
    .object({
      alpha: z.boolean(),
      delayLoop: count,
      retry: count,
      delayBeforeRetry: count,
      warmup: count,
      /**
       * A checksum of the source of the health check and of the secret part of its request.
       * It shows that the health check was edited.
       */
      edition: z.string().max(3),
    })
    .partial(),
}

const instance = z.object({
  name: word,
  mark,
  interface: sourced(word).optional(),
  state: sourced(z.enum(['MASTER', 'BACKUP'])),
  routerId: sourced(amount).optional(),
  priority: sourced(amount),
  advertInterval: sourced(amount),
  version: sourced(z.literal([2, 3])),
  authentication: z.object({ type: z.enum(['PASS', 'AH']), password: word, mark }).optional(),
  hmac: hmac.optional(),
  /** Always empty, because the keys are secret. Without `hmac`, it shows an auth_hmac block that keepalived ignores. */
  hmacSecrets: list(word, 0).optional(),
  nopreempt: mark.optional(),
  unicastSource: sourced(address).optional(),
  unicastPeers: list(sourced(address), 1_000),
  multicastGroup: word.optional(),
  useVmac: z.boolean(),
  ownInterface: word.optional(),
  vips: list(vip, 20_000),
  ...tracking,
  ...elections.instance.shape,
})

const target = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('address'), family, first: address, last: address, port, mark }),
  z.object({
    kind: z.literal('fwmark'),
    family,
    fwmark: z
      .int()
      .min(0)
      .max(2 ** 32),
    mark,
  }),
])

/** The schema of the tunnel to a real server. */
export const tunnel = z.object({
  type: z.enum(['ipip', 'gue', 'gre']),
  port: port.optional(),
  checksum: z.enum(['csum', 'remcsum']).optional(),
})

const server = z.object({ family, address, port: port.optional(), method, tunnel: tunnel.optional(), mark })
const publicQuestion = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('dns'), type: z.string().regex(/^[A-Z\d]{1,10}$/), name: word }),
  z.object({
    kind: z.literal('udp'),
    payload: word.regex(/^(?:[\da-f]{2})+$/),
    /** The expected reply. Without bytes, any content counts. `max: 0` is no limit. */
    reply: z.object({ bytes: word.regex(/^(?:[\da-fx]{2})*$/), min: amount, max: amount }).optional(),
  }),
  z.object({ kind: z.literal('secret') }),
])
const checker = z.object({
  type: word,
  mark,
  address: address.optional(),
  port: port.optional(),
  timeout: amount.optional(),
  subject: word.optional(),
  virtualHost: word.optional(),
  /** The other virtual hosts of its pages. */
  otherHosts: list(word, 100).optional(),
  /** For HTTP_GET and SSL_GET: the number of pages, and whether one has a digest or a regular expression. */
  pageCount: amount.optional(),
  comparesPage: z.boolean().optional(),
  /** The statuses from 400 on that the first page may have. */
  acceptedErrors: z.array(amount).max(200).optional(),
  /** The request of DNS_CHECK or UDP_CHECK. A later agent may know other kinds. */
  publicQuestion: publicQuestion.optional().catch(undefined),
  ...balancing.checker.shape,
})
const realServer = server.extend({
  weight: amount,
  checkers: list(checker, 1_000),
  /** The real server has notify_down. */
  notifiesDown: flag,
  ...balancing.realServer.shape,
})

const virtualServer = z.object({
  name: word,
  mark,
  targets: list(target, 20_000),
  protocol: z.enum(['TCP', 'UDP', 'SCTP']),
  scheduler: word,
  flags: list(word, 20),
  method,
  onePacket: z.boolean(),
  persistence: z.object({ timeout: amount, granularity: amount, engine: word.optional() }).optional(),
  quorum: amount,
  hysteresis: amount,
  haSuspend: z.boolean(),
  virtualHost: word.optional(),
  sorryServer: server.extend(balancing.sorryServer.shape).optional(),
  realServers: list(realServer, 20_000),
  ...balancing.virtualServer.shape,
})

/** Set if the entry has left the IPVS table. `recently`: a run has seen it within the last hour. */
const gone = z.enum(['recently', 'long ago']).optional()

const otherServer = virtualServer.extend({
  origin: z.enum(['rules file', 'table']),
  /** No run has seen a client of this virtual server. */
  isUnused: flag,
  gone,
  realServers: list(realServer.extend({ gone }), 20_000),
})

const syncDaemon = z.object({
  interface: word,
  instance: word.optional(),
  id: amount.optional(),
  group: word.optional(),
  port: port.optional(),
})

const max = { services: 20_000, members: 100_000 }
/** Why a configuration is too large for a description. */
export const tooManyServices = `it has more than ${max.services} services, or ${max.members} real servers in them`

/** The schema of keepalived.conf, as a director describes it to the monitoring host. */
export const configurationSchema = z.object({
  global: z.object({
    /** Empty if nothing is known about the director. */
    version: z.string().regex(/^[\w.]{0,30}$/),
    routerId: sourced(word).optional(),
    syncDaemon: sourced(syncDaemon).optional(),
    nftablesIpvsStart: amount.optional(),
    netNamespace: word.optional(),
    ipvsNamespace: word.optional(),
    /** Absent if it is unknown. */
    dynamicInterfaces: z.boolean().optional(),
    ...elections.global.shape,
  }),
  instances: list(instance, 5_000),
  syncGroups: list(z.object({ name: word, mark, members: list(sourced(word), 5_000), ...tracking }), 5_000),
  virtualServers: list(virtualServer, 20_000).refine(isWithinLimits, tooManyServices),
  /** The virtual servers that a rules file or another program provides, not keepalived. */
  otherServers: list(otherServer, 20_000).refine(isWithinLimits, tooManyServices).optional(),
  /** Optional keys are missing, because the description was too long. */
  isAbridged: flag,
})

/**
 * True if the virtual servers stay within `max` after their ranges are expanded.
 * One range of addresses can stand for millions, and the plan handles each real server of each.
 */
function isWithinLimits(blocks: readonly DescribedVirtualServer[]): boolean {
  let [services, members] = [0, 0]
  for (const { targets, realServers } of blocks) {
    for (const target of targets) {
      const isRange = target.kind === 'address' && target.first !== target.last
      const size = isRange ? Math.max(1, Number(toBits(target.last) - toBits(target.first)) + 1) : 1
      services += size
      members += size * realServers.length
    }
  }
  return services <= max.services && members <= max.members
}
