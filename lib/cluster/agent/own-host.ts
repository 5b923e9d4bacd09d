/**
 * Runs the checks of this host, and builds from their facts its view (instances, IPVS table, traffic) for the cluster model.
 * In the facts of a check, `local` is what it has read on this host, and `expected` what keepalived.conf or its options demand.
 */

import { connectionList } from '@lvs/balancers/ipvs'
import { limitSources, type NoteSource, type SourceReport } from '@lvs/balancers/pools'
import { findProxies } from '@lvs/balancers/proxy'
import { type DirectorFacts, type DriftFacts, isOfDirector, listOwnServices } from '@lvs/checks/facts'
import { readHostName } from '@lvs/host/files'
import { elsewhere, inspect } from '@lvs/host/findings'
import { readLocalAddresses } from '@lvs/host/network'
import { waitUntilIdle } from '@lvs/host/probes'
import { splitWords } from '@lvs/plugin/text'
import type { ClusterOptions } from '#load/options/options.ts'
import { emptyLayout } from '#load/plan/layout.ts'
import type { HostView } from '#wire/answer.ts'
import { describeFailure, toOwnReport } from '#wire/summarize.ts'
import { runInTurns } from './concurrency.ts'
import {
  describeAddresses,
  describeLinks,
  findAdvertFilter,
  findIgmpSenders,
  findMoved,
  listInstances,
  listRows,
} from './director-view.ts'
import { readHistory } from './history.ts'
import { describeKernel, gatherCounters, gatherTraffic, readKernel } from './kernel.ts'
import { findOwnCalls } from './own-calls.ts'
import { describeDirector, describeRealServer } from './own-layout.ts'
import { addConnections, findLocalCall, withoutUntested } from './own-services.ts'
import { gatherShortages } from './resources/gather.ts'
import { judgeShortages } from './resources/judge.ts'
import {
  type CheckRun,
  type Context,
  factsOf,
  findSince,
  listRealServerFacts,
  runCheck,
  type UntimedSnapshot,
} from './run-check.ts'
import { watchSegments } from './segments.ts'
import { gatherServedTraffic } from './served-traffic.ts'
import { describeTunnelEnds, listTunnels } from './tunnels.ts'
import { judgeUnits } from './units.ts'

const noRoleFailure = describeFailure(
  'this host is neither a director nor a real server: it has no keepalived.conf, no VIP on lo, and no checks in NRPE',
  [
    elsewhere(inspect('On the monitoring host, name the directors', 'lvs-checks status lvs1 lvs2 --ssh')),
    elsewhere(inspect('On a real server behind NAT, run', 'check_lvs_realserver --method NAT -p PORT')),
  ],
)

/**
 * Runs the checks in `options.call`, or else the usual ones of this host. Returns a snapshot with their reports and one view.
 * It first samples the addresses, connections and TCP counters, to compare them after the checks. Then it judges the systemd
 * units and the resources. `options.agent` is true if the monitoring host has asked, and false for a run on the host itself.
 */
export async function gatherOwnHost(options: ClusterOptions, context: Context): Promise<UntimedSnapshot> {
  const { probes, deadline } = context
  const host = (await readHostName(probes)).split('.', 1)[0] || 'localhost'
  const calls =
    options.call.length > 0
      ? options.call.map(splitWords)
      : await findOwnCalls(context, options['no-keepalived'])
  if (calls.length === 0) return { problem: noRoleFailure, layout: emptyLayout(host), reports: [], views: [] }
  const addressesBefore = await readLocalAddresses('/proc/net', probes)
  // The connections are read before the checks, so that two directors are comparable: their agents start at the same moment.
  const hasTable = calls.some(([check]) => check === 'check_ipvs_drift')
  const firstKernelReading = hasTable
    ? { ...(await readKernel(undefined, probes)), time: deadline.today() }
    : undefined
  // The agent of a director checks its own services in an extra call. The main call measures the TCP segments.
  const isForServices: boolean = calls.every(call => call.includes('--local-service'))
  // That check reads the proxies in the same moment, so this costs nothing.
  const proxies = isForServices ? findProxies(probes, deadline) : undefined
  const sources: SourceReport[] = []
  const noteSource: NoteSource = report => sources.push(report)
  const followSegments = isForServices ? undefined : await watchSegments(context, noteSource)
  const checked = await runOwnChecks(calls, context)
  context.onChecked?.(host, checked)
  const director = factsOf<DirectorFacts>('check_lvs_director', checked).find(({ local }) => local)?.local
  const [drift] = factsOf<DriftFacts>('check_ipvs_drift', checked)
  const since = findSince(options, context)
  const history =
    since === undefined || director === undefined
      ? undefined
      : await readHistory(since, director, findLogFile(checked), context)
  const instances = director && listInstances(director, await findMoved(director, addressesBefore, context))
  const layout =
    director === undefined
      ? describeRealServer(host, listRealServerFacts(checked))
      : describeDirector(host, instances ?? [], drift)
  // For an agent, the monitoring host names the local services itself.
  const isLocalRun = director !== undefined && !options.agent && options.call.length === 0
  const localCall = isLocalRun ? await findLocalCall(layout, context) : undefined
  if (localCall !== undefined) checked.push(await runCheck(localCall, context))
  const services = listReadiness(checked)
  const programs = listRealServerFacts(checked).flatMap(({ local }) => local?.programs ?? [])
  const units = await judgeUnits(director, checked, context)
  const withSockets = listRealServerFacts(checked).flatMap(({ local }) =>
    local?.sockets === undefined ? [] : local,
  )
  const shortages =
    withSockets.length === 0 ? [] : judgeShortages(await gatherShortages(withSockets, proxies, context))
  const followTraffic = async (): Promise<
    Pick<HostView, 'segments' | 'forwarded' | 'hasAllTraffic' | 'sources'>
  > => {
    const [segments, forwarded] = await Promise.all([
      followSegments?.(layout.realServers.flatMap(({ addresses }) => addresses)),
      drift && firstKernelReading && gatherTraffic(drift, director, firstKernelReading, noteSource, context),
    ])
    // If each reading of the IPVS connections has worked, a virtual server without traffic is really idle.
    const ofList = sources.filter(({ name }) => name === connectionList)
    const hasAllTraffic = (ofList.length > 0 && ofList.every(({ isReadable }) => isReadable)) || undefined
    return { segments, forwarded, hasAllTraffic, sources: limitSources(sources) }
  }
  const mayUseSudo = checked.some(run => run.options?.firewall === true)
  // An agent sends no time, because only the clock of the monitoring host counts.
  const time = options.agent ? undefined : deadline.today()
  return {
    layout: { ...layout, isOneHost: true },
    ...(options['leader-script'].length > 0 && { leaderScripts: options['leader-script'] }),
    reports: [
      ...checked.map(({ report }) => ({ host, time, ...withoutUntested(report) })),
      ...[...units, ...shortages].map(finding => toOwnReport(host, finding, time)),
    ],
    views: [
      {
        host,
        time,
        instances,
        manager: director?.manager,
        table: drift && listRows(drift),
        kernel:
          drift && firstKernelReading && (await describeKernel(drift, director, firstKernelReading, probes)),
        counters: drift && (await gatherCounters(drift, director, mayUseSudo, context)),
        ...(director && (await describeAddresses(director, context))),
        links: director && (await describeLinks(director, probes)),
        tunnels: drift && listTunnels(drift),
        tunnelEnds: await describeTunnelEnds(listRealServerFacts(checked), context),
        advertFilter: await findAdvertFilter(director, checked),
        igmpSenders: await findIgmpSenders(director),
        services: services && (await addConnections(services, context)),
        programs:
          programs.length === 0
            ? undefined
            : // The reports of the checks already have the reached limits, a failed change and a second proxy.
              programs.map(({ full: _f, nearlyFull: _n, change: _c, rivals: _r, error, ...each }) =>
                options.agent ? { ...each, error } : each,
              ),
        served: options.agent
          ? await gatherServedTraffic(listRealServerFacts(checked), noteSource, context)
          : undefined,
        history,
        // Last, because it may wait for some seconds.
        ...(await followTraffic()),
      },
    ],
  }
}

/** How many milliseconds the process must be idle before check_vip_conflict has usually sent its requests. */
export const headStartMs = 100

/** Runs the given checks. check_vip_conflict starts first: it mostly waits for responses, so the others can use this time. */
async function runOwnChecks(calls: readonly (readonly string[])[], context: Context): Promise<CheckRun[]> {
  const conflictCall = calls.find(([name]) => name === 'check_vip_conflict')
  const first = conflictCall && runCheck(conflictCall, context)
  if (first !== undefined) await waitUntilIdle(headStartMs, first, context.deadline)
  return runInTurns(calls, words => (first && words === conflictCall ? first : runCheck(words, context)))
}

function listReadiness(checked: readonly CheckRun[]): HostView['services'] {
  const own = listRealServerFacts(checked).flatMap(({ local }) => (isOfDirector(local) ? local : []))
  return own.length === 0 ? undefined : own.flatMap(listOwnServices).map(({ listening: _, ...each }) => each)
}

function findLogFile(checked: readonly CheckRun[]): string | undefined {
  const files = checked.map(({ report, options }) => report.check === 'check_lvs_director' && options?.log)
  return files.find(file => typeof file === 'string')
}
