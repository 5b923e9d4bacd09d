/** The server that writes the bytes of each response itself, and records each request. It is also the origin of the proxies. */
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { createServer, type Server, type Socket } from 'node:net'
import { createServer as createTlsServer, TLSSocket } from 'node:tls'
import { addressesOf, anyCipher, type Listener, listenersOf, originPort, replayPort, vip6 } from './sites.ts'

/** A request as it has arrived. Texts have one character for each byte. */
export interface Arrival {
  /** The number in the last `hopN` of the target. The first request has none, and is hop 0. */
  readonly hop: number
  /** The address, the method and so on, and each header as `header NAME`. */
  readonly fields: Readonly<Record<string, string>>
}

/** A response. Texts have one character for each byte. */
export interface RawResponse {
  readonly head: string
  readonly body: string
  /** The server writes it in pieces of this size. */
  readonly pieceBytes?: number
}

export class RawServer implements Disposable {
  /** The response for each hop. */
  responses: readonly RawResponse[] = []
  /** What `replayPort` answers. */
  replay: RawResponse = { head: '', body: '' }
  #arrivals: Arrival[] = []
  readonly #servers: Server[] = []

  async start(): Promise<void> {
    const answer = (socket: Socket) => this.#answer(socket)
    for (const listener of listenersOf('raw'))
      for (const address of [vip6, ...Object.values(addressesOf('raw'))])
        await this.#listen(makeServer(listener, answer), listener.port, address)
    await this.#listen(createServer(answer), originPort, '127.0.0.1')
    await this.#listen(createServer(answer), replayPort, '127.0.0.1')
  }

  /** Returns the requests since the last call. */
  takeArrivals(): Arrival[] {
    return this.#arrivals.splice(0)
  }

  [Symbol.dispose](): void {
    for (const server of this.#servers) server.close()
  }

  async #listen(server: Server, port: number, address: string): Promise<void> {
    this.#servers.push(server)
    await once(server.listen(port, address), 'listening')
  }

  #answer(socket: Socket): void {
    let text = ''
    const read = (part: Buffer) => {
      text += part.toString('latin1')
      if (text.startsWith('\x16')) return void socket.end('HTTP/1.1 400 Bad Request\r\n\r\n')
      const arrival = readRequest(text, socket)
      if (arrival === undefined) return
      socket.off('data', read)
      const isReplay = socket.localPort === replayPort
      if (!isReplay) this.#arrivals.push(arrival)
      void send(socket, isReplay ? this.replay : this.responses[arrival.hop], arrival.fields.method)
    }
    socket.on('error', () => undefined).on('data', read)
  }
}

function makeServer({ chain, version, demands }: Listener, answer: (socket: Socket) => void): Server {
  if (chain === undefined) return createServer(answer)
  const settings = {
    cert: readFileSync(`${chain}.pem`),
    key: readFileSync(`${chain}.key`),
    ciphers: anyCipher,
    minVersion: version,
    maxVersion: version,
    ...(demands && { requestCert: true, ca: readFileSync('root.pem') }),
  }
  return createTlsServer(settings, answer)
}

/** Returns undefined until the request is complete. */
function readRequest(text: string, socket: Socket): Arrival | undefined {
  const end = text.indexOf('\r\n\r\n')
  const body = text.slice(end + 4)
  if (end < 0 || body.length < Number(/^content-length: (\d+)/im.exec(text)?.[1] ?? 0)) return undefined
  const [line = '', ...lines] = text.slice(0, end).split('\r\n')
  const [, method = '', target = '', ownVersion = ''] = /^(\S+) (.*) (\S+)$/.exec(line) ?? []
  const headers: Record<string, string> = {}
  for (const each of lines) {
    const [, name = '', value = ''] = /^([^:]*): *(.*)$/s.exec(each) ?? []
    const key = `header ${name.toLowerCase()}`
    headers[key] = key in headers ? `${headers[key]}, ${value}` : value
  }
  const { 'header x-arrival': ofProxy, ...sent } = headers
  const [address = '', port = '', sni = '', tls = '', client = '', version = ownVersion] =
    ofProxy?.split(',') ?? describeSocket(socket)
  return {
    hop: Number(/.*hop(\d)/.exec(target)?.[1] ?? 0),
    fields: { address, port, sni, tls, client, version, method, target, body, ...sent },
  }
}

function describeSocket(socket: Socket): string[] {
  const place = [`${socket.localAddress}`, `${socket.localPort}`]
  if (!(socket instanceof TLSSocket)) return place
  return [
    ...place,
    socket.servername || '',
    `${socket.getProtocol()}`,
    socket.getPeerX509Certificate()?.subject ?? '',
  ]
}

async function send(socket: Socket, response: RawResponse | undefined, method?: string): Promise<void> {
  const { head = '', body = '', pieceBytes } = response ?? {}
  const bytes = Buffer.from(method === 'HEAD' ? head : head + body, 'latin1')
  socket.setNoDelay()
  let at = 0
  // The pauses let the first pieces arrive one by one. More would only cost time.
  for (; pieceBytes && at < Math.min(bytes.length, 8 * pieceBytes); at += pieceBytes) {
    socket.write(bytes.subarray(at, at + pieceBytes))
    await new Promise(resolve => setTimeout(resolve, 1))
  }
  socket.end(bytes.subarray(at))
}
