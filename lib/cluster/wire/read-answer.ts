import { inflateSync } from 'node:zlib'
import * as z from 'zod'
import { socketStates } from '../../checks/lvs-realserver/on-director/readiness.ts'
import { limits } from '../../core/limits.ts'
import { spell } from '../../core/phrase.ts'
import type { RuleId } from '../../core/rule.ts'
import { mostTrackers, plainProgram } from '../../parsers/keepalived/candidate.ts'
import { refusals } from '../../parsers/log/tracking.ts'
import { managerSchema } from './manager-schema.ts'

const text = z.string().max(2_000)
const name = z.string().max(300)
const id = z.string().regex(/^[\w-]{1,60}$/)
const state = z.enum(['OK', 'WARNING', 'CRITICAL', 'UNKNOWN'])
/** Until the year 2286. */
const time = z.number().min(0).max(1e13)
const addresses = z.array(name).max(20_000)

const actions = z
  .array(
    z.object({
      kind: z.enum(['fix', 'look']).catch('look'),
      text,
      command: text.optional(),
      isSelfEvident: z.literal(true).optional(),
      isAlternative: z.literal(true).optional(),
      isElsewhere: z.literal(true).optional(),
    }),
  )
  .max(10)

const placeholder = z.object({
  of: z.enum(['host', 'asker', 'peer', 'pair', 'address', 'forecast']),
  text,
  address: name.optional(),
})

const about = z.object({
  host: name.optional(),
  instances: addresses.optional(),
  vips: addresses.optional(),
  services: addresses.optional(),
  realServers: addresses.optional(),
  interfaces: addresses.optional(),
  trackers: addresses.optional(),
})

const phrase = z
  .object({ parts: z.array(z.union([text, placeholder])).max(200) })
  .refine(each => spell(each).length <= 2_000)
const values = z
  .record(id, z.union([text, z.number(), z.boolean()]))
  .refine(each => Object.keys(each).length <= 30)

const problem = z.object({
  rule: id as z.ZodType<RuleId>,
  variant: id.optional(),
  state,
  text,
  hint: text.optional(),
  mentions: z.array(name).max(200),
  // A value that only a later agent knows must not spoil its whole answer.
  phrase: phrase.optional().catch(undefined),
  about: about.optional().catch(undefined),
  clients: z.enum(['all fail', 'some fail', 'slow', 'nothing yet', 'unknown']).optional().catch('unknown'),
  values: values.optional().catch(undefined),
  actions: actions.optional().catch(undefined),
})

const gap = z.object({ subject: name, reason: text, actions: actions.catch([]) })

const metric = z.object({
  label: name,
  value: z.number().optional(),
  unit: z.enum(['', 's', 'ms', 'us', '%', 'B', 'c']),
})

const refusal = z.enum(refusals).optional()
const program = z.string().regex(plainProgram)
const priority = z.int().min(0).max(255)
const seconds = z.number().min(0).max(1e10)

const standing = z.object({
  priority,
  effectivePriority: priority.optional(),
  nopreempt: z.literal(true).optional(),
  preemptDelay: seconds.optional(),
  group: name.optional(),
  trackers: z
    .array(
      z.object({
        kind: z.enum(['script', 'process', 'file', 'bfd', 'interface']),
        name,
        weight: z.int(),
        isReversed: z.literal(true).optional(),
        ignoredFor: z.enum(['sync group', 'priority 255']).optional(),
        program: program.optional(),
        interval: seconds.optional(),
        fall: z.int().min(1).optional(),
        state: z.enum(['succeeds', 'begins to fail', 'hangs', 'fails', 'not run', 'unknown']),
        refusal,
      }),
    )
    .max(mostTrackers),
  notify: z
    .object({ keyword: id, program, starts: program.optional(), seconds: seconds.optional(), refusal })
    .optional(),
})

const cause = z.object({ kind: name, text: name, name: name.optional(), detail: name.optional(), seconds })
const past = z.object({
  upsets: z.array(cause.extend({ ended: seconds })).max(200),
  idle: z.object({ seconds, isExact: z.boolean(), last: cause.optional() }).optional(),
  master: z
    .object({ since: time, kind: z.enum(['failover', 'start', 'before the log']) })
    .optional()
    .catch(undefined),
})

const instance = z.object({
  name,
  role: z.enum(['MASTER', 'BACKUP', 'FAULT', 'stopped', 'unknown']),
  held: addresses,
  notHeld: addresses,
  isJustTaken: z.literal(true).optional(),
  standing: standing.optional().catch(undefined),
  sources: z.array(name).max(20).optional().catch(undefined),
  past: past.optional().catch(undefined),
})

const senders = z.array(name).max(100)
const advertFilter = z.object({
  senders,
  drops: z.array(z.object({ instance: name, senders, problem })).max(20),
})

const readiness = z.object({
  key: name,
  isHeld: z.boolean(),
  socket: z.enum(socketStates).catch('unknown'),
  connections: z.int().min(0).optional().catch(undefined),
})

const amount = z.number().min(0)
const row = z.object({
  key: name,
  scheduler: name,
  servers: z.array(z.tuple([name, amount, name, amount, amount])),
})
const counters = z.object({
  key: name,
  traffic: z.object({
    connections: amount,
    packetsIn: amount,
    packetsOut: amount,
    bytesIn: amount,
    bytesOut: amount,
  }),
  connections: z.array(amount.nullable()).optional(),
})
const fingerprints = z.string().max(20_000).optional()
const kernel = z.object({
  settings: z.record(id, z.number()).refine(each => Object.keys(each).length <= 50),
  services: z
    .array(
      z.object({
        key: name,
        open: z.array(amount),
        idle: fingerprints,
        busy: fingerprints,
        closed: fingerprints,
      }),
    )
    .optional(),
  sample: z
    .object({
      isWhole: z.boolean(),
      hasFingerprints: z.boolean(),
      idleShare: z.number().min(0).max(1),
      ended: amount,
      endedCopies: amount,
      remembered: z.array(z.tuple([name, amount, seconds])).max(20_000),
      flows: z.array(z.tuple([name, amount])).max(20_000),
    })
    .optional(),
})
const event = z.object({
  time,
  kind: z.enum(['MASTER', 'BACKUP', 'FAULT', 'removed', 'added', 'note']),
  subject: text,
})

export const answerSchema = z.object({
  problem: z.object({ text, hint: text.optional(), actions: actions.optional().catch(undefined) }).optional(),
  began: time,
  ended: time,
  reports: z
    .array(
      z
        .object({
          check: id,
          target: text,
          state,
          problems: z.array(problem).max(50),
          metrics: z.array(metric),
          filterGrant: name.optional().catch(undefined),
          shares: z.array(problem).max(3).optional().catch(undefined),
          unchecked: z.array(gap).max(100).optional(),
        })
        // The diagnosis only looks at problems.
        .refine(each => each.state === 'OK' || each.problems.some(one => one.state !== 'OK')),
    )
    .max(2_000),
  view: z
    .object({
      instances: z.array(instance).max(2_000).optional(),
      table: z.array(row).optional(),
      kernel: kernel.optional().catch(undefined),
      counters: z.array(counters).optional().catch(undefined),
      addresses: addresses.optional().catch(undefined),
      manager: managerSchema,
      routed: addresses.optional().catch(undefined),
      advertFilter: advertFilter.optional().catch(undefined),
      services: z.array(readiness).max(2_000).optional(),
      history: z
        .object({ events: z.array(event).max(1_000), begins: time.optional(), problem: text.optional() })
        .optional(),
    })
    .optional(),
})

export type Answer = z.output<typeof answerSchema>

/** Reads what writeAnswer() has written on another host. Returns undefined for anything else. */
export function readAnswer(output: string): Answer | undefined {
  try {
    // The shell of a user of ssh may print something first.
    const last = output.trimEnd().split('\n').at(-1) ?? ''
    const sent = JSON.parse(last.slice(Math.max(0, last.indexOf('{"'))))
    const unpack = (packed: string) =>
      inflateSync(Buffer.from(packed, 'base64'), { maxOutputLength: limits.unpackedAnswer })
    return answerSchema.safeParse(
      typeof sent.packed === 'string' ? JSON.parse(unpack(sent.packed).toString()) : sent,
    ).data
  } catch {
    return undefined
  }
}
