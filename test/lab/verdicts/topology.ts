/** A shape with an agent on each host, in which real clients judge one answer of `what-if`. */
import { readFileSync } from 'node:fs'
import { basename } from 'node:path'
import { bootGuest } from '../machine/guest.ts'
import { parsePredictions, readVerdict } from '../runner/predictions.ts'
import type { Clients, Recording } from '../runner/recordings.ts'
import type { Stage, Topology } from '../runner/topology.ts'
import { pause, perform } from '../runner/work.ts'
import { write } from '../topologies/lvs/cluster.ts'
import { type Cluster, startCluster } from '../topologies/shape/cluster.ts'
import {
  allowLogins,
  nameCluster,
  saveSnapshot,
  setUpMonitoring,
  type Way,
} from '../topologies/shape/monitoring.ts'
import { findMonitor, listHosts } from '../topologies/shape/shape.ts'
import { SteadyClients } from './clients.ts'
import { type Edit, echoPort, editConfig, listen, reload, type Site, writeService } from './edits.ts'
import type { Event } from './events.ts'

export interface Judged extends Cluster {
  readonly clients: SteadyClients
  /** What the built `what-if` has answered for new files. */
  predicted?: string
}

/** These shapes have one plain file, and no rule for single ports. So they can get more services, and have one with UDP. */
export const plainShapes: readonly string[] = [
  ...['dr-arptables', 'dr-dual-stack', 'dr-handbook', 'dr-other-subnet', 'dr-tutorial'],
  ...['nat-one-network', 'nat-two-networks', 'nat-vmac', 'tun-gre', 'tun-gue', 'tun-ipip'],
]

/** Waits until a health check or an election can show the harm of a change. */
export async function settle({ shape, shell }: Cluster): Promise<void> {
  await pause(7)
  // A gratuitous ARP hides for a minute that a director does not answer ARP.
  for (const host of Object.keys(shape.hosts).filter(each => each === 'router' || each === 'monitor'))
    await shell(host, 'ip neighbour flush all')
  await pause(7)
}

export interface Conditions {
  /** Some clients keep their connections open during the event. */
  readonly isHolding?: boolean
  /** Default: `nrpe`, with the restricted agent. Its setup doubles the time. */
  readonly way?: Way
}

export function underClients(
  site: Site,
  event: Event,
  { isHolding, way = 'nrpe' }: Conditions,
): Topology<Judged> {
  return {
    needs: ['lab', 'binaries', ...(site.shape.needs ?? [])],
    perProcessor: 2,
    maxRuns: 1,
    async start() {
      await using stack = new AsyncDisposableStack()
      const hosts = { ...site.shape.hosts, ...event.hosts }
      const cluster: Cluster = await startCluster(stack.use(await bootGuest()), { ...site.shape, hosts })
      const clients = new SteadyClients(cluster, await addEcho(cluster, site))
      await perform(cluster, event.existing)
      await addAgents(cluster, event, way)
      await clients.start()
      const healthy: Clients = await clients.waitForService(60)
      if (healthy.result !== 'are served') throw new Error(`the shape is not healthy: ${healthy.failing}`)
      await clients.order({ hold: isHolding ? 4 : 0, flows: 4 })
      const owned: AsyncDisposableStack = stack.move()
      return { ...cluster, clients, [Symbol.asyncDispose]: () => owned.disposeAsync() }
    },
    enter: cluster => enter(cluster, event, way),
  }
}

/** Returns the URLs of all services. */
async function addEcho(cluster: Cluster, site: Site): Promise<readonly string[]> {
  const { shape, servers, standby, active, vip } = site
  if (!plainShapes.includes(basename(shape.folder))) return shape.urls
  await perform(cluster, [
    listen(site, servers, echoPort),
    reload([standby, active], config => config + writeService(site, vip, echoPort)),
  ])
  return [...shape.urls, `udp://${vip}:${echoPort}`]
}

async function addAgents(cluster: Cluster, { hosts = {} }: Event, way: Way): Promise<void> {
  const { shape, shell } = cluster
  // The monitoring host of this shape has no way to the real servers.
  if (basename(shape.folder) === 'nat-two-networks')
    await shell(findMonitor(shape), 'ip route add 198.51.100.0/24 via 192.0.2.10')
  if (way === 'ssh') return allowLogins(cluster)
  // The site file does not know a new server, so that has the commands of the package.
  const commands: string = readFileSync(new URL('../../../nagios-cfg/nrpe/lvs.cfg', import.meta.url), 'utf8')
  for (const host of Object.keys(hosts))
    await shell('lab', `mkdir -p /lab/agents\n${write(`/lab/agents/${host}.cfg`, commands)}`)
  await setUpMonitoring(cluster)
}

async function enter(cluster: Judged, { question }: Event, way: Way): Promise<Stage> {
  const { clients } = cluster
  const before = typeof question === 'function' ? undefined : { [way]: await saveSnapshot(cluster, way) }
  if (typeof question === 'function') cluster.predicted = await askAboutFiles(cluster, question, way)
  const { predicted } = cluster
  const { verdict } = await readVerdict(listWords(cluster, question), { before, predicted })
  const wereFailing: readonly string[] | undefined = (await clients.waitForService(0)).failing
  await clients.forget()
  return {
    before,
    askStatus: async () => ({}),
    async observe(): Promise<Partial<Recording>> {
      await clients.addNewClients()
      await settle(cluster)
      // A good verdict gets all the time that it allows itself.
      const result: Clients = await clients.waitForService(verdict === 'degraded' ? 120 : 30)
      return { predicted, clients: { ...result, wereFailing, ...(await clients.stop()) } }
    },
  }
}

export function listWords({ shape }: Pick<Site, 'shape'>, question: Event['question']): readonly string[] {
  if (typeof question !== 'function') return question
  return listHosts(shape, 'director').flatMap(host => ['--reload', `${host}=/run/${host}.conf`])
}

/** A saved look is not enough, because `what-if` runs the new health checks, and asks the new servers. */
async function askAboutFiles(cluster: Judged, edit: Edit, way: Way): Promise<string> {
  const { shape, shell } = cluster
  for (const host of listHosts(shape, 'director'))
    await shell(findMonitor(shape), write(`/run/${host}.conf`, await editConfig(cluster, host, edit)))
  const words: string = [nameCluster(shape, way), ...listWords(cluster, edit)].join(' ')
  return shell(findMonitor(shape), `lvs-checks what-if ${words} -t 100 --output json || :`)
}

/** Loads the new files in the order that `what-if` has advised. */
export async function reloadInOrder(cluster: Judged, edit: Edit): Promise<void> {
  const advised: string[] = parsePredictions(cluster.predicted ?? '').map(({ question }) => question.host)
  const hosts = new Set([...advised, ...listHosts(cluster.shape, 'director')])
  await perform(cluster, reload([...hosts], edit, 4))
}
