/** Draws a change of one director that its clients do not feel yet. */
import type { Random } from '../../oracle/predictions/random.ts'
import {
  mutateFilter,
  mutateIpvs,
  mutateNetwork,
  mutateSysctls,
} from '../random-changes/candidates/kernel.ts'
import { type Ask, mutateFiles } from '../random-changes/candidates/programs.ts'
import { type Change, type Kind, type Mutation, shapes } from '../random-changes/change.ts'
import { listEntries } from '../random-changes/scenarios.ts'
import { reloadKeepalived } from '../topologies/lvs/cluster.ts'
import { configFile } from '../topologies/lvs/network.ts'
import { findAddress, findMonitor, listHosts } from '../topologies/shape/shape.ts'
import { findClient } from './clients.ts'
import { describeSite, echoPort } from './edits.ts'
import { type Judged, settle } from './topology.ts'

const kinds: readonly Kind[] = ['sysctl', 'keepalived', 'ipvs', 'route', 'neighbour', 'link', 'filter']

let harmful: Change[] | undefined

/** The changes of a director that have hurt clients in test/scenarios/random-changes/. */
function listHarmful(): Change[] {
  harmful ??= shapes
    .flatMap(shape => Object.values(listEntries(shape)))
    .flatMap(({ changes }) => changes)
    .filter(({ isHarmful, on }) => isHarmful && on.every(host => /^(?:lvs|lb)\d/.test(host)))
  return harmful
}

async function listMutations({ shape, shell }: Judged, host: string, kind: Kind): Promise<Mutation[]> {
  const ask: Ask = script => shell(host, script)
  const others: string[] = [...listHosts(shape, 'real server'), ...(shape.hosts.router ? ['router'] : [])]
  const peers: string[] = [
    describeSite(shape).vip,
    findAddress(shape, findClient(shape)).replace(/\d+$/, '224/28'),
    ...others.map(each => findAddress(shape, each)),
  ]
  if (kind === 'sysctl') return mutateSysctls(ask)
  if (kind === 'ipvs') return mutateIpvs(ask)
  if (kind === 'filter') return mutateFilter(ask, peers, ['80', `${echoPort}`])
  if (kind !== 'keepalived') return mutateNetwork(ask, peers)
  return shape.hosts[host]?.lacksKeepalived ? [] : mutateFiles(ask, kind, configFile, reloadKeepalived)
}

/** The setting has hurt clients before, but its value and its shape may be new. So the change may be harmless. */
async function drawMutation(cluster: Judged, host: string, random: Random): Promise<Mutation | undefined> {
  const kind: Kind = random.pick(kinds)
  const known: Change[] = listHarmful().filter(each => each.kind === kind)
  // The clients of that search cannot feel an MTU.
  const settings = new Set(['mtu', ...known.map(({ setting }) => setting)])
  const all: Mutation[] = (await listMutations(cluster, host, kind)).filter(
    each => each.kind === kind && settings.has(each.setting) && !/\/lo\/|set lo /.test(each.cause),
  )
  const setting: string = random.pick([...new Set(all.map(each => each.setting))])
  const values: Mutation[] = all.filter(each => each.setting === setting)
  const proven: Mutation[] = values.filter(({ cause }) => known.some(each => each.cause === cause))
  return random.pick(proven.length > 0 && random.chance(0.5) ? proven : values)
}

/** Returns nothing if the host refuses each change, or if each hurts its clients or its agent at once. */
export async function weaken(cluster: Judged, host: string, random: Random): Promise<Mutation | undefined> {
  const { guest, shape, clients } = cluster
  const reachAgent: string = `timeout 10 ssh ${host} true`
  await cluster.shell(host, "ip -4 route | sort | sed 's/^/route replace /' >/run/routes")
  for (let tries = 0; tries < 8; tries++) {
    const mutation: Mutation | undefined = await drawMutation(cluster, host, random)
    if (mutation === undefined || (await guest.run(host, mutation.cause)).exitCode !== 0) continue
    await settle(cluster)
    const { result } = await clients.waitForService(0)
    if (result === 'are served' && (await guest.run(findMonitor(shape), reachAgent)).exitCode === 0)
      return mutation
    await guest.run(host, mutation.repair)
    await settle(cluster)
    if ((await clients.waitForService(60)).result !== 'are served')
      throw new Error(`the clients still fail after the repair of: ${mutation.title ?? mutation.cause}`)
  }
  return undefined
}
