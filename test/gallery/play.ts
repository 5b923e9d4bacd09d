/** Plays one scene of a shape with the built program, and records it. expect.ts judges the record. */
import { follow, type Stage } from '../lab/follow.ts'
import type { Guest } from '../lab/machine/guest.ts'
import { openLook } from '../lab/status/look-files.ts'
import { standIns } from '../lab/status/stage.ts'
import { completePlan } from '../support/hosts/wiring.ts'
import { until } from '../support/until.ts'
import { type Answers, startTraffic, waitForClients } from './clients.ts'
import { type Cluster, perform, startCluster } from './cluster.ts'
import { countAnswering, isNamed, isRaised } from './expect.ts'
import { listCommands, runCall, saveLook, setUpMonitoring, tryAgent } from './monitoring.ts'
import type { Call, Scene, User, Way } from './recording.ts'
import { type Alarm, type Fault, findMonitor, listHosts, type Shape } from './shape.ts'

export interface Playing {
  /** Does not try the commands of lvs.cfg for the monitoring host, which take half of the time. */
  readonly isQuick?: boolean
}

const users: readonly User[] = ['nobody', 'root']
const isServed = ({ failed }: Answers): boolean => failed === 0

/** A cluster that serves steady clients. */
export async function startHealthy(guest: Guest, name: string): Promise<[Cluster, Answers]> {
  const cluster: Cluster = await startCluster(guest, name)
  const expected: number = countAnswering(cluster.shape)
  const clients: Answers = await waitForClients(
    cluster,
    each => isServed(each) && each.servers.length === expected,
  )
  if (!isServed(clients)) throw new Error(`${name} is not healthy: ${JSON.stringify(clients)}`)
  await startTraffic(cluster)
  return [cluster, clients]
}

export async function playScene(guest: Guest, name: string, scene: string, playing: Playing): Promise<Scene> {
  const [cluster, clients] = await startHealthy(guest, name)
  const siteFile: string = await setUpMonitoring(cluster)
  const fault: Fault | undefined = cluster.shape.faults[scene]
  if (fault !== undefined) return playFault(cluster, fault)
  const { shape } = cluster
  const agents: string[] = listHosts(shape, 'director', 'real server')
  const calls: Call[] = await runCommands(cluster, agents)
  for (const call of shape.fromOutside) calls.push(await runCall(cluster, findMonitor(shape), 'nobody', call))
  const looks = { nrpe: await saveLook(cluster, 'nrpe'), ssh: await saveLook(cluster, 'ssh') }
  const failedAgents: string[] = []
  // One director and one real server stand for the others.
  const tried = new Set([...agents.slice(0, 1), ...agents.slice(-1)])
  for (const host of playing.isQuick ? [] : tried)
    for (const user of users) failedAgents.push(...(await tryAgent(cluster, host, user)))
  return { clients, calls, looks, siteFile, failedAgents, afterFailover: await playFailover(cluster) }
}

/** Runs the commands of lvs.cfg: on one host one after the other, because they may ask the same program. */
async function runCommands(cluster: Cluster, hosts: readonly string[]): Promise<Call[]> {
  const runOn = async (host: string): Promise<Call[]> => {
    const calls: Call[] = []
    for (const command of listCommands(cluster.shape, host))
      for (const user of users) calls.push(await runCall(cluster, host, user, command))
    return calls
  }
  return (await Promise.all(hosts.map(runOn))).flat()
}

/** The first director loses all its cables. A shape with one director has no failover. */
async function playFailover(cluster: Cluster): Promise<Scene['afterFailover']> {
  const { shape } = cluster
  const [dead = '', ...others] = listHosts(shape, 'director')
  if (others.length === 0) return undefined
  const links = completePlan(shape.hosts).find(({ name }) => name === dead)?.links ?? []
  await perform(cluster, { lab: links.map(({ port }) => `ip link set dev ${port} down`).join('\n') })
  await perform(cluster, shape.failover?.also)
  const clients: Answers = await waitForClients(cluster, isServed)
  const addresses: Record<string, string[]> = {}
  for (const host of others)
    addresses[host] = (await cluster.host(host).shell('ip -o address')).match(/(?<=inet6? )[^/ ]+/g) ?? []
  const alive: string[] = listHosts(shape, 'director', 'real server').filter(host => host !== dead)
  const calls: Call[] = await runCommands(cluster, alive)
  return { clients, addresses, calls, looks: { nrpe: await saveLook(cluster, 'nrpe') } }
}

async function playFault(cluster: Cluster, fault: Fault): Promise<Scene> {
  if (fault.isSeenHealthy) await showHealthy(cluster, fault)
  await perform(cluster, fault.cause)
  const clients: Answers = await waitForClients(
    cluster,
    each => isServed(each) === (fault.clients !== 'fail'),
  )
  const calls: Call[] = []
  for (const alarm of fault.alarms)
    for (const user of listUsers(cluster.shape, alarm))
      calls.push(
        await repeat(
          () => runCall(cluster, alarm.on, user, alarm.call),
          ({ finding }) => isRaised(alarm, user, finding),
        ),
      )
  const askStatus = (way: Way): Promise<string> =>
    repeat(
      () => saveLook(cluster, way),
      text => isNamed(cluster.shape, fault, openLook(text)),
    )
  const nrpe: string = await askStatus('nrpe')
  const ssh: string = await askStatus('ssh')
  const { byHand, ...reader } = fault.reader ?? {}
  const followed = await follow(openLook(nrpe), makeStage(cluster), {
    ...reader,
    byHand: byHand && (() => perform(cluster, byHand)),
  })
  return { clients, calls, looks: { nrpe, ssh }, followed }
}

/** Each user has a store of its own. */
async function showHealthy(cluster: Cluster, { alarms }: Fault): Promise<void> {
  for (const { on, call } of alarms) await runCall(cluster, on, 'nobody', call)
  for (const way of ['nrpe', 'ssh'] as const) await saveLook(cluster, way)
}

function listUsers(shape: Shape, { on }: Alarm): readonly User[] {
  return on === findMonitor(shape) ? ['nobody'] : users
}

/** Health checks and counters need some seconds to show a fault. Returns the first answer that fits, or else the last one. */
async function repeat<Answer>(
  ask: () => Promise<Answer>,
  fits: (answer: Answer) => boolean,
): Promise<Answer> {
  let last: Answer = await ask()
  const askAgain = async (): Promise<true | undefined> => {
    if (!fits(last)) last = await ask()
    return fits(last) || undefined
  }
  await until('the alarm', askAgain, 20).catch(() => undefined)
  return last
}

function makeStage(cluster: Cluster): Stage {
  const { shape, guest } = cluster
  return {
    names: {
      all: Object.keys(shape.hosts),
      directors: listHosts(shape, 'director'),
      monitor: findMonitor(shape),
    },
    standIns,
    run: (host, script) => guest.run(host, script),
    async askClient() {
      const { failed, requests } = await waitForClients(cluster, isServed)
      return failed === 0 ? undefined : `no answer to ${failed} of ${requests} requests`
    },
    askStatus: async () => openLook(await saveLook(cluster, 'nrpe')),
  }
}
