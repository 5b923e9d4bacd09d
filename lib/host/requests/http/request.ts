import type { Target } from '../target.ts'
import { fieldValue, token } from './parse/head.ts'
import type { HeadLimits } from './parse/response.ts'

/** One HTTP request on a connection of its own. */
export interface HttpRequest {
  readonly target: Target
  /** Default: 1.1. If the server does not speak HTTP/2, the request uses 1.1. */
  readonly version?: '1.0' | '1.1' | '2'
  readonly method: string
  /** Path and query, percent-encoded, beginning with `/`. For a proxy, the whole URL. */
  readonly path: string
  readonly headers: readonly (readonly [name: string, value: string])[]
  readonly body?: string
  /** False: the connection is closed after the headers. */
  readonly readBody: boolean
  /** The size limit for the body. */
  readonly maxBody: number
  /** A lower limit for a body that has to be in memory as a whole. */
  readonly maxKept?: number
  readonly maxHead?: HeadLimits
  /** Texts to search for in the body. If they are all ASCII, only the beginning of the body is kept. */
  readonly sought?: readonly string[]
}

/** Servers expect a length with these methods, even without a body. */
const methodsWithBody = ['POST', 'PUT', 'PATCH', 'QUERY', 'PROPFIND', 'PROPPATCH']
/** Headers that HTTP/2 forbids (RFC 9113, 8.2.2). The check refuses the other such headers for every version. */
const notForHttp2 = /^(?:proxy-connection:|http2-settings:|te:(?!trailers$)|host:$)/i

/** Returns why a request cannot be sent, or undefined if it is valid. No part of it may inject a line. */
export function findRequestProblem({ version, method, path, headers }: HttpRequest): string | undefined {
  if (!token.test(method)) return 'invalid method'
  if (!/^(?:https?:)?\/[\x21-\xff]*$/i.test(path)) return 'invalid path'
  for (const [name, value] of headers) {
    if (!token.test(name)) return 'invalid name of a header'
    if (!fieldValue.test(value)) return `invalid ${name} header`
    if (version === '2' && notForHttp2.test(`${name}:${value}`))
      return `HTTP/2 does not allow this ${name} header`
  }
  return headers.filter(([name]) => name.toLowerCase() === 'host').length > 1
    ? 'it has two Host headers'
    : undefined
}

/** Formats an HTTP/1 request as a string with one character for each byte. */
export function formatRequest({ version, method, path, headers, body = '' }: HttpRequest): string {
  let [host, others] = ['', '']
  for (const [name, value] of headers) {
    if (name.toLowerCase() === 'host') host = `host: ${value}\r\n`
    else others += `${name}: ${value}\r\n`
  }
  const content = body && Buffer.from(body).toString('latin1')
  if (content !== '' || methodsWithBody.includes(method)) others += `content-length: ${content.length}\r\n`
  const line = `${method} ${path} HTTP/${version === '1.0' ? version : '1.1'}`
  return `${line}\r\n${host}connection: close\r\n${others}\r\n${content}`
}
