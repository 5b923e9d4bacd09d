import type { Protocol } from '@lvs/host/addresses'
import type { Table } from '@lvs/host/ipvs'
import { findOwnAddresses } from '@lvs/host/network'
import type { Probes } from '@lvs/host/probes'
import { resolve, type Target } from '@lvs/host/requests'
import type { Deadline } from '@lvs/plugin'
import type { LocallyBoundVip } from '../facts.ts'

/**
 * Finds out whether this host has the VIP itself, and what its IPVS does with its own connections. A name counts if all its
 * addresses are here.
 */
export async function findOwnVip(
  { host, port, family }: Target,
  protocol: Protocol,
  probes: Probes,
  deadline: Deadline,
): Promise<LocallyBoundVip | undefined> {
  // The connections reuse this lookup.
  const addresses = await resolve(host, family, deadline)
  if (!addresses.ok) return undefined
  const known = await findOwnAddresses(addresses.value, probes, deadline)
  const [own, ...others] = addresses.value.map(each => known.get(each))
  if (own === undefined || others.includes(undefined)) return undefined
  const { readProcTable } = await import('@lvs/host/ipvs')
  const found = await readProcTable(undefined, probes)
  const table = found.ok && found.value !== 'no-module' ? found.value.table : undefined
  return {
    ...own,
    ipvs: table === undefined ? 'nothing' : findForwarding(own.address, port, protocol, table),
  }
}

/**
 * Returns how IPVS forwards this service: by `NAT`, or `direct` (DR, TUN).
 * Without a virtual server for it: `marks` if one with a firewall mark may match, and otherwise `nothing`.
 */
function findForwarding(
  address: string,
  port: number,
  protocol: Protocol,
  { services }: Table,
): LocallyBoundVip['ipvs'] {
  const all = [...services.values()]
  const fitting = all.filter(
    ({ service }) =>
      service.kind === 'address' &&
      service.protocol === protocol &&
      service.address === address &&
      (service.port === port || service.port === 0),
  )
  if (fitting.length === 0) return all.some(({ service }) => service.kind === 'fwmark') ? 'marks' : 'nothing'
  return fitting.every(({ servers }) => servers.every(({ forward }) => forward === 'NAT')) ? 'NAT' : 'direct'
}
