/** Parses the site file, the YAML file in which the user describes a cluster. Each error names its line and its likely cause. */
import { dirname } from 'node:path'
import { orderBy } from '@lvs/host/data'
import { formatAction, hideTokens } from '@lvs/plugin/text'
import { type Document, LineCounter } from 'yaml'
import * as z from 'zod'
import { migrateSite } from './migrate.ts'
import { type Site, siteSchema } from './site.ts'
import { coerceSiteValue, type SiteReader } from './site-adapt.ts'
import {
  explainUnknown,
  explainValue,
  findSkippable,
  type Path,
  removeSetting,
  type SiteSchemaNode,
} from './site-shape.ts'
import { separateTraffic } from './site-traffic.ts'
import { findMistyped, findPasted, type PlacedMistake, replaceOddSpaces, typedText } from './site-typing.ts'
import { adviseSyntax, parse, refuseExcess, toValue } from './site-yaml.ts'
import { UserError } from './user-error.ts'

/** The maximum number of notes to report. A file may have thousands of doubtful values. */
const maxNotes = 5

/**
 * Reads a site file. Invalid settings that no check result depends on are skipped, and listed in `notes` with doubtful values.
 * For any other mistake, it throws a `UserError` that begins with the place in the file.
 */
export function parseSite(text: string, file: string, reader: SiteReader): Site {
  const yaml: string = replaceOddSpaces(text)
  refuseExcess(yaml, file)
  const lines = new LineCounter()
  const document = parse(yaml, lines)
  const mistyped: PlacedMistake[] = findMistyped(document)
  const lineOf = ({ at }: PlacedMistake): number => lines.linePos(at).line
  const locate = ({ at, problem, hint }: PlacedMistake): UserError => {
    const { line, col } = lines.linePos(at)
    // A password without quotes may be read as a key or an alias.
    const actions = hint?.map(action => ({ ...action, text: hideTokens(action.text) }))
    return new UserError(`${file}:${line}:${col}: ${hideTokens(problem)}`, actions)
  }
  // A mistyped text or a pasted character is the likely cause of any other mistake in its line.
  const pasted: PlacedMistake[] = findPasted(yaml, lines.lineStarts)
  const causes: PlacedMistake[] = [...mistyped, ...pasted]
  const refuse = (mistake: PlacedMistake): UserError =>
    locate(causes.find(cause => lineOf(cause) === lineOf(mistake)) ?? mistake)
  const place = (path: Path, problem: string): PlacedMistake => ({
    at: placeOf(document, path),
    problem: `${nameOf(path)}: ${problem}`,
  })
  const [error] = document.errors
  if (error !== undefined) {
    const [at, end] = error.pos
    // YAML notices a missing colon or bracket in the next line.
    const cause = pasted.findLast(
      each => lineOf(each) >= lines.linePos(at).line - 1 && lineOf(each) <= lines.linePos(end).line,
    )
    const hint = adviseSyntax(error.code, yaml.split('\n')[lines.linePos(at).line - 1] ?? '')
    throw locate(cause ?? { at, problem: `invalid YAML: ${error.message}`, hint })
  }
  const written: unknown = toValue(document, refuse)
  const doubts: PlacedMistake[] = mistyped.slice(0, maxNotes)
  const doubt = (path: Path, problem: string): void => {
    if (doubts.length < maxNotes) doubts.push(place(path, problem))
  }
  const value: unknown = coerceSiteValue(written, readShape(), [], {
    folder: dirname(file),
    ...reader,
    doubt,
    refuse: (path, problem) => refuse(place(path, problem)),
  })
  const { site, skipped } = validate(migrateSite(value), issue =>
    refuse(explainIssue(issue, document, value)),
  )
  const notes: string[] = [
    ...skipped.map(error => `the checks ignore this setting: ${formatNote(error)}`),
    ...doubts.map(refuse).map(formatNote),
  ]
  return {
    ...moveTraffic(site),
    ...(notes.length > 0 && { notes, skipped: skipped[0] }),
  }
}

function formatNote({ message, hint = [] }: UserError): string {
  return [message, ...hint.map(formatAction)].join('. ')
}

/** Moves the `traffic` thresholds of websites and services to `trafficEntries`. An entry with nothing else is removed. */
function moveTraffic(site: Site): Site {
  const websites = separateTraffic(site.websites)
  const services = separateTraffic(site.services)
  const hasWebsites: boolean = Object.keys(websites.rest).length > 0
  const hasLimits: boolean = websites.limits.size + services.limits.size > 0
  return {
    ...site,
    services: services.rest,
    ...(site.websites && { websites: hasWebsites ? websites.rest : undefined }),
    ...(hasLimits && { trafficEntries: { websites: websites.limits, services: services.limits } }),
  }
}

let shape: SiteSchemaNode | undefined

function readShape(): SiteSchemaNode {
  shape ??= JSON.parse(JSON.stringify(z.toJSONSchema(siteSchema, { io: 'input' }))) as SiteSchemaNode
  return shape
}

/** Validates the value against the schema. Invalid settings that may be skipped are removed from the value. */
function validate(
  value: unknown,
  refuse: (issue: z.core.$ZodIssue) => UserError,
): { readonly site: Site; readonly skipped: readonly UserError[] } {
  const skipped: UserError[] = []
  for (;;) {
    const read = siteSchema.safeParse(value)
    if (read.success) return { site: read.data, skipped }
    // A misspelt setting may be the reason why another one is missing.
    const isUnknown = ({ code }: z.core.$ZodIssue): number => Number(code === 'unrecognized_keys')
    const issues = read.error.issues.toSorted(orderBy(each => -isUnknown(each)))
    const settings: Path[] = issues.flatMap(issue => {
      const skippable = findSkippable(issue, readShape())
      if (skippable === undefined) throw refuse(issue)
      return skippable
    })
    skipped.push(...issues.slice(0, maxNotes).map(refuse))
    if (settings.filter(path => removeSetting(value, path)).length === 0) throw skipped[0]
  }
}

function explainIssue(issue: z.core.$ZodIssue, document: Document, value: unknown): PlacedMistake {
  const { path } = issue
  if (issue.code === 'unrecognized_keys') {
    const [key = ''] = issue.keys
    const whole: Path = [...path, key]
    const { problem, hint } = explainUnknown(key, path, readShape())
    return { at: placeOf(document, whole), problem: `unknown setting ${nameOf(whole)}, ${problem}`, hint }
  }
  const found: unknown = path.length === 0 ? value : document.getIn(path)
  const problem: string = explainValue(issue, typedText(found) ?? found, readShape())
  return { at: placeOf(document, path), problem: `${path.length === 0 ? '' : `${nameOf(path)}: `}${problem}` }
}

/** Formats the path of a setting: `directors[0].config`. */
function nameOf(path: Path): string {
  return path
    .map(key => (typeof key === 'number' ? `[${key}]` : `.${String(key)}`))
    .join('')
    .replace(/^\./, '')
}

/** Returns the offset at which a value begins in the file, or that of the nearest enclosing value that the file has. */
function placeOf(document: Document, path: Path): number {
  for (let length = path.length; length > 0; length--) {
    const node: unknown = document.getIn(path.slice(0, length), true)
    if (typeof node === 'object' && node !== null && 'range' in node && Array.isArray(node.range))
      return node.range[0]
  }
  return 0
}
