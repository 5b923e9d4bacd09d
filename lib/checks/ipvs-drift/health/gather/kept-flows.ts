/**
 * Finds UDP clients that stay with a failed real server. Weight 0 does not end a flow, and each datagram renews it.
 * The flows of a removed server stay until they expire.
 */

import { formatService } from '@lvs/host/addresses'
import { formatHexEndpoint, type IpvsConnection, readConnections } from '@lvs/host/ipvs'
import { readSysctl } from '@lvs/host/network'
import { noteTimeoutGap, type Probes, pause, valueIfOk } from '@lvs/host/probes'
import { type Deadline, remaining } from '@lvs/plugin'
import { listServers } from '#shared/drift/compare.ts'
import type { HealthFact } from '#shared/drift/facts.ts'
import { compareFacts } from '../../compare-facts.ts'
import type { DriftFacts } from '../../facts.ts'

/** Milliseconds between the two readings. The timer of an idle flow then falls by at least two seconds. */
const interval: number = 2_500

/** Sets `hasFlows` in the failed health checks of the real servers that keep their UDP clients. */
export async function markKeptFlows(
  facts: DriftFacts,
  probes: Probes,
  deadline: Deadline,
): Promise<DriftFacts> {
  const { health = [], table } = facts
  const failed = health.filter(({ service, verdict }) => verdict.result === 'failed' && /^UDP /.test(service))
  if (failed.length === 0 || !table.ok) return facts
  const pairs = new Map(
    listServers(compareFacts(facts)).map(({ drift, pair }) => [
      `${formatService(drift.expected.service)} ${pair.expected.name}`,
      pair,
    ]),
  )
  const keys: string[] = failed.map(keyOf).filter(key => pairs.has(key))
  const drained: string[] = keys.filter(key => {
    const { weight, inactive } = pairs.get(key)?.found ?? {}
    return weight === 0 && inactive !== 0
  })
  // DNS is skipped: a resolver takes a new port for each query, so it never stays with an old flow.
  const removed: string[] = keys.filter(key => !pairs.get(key)?.found && !key.includes(':53 '))
  const { pid } = table.value
  const kept: string[] = [
    ...(await listRenewed(drained, pid, probes, deadline)),
    ...(await listStranded(removed, pid, probes)),
  ]
  if (kept.length === 0) return facts
  return {
    ...facts,
    health: health.map(fact =>
      failed.includes(fact) && kept.includes(keyOf(fact)) ? { ...fact, hasFlows: true } : fact,
    ),
  }
}

/** Returns those of the real servers with weight 0 that still get datagrams. */
async function listRenewed(
  keys: readonly string[],
  pid: number | undefined,
  probes: Probes,
  deadline: Deadline,
): Promise<string[]> {
  if (keys.length === 0) return []
  if (remaining(deadline) < interval + 1_000) {
    noteTimeoutGap('the UDP flows of failed real servers', probes)
    return []
  }
  const before: FlowsByServer = await readFlows(pid, probes)
  await pause(interval, deadline)
  const after: FlowsByServer = await readFlows(pid, probes)
  const readTimer = (flows: readonly IpvsConnection[] | undefined): number =>
    flows ? Math.max(...flows.map(({ left }) => left)) : Number.NaN
  // `left` is the time until a flow expires. It only falls by less than 2 s if a datagram has renewed it.
  return keys.filter(key => readTimer(after.get(key)) > readTimer(before.get(key)) - 2)
}

/**
 * Returns those of the removed real servers whose datagrams IPVS drops, because expire_nodest_conn is 0.
 * A server needs flows of two clients, because those of one may be test requests.
 */
async function listStranded(
  keys: readonly string[],
  pid: number | undefined,
  probes: Probes,
): Promise<string[]> {
  if (keys.length === 0) return []
  const flows: FlowsByServer = await readFlows(pid, probes)
  const used: string[] = keys.filter(key => new Set(flows.get(key)?.map(({ client }) => client)).size > 1)
  const expires = used.length > 0 && (await readSysctl(['net', 'ipv4', 'vs', 'expire_nodest_conn'], probes))
  return expires && valueIfOk(expires) === 0 ? used : []
}

function keyOf({ service, server }: HealthFact): string {
  return `${service} ${server}`
}

type FlowsByServer = ReadonlyMap<string, readonly IpvsConnection[]>

async function readFlows(pid: number | undefined, probes: Probes): Promise<FlowsByServer> {
  const flows = valueIfOk(await readConnections(pid, probes, undefined, 'UDP')) ?? []
  const groups = Map.groupBy(flows, ({ virtual, server, serverPort }) => `${virtual},${server} ${serverPort}`)
  return new Map(
    [...groups].map(([key, own]) => [`UDP ${key.split(',').map(formatHexEndpoint).join(' ')}`, own]),
  )
}
