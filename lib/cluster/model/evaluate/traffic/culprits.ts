/**
 * Decides which servers the traffic proves to give failed or slow responses, and what it leaves open.
 * An outlier is a server that does worse than the others of its pool, its siblings.
 */

import { listServing, type Server } from '@lvs/balancers/pools'
import { slowMs, type TimeBucket, type Traffic } from '@lvs/balancers/traffic'
import type { TrafficFinding } from './subject.ts'

/**
 * Returns the servers that may have got the affected requests: those that the source covers (`part`), or all that serve the pool.
 * Empty if the source does not show the pool.
 */
export function listCandidates({ pool, part }: TrafficFinding): readonly Server[] {
  return part?.servers ?? (pool ? listServing(pool) : [])
}

/** Returns the servers whose own traffic shows the impact, or the only server of the pool. */
export function listCulprits(finding: TrafficFinding): Server[] {
  const { kind, source, impact, outliers, pool, minMs = slowMs } = finding
  if (outliers.length > 0) return outliers.map(({ server }) => server)
  const { kind: how, code } = impact.failure ?? {}
  const showsImpact = ({ age, failure, late, ms = 0 }: TimeBucket): boolean =>
    age <= impact.lastSeen + impact.seconds &&
    (kind === 'slow'
      ? Boolean(late) || ms >= minMs
      : failure !== undefined && failure.kind === how && failure.code === code)
  // A real server only counts a 4xx as a failure once it has its own proof. Until then, it reports the status in `rejected`.
  const isAffected = ({ buckets, past = [], rejected }: Traffic): boolean =>
    [...buckets, ...past].some(showsImpact) || (rejected !== undefined && rejected.code === code)
  return listCandidates(finding).filter(
    ({ traffic }) =>
      pool?.servers.length === 1 || traffic?.some(own => own.source === source && isAffected(own)),
  )
}

/** True if the source does not show which server has got a request, as with the default log format of nginx. */
export function lacksServers({ pool, tree, source }: TrafficFinding): boolean {
  return !(pool ? [pool] : tree.pools).some(({ servers }) =>
    servers.some(({ traffic }) => traffic?.some(own => own.source === source)),
  )
}

/**
 * True if nothing shows whether the proxy or a server has chosen the status.
 * For a 5xx of a pool, the error log shows that: the proxy logs its own errors there.
 */
export function mayBeOfProxy(finding: TrafficFinding): boolean {
  const { tree, pool, impact, outliers } = finding
  if (!tree.balancer.proxy || impact.failure?.kind !== 'status' || outliers.length > 0) return false
  return pool === undefined || (Number(impact.failure.code) < 500 && lacksServers(finding))
}

/**
 * True if some pages have most of the impact on an outlier, and no sibling has served them meanwhile.
 * A proxy may choose the server by the URL, so these pages may be broken everywhere. IPVS never sees a URL.
 * `held` marks an alarm that this run only repeats, without data about the siblings.
 */
export function isUncompared({ tree, outliers, siblings, held }: TrafficFinding): boolean {
  return (
    tree.balancer.proxy !== undefined &&
    held === undefined &&
    outliers.some(({ seen }) => Number(seen.visitors?.brokenPages?.failed) > seen.failed / 2) &&
    !siblings.some(({ seen }) => {
      const { requests = 0, failed = 0 } = seen.visitors?.brokenPages ?? {}
      return requests > failed
    })
  )
}
