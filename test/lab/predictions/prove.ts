import { isDeepStrictEqual } from 'node:util'
import { type Prediction, stateOf } from '../../../lib/cluster/predict/prediction.ts'
import { formatService } from '../../../lib/host/addresses/service.ts'
import { parseTable } from '../../../lib/host/ipvs/parse/parse-table.ts'
import type { Done } from '../runner/pool.ts'
import { pause, perform } from '../runner/work.ts'
import type { Cluster } from '../topologies/lvs/cluster.ts'
import type { DirectorName } from '../topologies/lvs/network.ts'
import { countBroken, endHolding, hold, startHolding } from './clients.ts'
import { observe, renderForecast } from './observe.ts'
import { type Scene, scenes } from './scenes.ts'

/** The agent knows that a connection is old if it has been silent for 6 s. */
const ageing = 7
/** Seconds until the health checks have noticed an event, also on a busy machine. */
const patience = 40

/** Compares predictions with real clients and the real table. The cluster is not healthy afterwards. */
export async function provePredictions(cluster: Cluster, say?: (text: string) => void): Promise<Done> {
  await startHolding(cluster)
  const problems: string[] = []
  for (const scene of scenes) {
    say?.(`\n== ${scene.title}`)
    problems.push(...(await playScene(cluster, scene, say)).map(each => `${scene.title}: ${each}`))
  }
  await endHolding(cluster)
  return { problems }
}

async function playScene(cluster: Cluster, scene: Scene, say?: (text: string) => void): Promise<string[]> {
  const { before = [], old, young = [] } = scene
  await perform(cluster, before)
  await hold(cluster, old)
  if (old.length > 0) await pause(ageing)
  await hold(cluster, young)
  const observed = await observe(cluster)
  const prediction = scene.predict(observed)
  const text = renderForecast(observed, [prediction])
  say?.(text)
  await perform(cluster, scene.event)
  const [expected, servers] = await awaitServers(cluster, prediction)
  const broken = await countBroken(cluster, [...old, ...young])
  const predicted = Object.fromEntries(
    Object.keys(broken).map(key => [key, prediction.services.find(each => each.key === key)?.broken]),
  )
  say?.(`broken connections: ${JSON.stringify(broken)}`)
  const concerns = prediction.concerns.flatMap(({ rule, state }) => (state === 'OK' ? [] : rule))
  const compare = (what: string, one: unknown, other: unknown) =>
    isDeepStrictEqual(one, other)
      ? []
      : `${what}: ${JSON.stringify(one)}, but ${JSON.stringify(other)}\n${text}`
  return [
    compare(
      'the verdict is',
      [stateOf(prediction), ...new Set(concerns.toSorted())],
      [scene.state, ...scene.concerns],
    ),
    compare('it predicts broken connections', predicted, broken),
    compare('it predicts the real servers', expected, servers),
  ].flat()
}

type Servers = Record<string, readonly string[] | undefined>

/** The predicted real servers of each service, and those in the table as soon as they are the same. */
async function awaitServers(cluster: Cluster, { services }: Prediction): Promise<[Servers, Servers]> {
  const expected = Object.fromEntries(services.map(({ key, after }) => [key, after.toSorted()]))
  const director = cluster.hosts[(services[0]?.director ?? 'd1') as DirectorName]
  for (const end = performance.now() + patience * 1000; ; await pause(1)) {
    const { table } = parseTable(await director.shell('cat /proc/net/ip_vs'))
    const rows = new Map(
      [...(table?.services.values() ?? [])].map(({ service, servers }) => [formatService(service), servers]),
    )
    // An empty firewall mark does not show its family.
    const listServing = (key: string) =>
      (rows.get(key) ?? rows.get(key.replace(' IPv6', '')))?.flatMap(({ address, weight }) =>
        weight > 0 ? address : [],
      )
    const found = Object.fromEntries(services.map(({ key }) => [key, listServing(key)?.toSorted()]))
    if (isDeepStrictEqual(expected, found) || performance.now() > end) return [expected, found]
  }
}
