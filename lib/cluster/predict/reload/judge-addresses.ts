import { findScript } from '../../../checks/standby-script.ts'
import { elsewhere, fix } from '../../../core/action.ts'
import { joinWords } from '../../../core/text.ts'
import type { Cluster } from '../../model/cluster.ts'
import type { Concern } from '../../model/problem.ts'
import { aboutServices, nameServices } from '../words.ts'
import type { Setting } from './judge-services.ts'

/** IPVS only gets the packets for an address of its host, and the new file may lack the VIP of a new virtual server. */
export function judgeNewAddresses(
  { host, plan, next, isActive }: Setting,
  { settings, vips }: Cluster,
): Concern[] {
  const { instances } = next.model
  const own: string[] = settings.listOwnSubnets(host).map(({ address }) => address)
  // Another program or a script may add the address.
  if (own.length === 0 || instances.length === 0 || findScript(instances) !== undefined) return []
  if (next.outline?.entries.some(([keyword]) => keyword === 'static_ipaddress')) return []
  const moved = [...vips, ...instances.flatMap(each => each.vips)].map(({ address }) => address)
  const known = new Set<string | undefined>([undefined, ...own, ...moved])
  const services = plan.services.filter(each => !each.before && !known.has(each.vip) && isActive(each))
  if (services.length === 0) return []
  const about = aboutServices(services, host)
  const names: string = joinWords(about.vips ?? [], 3)
  return [
    {
      rule: 'service-would-fail',
      state: 'CRITICAL',
      text: `clients of ${nameServices(services)} get no answer`,
      because: `neither an interface nor a vrrp_instance of ${host} has ${names}`,
      actions: [elsewhere(fix(`Write ${names} in virtual_ipaddress_excluded of a vrrp_instance`))],
      about,
      values: { reason: 'vip-in-no-instance' },
    },
  ]
}
