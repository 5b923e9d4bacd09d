/** A recorded pair with HAProxy, with made-up traffic for two websites. */
import { readFileSync } from 'node:fs'
import type { Traffic, TrafficSource } from '../../../lib/balancers/traffic/traffic.ts'
import type { Report } from '../../../lib/cluster/wire/report.ts'
import type { DirectAnswer, Snapshot } from '../../../lib/cluster/wire/snapshot.ts'
import { makePool } from '../../balancers/trees.ts'

interface Course {
  readonly share?: number
  readonly ms?: number
  /** Two minutes have so many buckets, of which the newest ones are harmed. One stretch has one minute. */
  readonly steps?: number
  readonly harmed?: number
}

/** 20 requests a second. */
export function makeTraffic(
  { share = 0, ms = 4, steps = 12, harmed: affected = steps }: Course,
  source: TrafficSource = 'log',
): Traffic {
  const seconds: number = Math.min(60, 120 / steps)
  const buckets = Array.from({ length: steps }, (_, at) => {
    const failed: number = at < affected ? 20 * seconds * share : 0
    const failure = failed > 0 ? ({ kind: 'status', code: 500 } as const) : undefined
    return { age: at * seconds, seconds, requests: 20 * seconds, failed, failure, ms }
  })
  return { source, buckets }
}

const saved = JSON.parse(
  readFileSync(`${import.meta.dirname}/../../fixtures/proxy/look-both-up.json`, 'utf8'),
)
const services: string[] = ['TCP 192.0.2.10:80']

/** The servers of the pool shop are app1 and app2. The pool blog works. */
export function snapshotWithTraffic(ofApp2: Course, ofApp1: Course = {}, source?: TrafficSource): Snapshot {
  const makeServer = (name: string, last: number, course: Course) => ({
    name,
    address: `198.51.100.${last}:80`,
    traffic: [makeTraffic(course, source)],
  })
  const used = { hadServer: true, hadClient: true }
  const shop = [makeServer('app1', 1, ofApp1), makeServer('app2', 2, ofApp2)]
  const blog = [makeServer('blog1', 3, {}), makeServer('blog2', 4, {})]
  const pools = [makePool('shop', services, shop, used), makePool('blog', services, blog, used)]
  const websites = [
    { names: ['shop.example.com', 'www.example.com'], services, routes: [{ pool: 'shop' }] },
    { names: ['blog.example.com'], services, routes: [{ pool: 'blog' }] },
  ]
  const views = saved.snapshot.views.map((view: { programs: object[] }) => ({
    ...view,
    programs: [structuredClone({ ...view.programs[0], websites, pools })],
  }))
  // The certificate of this port will expire.
  const reports = saved.snapshot.reports.filter(({ port }: Report) => port !== 443)
  const direct = saved.snapshot.direct.filter(({ key }: DirectAnswer) => services.includes(key))
  return { ...saved.snapshot, views, reports, direct }
}
