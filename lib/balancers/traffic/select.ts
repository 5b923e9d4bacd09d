/** Selects the traffic of one source, of one server, or a share of it. */

import type { TimeBucket, Traffic, TrafficSource } from './traffic.ts'

/** The traffic of a real server in one virtual server. */
export interface ServerTraffic {
  /** As formatService() writes it. */
  readonly service: string
  /** `192.0.2.21:80` */
  readonly server: string
  readonly traffic: readonly Traffic[]
}

/** Groups traffic by its key: a service, a line break, and one of its servers. */
export function listByServer(all: Iterable<readonly [key: string, Traffic]>): ServerTraffic[] {
  return [...Map.groupBy(all, ([key]) => key)].map(([key, own]) => {
    const [service = '', server = ''] = key.split('\n')
    return { service, server, traffic: own.map(([, traffic]) => traffic) }
  })
}

export function scaleTraffic(traffic: Traffic, factor: number): Traffic {
  const buckets: TimeBucket[] = traffic.buckets.map(bucket => ({
    ...bucket,
    requests: Math.round(bucket.requests * factor),
    failed: Math.round(bucket.failed * factor),
  }))
  return { ...traffic, buckets }
}

/** Returns the traffic from the source that shows most about the requests. */
export function chooseTraffic(all: readonly Traffic[] = []): Traffic | undefined {
  const order: readonly TrafficSource[] = ['log', 'counters', 'connections']
  return order.flatMap(source => all.find(traffic => traffic.source === source) ?? [])[0]
}
