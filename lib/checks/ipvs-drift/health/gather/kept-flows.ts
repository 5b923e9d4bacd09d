/** Finds UDP clients that stay with a failed real server. Weight 0 does not end a flow, and each datagram renews it. */

import { type Deadline, remaining } from '@lvs/plugin'
import { formatService } from '#core/service.ts'
import { formatHexEndpoint } from '#parsers/ipvs/connections.ts'
import { noteTimeoutGap } from '#probe/gaps.ts'
import { readConnections } from '#probe/host/ipvs.ts'
import { valueIfOk } from '#probe/outcome.ts'
import { pause } from '#probe/pause.ts'
import type { Probes } from '#probe/probes.ts'
import { compareFacts, listServers } from '../../compare/compare.ts'
import type { DriftFacts, HealthFact } from '../../facts.ts'

/** Milliseconds between the two readings. The timer of an idle flow then falls by at least two seconds. */
const interval: number = 2_500

/** Sets `hasFlows` in the failed health checks of the real servers with weight 0 that still get datagrams. */
export async function markKeptFlows(
  facts: DriftFacts,
  probes: Probes,
  deadline: Deadline,
): Promise<DriftFacts> {
  const { health = [], table } = facts
  const failed = health.filter(({ service, verdict }) => verdict.result === 'failed' && /^UDP /.test(service))
  if (failed.length === 0 || !table.ok) return facts
  const drained = new Set(
    listServers(compareFacts(facts)).flatMap(({ drift, pair: { found, expected } }) =>
      found?.weight === 0 && found.inactive !== 0
        ? `${formatService(drift.expected.service)} ${expected.name}`
        : [],
    ),
  )
  if (!failed.some(fact => drained.has(keyOf(fact)))) return facts
  if (remaining(deadline) < interval + 1_000) {
    noteTimeoutGap('the UDP flows of failed real servers', probes)
    return facts
  }
  const before: Map<string, number> = await readTimers(table.value.pid, probes)
  await pause(interval, deadline)
  const after: Map<string, number> = await readTimers(table.value.pid, probes)
  const isRenewed = (key: string): boolean =>
    drained.has(key) && Number(after.get(key)) > Number(before.get(key)) - 2
  return {
    ...facts,
    health: health.map(fact =>
      failed.includes(fact) && isRenewed(keyOf(fact)) ? { ...fact, hasFlows: true } : fact,
    ),
  }
}

function keyOf({ service, server }: HealthFact): string {
  return `${service} ${server}`
}

/** Returns the remaining seconds of the youngest flow of each real server. */
async function readTimers(pid: number | undefined, probes: Probes): Promise<Map<string, number>> {
  const flows = valueIfOk(await readConnections(pid, probes, undefined, 'UDP')) ?? []
  const groups = Map.groupBy(flows, ({ virtual, server, serverPort }) => `${virtual},${server} ${serverPort}`)
  return new Map(
    [...groups].map(([key, own]) => [
      `UDP ${key.split(',').map(formatHexEndpoint).join(' ')}`,
      Math.max(...own.map(({ left }) => left)),
    ]),
  )
}
