/**
 * The schemas of values that several responses contain.
 * This file loads zod, so the usual run of an agent only imports types from here.
 */

import type { Action } from '@lvs/host/findings'
import type { KeepalivedManager } from '@lvs/host/keepalived'
import type { Gap } from '@lvs/plugin'
import * as z from 'zod'
import type { RuleId } from '#rules/findings.ts'

/**
 * The keys of a schema for a type of a lower layer that is sent as it is.
 * If the type gains a key, its schema does not compile until it has that too.
 */
export type KeysOf<Type> = Record<keyof Type & string, z.ZodType>

/** The schema of an array with at most `max` items. */
export function arrayOf<Item extends z.ZodType>(item: Item, max: number): z.ZodArray<Item> {
  return z.array(item).max(max)
}

export const text = z.string().max(2_000)
export const name = z.string().max(300)
export const names = arrayOf(name, 20_000)
/** An id. Ids are keys of objects, so `constructor` and the like are refused. */
export const id = z
  .string()
  .regex(/^[\w-]{1,60}$/)
  .refine(each => !(each in Object.prototype))
/** A rule id. A later version may have ids that this one lacks. */
export const rule = id as z.ZodType<RuleId>
export const state = z.enum(['OK', 'WARNING', 'CRITICAL', 'UNKNOWN'])
/** The states that --state gives to rules. */
export const states = arrayOf(z.object({ rule: id, state }), 1_000)
export const flag = z.literal(true).optional()
export const amount = z.number().min(0)
export const port = z.int().min(0).max(65_535)
export const seconds = amount.max(1e10)
/** Milliseconds since the epoch, until the year 2286. */
export const time = amount.max(1e13)
/** A number that a check has found. */
export const measured = z.number()

export const optionalText = text.optional()
export const optionalName = name.optional()
export const optionalNames = names.optional()
export const optionalAmount = amount.optional()
export const optionalSeconds = seconds.optional()
export const optionalTime = time.optional()
export const optionalBoolean = z.boolean().optional()

/** A text that is long enough to contain a path. */
export const longText = z.string().max(5_000)

export const actions = arrayOf(
  z.object({
    kind: z.enum(['fix', 'look']).catch('look'),
    text: longText,
    command: longText.optional(),
    isSelfEvident: flag,
    isAlternative: flag,
    isElsewhere: flag,
    isComparison: flag,
    isLasting: flag,
    isRollout: flag,
  } satisfies KeysOf<Action>),
  10,
)

export const gap = z.object({
  kind: lenient(name),
  subject: longText,
  reason: longText,
  actions: actions.catch([]),
} satisfies KeysOf<Gap>)

const word = z.string().regex(/^[^\x00-\x1f\x7f]{1,1000}$/)

/** How an agent reaches its keepalived. Without it, or with values of a later agent, hints are for keepalived.service. */
export const managerSchema = lenient(
  z
    .object({
      isContainer: z.literal(true),
      isCopied: z.literal(true),
      engine: z.enum(['docker', 'podman', 'cri']),
      id: word,
      pod: word,
      unit: word,
      pid: z.int().min(2),
      words: arrayOf(word, 10),
      config: word,
      folder: word,
      logNamespace: word,
      instance: word,
      unstarted: z.enum(['disabled', 'masked']),
    } satisfies KeysOf<KeepalivedManager>)
    .partial(),
)

/** Parses JSON that an earlier run has saved. Returns undefined for a damaged text. */
export function readStored<Value>(schema: z.ZodType<Value>, stored: string): Value | undefined {
  try {
    return schema.parse(JSON.parse(stored))
  } catch {
    return undefined
  }
}

export function readStoredList<Item>(schema: z.ZodType<Item[]>, stored: string): Item[] {
  return readStored(schema, stored) ?? []
}

/** Makes a key optional, and drops an invalid value instead of refusing the whole document. */
export function lenient<Schema extends z.ZodType>(schema: Schema): z.ZodCatch<z.ZodOptional<Schema>> {
  return schema.optional().catch(undefined)
}
