import type { Cluster } from '../model/cluster.ts'
import { Graph } from './graph.ts'
import type { Disagreement } from './health-checks.ts'
import { findDisagreement } from './health-checks.ts'
import type { Incident } from './incidents.ts'
import { findIncidents } from './incidents.ts'
import { expectPlanned } from './planned.ts'
import type { Stay } from './stay/stay.ts'
import { findStay } from './stay/stay.ts'

/** An incident, with the reasons why the cluster has not coped with it. */
export interface Fault extends Incident {
  /** Why the VIP has not left the director on which its service fails. */
  readonly stay?: Stay
  readonly disagreement?: Disagreement
}

/** Tells causes from their consequences. */
export function findFaults(cluster: Cluster): Fault[] {
  return findIncidents(cluster.problems, new Graph(cluster), expectPlanned(cluster)).map(each => ({
    ...each,
    stay: findStay(each, cluster),
    disagreement: findDisagreement(each, cluster),
  }))
}
