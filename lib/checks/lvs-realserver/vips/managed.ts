import { addressesOf, ownAddressesOf, vipsOf } from '@lvs/host/addresses'
import { findKeepalived } from '@lvs/host/keepalived'
import { locateConfig, readModel } from '@lvs/host/keepalived-conf'
import type { Probes } from '@lvs/host/probes'
import type { Deadline } from '@lvs/plugin'
import { targetsOfModel } from '../expected/targets.ts'
import { interfacesOf, type LocalServerFacts, type ManagedVips } from '../facts.ts'
import { isVipOwner } from '../interfaces/director-links.ts'
import type { ExpectedServerVip } from './vip-state.ts'

/**
 * Finds those of the VIPs that a keepalived on this host adds and removes.
 * A standby that is also a real server of a VIP needs it on lo, and keepalived does not manage that address.
 */
export async function findManagedVips(
  vips: readonly ExpectedServerVip[],
  host: Pick<LocalServerFacts, 'interfaces' | 'director'>,
  probes: Probes,
  deadline: Deadline,
): Promise<ManagedVips | undefined> {
  const found = await findKeepalived({}, probes)
  if (found.ok && (found.value.running === undefined || found.value.running.network === 'other'))
    return undefined
  const location = await locateConfig({}, probes)
  const model = location.ok
    ? await readModel(location.value.source, location.value.configId, probes, deadline)
    : location
  // With hidepid, only the file shows whether this host is a director.
  if (!found.ok && !model.ok && model.kind === 'missing') return undefined
  const own = new Set(ownAddressesOf(interfacesOf(host)))
  const named = { vips: addressesOf(vips), ports: [], method: 'DR', family: undefined } as const
  // The VIPs for which this host is a real server, according to its own keepalived.conf or else its IPVS table.
  const served =
    model.ok && model.value.virtualServers.length > 0
      ? targetsOfModel(model.value, own, named).targets.flatMap(({ vip, rip }) => (rip && vip) ?? [])
      : (host.director?.vips ?? [])
  const managed = vips.filter(
    ({ address, holdings, targets }) =>
      (!model.ok || vipsOf(model.value.instances).includes(address)) &&
      (isVipOwner(holdings) || !(served.includes(address) || targets.some(({ rip }) => rip !== undefined))),
  )
  return managed.length === 0 ? undefined : { vips: addressesOf(managed), isCertain: found.ok && model.ok }
}
