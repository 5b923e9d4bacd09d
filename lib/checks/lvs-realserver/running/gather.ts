import { formatEndpoint, keyOfService } from '@lvs/host/addresses'
import { readTcpConnections, selectLocal } from '@lvs/host/network'
import { type Probes, pause, valueIfOk } from '@lvs/host/probes'
import { type Deadline, remaining } from '@lvs/plugin'
import { uniq } from 'es-toolkit/array'
import { type ClientConnections, watchingTime } from '#shared/connected-clients.ts'
import { firewallIfRead } from '#shared/firewall/facts.ts'
import type { ForwardedService, LocalServerFacts } from '../facts.ts'
import { groupByTunnel, listTunnelDevices } from '../tunnel/devices.ts'
import { judgeUnpacking } from '../tunnel/unpacking.ts'

/**
 * Adds the new client connections that work, as evidence against a setting that seems to block them.
 * Without such a setting, the check does not watch connections, so a healthy host costs nothing.
 */
export async function addConnected(
  facts: LocalServerFacts,
  probes: Probes,
  deadline: Deadline,
): Promise<LocalServerFacts> {
  // Behind NAT, health checks look like clients.
  const targets = facts.expected.ok
    ? facts.expected.value.targets.filter(({ method }) => method !== 'NAT')
    : []
  if (targets.length === 0 || remaining(deadline) < 2 * watchingTime) return facts
  if (!(await seemsBlocked(targets, facts))) return facts
  const connected: ClientConnections[] = await watchConnections(targets, probes, deadline)
  return connected.length === 0 ? facts : { ...facts, connected }
}

async function seemsBlocked(targets: readonly ForwardedService[], facts: LocalServerFacts): Promise<boolean> {
  const ports = valueIfOk(facts.fouPorts)
  if (groupByTunnel(targets).some(sent => judgeUnpacking(sent, listTunnelDevices(facts), ports).length > 0))
    return true
  const reading = firewallIfRead(facts.firewall)
  if (reading === undefined) return false
  const { listJourneys } = await import('../firewall/packets-to-follow.ts')
  const { follow } = await import('@lvs/host/firewall')
  return listJourneys(targets, facts).some(
    ({ hooks, packet }) => follow(reading.ruleset, hooks, packet)?.how === 'dropped',
  )
}

async function watchConnections(
  targets: readonly ForwardedService[],
  probes: Probes,
  deadline: Deadline,
): Promise<ClientConnections[]> {
  const vips = new Set(targets.map(({ vip }) => vip))
  const read = async () => (await readTcpConnections(probes))?.filter(({ address }) => vips.has(address))
  const first = await read()
  if (first === undefined || first.length === 0) return []
  await pause(watchingTime, deadline)
  const known = new Set(first.map(connection => JSON.stringify(connection)))
  const added = ((await read()) ?? []).filter(connection => !known.has(JSON.stringify(connection)))
  // The packets of this host itself use neither the tunnel nor the rules for clients.
  const own = new Set(await selectLocal(uniq(added.map(({ peer }) => peer)), probes))
  const groups = Map.groupBy(
    added.filter(({ peer }) => !own.has(peer)),
    ({ address, port }) => formatEndpoint(address, port),
  )
  return [...groups].map(([endpoint, same]) => {
    const { address: vip = '', port = 0 } = same[0] ?? {}
    return {
      services: [keyOfService(vip, { protocol: 'TCP', port })],
      endpoint,
      vip,
      connections: same.length,
    }
  })
}
