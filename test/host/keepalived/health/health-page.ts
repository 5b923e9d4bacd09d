import type { Behaviour } from '../../../support/tcp-server.ts'

/** Answers a request, and closes the connection. */
export const answer =
  (text: string): Behaviour =>
  socket =>
    socket.once('data', () => socket.end(text))
export const page = (status: string, ...headers: string[]) =>
  answer(`HTTP/1.1 ${[status, ...headers].join('\r\n')}\r\n\r\nhello\n`)
/** The MD5 of "hello\n". */
export const digest = 'digest b1946ac92492d2347c6235b4d2611184'
