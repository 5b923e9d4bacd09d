/** The usual requests of each shape, and what the clients have got. */
import type { Clients } from '../../runner/recordings.ts'
import type { ShapeName } from './changes.ts'
import { plainShop, shop } from './hosts.ts'
import type { Stream } from './programs/clients.ts'

/** A failed request does not count as slow. */
const slowMs: number = 1000

const visitShop = (origin: string): Stream[] => [
  { url: `${origin}/products/*`, perSecond: 2 },
  { url: `${origin}/api/cart/*`, perSecond: 3 },
  { url: `${origin}/static/app.js`, perSecond: 2.5 },
  { url: `${origin}/upload`, perSecond: 2, uploadBytes: 24_000 },
]

const visitProxy: readonly Stream[] = [
  ...visitShop(shop),
  { url: `${plainShop}/`, perSecond: 1 },
  { url: `${shop}/account`, perSecond: 2 },
  { url: 'https://blog.example.com/posts/*', perSecond: 2.5 },
]

export const usualStreams: Readonly<Record<ShapeName, readonly Stream[]>> = {
  dr: [...visitShop(shop), { url: `${plainShop}/`, perSecond: 1 }],
  nat: [...visitShop(plainShop), { url: `${plainShop}/`, perSecond: 1 }],
  haproxy: [
    ...visitProxy,
    { url: 'tcp://redis:6379', perSecond: 2, text: 'INCR orders\r\n', from: [61, 64] },
  ],
  nginx: visitProxy,
}

export function parseSample(log: string): Clients {
  const reasons: Record<string, number> = {}
  let [requests, failed, slow] = [0, 0, 0]
  for (const [, milliseconds, reason] of log.matchAll(/^(\d+) (.*)\n/gm)) {
    requests++
    if (reason) {
      failed++
      reasons[reason] = (reasons[reason] ?? 0) + 1
    } else if (Number(milliseconds) > slowMs) slow++
  }
  return rateSample({ requests, failed, slow, reasons })
}

type Sample = Omit<Clients, 'result'>

export const failsOften = ({ failed, requests }: Sample): boolean => failed > 0.05 * requests

/** Many slow requests hurt as much as failures. */
export function rateSample(sample: Sample): Clients {
  const { requests, failed, slow = 0 } = sample
  if (requests === 0 || failsOften(sample) || slow > 0.1 * requests) return { result: 'fail', ...sample }
  return { result: failed === 0 ? 'are served' : 'sometimes fail', ...sample }
}
