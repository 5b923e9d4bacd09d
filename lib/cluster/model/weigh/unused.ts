import type { Parts, Service } from '../parts.ts'
import type { Problem } from '../problem.ts'

/** Somebody may have left entries in the IPVS table long ago. Returns them, if the problem affects nothing else. */
export function listUnused(problem: Problem, parts: Parts): Service[] {
  if (!parts.services.some(({ isUnused }) => isUnused)) return []
  const affected: Service[] = listAffected(problem, parts)
  return affected.every(({ isUnused }) => isUnused) ? affected : []
}

/** Empty if the problem may also affect something else than services, such as a director or a VIP of VRRP. */
function listAffected({ services, servers, vips, place, breaks }: Problem, parts: Parts): Service[] {
  const { directors, index } = parts
  if (services?.size) return [...services]
  // A real server that answers ARP takes the VIP away from all its services.
  const isOfVip: boolean = place === 'VIP' || breaks?.includes('VIP') === true
  const ofServers: Service[] =
    servers === undefined || isOfVip || directors.some(({ name }) => servers.has(name))
      ? []
      : parts.services.filter(each => each.servers.some(({ address }) => servers.has(index.nameOf(address))))
  if (!vips?.size) return ofServers
  const isOnVip = ({ vip }: Service): boolean => vip === undefined || vips.has(vip)
  if (ofServers.length > 0) return ofServers.filter(isOnVip)
  const usesVrrp: boolean = directors.some(({ model }) =>
    model.instances.some(each => each.vips.some(({ address }) => vips.has(address))),
  )
  return usesVrrp ? [] : parts.services.filter(isOnVip)
}
