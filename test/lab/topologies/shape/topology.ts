/** A shape of LVS in a guest, with steady clients. The monitoring follows the guide, and uses the built program. */
import { Semaphore } from '../../../../lib/host/probes/semaphore.ts'
import { bootGuest, type Guest } from '../../machine/guest.ts'
import type { Answer, Clients, Recording, Snapshots, User } from '../../runner/recordings.ts'
import type { Scenario } from '../../runner/scenario.ts'
import { openSnapshot } from '../../runner/snapshot-files.ts'
import type { Playing, Stage, Topology, Watches } from '../../runner/topology.ts'
import { standIns } from '../lvs/console.ts'
import { startTraffic, waitForClients } from './clients.ts'
import { type Cluster, startCluster } from './cluster.ts'
import {
  listAgentWatches,
  listWatches,
  runCall,
  saveSnapshot,
  setUpMonitoring,
  tryAgent,
  type Way,
} from './monitoring.ts'
import { countAnswering, findAddress, findMonitor, listHosts, type Shape } from './shape.ts'

export interface Monitored extends Cluster {
  /** As `init` has written it. */
  readonly siteFile: string
}

interface Options {
  /** The checks and `status` run once before the cause, so that the agents know the healthy table. */
  readonly isSeenHealthy?: true
}

export function inGuest(shape: Shape, options: Options = {}): Topology<Monitored> {
  const [first = ''] = listHosts(shape, 'director')
  // keepalived.conf knows a real server by its address.
  const [server = first] = listHosts(shape, 'real server').map(host => findAddress(shape, host))
  return {
    needs: ['lab', 'binaries', ...(shape.needs ?? [])],
    perProcessor: 1,
    maxRuns: 3,
    judging: {
      addresses: Object.fromEntries(Object.keys(shape.hosts).map(host => [host, findAddress(shape, host)])),
    },
    questions: [[], ['--fail', first], ['--stop', server]],
    async start() {
      await using stack = new AsyncDisposableStack()
      const cluster: Cluster = await startHealthy(stack.use(await bootGuest()), shape)
      const siteFile: string = await setUpMonitoring(cluster)
      const owned: AsyncDisposableStack = stack.move()
      return { ...cluster, siteFile, [Symbol.asyncDispose]: () => owned.disposeAsync() }
    },
    enter: (cluster, scenario, playing) => enter(cluster, scenario, options, playing),
  }
}

const isServed = ({ failed }: Clients): boolean => failed === 0

/** A cluster that serves steady clients. */
export async function startHealthy(guest: Guest, shape: Shape): Promise<Cluster> {
  const cluster: Cluster = await startCluster(guest, shape)
  const clients: Clients = await waitForClients(
    cluster,
    each => isServed(each) && each.servers?.length === countAnswering(shape),
  )
  if (!isServed(clients)) throw new Error(`the shape is not healthy: ${JSON.stringify(clients)}`)
  await startTraffic(cluster)
  return cluster
}

async function enter(
  cluster: Monitored,
  { cause, clients: expected, expect }: Scenario<Monitored>,
  { isSeenHealthy }: Options,
  playing: Playing,
): Promise<Stage> {
  const { shape } = cluster
  // Each user has a store of its own.
  for (const { by } of isSeenHealthy ? (expect.alarms ?? []) : []) await runCall(cluster, by, 'nobody')
  const isPredicted: boolean = expect.prediction !== undefined
  const before = isSeenHealthy || isPredicted ? await takeSnapshots(cluster, ['nrpe', 'ssh']) : undefined
  let clients: Clients | undefined
  return {
    before,
    watches: makeWatches(cluster),
    console: {
      names: {
        all: Object.keys(shape.hosts),
        directors: listHosts(shape, 'director'),
        monitor: findMonitor(shape),
      },
      standIns,
      run: (host, script) => cluster.guest.run(host, script),
      async askClient() {
        const { failed, requests } = await waitForClients(cluster, isServed)
        return failed === 0 ? undefined : `no answer to ${failed} of ${requests} requests`
      },
      askStatus: async () => openSnapshot(await saveSnapshot(cluster, 'nrpe')),
    },
    async settle() {
      const fits = ({ result, servers }: Clients): boolean =>
        result === expected && servers?.length === (expect.answering ?? servers?.length)
      clients = await waitForClients(cluster, fits)
    },
    // ssh would wait long for the dead director. A trial only reads the first look.
    askStatus: () => takeSnapshots(cluster, isPredicted || playing.isTrial ? ['nrpe'] : ['nrpe', 'ssh']),
    async observe() {
      if (cause === undefined) return { clients, ...(await observeHealthy(cluster, playing)) }
      return { clients, holders: isPredicted ? await listHolders(cluster) : undefined }
    },
  }
}

async function takeSnapshots(cluster: Cluster, ways: readonly Way[]): Promise<Snapshots> {
  const looks: Record<string, string> = {}
  for (const way of ways) looks[way] = await saveSnapshot(cluster, way)
  return looks
}

function makeWatches(cluster: Cluster): Watches {
  const { shape } = cluster
  // All hosts share one processor, and two checks may ask the same program.
  const turns = new Semaphore(1)
  const ask = async (name: string): Promise<Answer[]> => {
    // Only an agent may have root.
    const users: User[] = listAgentWatches(shape).includes(name) ? ['nobody', 'root'] : ['nobody']
    const answers: Answer[] = []
    for (const user of users) answers.push(await runCall(cluster, name, user))
    return answers
  }
  return { all: listWatches(shape), slowness: 1, ask: name => turns.run(() => ask(name)) }
}

async function observeHealthy(cluster: Monitored, { isQuick }: Playing): Promise<Partial<Recording>> {
  const agents: string[] = listHosts(cluster.shape, 'director', 'real server')
  // One director and one real server stand for the others.
  const tried = new Set([...agents.slice(0, 1), ...agents.slice(-1)])
  const problems: string[] = []
  for (const host of isQuick ? [] : tried)
    for (const user of ['nobody', 'root'] as const) problems.push(...(await tryAgent(cluster, host, user)))
  return { problems, setup: { siteFile: cluster.siteFile } }
}

/** The first director has died. */
async function listHolders({ shape, shell }: Cluster): Promise<Record<string, string[]>> {
  const holders: Record<string, string[]> = {}
  for (const host of listHosts(shape, 'director').slice(1))
    for (const address of new Set((await shell(host, 'ip -o address')).match(/(?<=inet6? )[^/ ]+/g)))
      holders[address] = [...(holders[address] ?? []), host]
  return holders
}
