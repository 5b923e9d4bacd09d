import type { HttpViolation } from '../../lib/host/requests/http/parse/flaws.ts'

const status = 'HTTP/1.1 200 OK\r\n'
const rest = 'Content-Length: 2\r\n\r\nok'
const chunked = 'Transfer-Encoding: chunked\r\n'
const chunks = '\r\n2\r\nok\r\n0\r\n\r\n'

/** Answers with the status 200 and the body `ok`, and the rule that each breaks. */
export const sloppyAnswers: readonly (readonly [HttpViolation, string])[] = [
  ['line-ends', 'HTTP/1.1 200 OK\nContent-Length: 2\n\nok'],
  ['line-ends', `HTTP/1.1 100 Continue\n\n${status}${rest}`],
  ['line-ends', 'HTTP/1.1 200 OK\r\r\n\r\r\nok'],
  ['line-ends', `${status}${chunked}\r\n2\nok\n0\n\n`],
  ['before-status', `\r\n${status}${rest}`],
  ['before-status', `\xef\xbb\xbf${status}${rest}`],
  ['status-line', `HTTP/1.1  200OK\r\n${rest}`],
  ['status-line', `http/1.1 200.1 OK\r\n${rest}`],
  ['folded', `${status}A: b\r\n c\r\n${rest}`],
  ['no-colon', `${status}hello\r\n${rest}`],
  ['header-name', `${status}Content-Length : 20\r\n\r\nok`],
  ['header-name', `${status}: b\r\n${rest}`],
  ['header-value', `${status}A: \x01\r\x7f\r\n${rest}`],
  ['length-twice', `${status}Content-Length: 2\r\n${rest}`],
  ['length-twice', `${status}Content-Length: 2, 2\r\n\r\nokay`],
  ['length-invalid', `${status}Content-Length: +2 bytes\r\n\r\nokay`],
  ['length-and-chunks', `${status}Content-Length: 50\r\n${chunked}${chunks}`],
  ['transfer-encoding', `${status}${chunked}${chunked}${chunks}`],
  ['chunk-size', `${status}${chunked}\r\n2 \r\nok\r\n0\r\n\r\n`],
]

/** The same status and body, by the rules. */
export const properAnswers: readonly string[] = [
  `${status}${rest}`,
  `HTTP/1.0 200\r\nA:\t\xc3\xa0 \r\n\r\nok`,
  `HTTP/1.1 103 Early Hints\r\nLink: </a>\r\n\r\n${status}${rest}`,
  `${status}${chunked}\r\n1;a=b\r\no\r\n01\r\nk\r\n0\r\nSum: 1\r\n\r\n`,
]
