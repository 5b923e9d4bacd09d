/** Decides which requests have failed, and how. The error log adds what the access log does not show. */
import { isForAcme } from '#proxy/proxy.ts'
import type { RequestFailure } from '#traffic/traffic.ts'
import type { AccessLine } from './format.ts'
import type { RequestPath } from './request-paths.ts'

/** Why a request has ended with an error. */
export type RequestErrorCause =
  | RequestFailure['kind']
  | 'deliberate' // the configuration asks for this answer
  | 'limited' // nginx has rejected a client that has sent too many requests
  | 'exhausted' // nginx has run out of something, so any other client would have failed too

export interface ErrorLine {
  readonly time: number
  readonly text: string
}

/**
 * The lines of the error log that explain a status. A client chooses the words after the first comma, so they do not count.
 * The numbers are ENOMEM, ENFILE, EMFILE, ENOSPC, EROFS and EDQUOT.
 */
const causes: readonly (readonly [status: number, ending: RequestErrorCause, words: RegExp])[] = [
  [503, 'limited', /^[^,]*limiting (?:requests|connections)/],
  [502, 'suspended', /^[^,]*no live upstreams/],
  [502, 'no connection', /^[^,]*(?:while connecting to upstream|could not be resolved)/],
  [502, 'broken off', /^[^,]*(?:while \w+ \w+ (?:header from|to) upstream|handshaking to upstream)/],
  [
    500,
    'exhausted',
    /^.{20}\[(?:crit|alert)\][^,]*(?:failed \((?:12|23|24|28|30|122): |connections are not enough)/,
  ],
  [502, 'proxy', /^[^,]*no resolver defined/],
  [500, 'proxy', /^[^,]*redirection cycle/],
  [500, 'proxy', /^.{20}\[(?:crit|alert)\](?![^,]*SSL)[^,]*, client: /],
]

/** The milliseconds by which a busy host may read the access log later than the error log. */
const readingMs: number = 5_000

export function isServerError({ status }: AccessLine): boolean {
  // Only invalid requests get 501 and 505.
  return status >= 500 && status <= 599 && status !== 501 && status !== 505
}

/**
 * Returns a function that finds the reason of a 5xx. `errors` are the lines of the error log, oldest first.
 * An error explains the requests with its status in the same or the next second.
 * `paths` has the locations (`place`) that the request may have reached, with their `return` statuses and rate limits.
 */
export function prepareEndings(
  errors: readonly ErrorLine[],
): (line: AccessLine, paths: readonly RequestPath[]) => RequestErrorCause {
  const logged = new Map<string, RequestErrorCause>()
  for (const { time, text } of errors) {
    const [status, ending] = causes.find(([, , words]) => words.test(text)) ?? []
    if (ending !== undefined) logged.set(`${status} ${Math.floor(time / 1000)}`, ending)
  }
  // The end of a flooded error log reaches back less far than that of the access log.
  const earliest: number = errors.length > 500 ? (errors[0]?.time ?? 0) : 0
  const latest: number = errors.at(-1)?.time ?? 0
  return ({ time, status, upstream, path = '' }, paths) => {
    const isAfterReading: boolean = time > latest && time < latest + readingMs
    const second: number = Math.floor((isAfterReading ? latest : Math.max(time, earliest)) / 1000)
    const cause: RequestErrorCause | undefined =
      logged.get(`${status} ${second}`) ?? logged.get(`${status} ${second - 1}`)
    // `upstream` is empty if nginx has tried no server, and undefined if the log does not show that.
    const isAnsweredByNginx: boolean = upstream === ''
    // The server for ACME only runs while a certificate is renewed.
    if (isForAcme(path)) return 'deliberate'
    if (!upstream) {
      if (
        paths.some(
          ({ place }) => place.returns === status || (isAnsweredByNginx && place.mayReturn.includes(status)),
        )
      )
        return 'deliberate'
      const limited = status === 503 ? paths.find(({ place }) => place.limit)?.place : undefined
      if (limited !== undefined && (isAnsweredByNginx || cause === 'limited' || limited.limitsQuietly))
        return limited.limit === 'all' ? 'proxy' : 'limited'
    }
    if (cause !== undefined && cause !== 'limited') return cause
    if (isAnsweredByNginx) return 'proxy'
    return status === 504 ? 'timeout' : 'status'
  }
}

/**
 * Returns a function that finds whether a response has broken off after a good status.
 * A timeout does not count, because a stream of events may end with one.
 */
export function prepareBreaks(
  errors: readonly ErrorLine[],
): (line: AccessLine) => RequestErrorCause | undefined {
  const pattern: RegExp =
    /^.{20}\[(error|crit|alert)\](?![^,]*timed out)[^,]* while reading upstream, client: ([^, ]+), server: [^,]*, request: "\S+ ([^ ?]+)/
  const broken = new Map<string, RequestErrorCause>()
  for (const { time, text } of errors) {
    const [, level, client, path] = pattern.exec(text) ?? []
    if (level !== undefined)
      broken.set(`${Math.floor(time / 1000)} ${client} ${path}`, level === 'error' ? 'broken off' : 'proxy')
  }
  return ({ time, status, client, path }) => {
    if (broken.size === 0 || status >= 300) return undefined
    const second: number = Math.floor(time / 1000)
    return broken.get(`${second} ${client} ${path}`) ?? broken.get(`${second - 1} ${client} ${path}`)
  }
}
