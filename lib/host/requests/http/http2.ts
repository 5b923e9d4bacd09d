import type { Socket } from 'node:net'
import { Duplex } from 'node:stream'
import { setImmediate } from 'node:timers/promises'
import { codeOf } from '@lvs/plugin/text'
import { Client, type Dispatcher } from 'undici'
import type { HttpProtocolClient, HttpResponseCollector } from './answer.ts'
import { FrameWatcher } from './parse/frames.ts'
import type { Header } from './parse/head.ts'
import type { HttpRequest } from './request.ts'

/** The maximum number of headers in a response. Node.js accepts 128 including the status, and undici has no option for that. */
const maxHttp2Headers = 127

/**
 * Sends the request with the HTTP/2 client of undici.
 * It uses the connection of the check, which has the right address, PROXY header and TLS settings.
 * `update` is called after each change of `answer`.
 */
export function startHttp2Request(
  asked: HttpRequest,
  answer: HttpResponseCollector,
  socket: Socket,
  update: () => void,
): HttpProtocolClient {
  const frames = new FrameWatcher()
  const channel = openChannel(socket)
  const client = makeClient(channel, asked.target.tls === undefined ? 'http' : 'https')
  const settled = Promise.withResolvers<void>()
  const { method, path, body } = asked
  const headers = asked.headers.flatMap(([name, value]) => [name.toLowerCase(), value])
  const handler = makeHandler(answer, frames, () => {
    if (answer.isComplete || answer.problem !== undefined) settled.resolve()
    update()
  })
  client.dispatch({ method, path, headers, body }, handler)
  return {
    add: part => {
      frames.add(part)
      answer.isHttp2 = frames.isHttp2 === true
      const { lines, bytes } = answer.headLimits
      if (frames.isHttp2 === false) answer.refuse('the answer is not HTTP/2')
      // `overhead` is the size of all frames without body data. Each allowed header line adds 10 bytes to its limit.
      else if (frames.overhead > bytes + 10 * lines) answer.exceed('bytes')
      else channel.push(part)
    },
    // undici processes the bytes after the socket has delivered them, so wait for it.
    finish: () => (frames.hasEnded ? settled.promise : setImmediate()),
    // This ends the client too. Its own destroy() fails an assertion if a request is still running.
    close: () => channel.destroy(),
  }
}

/**
 * Creates the stream between the socket and undici, so that undici gets only the bytes that are within the limits.
 * Like a TLS socket, the stream names its protocol.
 */
function openChannel(socket: Socket): Duplex {
  socket.setNoDelay()
  const channel = new Duplex({
    read: () => undefined,
    write: (part: Buffer, _, done) => {
      socket.write(part)
      done()
    },
  })
  return Object.assign(channel, { alpnProtocol: 'h2' }).on('error', () => undefined)
}

function makeClient(channel: Duplex, scheme: string): Client {
  let isUsed = false
  // The Host header of the request replaces this name. The deadline of the check replaces the timeouts.
  return new Client(`${scheme}://localhost`, {
    headersTimeout: 0,
    bodyTimeout: 0,
    h2Options: { pingInterval: 0 },
    connect: (_, done) => {
      // A second connection would hide that the first one has failed.
      const isSecond = isUsed
      isUsed = true
      queueMicrotask(() => (isSecond ? done(new Error('GOAWAY'), null) : done(null, channel as Socket)))
    },
  })
}

function makeHandler(
  answer: HttpResponseCollector,
  frames: FrameWatcher,
  update: () => void,
): Dispatcher.DispatchHandler {
  const change = (act: () => void) => {
    if (!answer.isComplete && answer.problem === undefined) act()
    update()
  }
  return {
    onRequestStart: () => undefined,
    onResponseStart: (_, status, headers) => change(() => takeHead(answer, status, headers)),
    onResponseData: (_, piece) => change(() => answer.addBody(piece)),
    onResponseEnd: () =>
      change(() => {
        if (frames.hasEnded) answer.isComplete = true
        else answer.refuse(`the server cancelled the request ${answer.progress}`, undefined, 'closed')
      }),
    onResponseError: (_, error) => change(() => explainError(answer, frames, error)),
  }
}

function takeHead(
  answer: HttpResponseCollector,
  status: number,
  byName: NodeJS.Dict<string | string[]>,
): void {
  if (status < 200) return
  const headers = Object.entries(byName).flatMap(([name, values = []]) =>
    [values].flat().map((value): Header => [name, value]),
  )
  const { lines, bytes } = answer.headLimits
  const size = headers.reduce((sum, [name, value]) => sum + name.length + value.length, 0)
  if (headers.length > lines) answer.exceed('lines')
  else if (size > bytes) answer.exceed('bytes')
  else answer.takeHead({ status, statusLine: `HTTP/2 ${status}`, headers })
}

function explainError(answer: HttpResponseCollector, frames: FrameWatcher, error: Error): void {
  const code = codeOf(error)
  const reason = /NGHTTP2_(\w+)|GOAWAY/.exec(error.message)
  // Node.js itself resets the stream with this code if it gets too many headers.
  if (reason?.[1] === 'ENHANCE_YOUR_CALM' && !frames.hasReset) answer.exceed('lines', maxHttp2Headers)
  else if (code === 'UND_ERR_RES_CONTENT_LENGTH_MISMATCH')
    answer.refuse('the size of the body differs from Content-Length')
  else if (code === 'ERR_HTTP2_ERROR') answer.refuse(`the answer is not valid HTTP/2 (${error.message})`)
  else
    answer.refuse(
      `the HTTP/2 stream ended ${answer.progress} (${reason?.[1] ?? reason?.[0] ?? error.message})`,
      undefined,
      'closed',
    )
}
