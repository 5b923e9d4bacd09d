import { isLoopback, listenForAdverts } from '@lvs/host/network'
import type { Outcome } from '@lvs/host/probes'
import { uniq } from 'es-toolkit/array'
import type { AdvertFacts, VipPlace } from '../facts.ts'
import type { RequestContext } from '../gather-context.ts'
import { mapVipsInParallel } from '../plan.ts'

/** With --listen, captures the VRRP adverts on the interfaces of the VIPs. */
export async function listenForVips(
  places: readonly Outcome<VipPlace>[],
  context: RequestContext,
): Promise<AdvertFacts[] | undefined> {
  const { listen: seconds } = context.options
  if (seconds === undefined) return undefined
  return mapVipsInParallel(chooseInterfaces(places, context), async name => ({
    interface: name,
    seconds,
    senders: await listenForAdverts(name, seconds, context.probes, context.deadline),
  }))
}

/** Returns the interfaces to listen on. Adverts do not arrive on a vmac interface, but on the interface of its instance. */
function chooseInterfaces(
  places: readonly Outcome<VipPlace>[],
  { options, instances, interfaces }: RequestContext,
): string[] {
  if (options.interface !== undefined) return [options.interface]
  const present = interfaces.ok ? interfaces.value.filter(link => !isLoopback(link)) : []
  const isVmac = (name: string) => present.some(link => link.name === name && link.kind === 'macvlan')
  const ofVips = places.flatMap(place => (place.ok && place.value.running ? place.value.interface : []))
  const ofInstances = instances.flatMap(instance => present.filter(({ name }) => name === instance.interface))
  return uniq([
    ...ofVips.filter(name => !isVmac(name)),
    ...(ofVips.some(isVmac) ? ofInstances.map(({ name }) => name) : []),
  ])
}
