/**
 * Reads from the statistics of HAProxy what its clients have got.
 * hrsp_5xx of a backend also has its deliberate errors, and the clients that gave up. So only three columns count as failures:
 * hrsp_5xx of its servers, econ and eresp. A request that a retry has saved is in none of them.
 */
import { sumBy } from 'es-toolkit/math'
import type { RequestCounts } from '#traffic/counters.ts'

export type StatisticsRow = (column: string) => string

export interface PoolCounts {
  /** In TCP mode, HAProxy only knows whether a server has accepted the connection. */
  readonly isHttp: boolean
  readonly whole: RequestCounts
  readonly servers: ReadonlyMap<string, RequestCounts>
}

/** The columns that count responses. A 1xx is followed by another response, unless it begins a tunnel. */
const answers: readonly string[] = ['hrsp_2xx', 'hrsp_3xx', 'hrsp_4xx', 'hrsp_5xx', 'hrsp_other']
/** rtime is a moving average of so many requests: TIME_STATS_SAMPLES in defaults.h. The manual wrongly gives 1,024. */
const rtimeSamples: number = 512

function add(row: StatisticsRow, ...columns: readonly string[]): number {
  return sumBy(columns, column => (/^\d{1,15}$/.test(row(column)) ? Number(row(column)) : 0))
}

/** Returns the cumulative counters of a backend and of each server, from their rows of `show stat`. */
export function countPool(backend: StatisticsRow, servers: ReadonlyMap<string, StatisticsRow>): PoolCounts {
  const isHttp: boolean = backend('mode') === 'http'
  const addServers = (column: string): number =>
    servers.values().reduce((sum, row) => sum + add(row, column), 0)
  const refused: number = addServers('econ')
  // These requests have got no server: they have waited in the queue (only with maxconn, `slim`), or the pool was empty.
  const unplaced: number = Math.max(0, add(backend, 'econ') - refused)
  const failures = { 'no connection': refused, [addServers('slim') > 0 ? 'queue' : 'proxy']: unplaced }
  const whole: RequestCounts = isHttp
    ? {
        requests: add(backend, 'hrsp_1xx', ...answers),
        failures: { ...failures, status: addServers('hrsp_5xx'), 'broken off': add(backend, 'eresp') },
        ms: add(backend, 'rtime'),
      }
    : { requests: add(backend, 'stot'), failures }
  const count = isHttp ? countRequests : countConnections
  return { isHttp, whole, servers: new Map([...servers].map(([name, row]) => [name, count(row)])) }
}

/**
 * Counts the requests and failures of a server in HTTP mode. eresp does not distinguish a timeout from a closed connection.
 * A response that breaks off in its body counts as two requests.
 */
function countRequests(row: StatisticsRow): RequestCounts {
  return {
    requests: add(row, ...answers, 'econ', 'eresp'),
    failures: {
      status: add(row, 'hrsp_5xx'),
      'no connection': add(row, 'econ'),
      'broken off': add(row, 'eresp'),
    },
    ms: add(row, 'rtime'),
  }
}

/** Counts the connections and failures of a server in TCP mode. stot counts each attempt, so the retries are subtracted. */
function countConnections(row: StatisticsRow): RequestCounts {
  return {
    requests: Math.max(0, add(row, 'stot') - add(row, 'wretr')),
    failures: { 'no connection': add(row, 'econ') },
  }
}

/**
 * Estimates the mean response time of the requests between two samples.
 * After a repair, rtime itself needs thousands of requests to fall.
 */
export function measureBucket(after: RequestCounts, before: RequestCounts): number | undefined {
  const [now, earlier] = [after.ms, before.ms ?? 0]
  // rtime is rounded, and the formula would multiply that error.
  if (now === undefined || Math.abs(now - earlier) <= 1) return now
  // Until it has `rtimeSamples` requests, rtime is the plain mean. `kept` is the weight that the earlier value still has in it.
  const plain: number = Math.max(before.requests, Math.min(rtimeSamples, after.requests))
  const kept: number = (before.requests / plain) * (1 - 1 / rtimeSamples) ** (after.requests - plain)
  const min: number = (now - kept * (earlier + 1)) / (1 - kept)
  return Math.max(0, Math.round(min))
}
