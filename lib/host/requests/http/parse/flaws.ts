/** The violations of HTTP/1 that curl or browsers tolerate, each with the text that reports it. */
export const httpViolations = {
  'line-ends': 'lines do not end with CR LF',
  'before-status': 'blanks or empty lines come before the status line',
  'status-line': 'the status line is not like HTTP/1.1 200 OK',
  folded: 'a header continues on the next line',
  'no-colon': 'a header has no colon',
  'header-name': 'the name of a header is empty or contains an invalid character',
  'header-value': 'a header contains a control character',
  'length-twice': 'Content-Length is repeated',
  'length-invalid': 'Content-Length is not a valid number',
  'length-and-chunks': 'the answer has both Content-Length and Transfer-Encoding',
  'transfer-encoding': 'Transfer-Encoding is invalid',
  'content-encoding': 'Content-Encoding is not the name of a compression',
  'chunk-size': 'the size of a chunk has extra characters',
} as const

/** The id of a violation of HTTP/1 that clients tolerate. */
export type HttpViolation = keyof typeof httpViolations
