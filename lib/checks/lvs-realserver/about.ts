import { familyOf } from '../../core/address.ts'
import type { About } from '../../core/finding.ts'
import type { Impact } from '../../core/rule.ts'
import { formatService } from '../../core/service.ts'
import type { Target } from './facts.ts'

/**
 * The VIPs and services of these targets. A list is missing if the check cannot know it: behind NAT the port of the VIP may
 * differ, and --vip names only some VIPs.
 */
export function aboutTargets(targets: readonly Target[]): About {
  const vips = targets.map(({ method, vip, rip }) =>
    method === 'NAT' && rip === undefined ? undefined : vip,
  )
  const services = targets.map(({ method, vip, service }) =>
    method === 'NAT' || vip === undefined || service === undefined
      ? undefined
      : formatService({ kind: 'address', family: familyOf(vip), address: vip, ...service }),
  )
  return { vips: ifComplete(vips), services: ifComplete(services) }
}

function ifComplete(names: readonly (string | undefined)[]): string[] | undefined {
  return names.length > 0 && names.every(name => name !== undefined) ? [...new Set(names)] : undefined
}

/** @param checksPass false: the health checks fail too, so the directors send the clients to other real servers */
export function impactOf(checksPass: boolean | undefined): Impact {
  return checksPass === false ? 'nothing yet' : 'some fail'
}
