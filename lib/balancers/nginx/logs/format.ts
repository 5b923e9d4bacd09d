/**
 * Parses the lines of an access log by their `log_format`.
 * A status, a time or a server only counts if no text of a client can take its place.
 */

import { type LogValues, prepareRun, readLast } from './ambiguous-fields.ts'
import type { AdjacentVariables } from './layout.ts'
import type { Field } from './variables.ts'

/** One parsed line of an access log. A field is undefined if the format lacks it. */
export interface AccessLine {
  /** Milliseconds since the epoch. Most formats only have whole seconds. */
  readonly time: number
  readonly status: number
  readonly client: string | undefined
  /** The path without its query. Empty if the request was invalid. */
  readonly path: string | undefined
  readonly agent: string | undefined
  readonly host: string | undefined
  readonly serverName: string | undefined
  readonly port: string | undefined
  /** The last server that nginx has tried, or the pool if that had none left. Empty if nginx has answered itself. */
  readonly upstream: string | undefined
  readonly proxyHost: string | undefined
  /** The milliseconds until the response began, as far as the format shows that. */
  readonly ms: number | undefined
}

export interface LineFormat {
  readonly pattern: RegExp
  /** The group of each field in the pattern. */
  readonly groups: Readonly<Partial<Record<Field, number>>>
  readonly runs: readonly AdjacentVariables[]
  /** The number of lines that one request takes. */
  readonly height: number
  /** The variables of the fields that the format has, but does not separate from their neighbours. */
  readonly ambiguous: readonly string[]
}

const maxLineLength: number = 32_768
/** The maximum size of a response whose total time counts. The time of a longer one mostly shows the bandwidth of its client. */
const maxTimedBytes: number = 1_000_000

/**
 * Parses the complete lines that have this format, the newest first.
 * Skips a line in which a client has imitated the status or the time.
 */
export function* readLines(
  text: string,
  { pattern, groups, runs, height }: LineFormat,
): Generator<AccessLine> {
  let clock = { text: '', time: Number.NaN }
  const splitters = runs.map(prepareRun)
  let found: LogValues | null = null
  let linesSinceMatch: number = height
  const read = (group: number | undefined): string | undefined => (group ? found?.[group] : undefined)
  for (let end = text.lastIndexOf('\n'), next = end; end > 0; end = next, linesSinceMatch++) {
    next = text.lastIndexOf('\n', end - 1)
    let start: number = next
    for (let more = height - 1; more > 0; more--) start = start > 0 ? text.lastIndexOf('\n', start - 1) : -1
    found = end - start > maxLineLength ? [] : pattern.exec(text.slice(start + 1, end))
    if (found === null) continue
    // The last lines of one request and the first lines of the next one may look like a request too.
    const overlaps: boolean = linesSinceMatch < height
    linesSinceMatch = 0
    if (overlaps) continue
    for (const split of splitters) split(found)
    if (read(groups.status) === undefined) continue
    const written: string = read(groups.time) ?? ''
    if (written !== clock.text) clock = { text: written, time: readTime(written) }
    if (!(clock.time > 0)) continue
    const upstreams: string | undefined = read(groups.upstream)
    const upstream: string | undefined = readLast(upstreams)
    // The time of the whole request contains that of a server that has failed before.
    const isTimed: boolean = !upstreams?.includes(' ') && !(Number(read(groups.bytes)) > maxTimedBytes)
    const seconds: string | undefined =
      readLast(read(groups.headerTime)) ||
      readLast(read(groups.responseTime)) ||
      (isTimed ? read(groups.requestTime) : undefined)
    const ms: number = Math.round(Number(seconds || undefined) * 1000)
    yield {
      time: clock.time,
      status: Number(read(groups.status)),
      client: read(groups.client),
      path: cutPath(read(groups.request)),
      agent: read(groups.agent),
      host: read(groups.host),
      serverName: read(groups.serverName),
      port: read(groups.port),
      upstream,
      proxyHost: read(groups.proxyHost),
      ms: ms >= 0 && ms < 1e9 ? ms : undefined,
    }
  }
}

/** Parses a logged time: `1798744808.123`, `2026-12-31T19:20:08+00:00`, `31/Dec/2026:19:20:08 +0000`. */
function readTime(text: string): number {
  if (text[2] === '/') return Date.parse(`${text.slice(0, 11).replaceAll('/', ' ')} ${text.slice(12)}`)
  return text.includes('T') ? Date.parse(text) : Number(text) * 1000
}

const pathOfRequest: RegExp = /^(?:[A-Z_-]+ +)?(?:https?:\/\/[^/ ]*)?(\/[^ ?]{0,200})/

function cutPath(request: string | undefined): string | undefined {
  return request === undefined ? undefined : (pathOfRequest.exec(request)?.[1] ?? '')
}
