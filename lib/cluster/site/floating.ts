import { fix, type Hint } from '../../core/action.ts'
import { parseAddress } from '../../core/address.ts'
import type { FloatingAddress } from '../wire/layout.ts'
import { type Director, vipsOf } from './directors.ts'
import { Refusal, refuseUnknown } from './refusal.ts'
import type { Site } from './site.ts'

/** The addresses of the site file that a script moves. */
export function listFloating({ vips }: Pick<Site, 'vips'>): FloatingAddress[] {
  return Object.entries(vips).flatMap(([key, { floating, instance, bound = 'master' }]) => {
    const address = floating ? parseAddress(key)?.text : undefined
    return address === undefined ? [] : { address, instance, bound }
  })
}

/** The addresses that move between the directors, by keepalived or by a script. */
export function listMoving(directors: readonly Pick<Director, 'model'>[], site: Site): string[] {
  const configured = directors.flatMap(({ model }) => model.instances.flatMap(vipsOf))
  return [...configured, ...listFloating(site).map(({ address }) => address)]
}

/** Refuses a floating address that keepalived moves itself, or whose instance is not clear. */
export function refuseUnclearFloating(directors: readonly Director[], site: Site): void {
  const instances = directors.flatMap(({ model }) => model.instances)
  const names = instances.map(({ name }) => name)
  for (const { address, instance } of listFloating(site)) {
    const owner = instances.find(each => vipsOf(each).includes(address))
    if (owner !== undefined)
      throw new Refusal(`vips: ${address} is not floating, but a VIP of ${owner.name}`, [
        fix('Remove floating: true'),
      ])
    if (instance !== undefined) refuseUnknown(`vips: ${address}: instance`, [instance], names)
    else if (directors.some(({ model }) => model.instances.length > 1))
      throw new Refusal(`vips: the floating address ${address} may follow any of several instances`, [
        fix(`Name one, for example instance: ${names[0]}`),
      ])
  }
}

/** For an unknown address of the site file. An instance without VIPs only exists to run a script that moves one. */
export function adviseFloating(
  address: string | undefined,
  directors: readonly Director[],
): Hint | undefined {
  const isScripted = directors.some(({ model }) => model.instances.some(each => each.vips.length === 0))
  if (address === undefined || !isScripted) return undefined
  return [
    fix(`If a script moves this address, write in the site file: vips: { "${address}": { floating: true } }`),
  ]
}
