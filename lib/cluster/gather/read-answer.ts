import { inflateSync } from 'node:zlib'
import * as z from 'zod'

const text = z.string().max(2_000)
const name = z.string().max(300)
const id = z.string().regex(/^[\w-]{1,60}$/)
const state = z.enum(['OK', 'WARNING', 'CRITICAL', 'UNKNOWN'])
/** Until the year 2286. */
const time = z.number().min(0).max(1e13)
const addresses = z.array(name).max(20_000)

const problem = z.object({
  rule: id,
  variant: id.optional(),
  state,
  text,
  hint: text.optional(),
  mentions: z.array(name).max(200),
})

const metric = z.object({
  label: name,
  value: z.number().optional(),
  unit: z.enum(['', 's', 'ms', 'us', '%', 'B', 'c']),
})

const instance = z.object({
  name,
  role: z.enum(['MASTER', 'BACKUP', 'FAULT', 'stopped', 'unknown']),
  held: addresses,
  notHeld: addresses,
})

const amount = z.number().min(0)
const row = z.object({
  key: name,
  scheduler: name,
  servers: z.array(z.tuple([name, amount, name, amount, amount])),
})
const event = z.object({
  time,
  kind: z.enum(['MASTER', 'BACKUP', 'FAULT', 'removed', 'added', 'note']),
  subject: text,
})

export const answerSchema = z.object({
  problem: z.object({ text, hint: text.optional() }).optional(),
  began: time,
  ended: time,
  reports: z
    .array(
      z.object({
        check: id,
        target: text,
        state,
        problems: z.array(problem).max(50),
        metrics: z.array(metric),
      }),
    )
    .max(2_000),
  view: z
    .object({
      instances: z.array(instance).max(2_000).optional(),
      table: z.array(row).optional(),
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
    const sent = JSON.parse(output.trimEnd().split('\n').at(-1) ?? '')
    const unpack = (packed: string) =>
      inflateSync(Buffer.from(packed, 'base64'), { maxOutputLength: 2_000_000 })
    return answerSchema.safeParse(
      typeof sent.packed === 'string' ? JSON.parse(unpack(sent.packed).toString()) : sent,
    ).data
  } catch {
    return undefined
  }
}
