/** The schema of what an agent reports about its next boot. It contains names and places, but no content of a file. */

import { type Obstacle, reasons } from '@lvs/host/boot'
import type { TypeOf } from '@lvs/host/data'
import { type Outcome, success } from '@lvs/host/probes'
import { clean } from '@lvs/plugin/text'
import * as z from 'zod'
import { migrateBootAnswer } from '#migrate/answer.ts'
import { explainExcess, readEnvelope } from './envelope.ts'
import { arrayOf, flag, gap, type KeysOf, lenient, longText } from './fields.ts'

/** The format number of the response. A later agent may add keys and kinds. Any other change needs a new number. */
export const bootFormat = 1

export const maxFacts = 2_000

const text = longText.transform(clean)
/** A name with safe characters only, because it becomes a part of commands and of files. */
const word = z.string().regex(/^[\w:][\w .:/@+-]{0,99}$/)

const requirement = z.object({
  kind: z.enum([
    'keepalived',
    'service',
    'setting',
    'module',
    'vip',
    'address',
    'interface',
    'gateway',
    'mark',
    'filter',
  ]),
  /** `keepalived`, `TCP 80`, `net.ipv4.ip_forward`, `ip_vs_ftp`, an address, an interface, the number of a mark, `TCP 80 to 192.0.2.10`. */
  name: word,
  /** The value of a sysctl, for the kind `setting`. */
  value: z
    .string()
    .regex(/^[\d -]{1,30}$/)
    .optional(),
  /** The interface of an address. */
  device: word.optional(),
  /** The type of an interface: `bond`, `vlan`. */
  type: word.optional(),
})
/** Something that the cluster needs from a host, and that a reboot removes. */
export type BootRequirement = TypeOf<typeof requirement>

/** Why a boot does not do what a file says, such as a disabled unit. `name` is the unit, file, interface or container. */
const obstacle = z.object({
  reason: z.enum(reasons),
  name: z.string().regex(/^[^-]/).pipe(text),
  detail: word.optional(),
  line: z.int().min(1).optional(),
  interpreter: text.optional(),
  isUnused: flag,
} satisfies KeysOf<Obstacle>)

const bootOutcomeSchema = z.object({
  /** What a reboot does to the requirement. `not found`: the host may restore it in a way that the agent has not seen. */
  effect: z.enum(['restored', 'lost', 'not found']),
  /** What restores it, or would without the obstacle. Usually a file with its line. */
  place: text.optional(),
  // A reason that only a later agent knows must not spoil the fact.
  obstacle: lenient(obstacle),
  /** The index in `gaps` of an unread source that may restore it. */
  hiddenBy: z.int().min(0).optional(),
})
/** Whether a reboot restores a requirement, and by what. */
export type BootOutcome = TypeOf<typeof bootOutcomeSchema>

const fact = requirement.extend(bootOutcomeSchema.shape)
export type BootFact = TypeOf<typeof fact>

const answer = z.object({
  facts: arrayOf(fact, maxFacts),
  gaps: arrayOf(gap, 100),
  hasSystemd: z.boolean(),
  /**
   * Set with reload_check_config: every mistake in keepalived.conf then prevents the start.
   * `insecure`: the file has scripts, but no enable_script_security.
   */
  strict: z.enum(['yes', 'insecure']).optional().catch('yes'),
})
export type BootAnswer = TypeOf<typeof answer>

/** A boot response as the monitoring host has parsed it. `unknown` counts the facts that this version does not understand. */
export type ParsedBootAnswer = BootAnswer & { readonly unknown: number }

const lenientAnswer = answer.extend({ facts: arrayOf(lenient(fact), maxFacts) })

/** Reads what answerBoot() has written on another host. Returns undefined for anything else. */
export function readBootAnswer(output: string): Outcome<ParsedBootAnswer> | undefined {
  const sent = readEnvelope(output, { key: 'boot', number: bootFormat, noun: 'answer' })
  if (!sent?.ok) return sent
  const { data, error } = lenientAnswer.safeParse(migrateBootAnswer(sent.value))
  if (data === undefined) return explainExcess(error)
  const facts = data.facts.filter(each => each !== undefined)
  return success({ ...data, facts, unknown: data.facts.length - facts.length })
}
