/** Gathers evidence for why one real server has nearly all connections, and for how long a real server has had weight 0. */

import { formatEndpoint, formatService, networkOf } from '@lvs/host/addresses'
import { formatHexEndpoint, type IpvsConnection, readConnections, selectNewConnections } from '@lvs/host/ipvs'
import { type Probes, pause } from '@lvs/host/probes'
import { type Deadline, remaining } from '@lvs/plugin'
import { uniq } from 'es-toolkit/array'
import { sumBy } from 'es-toolkit/math'
import { listServers, type ServiceDrift } from '#shared/drift/compare.ts'
import type { ShareFact, ShareFacts } from '../facts.ts'
import { countConnections, findSkew, type Skew } from './skew.ts'

/** Milliseconds in which the check counts new connections. */
const watchingMs = 2_000
const maxSkews = 20
const maxFiles = 100
/** The earliest file time that is believable. Images and packages give their files a time in 1970. */
const earliest = Date.UTC(2000, 0)

/**
 * Looks for evidence about each skew: a virtual server in which one real server (`busy`) has nearly all connections.
 * It also reads the age of each file that configures weight 0. Without either, it returns undefined.
 * @param read compares the configuration and the table again
 */
export async function gatherShares(
  services: readonly ServiceDrift[],
  read: () => Promise<readonly ServiceDrift[]>,
  pid: number | undefined,
  probes: Probes,
  deadline: Deadline,
): Promise<ShareFacts | undefined> {
  const skews = services
    .flatMap(drift => findSkew(drift) ?? [])
    .filter(({ cause }) => cause === 'unknown' || cause === 'persistence_granularity')
    .slice(0, maxSkews)
  const fileAges = await readFileAges(services, probes, deadline)
  const observed = skews.length === 0 ? [] : await observe(skews, read, pid, probes, deadline)
  return fileAges.length + observed.length === 0 ? undefined : { fileAges, observed }
}

async function readFileAges(
  services: readonly ServiceDrift[],
  probes: Probes,
  deadline: Deadline,
): Promise<ShareFacts['fileAges']> {
  const drained = listServers(services).filter(({ pair }) => pair.status === 'drained')
  const paths = uniq(drained.map(({ pair }) => pair.expected.real.mark.file)).slice(0, maxFiles)
  const ages = paths.map(async path => {
    const file = await probes.describeFile(path)
    if (!file.ok || file.value.modified < earliest) return []
    return [{ path, seconds: (deadline.today() - file.value.modified) / 1000 }]
  })
  return (await Promise.all(ages)).flat()
}

/**
 * Watches where new connections go.
 * The numbers in the table include old connections, so they do not show what the scheduler does at this moment.
 */
async function observe(
  skews: readonly Skew[],
  read: () => Promise<readonly ServiceDrift[]>,
  pid: number | undefined,
  probes: Probes,
  deadline: Deadline,
): Promise<ShareFact[]> {
  const list = async (origin?: 'SYNC') => {
    const connections = await readConnections(pid, probes, origin)
    return connections.ok ? connections.value : []
  }
  // After a failover, synced connections become connections of this director. They are not new.
  const copies = await list('SYNC')
  const before = await list()
  const { unknown = [], persistence_granularity: wide = [] } = Object.groupBy(skews, ({ cause }) => cause)
  const grouped = wide.map(skew => countClients(skew, selectOwn(skew, before)))
  // A standby has only synced connections.
  const serving = unknown.filter(skew => selectOwn(skew, before).length > 0)
  if (serving.length === 0 || remaining(deadline) < 2 * watchingMs) return grouped
  await pause(watchingMs, deadline)
  const fresh = selectNewConnections([...copies, ...before], await list())
  const later = new Map((await read()).map(drift => [formatService(drift.expected.service), drift]))
  const lasting = serving.filter(skew => isUnchanged(skew, later.get(keyOf(skew))))
  return [...grouped, ...lasting.map(skew => countFresh(skew, selectOwn(skew, fresh)))]
}

function keyOf({ drift }: Skew): string {
  return formatService(drift.expected.service)
}

function selectOwn({ drift: { expected } }: Skew, connections: readonly IpvsConnection[]): IpvsConnection[] {
  const { service } = expected
  if (service.kind !== 'address' || service.protocol !== 'TCP') return []
  const own = formatEndpoint(service.address, service.port)
  const groups = Map.groupBy(connections, ({ virtual }) => virtual)
  return [...groups].flatMap(([virtual, same]) => (formatHexEndpoint(virtual) === own ? same : []))
}

/** True if the same real servers are still idle, and have not gained a connection. */
function isUnchanged(skew: Skew, later: ServiceDrift | undefined): boolean {
  const now = later && findSkew(later)
  const describe = ({ cause, idle }: Skew) => [cause, ...idle.map(({ expected }) => expected.name)].join()
  if (now === undefined || describe(now) !== describe(skew)) return false
  return sumBy(now.idle, countConnections) <= sumBy(skew.idle, countConnections)
}

function countFresh(skew: Skew, fresh: readonly IpvsConnection[]): ShareFact {
  const toBusy = fresh.filter(({ server }) => formatHexEndpoint(server) === skew.busy.found.address).length
  return { service: keyOf(skew), fresh: { toBusy, toOthers: fresh.length - toBusy } }
}

function countClients(skew: Skew, connections: readonly IpvsConnection[]): ShareFact {
  const { granularity = 0 } = skew.drift.found?.persistence ?? {}
  const clients = uniq(connections.map(({ client }) => client)).map(formatHexEndpoint)
  const networks = new Set(clients.map(client => networkOf(client, granularity)))
  return { service: keyOf(skew), clients: { addresses: clients.length, networks: networks.size } }
}
