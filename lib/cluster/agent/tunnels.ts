/** Describes both ends of the LVS tunnels (TUN), so that the monitoring host can compare them. */

import { type DriftFacts, findAbsentVips, listTunnelDevices, type RealServerFacts } from '@lvs/checks/facts'
import { addressesOf, formatService } from '@lvs/host/addresses'
import { groupAlike } from '@lvs/host/data'
import { servicesOf } from '@lvs/host/keepalived-conf'
import { readFouPorts } from '@lvs/host/network'
import { valueIfOk } from '@lvs/host/probes'
import { uniq } from 'es-toolkit/array'
import type { SentTunnel, TunnelEnds } from '#wire/tunnels.ts'
import type { Context } from './run-check.ts'

/** Limits that keep the response small enough for NRPE. */
const max = { groups: 100, services: 200, devices: 100 }

/** Lists the tunnels in the keepalived.conf of a director. Services with the same tunnel and real servers share one entry. */
export function listTunnels({ expected }: DriftFacts): SentTunnel[] | undefined {
  const all = (expected.ok ? expected.value.virtualServers : []).values().flatMap(block => {
    const servers = [...block.realServers, block.sorryServer ?? []]
      .flat()
      .filter(({ method }) => method === 'TUN')
    return groupAlike(servers, ({ tunnel }) => JSON.stringify([tunnel]))
      .values()
      .flatMap(same => {
        const { tunnel = { type: 'ipip' as const } } = same[0]
        const realServers: string[] = addressesOf(same)
        return servicesOf(block).map(service => ({
          service,
          way: { tunnel, inner: service.family, realServers },
        }))
      })
  })
  const groups = groupAlike(all.take(max.services).toArray(), ({ way: path }) => JSON.stringify(path))
  if (groups.length === 0) return undefined
  return groups.slice(0, max.groups).map(same => ({
    ...same[0].way,
    vips: uniq(same.flatMap(({ service }) => (service.kind === 'address' ? service.address : []))),
    services: same.map(({ service }) => formatService(service)),
  }))
}

/**
 * Lists the tunnel devices and FOU ports of a real server, if only options have named a service with TUN (it has no `rip`).
 * Options do not name the type of the tunnel, so the monitoring host must compare it. Otherwise returns undefined.
 */
export async function describeTunnelEnds(
  checked: readonly RealServerFacts[],
  { probes, deadline }: Context,
): Promise<TunnelEnds | undefined> {
  const facts = checked.find(
    ({ local }) =>
      local?.expected.ok && local.expected.value.targets.some(({ method, rip }) => method === 'TUN' && !rip),
  )?.local
  if (facts?.interfaces.ok !== true) return undefined
  const devices = listTunnelDevices(facts)
  if (devices.length > max.devices) return undefined
  const ports = await readFouPorts(probes, deadline)
  return { devices, ports: valueIfOk(ports), absent: findAbsentVips(facts) }
}
