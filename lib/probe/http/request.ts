import type { Target } from '../net/connection.ts'
import { failure, type Outcome, success } from '../outcome.ts'

/** One HTTP request on a connection of its own. */
export interface HttpRequest {
  readonly target: Target
  /** Default: 1.1. */
  readonly version?: '1.0' | '1.1' | '2'
  readonly method: string
  /** Path and query, percent-encoded, beginning with `/`. */
  readonly path: string
  readonly headers: readonly (readonly [name: string, value: string])[]
  readonly body?: string
  /** False: the connection is closed after the headers. */
  readonly readBody: boolean
  /** The limit for the body, as it comes and when it is decoded. */
  readonly maxBody: number
  /** A lower limit for a body that has to be in memory as a whole. */
  readonly maxKept?: number
  /** Limits for the headers: their number, and the bytes of their names and values. */
  readonly maxHead?: { readonly lines: number; readonly bytes: number }
  /** Only the beginning of the body is needed, and whether it contains these texts. */
  readonly sought?: readonly string[]
}

/** Servers expect a length with these methods, even without a body. */
const methodsWithBody = ['POST', 'PUT', 'PATCH', 'QUERY', 'PROPFIND', 'PROPPATCH']
/** RFC 9110, 5.6.2 and 5.5. */
const token = /^[!#$%&'*+.^_`|~\w-]+$/
const fieldValue = /^[\t\x20-\x7e\x80-\xff]*$/

/** The bytes of a request, one character for each. No part of it can add a line. */
export function formatRequest({ version, method, path, headers, body = '' }: HttpRequest): Outcome<string> {
  const refuse = (reason: string) => failure('denied', `the request cannot be sent: ${reason}`)
  if (!token.test(method)) return refuse('invalid method')
  if (!/^\/[\x21-\xff]*$/.test(path)) return refuse('invalid path')
  let [host, others] = ['', '']
  for (const [name, value] of headers) {
    if (!token.test(name)) return refuse('invalid name of a header')
    if (!fieldValue.test(value)) return refuse(`invalid ${name} header`)
    if (name.toLowerCase() !== 'host') others += `${name}: ${value}\r\n`
    else if (host === '') host = `host: ${value}\r\n`
    else return refuse('it has two Host headers')
  }
  const content = body && Buffer.from(body).toString('latin1')
  if (content !== '' || methodsWithBody.includes(method)) others += `content-length: ${content.length}\r\n`
  const line = `${method} ${path} HTTP/${version === '1.0' ? version : '1.1'}`
  return success(`${line}\r\n${host}connection: close\r\n${others}\r\n${content}`)
}
