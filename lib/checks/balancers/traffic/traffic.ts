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
export interface TimeBucket {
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

export type Sample = Pick<TimeBucket, 'requests' | 'failed'>

/** Visitors counts the addresses in a bucket and in all newer ones, for one kind of harm. */
export interface Visitors {
  readonly count: number
  readonly hurt: number
  /** Further ones that have only got 4xx, as scanners do. They show no repair. */
  readonly rejected?: number | undefined
  /** Their harm if each has one vote. Absent if fewer than three are hurt. */
  readonly equal?: Sample | undefined
  /** The harm of the addresses that usually bring most requests, such as those of a CDN. Absent if they were never hurt. */
  readonly main?: Sample | undefined
  /** The requests of the visitors that were hurt last, once enough of them are back. Absent if the past has no harm. */
  readonly returned?: Sample | undefined
  /** The requests for the pages that were harmed again and again. Absent if the host knows no harm. */
  readonly brokenPages?: Sample | undefined
}

/** Only a log gives a PastBucket more than a TimeBucket has. Its times then omit the pages that are slow by design. */
export interface PastBucket extends TimeBucket {
  /** The requests with a time. */
  readonly timed?: number | undefined
  /** The slowest 5 % of them have taken so long. */
  readonly lateMs?: number | undefined
  /** For the failures, and for the late answers. */
  readonly visitors?: Visitors | undefined
  readonly waiting?: Visitors | undefined
}

/** The values of the healthy past. A fault does not change them. */
export interface Usual {
  readonly share?: number | undefined
  readonly ms?: number | undefined
}

export interface Traffic {
  readonly source: TrafficSource
  /** The newest first. They may have gaps. A calm subject has only one or two. */
  readonly stretches: readonly TimeBucket[]
  /** The last requests, the newest first. With thin traffic, they reach back for days. Agents up to 0.12.0 send none. */
  readonly past?: readonly PastBucket[] | undefined
  readonly usual?: Usual | undefined
  /** The failures of one or two visitors among others. The buckets do not contain them. */
  readonly lone?: number | undefined
  /** The most frequent 4xx that has not counted as a failure, if it is frequent. `isWide`: many clients get it. */
  readonly rejected?:
    | { readonly code: number; readonly share: number; readonly isWide?: true | undefined }
    | undefined
  /** This share of the requests is for pages that used to be quick. Up to 0.12.0, the buckets then have the times of these alone. */
  readonly slowShare?: number | undefined
  /** The numbers are an estimate: the source has only shown one of so many. */
  readonly oneIn?: number | undefined
}

/** A bucket belongs to the present if it has ended within so many seconds. That of the look a minute ago does not. */
export const presentSeconds: number = 55
/** Traffic shows what clients get now if its last requests have ended within so many seconds. */
export const freshSeconds: number = 10
/** The buckets reach back so many seconds. */
export const courseSeconds: number = 300
/** Seconds. An older look says little about the present. */
export const maxRunIntervalSeconds: number = 660
export const maxBuckets: number = 24
export const maxPastBuckets: number = 48
export const maxPastSeconds: number = 7 * 86_400
/** Seconds. Older harm opens no alarm, although it may add to newer harm. */
export const maxHarmAge: number = 3_600
/** Fewer failures prove nothing. */
export const minFailures: number = 5
/** The default limit for the share of failed requests. */
export const usualLimit: number = 0.05
/** The limit for the share of slow answers, if only the usual time counts. */
export const medianShare: number = 0.5
/** One look sends about so many requests to a proxy. */
export const ownRequests: number = 10
/** A quicker answer is never slow. */
export const slowMs: number = 1_000

export function shareOf({ requests, failed }: Sample): number {
  return requests === 0 ? 0 : failed / requests
}

/** Of buckets that follow each other, or of several subjects at the same time. */
export function sumBuckets(all: readonly TimeBucket[]): TimeBucket {
  const age: number = all.reduce((least, each) => Math.min(least, each.age), all[0]?.age ?? 0)
  const begin: number = all.reduce((max, each) => Math.max(max, each.age + each.seconds), age)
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

export function roundSeconds(seconds: number): number {
  return Math.round(seconds * 10) / 10
}

export function findFrequent(
  all: readonly Pick<TimeBucket, 'failure' | 'failed'>[],
): RequestFailure | undefined {
  const counts: { readonly failure: RequestFailure; failed: number }[] = []
  for (const { failure, failed } of all) {
    if (failure === undefined) continue
    const same = counts.find(each => each.failure.kind === failure.kind && each.failure.code === failure.code)
    if (same === undefined) counts.push({ failure, failed })
    else same.failed += failed
  }
  return counts.sort((one, other) => other.failed - one.failed)[0]?.failure
}

function findMiddle(all: readonly TimeBucket[]): number | undefined {
  const timed: TimeBucket[] = all.filter(({ ms, requests }) => ms !== undefined && requests > 0)
  let left: number = timed.reduce((sum, each) => sum + each.requests, 0) / 2
  for (const { ms, requests } of timed.toSorted((one, other) => Number(one.ms) - Number(other.ms))) {
    left -= requests
    if (left <= 0) return ms
  }
  return undefined
}

/** About the last minute. It ends at a gap, so its seconds give a rate. */
export function sumPresent({ stretches }: Pick<Traffic, 'stretches'>, seconds = presentSeconds): TimeBucket {
  const end: number = stretches.findIndex(({ age }, at) => {
    const newer: TimeBucket | undefined = stretches[at - 1]
    return newer !== undefined && (age >= seconds || age > newer.age + newer.seconds + 1.5)
  })
  return sumBuckets(end < 0 ? stretches : stretches.slice(0, end))
}

/** The number of the newest buckets that have hardly any of the usual requests. */
export function countIdle({ stretches }: Pick<Traffic, 'stretches'>): number {
  const { requests, seconds } = sumPresent({ stretches })
  const end: number = stretches.findIndex(each => each.requests > (0.1 * each.seconds * requests) / seconds)
  return (stretches[end]?.age ?? presentSeconds) < presentSeconds ? end : 0
}

/** The ages at which the buckets of a log end. The newest ones are short, so that a repair shows soon. */
export const borders: readonly number[] = [
  ...[0, 2, 4, 6, 8, 10, 15, 20, 25, 30, 35, 40, 45, 50, 60],
  ...[90, 120, 150, 180, 210, 240, 270, courseSeconds],
]

/** Returns the part between two ages. Its numbers have fractions. */
export function cutBucket(whole: TimeBucket, end: number, begin: number): TimeBucket | [] {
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
