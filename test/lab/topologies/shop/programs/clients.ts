/**
 * All clients of a cluster. They send the streams of /run/usual.json, and after SIGHUP follow /run/clients.json.
 * Each finished request of a customer adds a line to /run/clients.log: its milliseconds, and the reason if it has failed.
 * After SIGUSR2, they send a few requests of each usual stream at once, and write a `Burst` to /run/burst.
 */
import { openSync, readFileSync, writeFileSync, writeSync } from 'node:fs'
import { request as requestPlain } from 'node:http'
import { request as requestSecure } from 'node:https'
import { connect } from 'node:net'
import { createSecureContext } from 'node:tls'

/** The first and the last number of addresses in 203.0.113.0/24. */
export type Addresses = readonly [first: number, last: number]

/** Similar requests. Each opens a new connection to the VIP. */
export interface Stream {
  /** `*` becomes a random number. With `tcp://NAME:PORT`, the client sends `text`, and expects a number of Redis. */
  readonly url: string
  readonly perSecond: number
  readonly text?: string
  readonly uploadBytes?: number
  readonly headers?: Readonly<Record<string, string>>
  /** The status of a good answer. Default: 200, after at most five redirects. */
  readonly expects?: number
  readonly from?: Addresses
  /** The client closes the connection after this time. */
  readonly patienceMs?: number
  /** The client waits before it reads the body, as on a slow line. */
  readonly pauseMs?: number
  /** No customer waits for the answer, so it counts neither as failed nor as slow. */
  readonly isUncounted?: true
}

export interface Traffic {
  readonly extra?: readonly Stream[]
  /** These change the usual streams. */
  readonly factor?: number
  readonly from?: Addresses
}

export interface Burst {
  readonly failed: number
  /** The number of ways that have led to an answer: each has a scheme, a server and its port. */
  readonly ways: number
}

/** The reason of a failure, or undefined. */
type Failure = string | undefined

const vip: string = '192.0.2.10'
const usualPatienceMs: number = 4000
const browser: string = 'Mozilla/5.0 (X11; Linux x86_64; rv:128.0) Gecko/20100101 Firefox/128.0'
const secureContext = createSecureContext({ ca: readFileSync('/srv/certificates/ca.crt') })
const usual: readonly Stream[] = JSON.parse(readFileSync('/run/usual.json', 'utf8'))
const log: number = openSync('/run/clients.log', 'a')

const ways = new Set<string>()
let current: readonly Stream[] = []

const pickNumber = (first: number, last: number): number =>
  first + Math.floor(Math.random() * (last - first + 1))

const explain = (error: NodeJS.ErrnoException): string =>
  error.name === 'AbortError' ? 'timeout' : (error.code ?? error.message)

function askHttp(
  stream: Stream,
  url: URL,
  localAddress: string,
  signal: AbortSignal,
  hops = 0,
): Promise<Failure> {
  const { uploadBytes, expects = 200, pauseMs = 0, isUncounted } = stream
  const isSecure: boolean = url.protocol === 'https:'
  const options = {
    host: vip,
    path: url.pathname + url.search,
    method: uploadBytes === undefined ? 'GET' : 'POST',
    headers: { host: url.host, 'user-agent': browser, ...stream.headers },
    agent: false,
    localAddress,
    signal,
    secureContext,
    rejectUnauthorized: !isUncounted,
  }
  return new Promise(resolve => {
    const request = (isSecure ? requestSecure : requestPlain)(options, response => {
      const { statusCode, headers } = response
      if ('x-served-by' in headers) ways.add(`${url.protocol}${headers['x-served-by']}`)
      response.on('error', () => resolve(signal.aborted ? 'timeout' : 'incomplete answer'))
      response.on('end', () => {
        if (statusCode === expects) resolve(undefined)
        else if (headers.location === undefined || hops === 5) resolve(`status ${statusCode}`)
        else resolve(askHttp(stream, new URL(headers.location, url), localAddress, signal, hops + 1))
      })
      setTimeout(() => response.resume(), pauseMs)
    })
    request.on('error', error => resolve(explain(error)))
    request.end(uploadBytes === undefined ? undefined : Buffer.alloc(uploadBytes))
  })
}

function askTcp(
  { text = '' }: Stream,
  url: URL,
  localAddress: string,
  signal: AbortSignal,
): Promise<Failure> {
  return new Promise(resolve => {
    const socket = connect({ host: vip, port: Number(url.port), localAddress, signal })
    socket.on('error', error => resolve(explain(error)))
    socket.on('close', () => resolve('closed'))
    socket.once('data', data => {
      resolve(String(data).startsWith(':') ? undefined : String(data).split(/\s/)[0])
      socket.end()
    })
    socket.write(text)
  })
}

async function send(stream: Stream): Promise<Failure> {
  const { from = [11, 60], patienceMs: maxWaitMs = usualPatienceMs } = stream
  const url = new URL(stream.url.replace('*', `${pickNumber(1, 500)}`))
  const began: number = Date.now()
  const ask = url.protocol === 'tcp:' ? askTcp : askHttp
  const address: string = `203.0.113.${pickNumber(...from)}`
  const failure: Failure = await ask(stream, url, address, AbortSignal.timeout(maxWaitMs))
  if (!stream.isUncounted) writeSync(log, `${Date.now() - began} ${failure ?? ''}\n`)
  return failure
}

async function sendBurst(): Promise<void> {
  ways.clear()
  const requests = usual.flatMap(each => Array.from({ length: 3 }, () => send({ ...each, patienceMs: 2500 })))
  const burst: Burst = { failed: (await Promise.all(requests)).filter(Boolean).length, ways: ways.size }
  writeFileSync('/run/burst', JSON.stringify(burst))
}

/** The pauses vary, because with a fixed rhythm a stream could always meet the same server. */
function repeat(stream: Stream): void {
  const sendNext = (): void => {
    if (!current.includes(stream)) return
    void send(stream)
    repeat(stream)
  }
  setTimeout(sendNext, ((0.5 + Math.random()) * 1000) / stream.perSecond)
}

function follow({ extra = [], factor = 1, from }: Traffic): void {
  const changed: Stream[] = usual.map(each => ({ from, ...each, perSecond: each.perSecond * factor }))
  current = [...changed, ...extra]
  for (const stream of current) repeat(stream)
}

process.on('SIGHUP', () => follow(JSON.parse(readFileSync('/run/clients.json', 'utf8'))))
process.on('SIGUSR2', sendBurst)
follow({})
writeFileSync('/run/clients.pid', `${process.pid}`)
