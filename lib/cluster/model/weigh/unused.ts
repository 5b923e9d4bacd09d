import { elsewhere, fix } from '../../../core/action.ts'
import { shortenKey } from '../../../core/service.ts'
import { joinWords, plural } from '../../../core/text.ts'
import type { Parts, Service } from '../parts.ts'
import type { Problem } from '../problem.ts'

/** Somebody may have left an entry in the IPVS table long ago. Its failure hurts no client, nor does that of its hosts. */
export function limitToUsed(problem: Problem, parts: Parts): Problem {
  if (!parts.services.some(({ isUnused }) => isUnused)) return problem
  const affected: Service[] = listAffected(problem, parts)
  if (affected.length === 0 || !affected.every(({ isUnused }) => isUnused)) return problem
  const { state, actions } = problem
  const names: string = joinWords(
    affected.map(({ key }) => shortenKey(key)),
    3,
  )
  const it: string = plural(affected.length, 'it', 'them')
  const retire = fix(
    `The checks have seen no client of ${names}. If nobody needs ${it}, remove ${it} from the IPVS table`,
  )
  return {
    ...problem,
    state: state === 'CRITICAL' ? 'WARNING' : state,
    clients: 'nothing yet',
    actions: [elsewhere(retire), ...actions],
  }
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
