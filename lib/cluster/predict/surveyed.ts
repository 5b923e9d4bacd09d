import type { Gathered } from '../agent/run-check.ts'
import type { Found } from '../look/found.ts'
import type { Cluster } from './cluster.ts'
import { makeCluster } from './read-cluster.ts'

/** The cluster that a run has found, with the preferences of its site file and its command line. */
export function readSurveyed(gathered: Gathered, { directors, asking }: Found): Cluster {
  return makeCluster(directors, gathered, [...asking.site.preferences, ...asking.options.preference])
}
