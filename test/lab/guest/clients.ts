/**
 * The clients that judge a verdict. Each URL gets a small and a large request twice a second.
 * SIGHUP loads /run/clients.json again. SIGTERM finishes the requests of the open connections, and ends the program.
 */
import { createSocket } from 'node:dgram'
import { once } from 'node:events'
import { readFileSync, writeSync } from 'node:fs'
import { connect, isIPv6, type Socket } from 'node:net'
import { connect as connectTls, createSecureContext, type SecureContext } from 'node:tls'

export interface Orders {
  /** With http, https or udp. */
  readonly urls: readonly string[]
  /** The IPv4 addresses of the clients. Persistence and source hashing depend on them. */
  readonly sources: readonly string[]
  /** The number of connections that it opens to each URL with TCP, and then keeps. */
  readonly hold?: number
  /** The same with UDP. */
  readonly flows?: number
}

/** One line of the output. `began` is in seconds. */
export type Request = readonly [client: string, began: number, isServed: boolean]

const timeoutMs: number = 3_000
const lifetimeMs: number = 900_000

/** A large request fills a segment. A large datagram still fits into a tunnel. */
const sizes = { small: { tcp: 1, udp: 20 }, large: { tcp: 1_800, udp: 1_400 } } as const

/** Each new context would load all authorities. */
const secureContext: SecureContext = createSecureContext({ ca: [] })

let orders: Orders = { urls: [], sources: [] }
const held: (() => Promise<boolean>)[] = []
const flows: Flow[] = []

function address(url: string): { host: string; port: number; localAddress?: string } {
  const { hostname, port, protocol } = new URL(url)
  const host: string = hostname.replace(/[[\]]/g, '')
  const source: string | undefined = orders.sources[Math.floor(Math.random() * orders.sources.length)]
  const usualPort: number = protocol === 'https:' ? 443 : 80
  return { host, port: Number(port || usualPort), localAddress: isIPv6(host) ? undefined : source }
}

/** Begins a request. The returned function finishes it. */
function begin(url: string, bytes: number): () => Promise<boolean> {
  const options = { ...address(url), noDelay: true, rejectUnauthorized: false, secureContext }
  const socket: Socket = url.startsWith('https') ? connectTls(options) : connect(options)
  const { promise, resolve } = Promise.withResolvers<boolean>()
  socket.on('data', page => resolve(page.includes('Welcome')))
  for (const end of ['error', 'close']) socket.on(end, () => resolve(false))
  socket.write(`GET / HTTP/1.1\r\nCookie: ${'x'.repeat(bytes)}\r\n`)
  return () => {
    socket.write('\r\n')
    setTimeout(() => socket.destroy(), timeoutMs)
    return promise
  }
}

/** A client of UDP that keeps its port. */
class Flow {
  readonly #socket = createSocket('udp4').on('error', () => undefined)
  readonly #connected: Promise<unknown> = once(this.#socket, 'connect').catch(() => undefined)

  constructor(url: string) {
    const { host, port, localAddress } = address(url)
    this.#socket.bind(0, localAddress, () => this.#socket.connect(port, host))
  }

  async echo(bytes: number): Promise<boolean> {
    await this.#connected
    try {
      this.#socket.send('x'.repeat(bytes))
      const [answer] = await once(this.#socket, 'message', { signal: AbortSignal.timeout(timeoutMs) })
      return answer.length === bytes
    } catch {
      return false
    }
  }

  echoOnce(bytes: number): Promise<boolean> {
    return this.echo(bytes).finally(() => this.#socket.close())
  }
}

async function log(client: string, send: () => Promise<boolean>): Promise<void> {
  const request: Request = [client, Date.now() / 1000, await send()]
  writeSync(1, `${JSON.stringify(request)}\n`)
}

function sendRound(): void {
  // In a fixed order, round robin would give all large requests to the same server.
  const kinds = Math.random() < 0.5 ? Object.entries(sizes) : Object.entries(sizes).toReversed()
  for (const url of orders.urls)
    for (const [size, { tcp, udp }] of kinds)
      void log(`${size} ${url}`, url.startsWith('udp') ? () => new Flow(url).echoOnce(udp) : begin(url, tcp))
}

function load(): void {
  orders = JSON.parse(readFileSync('/run/clients.json', 'utf8'))
  for (const url of orders.urls.filter(each => each.startsWith('http')))
    held.push(...Array.from({ length: orders.hold ?? 0 }, () => begin(url, 1)))
  for (const url of orders.urls.filter(each => each.startsWith('udp')))
    flows.push(...Array.from({ length: orders.flows ?? 0 }, () => new Flow(url)))
  for (const flow of flows) void flow.echo(1)
}

process.on('SIGHUP', load)
process.on('SIGTERM', async () => {
  await Promise.all([
    ...held.map(finish => log('open connection', finish)),
    // The first datagram may only remove the entry of a dead server.
    ...flows.map(flow => log('open flow', async () => (await flow.echo(1)) || flow.echo(1))),
  ])
  process.exit()
})
load()
setInterval(sendRound, 500)
setTimeout(() => process.exit(1), lifetimeMs)
