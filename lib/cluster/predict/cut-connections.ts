import { elsewhere, fix } from '../../core/action.ts'
import { count, joinWords, plural } from '../../core/text.ts'
import type { Cluster } from '../model/cluster.ts'
import { nameService } from '../model/names.ts'
import type { Move } from './moves.ts'
import { addUp, type Prediction } from './prediction.ts'
import { listPrograms } from './services/places.ts'

/** Connections to a program on a director, such as HAProxy, end when their VIP leaves. Nothing copies them. */
export function judgeCutConnections(
  moves: readonly Move[],
  cluster: Cluster,
  isPlanned: boolean,
): Pick<Prediction, 'broken' | 'notes' | 'concerns'> {
  const left = moves.flatMap(({ before, after, vips }) =>
    before.flatMap(host => (after.includes(host) ? [] : vips.map(vip => ({ host, vip })))),
  )
  const cut = [...Map.groupBy(left, ({ host }) => host)].flatMap(([host, own]) => {
    const { sockets = [] } = cluster.findDirector(host) ?? {}
    return listPrograms(cluster, new Set(own.map(({ vip }) => vip))).map(service => {
      const seen = sockets.find(({ key }) => key === service.key)
      // It has only got the VIP earlier in this prediction.
      return { host, service, connections: seen?.isHeld === false ? 0 : seen?.connections }
    })
  })
  const nameAll = (some: typeof cut) =>
    joinWords(
      some.map(({ service }) => nameService(service)),
      3,
    )
  const uncounted = cut.filter(({ connections }) => connections === undefined)
  if (left.length > 0 && cluster.services.length === 0) return { concerns: [], notes: [] }
  if (uncounted.length > 0)
    return { concerns: [], notes: [`all open connections to ${nameAll(uncounted)} break`] }
  const used = cut.filter(({ connections }) => connections !== 0)
  const broken = addUp(used, ({ connections }) => connections)
  if (!isPlanned || broken === 0) return { broken, concerns: [], notes: [] }
  const concern = {
    rule: 'connections-would-break',
    state: 'WARNING',
    text: `${count(broken, 'open connection')} ${plural(broken, 'breaks', 'break')}`,
    because: `a program on ${used[0]?.host} serves ${nameAll(used)}, and no other director can continue its connections`,
    actions: [elsewhere(fix('Choose a quiet time'))],
    about: { services: used.map(({ service }) => service.key) },
    values: { broken },
  } as const
  return { broken, concerns: [concern], notes: [] }
}
