/** Decides which fields a `log_format` shows: it writes some ordinary requests in this format, and reads them back. */

import { type LogValues, readLast, splitRun } from './ambiguous-fields.ts'
import type { LineFormat } from './format.ts'
import {
  compileLayout,
  type LogFormat,
  type LogFormatPart,
  type LogLineLayout,
  variableName,
} from './layout.ts'
import { type Field, fields, mayBreakLine } from './variables.ts'

export interface FormatProblem {
  readonly cause: 'too long' | 'unescaped' | 'missing' | 'ambiguous'
  readonly variable?: string
}

export const maxFormat = { characters: 8_000, variables: 200, lines: 100 } as const
/** The fields whose loss is not worth a remark, because others show nearly the same. */
const minor: ReadonlySet<Field> = new Set(['bytes', 'proxyHost', 'headerTime'])
/** The variables that are empty in many requests. */
const optional: RegExp = /^(?:upstream_|http_(?!host|user_agent)|cookie_|ssl_|remote_user|gzip_ratio)/

/**
 * Returns how to parse the lines of a format, or why that is impossible. The time and the status are required.
 * A "run" is adjacent variables whose separators a client can imitate. Only a variable that nginx controls has a `shape`.
 */
export function compileFormat(written: LogFormat): LineFormat | FormatProblem {
  // The check reads a log with one character for each byte.
  const format: LogFormat = { ...written, text: Buffer.from(written.text).toString('latin1') }
  const height: number = format.text.split('\n').length
  const variables: number = format.text.split('$').length - 1
  if (
    format.text.length > maxFormat.characters ||
    variables > maxFormat.variables ||
    height > maxFormat.lines
  )
    return { cause: 'too long' }
  const layout: LogLineLayout = compileLayout(format)
  const breaking = format.escaping === 'none' && layout.parts.find(({ name }) => mayBreakLine(name))
  if (breaking) return { cause: 'unescaped', variable: breaking.name }
  const clear: readonly LogFormatPart[] = layout.runs.length > 0 ? selectClear(format, layout) : layout.parts
  const groups: Partial<Record<Field, number>> = {}
  const ambiguous: string[] = []
  for (const field of Object.keys(fields) as Field[]) {
    const parts: LogFormatPart[] = fields[field].flatMap(name =>
      layout.parts.filter(part => part.name === name),
    )
    const best: LogFormatPart | undefined = parts.find(part => clear.includes(part))
    if (best) groups[field] = best.group
    else if (field === 'time' || field === 'status')
      return { cause: parts[0] ? 'ambiguous' : 'missing', variable: parts[0]?.name ?? fields[field][0] }
    else if (parts[0] && !minor.has(field)) ambiguous.push(parts[0].name)
  }
  const needed = new Set<number>(Object.values(groups))
  const runs = layout.runs.filter(run => run.some(({ group }) => needed.has(group)))
  return { pattern: layout.pattern, runs, height, groups, ambiguous }
}

/**
 * Selects the fields that can be parsed unambiguously in each kind of request.
 * Otherwise the check could count the successes, but skip the failures.
 */
function selectClear(
  { text, escaping }: LogFormat,
  { pattern, parts, runs }: LogLineLayout,
): LogFormatPart[] {
  const empty: string = escaping === 'default' ? '-' : ''
  const redirected = joinServers(' : ')
  const requests: readonly ((part: LogFormatPart) => string)[] = [
    ({ example }) => example,
    ({ name, example }) => (optional.test(name) ? empty : example),
    ({ name, example, shape }) => (!shape && optional.test(name) ? empty : example),
    joinServers(', '),
    redirected,
  ]
  const unclear: LogFormatPart[] = requests.flatMap(format => {
    const written: string[] = parts.map(format)
    let next: number = 0
    const values: LogValues = pattern.exec(text.replace(variableName, () => written[next++] ?? '')) ?? []
    for (const run of runs) splitRun(run, values)
    const lost: LogFormatPart[] = parts.filter(
      (part, at) => !isReadBack(part, written[at] ?? '', values[part.group]),
    )
    // A request that passes two pools is rare. It must count, but it may lack its server.
    return format === redirected ? lost.filter(({ needsProof, shape }) => needsProof && !shape?.isList) : lost
  })
  return parts.filter(part => !unclear.includes(part))
}

/** Returns a function that writes an example with two servers, for the upstream variables that are lists. */
function joinServers(separator: string): (part: LogFormatPart) => string {
  return ({ example, shape }) => (shape?.isList ? `${example.slice(0, -1)}9${separator}${example}` : example)
}

function isReadBack({ shape, name }: LogFormatPart, written: string, read: string | undefined): boolean {
  if (shape?.isList) return readLast(read) === readLast(written)
  // The check only uses the beginning of these texts.
  return /(?:agent|uri)$/.test(name) ? read?.startsWith(written) === true : read === written
}
