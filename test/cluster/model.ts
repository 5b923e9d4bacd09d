import { toSource } from '../../lib/cluster/collect/origins.ts'
import type { DirectorSource } from '../../lib/cluster/load/file/directors.ts'
import { type Cluster, makeCluster } from '../../lib/cluster/model/cluster.ts'
import type { Snapshot } from '../../lib/cluster/wire/snapshot.ts'
import { nameDirectors } from '../../lib/objects/plan/directors.ts'

type Answers = Pick<Snapshot, 'layout' | 'reports' | 'views'>

/** A look at these directors, whose agents have given these answers. */
export function snapshotOf(directors: readonly DirectorSource[], answers: Answers): Snapshot {
  const sources = nameDirectors(directors, new Set()).map(each => toSource(each, 0))
  return { ...answers, sources, began: 0, ended: 0 }
}

export function clusterOf(directors: readonly DirectorSource[], answers: Answers): Cluster {
  return makeCluster(snapshotOf(directors, answers))
}
