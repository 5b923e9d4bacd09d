import type { Placed } from '../../../../simulation/ipvs/holders.ts'
import { countOpen, isServing, type Member } from '../../../../simulation/ipvs/pool.ts'
import type { Host, Report } from '../../../facts.ts'
import type { Cluster } from '../../cluster.ts'
import { listPlaces } from '../places.ts'
import { addUp } from '../words.ts'

/** A virtual server on one director, with the entries of the real server in it. */
export interface Share extends Placed {
  readonly own: readonly Member[]
}

/** How far the removal of a real server has come. */
export interface Progress {
  readonly host: Host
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

export function findProgress(cluster: Cluster, host: Host): Progress {
  const shares = listPlaces(cluster, host).map(place => ({
    ...place,
    own: place.pool.members.filter(({ address }) => host.addresses.includes(address)),
  }))
  const active = shares.filter(({ isActive }) => isActive)
  const serving = shares.filter(({ own }) => own.some(isServing))
  const drained = active.filter(({ own }) => own.some(({ weight }) => weight === 0))
  const { udp = [], tcp = [] } = Object.groupBy(active, ({ pool }) =>
    pool.block.protocol === 'UDP' ? 'udp' : 'tcp',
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
    flows: addUp(udp, ({ own, pool }) => (pool.block.onePacket ? 0 : countEntries(own))),
    ...findRemembered(drained, host),
    reusable: addUp(reusing, ({ own, pool }) =>
      pool.block.protocol === 'TCP' ? countEntries(own) - (countOpen(own) ?? 0) : 0,
    ),
    ...readAgent(cluster, host, active),
  }
}

function countEntries(members: readonly Member[]): number {
  return addUp(members, ({ entries }) => entries)
}

export function keepsClients({ director, pool }: Share): boolean {
  return pool.block.persistence !== undefined && director.kernel?.settings.expire_quiescent_template !== 1
}

function findRemembered(
  drained: readonly Share[],
  { addresses }: Host,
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

/** The agent of a real server checks each VIP in a call of its own. */
function readAgent(
  { facts, isFilesOnly }: Cluster,
  host: Host,
  active: readonly Share[],
): Pick<Progress, 'service' | 'vips' | 'binding'> {
  const isDirect = ({ real, isSorry }: Member, { pool }: Share) =>
    (isSorry ? pool.block.sorryServer : real)?.method !== 'NAT'
  const marks = new Map(facts.layout.services.map(({ key, vip }) => [key, vip]))
  const direct = active.filter(share => share.own.some(each => isDirect(each, share)))
  const vips = [...new Set(direct.flatMap(({ pool }) => pool.vip ?? marks.get(pool.key) ?? []))]
  const reports = facts.reports.filter(each => each.host === host.name && isFromAgent(each))
  if (reports.length === 0) {
    const isChecked = ({ real }: Member) => (real?.checkers.length ?? 0) > 0
    const passes = active.some(({ own }) => own.some(each => isChecked(each) && isServing(each)))
    return { service: passes && !isFilesOnly ? 'runs' : 'unknown', vips, binding: 'unknown' }
  }
  const problems = reports.flatMap(each => each.problems)
  const removed = new Set(
    problems.flatMap(({ rule, about }) =>
      rule === 'drained' || rule === 'vip-not-bound' ? (about?.vips ?? []) : [],
    ),
  )
  const isClosed = (report: Report) =>
    report.problems.some(({ rule }) => rule === 'drained' || rule === 'service-down')
  // A call without ports, as for a firewall mark, cannot see the service.
  const isStopped = reports.some(isClosed) && active.every(({ own }) => own.every(mayBeStopped))
  const isUnread = problems.some(({ state }) => state === 'UNKNOWN')
  const missing = vips.filter(each => removed.has(each)).length
  return {
    service: isStopped ? 'stopped' : isUnread ? 'unknown' : 'runs',
    vips,
    binding:
      missing === 0 ? (isUnread ? 'unknown' : 'bound') : missing < vips.length ? 'partly removed' : 'removed',
  }
}

/** If some ports are closed, the table shows whether the others still pass their health checks. */
function mayBeStopped({ real, weight }: Member): boolean {
  if (weight === undefined || real === undefined || real.checkers.length === 0) return true
  return weight === 0 && real.inhibitOnFailure
}

/** The monitoring host runs the same check from outside, with the address of the real server. */
function isFromAgent({ check, metrics, problems }: Report): boolean {
  if (check !== 'check_lvs_realserver') return false
  return (
    metrics.some(({ label }) => label.startsWith('load')) || problems.some(({ rule }) => onHost.has(rule))
  )
}

const onHost: ReadonlySet<string> = new Set(['drained', 'service-down', 'vip-not-bound'])
