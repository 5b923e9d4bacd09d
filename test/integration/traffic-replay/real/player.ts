/** A program: it sends the requests on its stdin in real time, and prints a line for each unexpected answer. */
import { get } from 'node:http'
import { json } from 'node:stream/consumers'
import type { Request } from '../generate.ts'

export interface Playlist {
  readonly vip: string
  /** The time 0 of the requests, in milliseconds since 1970. */
  readonly epoch: number
  readonly requests: readonly Request[]
}

const { vip, epoch, requests } = (await json(process.stdin)) as Playlist

function send({ time, visitor, path, status, ms }: Request): void {
  const localAddress: string = `10.0.${1 + Math.floor(visitor / 250)}.${1 + (visitor % 250)}`
  const headers = { host: 'shop.example.com', 'user-agent': 'Mozilla/5.0', 'x-status': status, 'x-ms': ms }
  const report = (answer: unknown) => console.log(`${path} at ${time} ms: ${answer}, expected ${status}`)
  get({ host: vip, path, localAddress, headers, agent: false }, response => {
    if (response.statusCode !== status) report(response.statusCode)
    response.resume()
  }).on('error', report)
}

// The time of a request is that of its end.
for (const each of requests) setTimeout(send, Math.max(0, epoch + each.time - each.ms - Date.now()), each)
