/** What real clients have got from a program, a website, a pool or a server. Plain JSON, without anything that they have sent. */

export const trafficSources = [
  'counters', // they also contain our own requests
  'log',
  'connections', // of IPVS, which sees no status, and cannot tell scanners from clients
  'own requests', // of the monitoring host, past the director
  'lifetimes', // of the connections of IPVS, only if they differ between real servers
  'handshakes', // of IPVS, only if unanswered ones have taken the place of the usual clients
  'segments', // of TCP: a resent one has failed
] as const
export type TrafficSource = (typeof trafficSources)[number]

export const failureKinds = [
  'status', // the server has answered with an error
  'timeout',
  'no connection',
  'broken off',
  'suspended', // the proxy has stopped using all servers for a while, after their errors
  'queue', // the request has waited too long for a free server
  'proxy', // the proxy itself has done so
] as const

export interface RequestFailure {
  readonly kind: (typeof failureKinds)[number]
  /** The status that the client has got. */
  readonly code?: number | undefined
  /** The proxy has not sent the request to the pool or the website that has its page. */
  readonly isMisrouted?: true | undefined
}

/** The statuses for a body, a URL or headers that exceed a limit. */
export const tooLarge: ReadonlySet<number | undefined> = new Set([413, 414, 431, 494])

/** The requests that have ended within some seconds. A 4xx and a client that gave up only count for a lost page. */
export interface Stretch {
  /** Seconds between its end and the look. */
  readonly age: number
  readonly seconds: number
  readonly requests: number
  readonly failed: number
  /** The most frequent one. */
  readonly failure?: RequestFailure | undefined
  /** Until the answer began. The median, or the mean for counters. */
  readonly ms?: number | undefined
  /** So many have taken a second or more. Only a log shows that. */
  readonly late?: number | undefined
  /** The 4xx that have not counted, of clients that get other pages. Only a real server sends them. */
  readonly denied?: number | undefined
}

/** The values of the healthy past. A fault does not change them. */
export interface Usual {
  readonly share?: number | undefined
  readonly ms?: number | undefined
}

export interface Traffic {
  readonly source: TrafficSource
  /** The newest first. They may have gaps. A calm subject has only one or two. */
  readonly stretches: readonly Stretch[]
  readonly usual?: Usual | undefined
  /** The failures of one client that repeats a broken request. The stretches do not contain them. */
  readonly lone?: number | undefined
  /** The most frequent 4xx that has not counted as a failure, if it is frequent. `isWide`: many clients get it. */
  readonly rejected?:
    | { readonly code: number; readonly share: number; readonly isWide?: true | undefined }
    | undefined
  /** This share of the requests is for pages that used to be quick. The stretches then have the times of these alone. */
  readonly slowShare?: number | undefined
  /** The numbers are an estimate: the source has only shown one of so many. */
  readonly oneIn?: number | undefined
}

/** A stretch belongs to the present if it has ended within so many seconds. That of the look a minute ago does not. */
export const presentSeconds: number = 55
/** Traffic shows what clients get now if its last requests have ended within so many seconds. */
export const freshSeconds: number = 10
/** Nothing older is read or kept. */
export const courseSeconds: number = 300
/** Seconds. An older look says little about the present. */
export const longestLookSeconds: number = 660
export const mostStretches: number = 24
/** Fewer failures prove nothing. */
export const fewestFailures: number = 5
/** The default limit for the share of failed requests. */
export const usualLimit: number = 0.05
/** One look sends about so many requests to a proxy. */
export const ownRequests: number = 10
/** The shares of resent segments that are too much, by what confirms them. */
export const resentLimits = { withPings: 0.03, withPeers: 0.04 } as const
/** A quicker answer is never slow. */
export const slowMs: number = 1_000

export function shareOf({ requests, failed }: Pick<Stretch, 'requests' | 'failed'>): number {
  return requests === 0 ? 0 : failed / requests
}

/** Of stretches that follow each other, or of several subjects at the same time. */
export function sumStretches(all: readonly Stretch[]): Stretch {
  const age: number = all.reduce((least, each) => Math.min(least, each.age), all[0]?.age ?? 0)
  const begin: number = all.reduce((most, each) => Math.max(most, each.age + each.seconds), age)
  return {
    age,
    seconds: roundSeconds(begin - age),
    requests: all.reduce((sum, each) => sum + each.requests, 0),
    failed: all.reduce((sum, each) => sum + each.failed, 0),
    failure: findFrequent(all),
    ms: findMiddle(all),
    denied: all.reduce((sum, each) => sum + (each.denied ?? 0), 0) || undefined,
    late: all.reduce((sum, each) => sum + (each.late ?? 0), 0) || undefined,
  }
}

export function scaleTraffic(traffic: Traffic, factor: number): Traffic {
  const stretches: Stretch[] = traffic.stretches.map(each => ({
    ...each,
    requests: Math.round(each.requests * factor),
    failed: Math.round(each.failed * factor),
  }))
  return { ...traffic, stretches }
}

export function roundSeconds(seconds: number): number {
  return Math.round(seconds * 10) / 10
}

function findFrequent(all: readonly Stretch[]): RequestFailure | undefined {
  const counts = new Map<string, { readonly failure: RequestFailure; failed: number }>()
  for (const { failure, failed } of all)
    if (failure !== undefined)
      counts.getOrInsert(`${failure.kind} ${failure.code}`, { failure, failed: 0 }).failed += failed
  return [...counts.values()].toSorted((one, other) => other.failed - one.failed)[0]?.failure
}

function findMiddle(all: readonly Stretch[]): number | undefined {
  const timed: Stretch[] = all.filter(({ ms, requests }) => ms !== undefined && requests > 0)
  let left: number = timed.reduce((sum, each) => sum + each.requests, 0) / 2
  for (const { ms, requests } of timed.toSorted((one, other) => Number(one.ms) - Number(other.ms))) {
    left -= requests
    if (left <= 0) return ms
  }
  return undefined
}

/** About the last minute. It ends at a gap, so its seconds give a rate. */
export function sumPresent({ stretches }: Pick<Traffic, 'stretches'>, seconds = presentSeconds): Stretch {
  const end: number = stretches.findIndex(({ age }, at) => {
    const newer: Stretch | undefined = stretches[at - 1]
    return newer !== undefined && (age >= seconds || age > newer.age + newer.seconds + 1.5)
  })
  return sumStretches(end < 0 ? stretches : stretches.slice(0, end))
}

/** The number of the newest stretches that have hardly any of the usual requests. */
export function countIdle({ stretches }: Pick<Traffic, 'stretches'>): number {
  const { requests, seconds } = sumPresent({ stretches })
  const end: number = stretches.findIndex(each => each.requests > (0.1 * each.seconds * requests) / seconds)
  return (stretches[end]?.age ?? presentSeconds) < presentSeconds ? end : 0
}

/** The source that shows most about the requests. */
export function chooseTraffic(all: readonly Traffic[] = []): Traffic | undefined {
  const order: readonly TrafficSource[] = ['log', 'counters', 'connections']
  return order.flatMap(source => all.find(each => each.source === source) ?? [])[0]
}

/** The ages at which the stretches of a log end. The newest ones are short, so that a repair shows soon. */
export const borders: readonly number[] = [
  ...[0, 2, 4, 6, 8, 10, 15, 20, 25, 30, 35, 40, 45, 50, 60],
  ...[90, 120, 150, 180, 210, 240, 270, courseSeconds],
]

/** The sum for a pool whose servers have their own logs. It assumes that the requests of a stretch are spread evenly, so its numbers have fractions. */
export function joinTraffic(source: TrafficSource, all: readonly Traffic[]): Traffic {
  const stretches = borders.slice(1).flatMap((begin, at): Stretch | [] => {
    const parts = all
      .flatMap(each => each.stretches)
      .flatMap(each => cutStretch(each, borders[at] ?? 0, begin))
    return parts.length === 0 ? [] : sumStretches(parts)
  })
  const findMost = (key: keyof Usual): number | undefined => {
    const known: number[] = all.flatMap(({ usual }) => usual?.[key] ?? [])
    return known.length === 0 ? undefined : Math.max(...known)
  }
  const lone: number = all.reduce((sum, each) => sum + (each.lone ?? 0), 0)
  return {
    source,
    stretches,
    usual: { share: findMost('share'), ms: findMost('ms') },
    lone: lone || undefined,
    slowShare: all.every(each => each.slowShare) ? all[0]?.slowShare : undefined,
  }
}

function cutStretch(whole: Stretch, end: number, begin: number): Stretch | [] {
  const age: number = Math.max(whole.age, end)
  const seconds: number = Math.min(whole.age + whole.seconds, begin) - age
  const part: number = seconds / whole.seconds
  return seconds <= 0
    ? []
    : {
        ...whole,
        age,
        seconds,
        requests: whole.requests * part,
        failed: whole.failed * part,
        late: whole.late && whole.late * part,
      }
}
