import * as z from 'zod'
import { parseAddress } from '../../../core/address.ts'

/** Throws at the first invalid item. z.array() would keep an error for each, and a short answer can unpack to millions. */
export function list<Item extends z.ZodType>(item: Item, most: number) {
  return z
    .array(z.unknown())
    .max(most)
    .transform(items => items.map((each): z.output<Item> => item.parse(each)))
}

export const address = z
  .string()
  .max(45)
  .refine(text => parseAddress(text)?.text === text)
export const port = z.int().min(0).max(65_535)
export const path = z.string().max(4_096)
/** keepalived reads lines of 1,024 bytes. */
export const word = z.string().max(1_024)

const amount = z
  .number()
  .min(-(2 ** 32))
  .max(2 ** 32)
const family = z.literal([4, 6])
const method = z.enum(['DR', 'NAT', 'TUN'])
const place = z.int().min(0).max(1e9)
const mark = z.object({ file: path, line: place, column: place, length: z.literal(0) })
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
  hmacSecrets: list(word, 0).optional(),
  nopreempt: mark.optional(),
  unicastSource: sourced(address).optional(),
  unicastPeers: list(sourced(address), 1_000),
  multicastGroup: word.optional(),
  useVmac: z.boolean(),
  ownInterface: word.optional(),
  vips: list(vip, 20_000),
  ...tracking,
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

const server = z.object({ family, address, port: port.optional(), method, mark })
const publicQuestion = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('dns'), type: z.string().regex(/^[A-Z\d]{1,10}$/), name: word }),
  z.object({
    kind: z.literal('udp'),
    payload: word.regex(/^(?:[\da-f]{2})+$/),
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
  pageCount: amount.optional(),
  comparesPage: z.boolean().optional(),
  // A later agent may know other kinds.
  publicQuestion: publicQuestion.optional().catch(undefined),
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
  sorryServer: server.optional(),
  realServers: list(server.extend({ weight: amount, checkers: list(checker, 1_000) }), 20_000),
})

const syncDaemon = z.object({
  interface: word,
  instance: word.optional(),
  id: amount.optional(),
  group: word.optional(),
  port: port.optional(),
})

/** The parts of the model that write.ts sends. */
export const modelSchema = z.object({
  global: z.object({
    version: z.string().regex(/^[\w.]{1,30}$/),
    routerId: sourced(word).optional(),
    syncDaemon: sourced(syncDaemon).optional(),
    nftablesIpvsStart: amount.optional(),
    netNamespace: word.optional(),
    ipvsNamespace: word.optional(),
  }),
  instances: list(instance, 5_000),
  syncGroups: list(z.object({ name: word, mark, members: list(sourced(word), 5_000), ...tracking }), 5_000),
  virtualServers: list(virtualServer, 20_000),
})
