/** The part of a description that predictions need: all that decides the elections of each instance, and whether it accepts packets. */
import { brotliCompressSync, brotliDecompressSync, constants } from 'node:zlib'
import * as z from 'zod'
import type { Mark } from '../../../core/mark.ts'
import { listTrackers, plainProgram, switches } from '../../../parsers/keepalived/candidate.ts'
import type { Model, VrrpInstance } from '../../../parsers/keepalived/model.ts'
import { list, path, word } from './model-schema.ts'

const limits = { bytes: 8_000_000, objects: 200_000, instances: 5_000, watches: 5_000 }

const seconds = z.number().min(0).max(5_000)
const runs = z
  .number()
  .min(1)
  .max(2 ** 31)
const flag = z.literal(true).optional()
const program = z.string().regex(plainProgram)
const place = z.int().min(0).max(1e9)
const mark = z.object({ file: path, line: place, column: place, length: z.literal(0) })

const watch = z.object({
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
  rise: runs.optional(),

  downDelay: seconds.optional(),
  upDelay: seconds.optional(),
  isOfGroup: flag,
  mark,
})

const candidate = z.object({
  preemptDelay: seconds.optional(),
  group: word.optional(),
  notify: z.object({ keyword: word, program, starts: word.optional() }).optional(),
  conduct: z.object({
    watches: list(watch, limits.watches),
    downAdverts: z.number().min(1).max(100),
    // A later release may know more of them.
    switches: list(word, 50).transform(names => switches.filter(each => names.includes(each))),
    delayMark: mark.optional(),
    unmodelled: list(word, 50),
  }),
})

const instance = z.object({
  strict: z.boolean(),
  candidate: candidate.optional(),
  // Agents before 0.10.0 do not send this.
  drops: z.object({ value: z.enum(['no_accept', 'strict mode']), mark: mark.optional() }).optional(),
})

const schema = z.object({
  delays: z.object({ startup: seconds.optional(), afterBoot: seconds.optional() }).optional(),
  instances: list(instance, limits.instances),
})

/** Only these keys leave the director. So a key that a candidate gains later cannot reveal a secret. */
const sent: ReadonlySet<string> = new Set(
  `delays startup afterBoot instances strict candidate preemptDelay group notify keyword program starts conduct watches
  downAdverts switches delayMark unmodelled kind name weight isReversed ignoredFor path interval fall rise
  downDelay upDelay isOfGroup mark drops value`.split(/\s+/),
)

const isMark = (key: string): boolean => key === 'mark' || key === 'delayMark'

/** A mark is `[file, line, column]`. Its line counts from the last mark of the same kind of tracker, so that instances look alike. */
export function packCandidates({ global, instances }: Model): string {
  const files = new Map<string, number>()
  const lines = new Map<unknown, number>()
  const content = {
    delays: global.delays,
    instances: instances.map(({ strict, candidate, drops }) => ({
      strict: strict === true,
      candidate,
      drops,
    })),
  }
  const json = JSON.stringify(content, function (this: { kind?: string }, key, value) {
    if (key === '' || Array.isArray(this)) return value
    if (value === undefined || !sent.has(key)) return undefined
    if (!isMark(key)) return value
    const { file, line, column } = value as Mark
    const step = line - (lines.get(this.kind) ?? 0)
    lines.set(this.kind, line)
    return [files.getOrInsert(file, files.size), step, column]
  })
  const params = { [constants.BROTLI_PARAM_QUALITY]: 5 }
  return brotliCompressSync(`${JSON.stringify([...files.keys()])}\n${json}`, { params }).toString('base64')
}

/** Completes the model of a description with what packCandidates() has written on another host. Throws at anything else. */
export function addCandidates(model: Model, packed: string): Model {
  const { delays, instances } = schema.parse(unpack(packed))
  if (instances.length !== model.instances.length) throw new RangeError('the candidates are of another model')
  const complete = (instance: VrrpInstance, at: number): VrrpInstance => {
    const { strict = false, candidate, drops } = instances[at] ?? {}
    if (candidate === undefined) return { ...instance, strict, drops }
    const known = { priority: instance.priority.value, nopreempt: instance.nopreempt && (true as const) }
    const trackers = listTrackers(candidate.conduct.watches)
    return { ...instance, strict, drops, candidate: { ...known, ...candidate, trackers } }
  }
  return {
    ...model,
    global: { ...model.global, ...(delays && { delays }) },
    instances: model.instances.map(complete),
  }
}

function unpack(packed: string): unknown {
  const text = brotliDecompressSync(Buffer.from(packed, 'base64'), {
    maxOutputLength: limits.bytes,
  }).toString()
  // Each object costs far more memory than its two characters.
  if (!text.matchAll(/[[{]/g).drop(limits.objects).next().done) throw new RangeError('too many trackers')
  const end = text.indexOf('\n')
  const files = list(path, 20_000).parse(JSON.parse(text.slice(0, end)))
  const lines = new Map<unknown, number>()
  return JSON.parse(text.slice(end), function (this: { kind?: string }, key, value) {
    if (!isMark(key)) return value
    const line = (lines.get(this.kind) ?? 0) + value[1]
    lines.set(this.kind, line)
    return { file: files[value[0]], line, column: value[2], length: 0 }
  })
}
