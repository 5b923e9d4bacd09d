/** Looks at a recorded pair, with other sources and other traffic. */
import { readFileSync } from 'node:fs'
import type { SourceReport } from '../../lib/balancers/pools/source.ts'
import type { Snapshot } from '../../lib/cluster/wire/snapshot.ts'
import { fix } from '../../lib/host/findings/action.ts'
import { makePool } from '../balancers/trees.ts'
import { openSnapshot } from '../lab/runner/snapshot-files.ts'

export const pair: Snapshot = openSnapshot(
  readFileSync(`${import.meta.dirname}/../fixtures/proxy/look-both-up.json`, 'utf8'),
)
export const services: string[] = ['TCP 192.0.2.10:80', 'TCP 192.0.2.10:443']
export const log: SourceReport = { name: 'the log of HAProxy', isReadable: true }
export const statistics: SourceReport = { name: 'the statistics of HAProxy', isReadable: true }
export const denied: SourceReport = {
  ...log,
  isReadable: false,
  reason: 'permission denied',
  actions: [fix('Allow it', 'chmod g+r /log')],
}

/**
 * The recorded pair, whose directors both report these sources. The MASTER d1 has 200 requests with so many failures.
 * @param hasPast only then does an alarm stay open until a repair is proven
 */
export function withSources(
  sources: readonly SourceReport[],
  failed?: number,
  hasPast: boolean = false,
): Snapshot {
  const stretch = {
    seconds: 60,
    requests: 200,
    failed: failed ?? 0,
    failure: { kind: 'status', code: 500 },
  } as const
  const buckets = [0, 60, 120].map(age => ({ ...stretch, age }))
  const traffic = [{ source: 'log', buckets, ...(hasPast && { past: buckets }) }] as const
  const websites = [{ names: [], services, routes: [{ pool: 'shop' }] }]
  const views = pair.views.map(view => {
    const more = view.host === 'd1' && failed !== undefined ? { traffic } : {}
    const pools = [makePool('shop', services, [{}, {}], { hadServer: true, hadClient: true, ...more })]
    return { ...view, programs: view.programs?.map(each => ({ ...each, websites, pools, sources })) }
  })
  return { ...pair, views }
}

export const healthy: Snapshot = withSources([log, statistics], 0)
export const failing: Snapshot = withSources([log, statistics], 150)
export const lost: Snapshot = withSources([denied, statistics])
