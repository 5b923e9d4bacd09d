/**
 * The schema of a report: the result of one check, as an agent sends it and as a snapshot contains it.
 * `lenient` drops an invalid value instead of refusing the report. `KeysOf` demands each key of that type.
 */

import type { TypeOf } from '@lvs/host/data'
import type { ProblemSubjects } from '@lvs/host/findings'
import { formatPhrase, type Phrase, type Placeholder } from '@lvs/plugin/text'
import * as z from 'zod'
import type { KnownValues } from '#rules/findings.ts'
import { certificateEnd, chainSchema, limitsSchema } from './certificate.ts'
import {
  actions,
  arrayOf,
  gap,
  id,
  type KeysOf,
  lenient,
  measured,
  name,
  names,
  optionalName,
  optionalTime,
  port,
  rule,
  state,
  states,
  text,
} from './fields.ts'
import { observedSchema } from './observed.ts'

/** A part of a sentence that the monitoring host may replace, such as "this host" by a name. `text` is its default. */
const placeholder = z.object({
  of: z.enum(['host', 'asker', 'peer', 'pair', 'address', 'forecast']),
  text,
  address: optionalName,
} satisfies KeysOf<Placeholder>)

const phrase: z.ZodType<Phrase> = z
  .object({ parts: arrayOf(z.union([text, placeholder]), 200) })
  .refine(each => formatPhrase(each).length <= 2_000)

const about = z.object({
  host: name,
  instances: names,
  vips: names,
  services: names,
  realServers: names,
  backEnds: names,
  websites: names,
  pools: names,
  interfaces: names,
  trackers: names,
} satisfies KeysOf<ProblemSubjects>)

/** What a check has measured or found, by names that its rule declares. */
const values = z
  .record(id, z.union([text, measured, z.boolean()]).optional())
  .refine(each => Object.keys(each).length <= 30) as z.ZodType<KnownValues>

export const problemSchema = z.object({
  rule,
  variant: id.optional(),
  state,
  /** The sentence as the check prints it. */
  text,
  /** The same with its placeholders, if it has any. */
  phrase: lenient(phrase),
  about: lenient(about.partial()),
  /** What the problem means for clients. `nothing yet`: it is only a risk. */
  clients: z.enum(['all fail', 'some fail', 'slow', 'nothing yet', 'unknown']).optional().catch('unknown'),
  values: lenient(values),
  actions: lenient(actions),
})

/** A finding that is not OK. */
export type SentProblem = TypeOf<typeof problemSchema>

/** The facts of a problem. The diagnosis uses nothing else but its rule and its state. */
export type ProblemData = Required<Pick<SentProblem, 'about' | 'clients' | 'values' | 'actions'>>

/** A report as an agent sends it. `reportSchema` adds what only the monitoring host knows. */
export const sentReport = z
  .object({
    check: id,
    /** Distinguishes this call from others of the same check: `192.0.2.10 80`. */
    target: text,
    state,
    /** The findings that are not OK. */
    problems: arrayOf(problemSchema, 50),
    /** What the check has observed. */
    observed: lenient(observedSchema),
    /** The states that --state of this call gives to rules. */
    states: lenient(states),
    metrics: z.array(
      z.object({
        label: name,
        value: measured.optional(),
        unit: z.enum(['', 's', 'ms', 'us', '%', 'B', 'c']),
      }),
    ),
    /**
     * Set if the check could not read the firewall, but was told to accept that: the command that grants the permission, or
     * empty if none helps.
     */
    filterGrant: lenient(name),
    /** Its advice about the shares of connections, and about real servers close to their uthreshold. */
    shares: lenient(arrayOf(problemSchema, 3)),
    /** Its advice about tracked scripts that stop keepalived. */
    stoppers: lenient(arrayOf(problemSchema, 3)),
    /** What it could not check. */
    unchecked: arrayOf(gap, 100).optional(),
    /** When the first certificate of a service expires, or one of its issuers. */
    certificateEnd: lenient(certificateEnd),
  })
  // The diagnosis only reads the problems, so a report that is not OK must have one.
  .refine(each => each.state === 'OK' || each.problems.some(one => one.state !== 'OK'))

export const reportSchema = sentReport.safeExtend({
  /** The host that it is about: a director, a real server, or the address of a VIP. */
  host: name,
  /** The other director of a comparison. */
  peer: optionalName,
  /** The port of a service behind a VIP. */
  port: port.optional(),
  /** Absent for TCP. */
  protocol: z.literal('UDP').optional(),
  /** When the monitoring host got it. */
  time: optionalTime,
  /** Only for a request with thresholds for its certificates. A chain is absent if the request has not seen it. */
  certificates: z
    .object({
      limits: limitsSchema,
      vip: chainSchema.optional(),
      realServers: z.array(z.object({ address: name, chain: chainSchema.optional() })),
      /** The result if only an expired certificate counted. Absent while none is about to expire. */
      withoutWarning: z
        .object({ state, problems: arrayOf(problemSchema, 50), observed: observedSchema.optional() })
        .optional(),
    })
    .optional(),
})

/** The result of one check, with what the monitoring host adds to it. */
export type Report = TypeOf<typeof reportSchema>
