/**
 * Reads live kernel state that can correct conclusions from keepalived.conf: the forwarding methods in the IPVS table,
 * and new client connections.
 */

import { formatService } from '@lvs/host/addresses'
import {
  formatHexEndpoint,
  type IpvsConnection,
  readConnections,
  selectNewConnections,
  type Table,
  type TableService,
} from '@lvs/host/ipvs'
import { selectLocal } from '@lvs/host/network'
import { type Probes, pause } from '@lvs/host/probes'
import { type Deadline, remaining } from '@lvs/plugin'
import { uniq } from 'es-toolkit/array'
import { type ClientConnections, watchingTime } from '#shared/connected-clients.ts'
import { firewallIfRead } from '#shared/firewall/facts.ts'
import type { LocalDirectorFacts } from '../facts.ts'
import type { RunningFacts } from './facts.ts'

/**
 * Adds the `RunningFacts`.
 * The check only watches the connections if a setting seems to block them, so a healthy director costs nothing.
 * `table` is the IPVS table in the network namespace of the check.
 */
export async function addRunningFacts(
  facts: LocalDirectorFacts,
  table: Table | undefined,
  probes: Probes,
  deadline: Deadline,
): Promise<LocalDirectorFacts> {
  if (table === undefined || !facts.expected.ok) return facts
  const servers = [...table.services.values()].flatMap(service => service.servers)
  const byAddress = Map.groupBy(servers, ({ address }) => address)
  const withOtherMethod: string[] = (facts.expected.value.realServers ?? []).flatMap(({ address, method }) =>
    byAddress.get(address)?.every(({ forward }) => forward !== method && forward !== 'Local') ? address : [],
  )
  const hasClients: boolean = servers.some(({ active = 0, inactive = 0 }) => active + inactive > 0)
  const isWorthIt: boolean =
    hasClients && remaining(deadline) >= 2 * watchingTime && (await seemsBlocked(facts))
  const connected: ClientConnections[] = isWorthIt ? await watchConnections(table, probes, deadline) : []
  const running: RunningFacts = {
    ...(connected.length > 0 && { connected }),
    ...(withOtherMethod.length > 0 && { withOtherMethod }),
  }
  return Object.keys(running).length === 0 ? facts : { ...facts, running }
}

/** True if a route, a sysctl, a firewall mark or a firewall rule suggests that clients cannot get through. */
async function seemsBlocked({
  network,
  settings,
  path,
  vmacs,
  packetFilter,
  expected,
}: LocalDirectorFacts): Promise<boolean> {
  const { offLink = [], misplaced = [] } = network.ok ? network.value : {}
  const { marks = [], firewall } = packetFilter ?? {}
  const signs: readonly boolean[] = [
    offLink.length + misplaced.length + (path?.settings?.notForwarding?.length ?? 0) > 0,
    [settings.forward4, settings.forward6].some(outcome => outcome?.ok && outcome.value === 0),
    vmacs?.some(({ rpFilter }) => rpFilter === 1) === true,
    marks.some(mark => !mark.isSet || (mark.foreign ?? mark.replaced ?? mark.refused) !== undefined),
  ]
  if (signs.includes(true)) return true
  const reading = firewallIfRead(firewall)
  if (packetFilter === undefined || reading === undefined || !expected.ok) return false
  const { listJourneys } = await import('../firewall/packets-to-follow.ts')
  const { follow } = await import('@lvs/host/firewall')
  return listJourneys(packetFilter, expected.value.instances).some(
    ({ hooks, packet }) => follow(reading.ruleset, hooks, packet) !== undefined,
  )
}

/** Reads the IPVS connections twice, and counts the new ones of other hosts that got a response. */
async function watchConnections(
  table: Table,
  probes: Probes,
  deadline: Deadline,
): Promise<ClientConnections[]> {
  const first = await readConnections(undefined, probes)
  if (!first.ok || first.value.length === 0) return []
  await pause(watchingTime, deadline)
  const second = await readConnections(undefined, probes)
  if (!second.ok) return []
  const added: IpvsConnection[] = selectNewConnections(first.value, second.value)
  // The packets of this host itself meet other rules and routes than those of clients.
  const own = new Set(await selectLocal(uniq(added.map(({ client }) => formatHexEndpoint(client))), probes))
  return countConnected(
    added.filter(({ client }) => !own.has(formatHexEndpoint(client))),
    table,
  )
}

/** Counts the connections with a response, for each virtual server and real server that responds to most of them. */
export function countConnected(
  connections: readonly IpvsConnection[],
  { services }: Table,
): ClientConnections[] {
  const marked = [...services.values()].filter(({ service }) => service.kind === 'fwmark')
  const groups = Map.groupBy(connections, ({ virtual, server }) => `${virtual} ${server}`)
  return [...groups.values()].flatMap((same): ClientConnections | [] => {
    const { virtual = '', server = '' } = same[0] ?? {}
    const [endpoint, realServer] = [formatHexEndpoint(virtual), formatHexEndpoint(server)]
    const findServer = ({ servers }: TableService) => servers.find(({ address }) => address === realServer)
    const named = services.get(`TCP ${endpoint}`) ?? services.get(`TCP ${endpoint.replace(/\d+$/, '0')}`)
    // A connection does not show its firewall mark.
    const [own, other] = named === undefined ? marked.filter(findServer) : [named]
    const method = own && findServer(own)?.forward
    const answered: number = same.filter(({ state }) => isAnswered(state, method)).length
    if (own === undefined || other !== undefined || answered * 2 <= same.length) return []
    const names: string[] = uniq([formatService(own.service), `TCP ${endpoint}`])
    const vip: string = formatHexEndpoint(virtual.split(' ')[0] ?? '')
    return { services: names, endpoint, vip, realServer, method, connections: answered }
  })
}

/**
 * True if the TCP state shows that the client got a response.
 * If IPVS sees no responses, TIME_WAIT shows that packets of the client were lost: see `countAnswers`.
 */
function isAnswered(state: string, method: string | undefined): boolean {
  return state === 'ESTABLISHED' || state === 'FIN_WAIT' || (state === 'TIME_WAIT' && method === 'NAT')
}
