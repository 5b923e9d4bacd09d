/** Derives IPVS services, VIPs and the sync daemon from the model of keepalived.conf. */

import { parseAddress } from '#addresses/address.ts'
import type { Protocol, ServiceId } from '#addresses/service.ts'
import type { DescribedModel, DescribedVirtualServer } from './configuration.ts'
import type { Model, SyncDaemon } from './model.ts'
import { fromBits, toBits } from './values/address.ts'

type TargetsWithProtocol = Pick<DescribedVirtualServer, 'targets' | 'protocol'>

/** Yields the services that the kernel has for a virtual server, one by one: a range may contain thousands. */
export function* servicesOf({ targets, protocol }: TargetsWithProtocol): Generator<ServiceId> {
  for (const target of targets) {
    if (target.kind === 'fwmark') {
      yield { kind: 'fwmark', family: target.family, mark: target.fwmark }
      continue
    }
    const { family, port } = target
    // Most are single addresses, and big numbers are slow.
    if (target.first === target.last) {
      yield { kind: 'address', protocol, family, address: target.first, port }
      continue
    }
    const last = toBits(target.last)
    for (let bits = toBits(target.first); bits <= last; bits++) {
      yield { kind: 'address', protocol, family, address: fromBits(bits, family), port }
    }
  }
}

/** Maximum number of services that the checks examine. A range may contain millions. */
const maxServices = 20_000

/**
 * Returns the VIPs of a director without VRRP: the addresses of its virtual servers.
 * Those of firewall marks are unknown. undefined if the configuration is meant to use VRRP, or balances nothing.
 */
export function listVipsWithoutVrrp({
  instances,
  mayHideInstances,
  virtualServers,
}: Pick<DescribedModel, 'instances' | 'virtualServers'> & Pick<Model, 'mayHideInstances'>):
  | string[]
  | undefined {
  if (instances.length > 0 || mayHideInstances || virtualServers.length === 0) return undefined
  const services = virtualServers.values().flatMap(servicesOf).take(maxServices)
  return [...new Set(services.flatMap(service => (service.kind === 'address' ? [service.address] : [])))]
}

/**
 * Returns the VIPs that a director without VRRP needs all the time.
 * With ha_suspend, or for a service known only from the kernel's table (as with ldirectord), Pacemaker may move the VIP.
 */
export function listNeededVips(model: Model): string[] {
  const virtualServers = model.virtualServers.filter(
    ({ haSuspend, origin }) => !haSuspend && origin !== 'table',
  )
  return listVipsWithoutVrrp({ ...model, virtualServers }) ?? []
}

/**
 * True if a virtual server has this service.
 * It compares with the ends of each range, because ranges may be too large to enumerate.
 */
export function serves(
  { targets, protocol }: TargetsWithProtocol,
  {
    host,
    port,
    protocol: asked,
  }: { readonly host: string; readonly port: number; readonly protocol: Protocol },
): boolean {
  const address = parseAddress(host)
  if (protocol !== asked || address === undefined || host.includes('%')) return false
  const bits = toBits(address.text)
  return targets.some(
    target =>
      target.kind === 'address' &&
      target.family === address.family &&
      [0, port].includes(target.port) &&
      toBits(target.first) <= bits &&
      bits <= toBits(target.last),
  )
}

/**
 * Returns how many bits of a client's address count for the persistence of a service, as ipvsadm shows it.
 * For a group with both families the model has only one number. There each service uses all bits of its family.
 */
export function granularityOf(
  { targets, persistence }: Pick<DescribedVirtualServer, 'targets' | 'persistence'>,
  service: ServiceId,
): number {
  const whole = service.family === 4 ? 32 : 128
  const mixed = targets.some(target => target.family !== service.family)
  return mixed ? whole : (persistence?.granularity ?? whole)
}

/**
 * Returns the sync daemon with its effective id.
 * Without an id, keepalived uses the virtual_router_id of the instance that the daemon follows, or else 0.
 */
export function syncDaemonOf({ global, instances }: Model): SyncDaemon | undefined {
  const daemon = global.syncDaemon?.value
  if (daemon === undefined) return undefined
  if (daemon.instance === undefined) return { ...daemon, id: daemon.id ?? 0 }
  const leading = instances.find(({ name }) => name === daemon.instance)
  return { ...daemon, id: daemon.id ?? leading?.routerId?.value }
}
