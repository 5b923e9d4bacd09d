import { fix } from '../../../core/action.ts'
import type { Gap } from '../../../core/gap.ts'
import type { Placed } from '../../../simulation/ipvs/holders.ts'
import { loseServer } from '../../../simulation/ipvs/lose-server.ts'
import type { Cluster } from '../../model/cluster.ts'
import type { Problem } from '../../model/problem.ts'
import type { NamedHost } from '../../wire/layout.ts'
import { type Prediction, sortConcerns } from '../prediction.ts'
import { reportUnread } from './judge.ts'
import { judgeOutcomes } from './outcomes.ts'
import { listPlaces } from './places.ts'
import { addUp } from './words.ts'

/** What the clients of the active directors get if a real server stops answering. */
export function describeLoss(
  cluster: Cluster,
  host: NamedHost,
): Pick<Prediction, 'services' | 'concerns' | 'broken' | 'unseen'> {
  const addresses = new Set(host.addresses)
  const active = listPlaces(cluster, host).filter(({ isActive }) => isActive)
  // If several directors may have the clients, the first one is the busiest.
  const first = [...Map.groupBy(active, ({ pool }) => pool.key).values()].flatMap(same => same.slice(0, 1))
  const services = first.map(place => loseServer(place, addresses))
  const isCounted = !cluster.isFilesOnly && services.every(({ broken }) => broken !== undefined)
  return {
    services,
    concerns: sortConcerns([...judgeOutcomes(cluster, services, host.name), ...judgeTables(cluster, first)]),
    broken: isCounted ? addUp(services, ({ broken }) => broken) : undefined,
    unseen: listAbridged(first),
  }
}

export function judgeTables({ isFilesOnly }: Cluster, places: readonly Placed[]): Problem[] {
  const unread = isFilesOnly ? [] : places.filter(({ director }) => director.table === undefined)
  return [...Map.groupBy(unread, ({ director }) => director.name)].map(([name, own]) =>
    reportUnread(
      name,
      own.map(({ pool }) => pool),
    ),
  )
}

function listAbridged(places: readonly Placed[]): Gap[] {
  const names = new Set(places.flatMap(({ director: { name, model } }) => (model.isAbridged ? name : [])))
  return [...names].map(name => ({
    subject: `inhibit_on_failure, uthreshold and the times of the health checks on ${name}`,
    reason: 'its description lacks them',
    actions: [fix(`Install version 0.9.0 or later on ${name}`)],
  }))
}
