/** No file on a director lists the entries of ipvsadm, a script or ldirectord. Only the cluster knows which ones it needs. */

import { report } from '../../../checks/ipvs-drift/rules.ts'
import { elsewhere, fix, look } from '../../../core/action.ts'
import type { Finding } from '../../../core/finding.ts'
import { shortenKey } from '../../../core/service.ts'
import { joinWords, plural, withVerb } from '../../../core/text.ts'
import type { Snapshot } from '../../wire/look.ts'
import type { Parts, Service } from '../parts.ts'
import type { Problem } from '../problem.ts'

/** Reports the needed entries that have left the table of the director with their VIP. */
export function judgeLostEntries(
  director: string,
  { reports }: Snapshot,
  { services, findVip }: Parts,
): Finding[] {
  // check_ipvs_drift reports an empty table itself.
  const reported = new Set(
    reports
      .flatMap(({ host, problems }) => (host === director ? problems : []))
      .flatMap(({ rule, about }) => (rule === 'virtual-server-missing' ? (about?.services ?? []) : [])),
  )
  const isLost = ({ vip, branches, answers }: Service): boolean =>
    !answers.or(false) &&
    findVip(vip).holders.includes(director) &&
    branches.some(each => each.director === director && each.pools.some(({ isMissing }) => isMissing))
  const keys: string[] = services
    .filter(each => each.origin === 'table' && !each.isUnused && !reported.has(each.key) && isLost(each))
    .map(({ key }) => key)
  if (keys.length === 0) return []
  const it: string = plural(keys.length, 'it', 'them')
  const text: string = `${withVerb(keys.map(shortenKey), 'is', 'are', 3)} missing from the IPVS table`
  const actions = [
    look('Read the log of the program that fills the table, such as ldirectord'),
    elsewhere(fix(`If you have retired ${it}, use a site file that does not list ${it}`)),
  ]
  return [report('virtual-server-missing', text, { about: { services: keys }, actions })]
}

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
