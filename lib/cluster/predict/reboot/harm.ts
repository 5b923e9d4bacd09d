import type { Cluster } from '../../model/cluster.ts'
import type { BootFact } from '../../wire/boot.ts'
import { playAll } from '../moves.ts'

export interface Rebooted {
  readonly cluster: Cluster
  readonly host: string
  /** false if it certainly does not. */
  readonly startsKeepalived: boolean
}

/** How clients notice a loss. undefined if health checks or the other directors keep them away from it. */
export type HarmFinder = (fact: BootFact) => string | undefined

/** @param all the facts of the host */
export function makeHarmFinder(all: readonly BootFact[], rebooted: Rebooted): HarmFinder {
  const { cluster, host } = rebooted
  const ofKind = Object.groupBy(all, ({ kind }) => kind)
  const returns = ({ effect }: BootFact): boolean => effect !== 'lost'
  // Without its service, a real server fails its health checks.
  const getsClients: boolean = ofKind.service?.some(returns) ?? true
  const hasVip: boolean = ofKind.vip?.some(returns) ?? false
  const tunnels = new Set(ofKind.vip?.map(({ device }) => device))
  const isDirector: boolean = ofKind.keepalived !== undefined
  const isRealServer: boolean = cluster.realServers.some(({ name }) => name === host)
  const isMaster: boolean =
    isDirector && !all.every(({ effect }) => effect === 'restored') && getsVips(rebooted)
  return ({ kind, name }) => {
    if (name.endsWith('.arp_ignore'))
      return hasVip ? 'this host takes the VIP from the director by ARP' : undefined
    const isOnWay: boolean =
      (kind === 'interface' && tunnels.has(name)) || (name.endsWith('.rp_filter') && !isDirector)
    if (kind === 'vip' || kind === 'gateway' || isOnWay)
      return getsClients ? 'the clients that the directors send there get no answer' : undefined
    const isProgram: boolean = (kind === 'service' && !isRealServer) || name.endsWith('.ip_nonlocal_bind')
    const isUnnoticed: boolean =
      kind === 'mark' || name.includes('forward') || (isProgram && !tracksPrograms(rebooted))
    return isMaster && isUnnoticed ? 'clients get no answer once the VIPs are back' : undefined
  }
}

/** Whether a director is MASTER again after its start. */
function getsVips({ cluster, host, startsKeepalived }: Rebooted): boolean {
  if (!startsKeepalived) return false
  const events = (['dies', 'starts'] as const).map(kind => ({ kind, director: host }))
  return playAll(cluster, events).vips.some(({ after }) => after.includes(host))
}

/** An agent before 0.11.0 does not report whether the file has dynamic_interfaces. */
export function mayWaitForInterfaces({ directors }: Cluster, host: string): boolean {
  return directors.find(({ name }) => name === host)?.model.global.dynamicInterfaces !== false
}

function tracksPrograms({ cluster, host }: Rebooted): boolean {
  const { instances = [], syncGroups = [] } = cluster.directors.find(({ name }) => name === host)?.model ?? {}
  return (
    [...instances, ...syncGroups].some(({ trackScripts }) => trackScripts.length > 0) ||
    instances.some(({ candidate }) => candidate?.trackers.some(({ kind }) => kind !== 'interface'))
  )
}

/** Without dynamic_interfaces, keepalived ends if an interface of its file does not exist. Its unit does not start it again. */
export function isNeededForStart({ kind, name }: BootFact, { directors }: Cluster, host: string): boolean {
  const model = directors.find(each => each.name === host)?.model
  if (kind !== 'interface' || model === undefined || model.global.dynamicInterfaces) return false
  return (
    model.instances.some(
      each => each.interface?.value === name || each.vips.some(({ device }) => device === name),
    ) ||
    [...model.instances, ...model.syncGroups].some(each =>
      each.trackInterfaces.some(({ value }) => value === name),
    )
  )
}
