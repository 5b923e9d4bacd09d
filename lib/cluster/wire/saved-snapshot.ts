/** Writes and reads the file of `status --save`. People pass it on, so it is treated as hostile input. */

import { version } from '@lvs/checks/runtime'
import { list, namesOf } from '@lvs/host/data'
import { fix, type Hint } from '@lvs/host/findings'
import { type Failure, failure, type Outcome, success } from '@lvs/host/probes'
import { renderFacts } from '@lvs/plugin/runner'
import { clean, formatCount, formatSize, quote, shorten } from '@lvs/plugin/text'
import { sumBy } from 'es-toolkit/math'
import * as z from 'zod'
import { migrateSavedSnapshot } from '#migrate/snapshot.ts'
import { describeExcess } from './excess.ts'
import * as field from './fields.ts'
import { type DirectorConfiguration, type Snapshot, snapshotSchema } from './snapshot.ts'

/** The format number. A later version may add keys. Any other change needs a new number. */
const format = 2

/** The maximum size of the file in bytes. Two directors with the largest descriptions need about half of it. */
export const savedSnapshotLimit: number = 64_000_000
/** Limits on the content. Each object and each value costs far more memory than its characters. */
const max = { objects: 1_000_000, values: 4_000_000, clusters: 200, directors: 100 }
/**
 * Limits on the work that a file can cause, as products of two counts:
 * directors × parts (servers, VIPs, services), trackers × instances, and real servers × problems.
 */
const maxPairs = { parts: 1_000_000, trackers: 1_000_000, problems: 50_000_000 }

export interface SavedSnapshot {
  readonly snapshot: Snapshot
  /** The other clusters of a monitoring host. undefined if the run was about one cluster or host. */
  readonly others?: readonly Snapshot[]
  readonly remarks?: readonly string[]
  /** Seconds of the timeline. */
  readonly since?: number
}

/** One line of JSON, without control characters. */
export function writeSavedSnapshot({ snapshot, others, remarks, since }: SavedSnapshot): string {
  const keepNumber = (_: string, value: unknown) => (isNotFinite(value) ? { number: `${value}` } : value)
  return `${renderFacts({ format, version, snapshot, others, remarks, since }, keepNumber)}\n`
}

/** The encoding of the numbers that JSON lacks. */
const notFinite = z
  .object({ number: z.enum(['NaN', 'Infinity', '-Infinity']) })
  .transform(each => Number(each.number))

function isNotFinite(value: unknown): boolean {
  return typeof value === 'number' && !Number.isFinite(value)
}

/**
 * Schemas with higher limits, by the schema object that each replaces.
 * The results of this host's own checks were never validated, so they may be longer than an agent's.
 */
const wider = new Map<z.core.$ZodType, z.ZodType>([
  [field.name, z.string().max(1_100)],
  [field.text, z.string().max(100_000)],
  [field.longText, z.string().max(100_000)],
  [field.measured, z.union([z.number(), notFinite])],
])

/**
 * Derives the schema for a saved file. It refuses an invalid value where the original schema would replace it (`catch`).
 * A list may be ten times as long, and stops at its first error.
 */
function adapt(schema: z.core.$ZodType): z.ZodType {
  const own = schema as z.ZodType
  if (own instanceof z.ZodCatch) return adapt(own.def.innerType)
  if (own instanceof z.ZodOptional) return adapt(own.def.innerType).optional()
  if (own instanceof z.ZodArray) return list(adapt(own.element), 10 * findMaxItems(own))
  if (own instanceof z.ZodUnion) return own.clone({ ...own.def, options: own.options.map(adapt) })
  if (own instanceof z.ZodRecord) return own.clone({ ...own.def, valueType: adapt(own.valueType) })
  if (!(own instanceof z.ZodObject)) return wider.get(own) ?? own
  const shape = Object.fromEntries(Object.entries(own.shape).map(([key, each]) => [key, adapt(each)]))
  return own.clone({ ...own.def, shape })
}

/** Returns the length limit of an array schema, or 20,000 if it has none. The items are left out of the conversion. */
function findMaxItems(array: z.ZodArray): number {
  return z.toJSONSchema(array.clone({ ...array.def, element: z.unknown() })).maxItems ?? 20_000
}

/** The schema of a saved snapshot. It also refuses duplicate names, and too many directors. */
const savedSnapshotSchema = (adapt(snapshotSchema) as z.ZodType<Snapshot>).superRefine(
  ({ layout, views, sources = [], origins = [] }, context) => {
    const lists: readonly [path: string, names: readonly string[], longest?: number][] = [
      ['layout.directors', namesOf(layout.directors), max.directors],
      ['layout.realServers', namesOf(layout.realServers)],
      ['layout.vips', layout.vips],
      ['layout.services', layout.services.map(({ key }) => key)],
      ['views', views.map(({ host }) => host)],
      ['sources', namesOf(sources), max.directors],
      ['origins', origins.map(({ host }) => host), max.directors],
    ]
    for (const [path, names, maxCount = Infinity] of lists) {
      const seen = new Set<string>()
      const duplicate = names.find(name => seen.size === seen.add(name).size)
      if (names.length > maxCount)
        context.addIssue({ code: 'custom', path: [path], message: `the limit is ${maxCount}` })
      if (duplicate !== undefined)
        context.addIssue({ code: 'custom', path: [path], message: `it has ${quote(duplicate)} twice` })
    }
  },
)

const content = z.object({
  /** The snapshot of the cluster. */
  snapshot: savedSnapshotSchema,
  others: list(savedSnapshotSchema, max.clusters).optional(),
  remarks: list(adapt(field.text) as z.ZodString, 100).optional(),
  since: field.seconds.optional(),
})

const saveAgain: Hint = [fix('Save it again', 'lvs-checks status --save FILE')]
const saveOne: Hint = [fix('Save one cluster at a time, with --site')]

function refuse(text: string, hint: Hint = saveAgain): Failure {
  return failure('malformed', text, hint)
}

function refuseSize(limit: string): Failure {
  return refuse(`it is larger than the limit of ${limit}`, saveOne)
}

/**
 * Reads what writeSavedSnapshot() has written. The text of a failure follows the name of the file: `it is empty`.
 * It checks the size, converts an earlier format, validates the content, and last limits the work that the content can cause.
 */
export function readSavedSnapshot(file: string): Outcome<SavedSnapshot> {
  const parsed = parseJson(file.replace(/^\ufeff/, '').trimEnd())
  if (!parsed.ok) return parsed
  const sent: Readonly<Record<string, unknown>> = Object(migrateSavedSnapshot(parsed.value))
  if ('causes' in sent) return refuse('it is the output of status --output json, not a saved snapshot')
  if (typeof sent.format === 'number' && sent.format > format)
    return refuse(`a later version has saved it, in format ${sent.format}`, [
      fix('Upgrade nagios-plugins-lvs on this host'),
    ])
  if (!('snapshot' in sent)) return refuse('it is JSON, but not a saved snapshot')
  if (sent.format !== format) return refuse('it has an invalid value at format')
  const { data, error } = content.safeParse(sent)
  // The place of the first invalid value: one that the schema has refused, or one that it has silently changed.
  const path = error?.issues[0]?.path ?? findChange(data, sent)
  if (data !== undefined && path === undefined) return limitWork(data)
  const excess: string | undefined = describeExcess(error)
  if (excess !== undefined) return refuse(excess, saveOne)
  const place = (path ?? []).map(key => (typeof key === 'number' ? `[${key}]` : `.${String(key)}`)).join('')
  const reason =
    error?.issues[0]?.message
      .replace(/^Invalid (?:input|option|string)(?:: )?/, '')
      .replaceAll('"|"', '", "') ?? ''
  const text = `it has an invalid value at ${place.slice(1)}${reason && `: ${reason}`}`
  return refuse(shorten(clean(text), 300))
}

/** Refuses a file that exceeds `maxPairs`. */
function limitWork(saved: SavedSnapshot): Outcome<SavedSnapshot> {
  const snapshots = [saved.snapshot, ...(saved.others ?? [])]
  const parts = sumBy(
    snapshots,
    ({ layout: { directors, realServers, vips, services } }) =>
      directors.length *
      (realServers.length + vips.length + sumBy(services, ({ servers }) => 1 + servers.length)),
  )
  const countTracked = ({ model }: DirectorConfiguration): number =>
    new Set(
      model.instances.flatMap(({ candidate }) => candidate?.conduct?.watches ?? []).map(({ name }) => name),
    ).size
  const trackers = sumBy(
    snapshots,
    ({ sources = [] }) =>
      sumBy(sources, countTracked) * sumBy(sources, ({ model }) => model.instances.length),
  )
  const problems = sumBy(
    snapshots,
    ({ layout, reports }) => layout.realServers.length * sumBy(reports, report => report.problems.length),
  )
  if (parts > maxPairs.parts)
    return refuseSize(`${formatCount(maxPairs.parts)} pairs of a director and a part`)
  if (trackers > maxPairs.trackers)
    return refuseSize(`${formatCount(maxPairs.trackers)} pairs of a tracker and an instance`)
  if (problems > maxPairs.problems)
    return refuseSize(`${formatCount(maxPairs.problems)} pairs of a real server and a problem`)
  return success(saved)
}

function parseJson(text: string): Outcome<unknown> {
  if (text === '') return refuse('it is empty')
  const limit = findExceeded(text)
  if (limit !== undefined) return refuseSize(limit)
  try {
    return success(JSON.parse(text))
  } catch (error) {
    const { message } = error as SyntaxError
    if (!/^\s*\{/.test(text)) return refuse(`it is not JSON: it begins with ${quote(text, 30)}`)
    return refuse(`it is cut off or damaged: ${shorten(clean(message), 200)}`)
  }
}

/** Returns the size limit that the text exceeds. Commas and brackets estimate its values and objects before it is parsed. */
function findExceeded(text: string): string | undefined {
  if (Buffer.byteLength(text) > savedSnapshotLimit) return formatSize(savedSnapshotLimit)
  let [objects, values] = [0, 0]
  for (let at = 0; at < text.length; at++) {
    if (text[at] === ',') values++
    else if (text[at] === '{' || text[at] === '[') objects++
  }
  if (objects > max.objects) return `${formatCount(max.objects)} objects`
  return values > max.values ? `${formatCount(max.values)} values` : undefined
}

/**
 * Returns the path of the first value that the schema has replaced or dropped, or undefined if there is none.
 * adapt() cannot remove the `catch` inside the lists of a configuration.
 * An empty path means this value itself. A number that is not finite was sent as an object, so it differs on purpose.
 */
function findChange(read: unknown, sent: unknown): PropertyKey[] | undefined {
  if (typeof read !== 'object' || read === null) return read === sent || isNotFinite(read) ? undefined : []
  if (Array.isArray(read) && read.length !== Object(sent).length) return []
  for (const [key, value] of Array.isArray(read) ? read.entries() : Object.entries(read)) {
    const path = findChange(value, Object(sent)[key])
    if (path !== undefined) return [key, ...path]
  }
  return undefined
}
