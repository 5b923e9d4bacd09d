import type { Placed } from '../../../../simulation/ipvs/holders.ts'
import { countOpen, isServing, type Member } from '../../../../simulation/ipvs/pool.ts'
import type { Cluster } from '../../../model/cluster.ts'
import type { RealServer } from '../../../model/parts.ts'
import { addUp } from '../../prediction.ts'
import { listPlaces } from '../places.ts'

/** A virtual server on one director, with the entries of the real server in it. */
export interface Share extends Placed {
  readonly own: readonly Member[]
}

/** How far the removal of a real server has come. */
export interface Progress {
  readonly host: RealServer
  readonly shares: readonly Share[]
  /** The virtual servers in which it has a weight above 0. */
  readonly serving: { readonly active: readonly Share[]; readonly standby: readonly Share[] }
  /** Established connections. undefined: some entries may be such. */
  readonly open: number | undefined
  /** Entries for UDP. Their clients stay until they have been silent for some minutes. */
  readonly flows: number
  /** The virtual servers whose remembered clients still come, although it has weight 0. */
  readonly sticky: readonly Share[]
  /** undefined if they are unknown. */
  readonly remembered?: { readonly clients: number; readonly seconds: number }
  /** With conn_reuse_mode 0, an entry that has ended leads a new connection from the same port to it. */
  readonly reusable: number
  readonly service: 'runs' | 'stopped' | 'unknown'
  /** The VIPs that it needs on lo, and whether it has them. */
  readonly vips: readonly string[]
  readonly binding: 'bound' | 'partly removed' | 'removed' | 'unknown'
}

export function findProgress(cluster: Cluster, host: RealServer): Progress {
  const shares = listPlaces(cluster, host).map(place => ({
    ...place,
    own: place.pool.members.filter(({ address }) => host.addresses.includes(address)),
  }))
  const active = shares.filter(({ isActive }) => isActive)
  const serving = shares.filter(({ own }) => own.some(isServing))
  const drained = active.filter(({ own }) => own.some(({ weight }) => weight === 0))
  const { udp = [], tcp = [] } = Object.groupBy(active, ({ pool }) =>
    pool.key.startsWith('UDP') ? 'udp' : 'tcp',
  )
  const counts = tcp.map(({ own }) => countOpen(own) ?? (countEntries(own) === 0 ? 0 : undefined))
  const reusing = drained.filter(({ director }) => director.kernel?.settings.conn_reuse_mode === 0)
  return {
    host,
    shares,
    serving: {
      active: serving.filter(({ isActive }) => isActive),
      standby: serving.filter(({ isActive }) => !isActive),
    },
    open: counts.includes(undefined) ? undefined : addUp(counts, each => each),
    flows: Math.max(
      addUp(udp, ({ own, pool }) => (pool.block.onePacket ? 0 : countEntries(own))),
      countMarkedFlows(active, host),
    ),
    ...findRemembered(drained, host),
    reusable: addUp(reusing, ({ own, pool }) =>
      pool.key.startsWith('UDP') ? 0 : countEntries(own) - (countOpen(own) ?? 0),
    ),
    ...readAgent(cluster, host, active),
  }
}

function countEntries(members: readonly Member[]): number {
  return addUp(members, ({ entries }) => entries)
}

function countMarkedFlows(active: readonly Share[], { addresses }: RealServer): number {
  const marks = active.filter(({ pool, own }) => pool.vip === undefined && countEntries(own) > 0)
  const flows = [...new Set(marks.map(({ director }) => director))].flatMap(
    ({ kernel }) => kernel?.sample?.flows ?? [],
  )
  return addUp(flows, ([address, entries]) => (addresses.includes(address) ? entries : 0))
}

export function keepsClients({ director, pool }: Share): boolean {
  return pool.block.persistence !== undefined && director.kernel?.settings.expire_quiescent_template !== 1
}

function findRemembered(
  drained: readonly Share[],
  { addresses }: RealServer,
): Pick<Progress, 'sticky' | 'remembered'> {
  const sticky = drained.filter(keepsClients)
  const samples = [...new Set(sticky.map(({ director }) => director.kernel?.sample))]
  const found = samples.flatMap(
    each => each?.remembered.filter(([address]) => addresses.includes(address)) ?? [],
  )
  if (!samples.every(each => each?.isWhole)) return { sticky }
  const seconds = found.reduce((most, [, , left]) => Math.max(most, left), 0)
  return {
    sticky: found.length > 0 ? sticky : [],
    remembered: { clients: addUp(found, ([, clients]) => clients), seconds },
  }
}

function readAgent(
  { services, isFilesOnly }: Cluster,
  host: RealServer,
  active: readonly Share[],
): Pick<Progress, 'service' | 'vips' | 'binding'> {
  const isDirect = ({ real, isSorry }: Member, { pool }: Share) =>
    (isSorry ? pool.block.sorryServer : real)?.method !== 'NAT'
  const marks = new Map(services.map(({ key, vip }) => [key, vip]))
  const direct = active.filter(share => share.own.some(each => isDirect(each, share)))
  const vips = [...new Set(direct.flatMap(({ pool }) => pool.vip ?? marks.get(pool.key) ?? []))]
  const isChecked = ({ real }: Member) => (real?.checkers.length ?? 0) > 0
  const passes =
    !isFilesOnly && active.some(({ own }) => own.some(each => isChecked(each) && isServing(each)))
  const listens = host.listens.or(passes || undefined)
  return {
    service: listens === undefined ? 'unknown' : listens ? 'runs' : 'stopped',
    vips,
    binding: host.binding.or('unknown'),
  }
}
