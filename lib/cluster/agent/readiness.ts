/**
 * Answers `--readiness`: whether a new real server is ready for clients.
 * NRPE takes no arguments, so the server cannot learn its future services. It checks all that it could serve instead.
 */

import { maxChecked, mayHaveNatRules } from '@lvs/checks/facts'
import { isLoopbackAddress, listPorts } from '@lvs/host/addresses'
import { orderBy } from '@lvs/host/data'
import { parseLocalRoutes, queryIp, readInterfaces, readSockets } from '@lvs/host/network'
import { emptyLayout } from '#load/plan/layout.ts'
import type { HostView } from '#wire/answer.ts'
import type { Snapshot } from '#wire/snapshot.ts'
import { describeFailure } from '#wire/summarize.ts'
import { writeAnswer } from '#wire/write-answer.ts'
import { runInTurns } from './concurrency.ts'
import { findOwnCalls, listVips } from './own-calls.ts'
import { type Context, listRealServerFacts, runCheck } from './run-check.ts'
import { describeTunnelEnds } from './tunnels.ts'

const check = 'check_lvs_realserver'
/** Limits for one call of the check, which handles at most 2,000 services. */
const max = { vipsOfCall: 20, ports: 100 }

/**
 * Runs check_lvs_realserver for each forwarding method, with all VIPs and listening ports of this host. Returns one line of JSON.
 */
export async function answerReadiness(context: Context): Promise<string> {
  const began: number = context.deadline.today()
  const gathered = await checkAll(context)
  return writeAnswer({ layout: emptyLayout(''), ...gathered, began, ended: context.deadline.today() })
}

async function checkAll(context: Context): Promise<Pick<Snapshot, 'problem' | 'reports' | 'views'>> {
  const { probes, deadline } = context
  const [own, interfaces, sockets] = await Promise.all([
    findOwnCalls(context),
    readInterfaces(probes, deadline),
    readSockets(probes, deadline),
  ])
  if (!interfaces.ok)
    return { problem: describeFailure(interfaces.text, interfaces.hint), reports: [], views: [] }
  if (!sockets.ok) return { problem: describeFailure(sockets.text, sockets.hint), reports: [], views: [] }
  const open = sockets.value.sockets.filter(({ address }) => !isLoopbackAddress(address))
  // Low ports come first, because client sockets have high ones.
  const ports: string[] = listPorts(open.toSorted(orderBy(each => each.port)))
  const vips: string[] = interfaces.value.flatMap(listVips)
  const calls = [
    // Only the configured calls know a VIP that a firewall rule redirects.
    ...own.filter(words => words[0] === check && !words.includes('--local-service')),
    ...listCalls(vips, ports),
  ]
  const checked = await runInTurns(calls, words => runCheck(words, context))
  // From `accepted`, the monitoring host concludes that a VIP is missing. It is only sent if no VIP or port was left unchecked.
  const isWhole: boolean = ports.length <= max.ports && vips.length <= maxChecked
  const [tunnelEnds, accepted] = await Promise.all([
    describeTunnelEnds(listRealServerFacts(checked), context),
    isWhole ? listAccepted(context) : undefined,
  ])
  return {
    reports: checked.map(({ report }) => ({ ...report, host: '' })),
    views: [{ host: '', tunnelEnds, accepted }],
  }
}

/**
 * Returns the local routes of this host, which prove that any other VIP is missing.
 * Returns undefined if a firewall rule may redirect clients.
 */
async function listAccepted({ probes, deadline }: Context): Promise<HostView['accepted']> {
  if ((await mayHaveNatRules(undefined, probes, deadline)) !== undefined) return undefined
  const read = ([4, 6] as const).map(family => {
    const words: string[] = [`-${family}`, '-j', 'route', 'show', 'table', 'all', 'type', 'local']
    return queryIp(words, text => parseLocalRoutes(text, family), probes, deadline)
  })
  const routes = await Promise.all(read)
  if (!routes.every(route => route.ok)) return undefined
  return routes.flatMap(({ value }) => value.map(({ address, prefix }) => ({ address, prefix })))
}

function listCalls(vips: readonly string[], ports: readonly string[]): string[][] {
  const portWords: string[] = ports.slice(0, max.ports).flatMap(port => ['-p', port])
  const groups = Map.groupBy(vips.slice(0, maxChecked), (_, at) => Math.floor(at / max.vipsOfCall))
  const direct = [...groups.values()].flatMap(group =>
    ['DR', 'TUN'].map(method => ['--method', method, ...group.flatMap(vip => ['--vip', vip])]),
  )
  return [...direct, ['--method', 'NAT']].map(words => [check, ...words, ...portWords])
}
