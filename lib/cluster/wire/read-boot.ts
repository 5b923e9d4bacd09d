import { inflateSync } from 'node:zlib'
import * as z from 'zod'
import { fix } from '../../core/action.ts'
import { clean } from '../../core/text.ts'
import { reasons } from '../../probe/host/boot/source.ts'
import { failure, type Outcome, success } from '../../probe/outcome.ts'
import { type BootAnswer, bootFormat, kinds, mostFacts } from './boot.ts'

const text = z.string().max(5_000).transform(clean)
/** These become parts of commands and of files. */
const word = z.string().regex(/^[\w:][\w .:/@+-]{0,99}$/)
const actions = z.array(z.object({ kind: z.enum(['fix', 'look']), text, command: text.optional() })).max(10)

const header = z.object({
  boot: z.int(),
  problem: z.object({ text, actions: actions.optional() }).optional(),
  packed: z.string().max(70_000).optional(),
})

const obstacle = z.object({
  reason: z.enum(reasons),
  name: z.string().regex(/^[^-]/).pipe(text),
  detail: word.optional(),
  line: z.int().min(1).optional(),
  interpreter: text.optional(),
})

const fact = z.object({
  kind: z.enum(kinds),
  name: word,
  value: z
    .string()
    .regex(/^[\d -]{1,30}$/)
    .optional(),
  device: word.optional(),
  type: word.optional(),
  effect: z.enum(['restored', 'lost', 'not found']),
  place: text.optional(),
  // A reason that only a later agent knows must not spoil the fact.
  obstacle: obstacle.optional().catch(undefined),
  hiddenBy: z.int().min(0).optional(),
})

const content = z.object({
  facts: z.array(z.unknown()).max(mostFacts),
  gaps: z.array(z.object({ subject: text, reason: text, actions })).max(100),
  hasSystemd: z.boolean(),
  strict: z.enum(['yes', 'insecure']).optional().catch('yes'),
  entries: z.array(z.tuple([word, text])).max(mostFacts),
})

/** `unknown` counts the facts that this version does not understand. */
export type HeardBoot = BootAnswer & { readonly unknown: number }

/** Reads what answerBoot() has written on another host. Returns undefined for anything else. */
export function readBootAnswer(output: string): Outcome<HeardBoot> | undefined {
  // The shell of a user of ssh may print something first.
  const line: string = output.trimEnd().split('\n').at(-1) ?? ''
  try {
    const sent: unknown = JSON.parse(line.slice(Math.max(0, line.indexOf('{"'))))
    const { boot, problem, packed } = header.parse(sent)
    if (boot !== bootFormat)
      return failure('missing', `its answer has the unknown format ${boot}`, [
        fix('Upgrade nagios-plugins-lvs on the monitoring host'),
      ])
    if (problem !== undefined) return failure('missing', problem.text, problem.actions)
    const unpack = (bytes: string): unknown =>
      JSON.parse(inflateSync(Buffer.from(bytes, 'base64'), { maxOutputLength: 2_000_000 }).toString())
    const { facts: all, ...rest } = content.parse(packed === undefined ? sent : unpack(packed))
    const facts = all.flatMap(each => fact.safeParse(each).data ?? [])
    return success({ ...rest, facts, unknown: all.length - facts.length })
  } catch {
    return undefined
  }
}
