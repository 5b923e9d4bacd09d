import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { gunzipSync, gzipSync } from 'node:zlib'
import type { ClusterFacts } from '../../../lib/cluster/facts.ts'

const file = new URL('../../fixtures/status/lab.json.gz', import.meta.url)

/** The facts that `lvs-checks status` has gathered in the lab, by the name of the scene. */
export function readRecordings(): Record<string, ClusterFacts> {
  return existsSync(file) ? JSON.parse(gunzipSync(readFileSync(file)).toString()) : {}
}

/** Of the performance data, the judge only reads the share of failed connections. */
export function record(name: string, facts: ClusterFacts): void {
  const reports = facts.reports.map(each => ({
    ...each,
    metrics: each.metrics.filter(({ label }) => label === 'failed'),
  }))
  const all = Object.entries({ ...readRecordings(), [name]: { ...facts, reports } })
  writeFileSync(
    file,
    gzipSync(JSON.stringify(Object.fromEntries(all.toSorted(([one], [other]) => (one < other ? -1 : 1))))),
  )
}
