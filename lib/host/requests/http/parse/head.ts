/** Parses the status line and the headers of HTTP/1. Texts have one character for each byte. */
import type { HttpViolation } from './flaws.ts'

export type Header = [name: string, value: string]

export interface Head {
  readonly status: number
  /** `HTTP/1.1 200 OK` */
  readonly statusLine: string
  /** The headers in the order they came, with names in lower case. */
  readonly headers: Header[]
}

/** The number of bytes of a body, or how it ends. */
export type Framing = number | 'chunks' | 'close'

/** RFC 9110, 5.6.2 and 5.5. */
export const token = /^[!#$%&'*+.^_`|~\w-]+$/
export const fieldValue = /^[\t\x20-\x7e\x80-\xff]*$/

const maxReasonLength = 1_000

/** Removes blanks and the byte order mark of an editor, even an incomplete one. */
export function skipPreamble(text: string): string {
  return text.replace(/^(?:\xef\xbb?\xbf?)?[ \t\r]*/, '')
}

/** Parses a status line, and adds its violations to `flaws`; undefined if the line is not a status line. */
export function readStatusLine(line: string, flaws: Set<HttpViolation>): Head | undefined {
  const parts = /^HTTP\/(0\.9|1\.\d|[23](?:\.0)?)[ \t]+([1-9]\d\d)(?!\d)[ \t]*/i.exec(line)
  if (parts === null) return undefined
  if (!/^HTTP\/1\.[01] \d{3}(?: |$)/.test(line)) flaws.add('status-line')
  const [{ length }, version, status] = parts
  const reason = Buffer.from(line.slice(length, length + maxReasonLength), 'latin1')
  return { status: Number(status), statusLine: `HTTP/${version} ${status} ${reason}`.trimEnd(), headers: [] }
}

/** Adds a line to the headers, or to the value of the last one. Like a browser, it skips a line without a colon. */
export function addHeaderLine(line: string, headers: Header[], flaws: Set<HttpViolation>): void {
  const isFolded = isBlank(line[0])
  const last = headers.at(-1)
  const colon = line.indexOf(':')
  if (isFolded) flaws.add('folded')
  if (!fieldValue.test(line)) flaws.add('header-value')
  if (isFolded && last !== undefined) last[1] = trimBlanks(`${last[1]} ${trimBlanks(line)}`)
  else if (colon < 0) flaws.add('no-colon')
  else {
    const name = line.slice(0, colon)
    if (!token.test(name)) flaws.add('header-name')
    // A blank before the colon stays in the name, so that `Content-Length :` has no effect. curl does the same.
    headers.push([name.toLowerCase(), trimBlanks(line.slice(colon + 1))])
  }
}

/** Finds the end of the body as curl does: chunks have priority, and the last length counts. undefined if that one is invalid. */
export function findFraming({ status, headers }: Head, flaws: Set<HttpViolation>): Framing | undefined {
  if (status === 204 || status === 304) return 0
  const listValues = (name: string) => headers.filter(header => header[0] === name).map(header => header[1])
  const lengths = listValues('content-length')
  const encodings = listValues('transfer-encoding').flatMap(each =>
    each.toLowerCase().split(',').map(trimBlanks),
  )
  const chunkedAt = encodings.indexOf('chunked')
  if (encodings.length > 0 && chunkedAt !== encodings.length - 1) flaws.add('transfer-encoding')
  if (encodings.length > 0 && lengths.length > 0) flaws.add('length-and-chunks')
  if (chunkedAt >= 0) return 'chunks'
  const length = lengths.at(-1)
  if (length === undefined) return 'close'
  if (!/^\+?\d/.test(length)) return undefined
  const bytes = Number.parseInt(length, 10)
  if (lengths.length > 1 || /^\d+ *,/.test(length)) flaws.add('length-twice')
  else if (/\D/.test(length) || !Number.isSafeInteger(bytes)) flaws.add('length-invalid')
  return Number.isSafeInteger(bytes) ? bytes : 'close'
}

function isBlank(character: string | undefined): boolean {
  return character === ' ' || character === '\t'
}

/** Removes leading and trailing spaces and tabs. trim() would also remove the byte 0xa0, which is part of UTF-8 characters. */
function trimBlanks(text: string): string {
  let [start, end] = [0, text.length]
  while (isBlank(text[start])) start++
  while (end > start && isBlank(text[end - 1])) end--
  return text.slice(start, end)
}
