/**
 * Runs the checks of this host, and builds from their facts its view (instances, IPVS table, traffic) for the cluster model.
 * In the facts of a check, `local` is what it has read on this host, and `expected` what keepalived.conf or its options demand.
 * `running.network === 'other'`: keepalived runs in another network namespace, so /proc/net does not show its addresses.
 */

import { connectionList } from '@lvs/balancers/ipvs'
import { limitSources, type NoteSource, type SourceReport } from '@lvs/balancers/pools'
import { findProxies } from '@lvs/balancers/proxy'
import {
  compareFacts,
  type DirectorFacts,
  type DriftFacts,
  isOfDirector,
  type LocalDirectorFacts,
  listOwnServices,
  listSources,
  locateVips,
  type RealServerFacts,
} from '@lvs/checks/facts'
import type { DirectorOptions } from '@lvs/checks/options'
import { addressesOf, familyOf, formatEndpoint, formatService, networkOf, vipsOf } from '@lvs/host/addresses'
import { undefinedIfEmpty, uniqueBy } from '@lvs/host/data'
import { readHostName } from '@lvs/host/files'
import { elsewhere, inspect } from '@lvs/host/findings'
import { readLocalAddresses, readSetting } from '@lvs/host/network'
import { type Outcome, type Probes, valueIfOk, waitUntilIdle } from '@lvs/host/probes'
import type { Link, TableRow } from '@lvs/host/simulation'
import { splitWords } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import type { ClusterOptions } from '#load/options/options.ts'
import { emptyLayout, listServices } from '#load/plan/layout.ts'
import type { AdvertFilter, HostView, Instance } from '#wire/answer.ts'
import type { Layout, VirtualService } from '#wire/layout.ts'
import { describeFailure, toOwnReport } from '#wire/summarize.ts'
import { runInTurns } from './concurrency.ts'
import { findElectionStates } from './election-state.ts'
import { readHistory } from './history.ts'
import { describePast } from './instance-past.ts'
import { describeKernel, gatherCounters, gatherTraffic, readKernel } from './kernel.ts'
import { findOwnCalls } from './own-calls.ts'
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

const maxAddresses = 500
const maxMacs = 100

/**
 * Lists the addresses, routes and MACs of this director.
 * It sends all addresses except the VIPs of VRRP, because only the monitoring host knows which of them are floating.
 */
async function describeAddresses(
  { expected, network, keepalived, ownVips }: LocalDirectorFacts,
  { probes }: Context,
): Promise<Pick<HostView, 'addresses' | 'ownVips' | 'routed' | 'macs'>> {
  if (!expected.ok || !network.ok || valueIfOk(keepalived)?.running?.network === 'other') return {}
  const vips = new Set(vipsOf(expected.value.instances))
  const all = await readLocalAddresses('/proc/net', probes)
  const own = all.ok ? all.value.filter(each => !vips.has(each) && !each.startsWith('fe80:')) : undefined
  return {
    addresses: own !== undefined && own.length <= maxAddresses ? own : undefined,
    ownVips: ownVips?.held.slice(0, maxAddresses),
    routed: network.value.routed?.slice(0, maxAddresses),
    macs: network.value.macs?.slice(0, maxMacs),
  }
}

/** Returns the senders whose adverts the firewall would drop. It needs the options of the check that has gathered these facts. */
async function findAdvertFilter(
  director: LocalDirectorFacts | undefined,
  checked: readonly CheckRun[],
): Promise<AdvertFilter | undefined> {
  if (director?.packetFilter?.senders === undefined) return undefined
  const { options } =
    checked.find(({ facts }) => (facts as DirectorFacts | undefined)?.local === director) ?? {}
  return (await import('./advert-filter.ts')).describeAdvertFilter(director, options as DirectorOptions)
}

/** Returns the instances whose vmac (`ownInterface`) may send IGMP, or undefined without a vmac. */
async function findIgmpSenders(director: LocalDirectorFacts | undefined): Promise<string[] | undefined> {
  if (
    !director?.expected.ok ||
    !director.expected.value.instances.some(instance => instance.ownInterface !== undefined)
  )
    return undefined
  return (await import('./vmac-igmp.ts')).listIgmpSenders(director)
}

function listReadiness(checked: readonly CheckRun[]): HostView['services'] {
  const own = listRealServerFacts(checked).flatMap(({ local }) => (isOfDirector(local) ? local : []))
  return own.length === 0 ? undefined : own.flatMap(listOwnServices).map(({ listening: _, ...each }) => each)
}

function findLogFile(checked: readonly CheckRun[]): string | undefined {
  const files = checked.map(({ report, options }) => report.check === 'check_lvs_director' && options?.log)
  return files.find(file => typeof file === 'string')
}

/**
 * Returns the addresses that were added or removed while the checks ran.
 * Without this, a failover would look as if two directors had a VIP, or none.
 */
async function findMoved(
  { network, keepalived }: LocalDirectorFacts,
  before: Outcome<readonly string[]>,
  { probes }: Context,
): Promise<ReadonlySet<string>> {
  if (!network.ok || valueIfOk(keepalived)?.running?.network === 'other') return new Set()
  const held = new Set(addressesOf(network.value.holdings))
  const now = await readLocalAddresses('/proc/net', probes)
  if (!now.ok || !before.ok) return new Set()
  // /proc also lists local routes, which `held` lacks. So an address only counts as arrived if it is new in /proc.
  const arrived = new Set(now.value).difference(new Set(before.value)).difference(held)
  return held.difference(new Set(now.value)).union(arrived)
}

/** Returns the role and the VIPs of each VRRP instance. `moved` are the addresses that came or went since the check read them. */
function listInstances(facts: LocalDirectorFacts, moved: ReadonlySet<string>): Instance[] | undefined {
  const { expected, network, keepalived, log } = facts
  if (!expected.ok || !network.ok) return undefined
  const isStopped = keepalived.ok && keepalived.value.running === undefined
  const logged = new Map(
    log?.ok === true ? log.value.instances.map(instance => [instance.instance, instance.last?.to]) : [],
  )
  const electionStates = findElectionStates(facts)
  return expected.value.instances.map(instance => {
    const places = locateVips(instance, network.value.holdings)
    const [held = [], notHeld = []] = [true, false].map(isHeld =>
      places.flatMap(({ vip, holding }) =>
        // A VIP that has moved since the check is in the opposite state.
        ((holding !== undefined) !== moved.has(vip.address)) === isHeld ? vip.address : [],
      ),
    )
    const loggedRole = logged.get(instance.name)
    const byVips = held.length > 0 ? 'MASTER' : notHeld.length > 0 ? 'BACKUP' : 'unknown'
    // The VIPs do not show FAULT, nor the role if only some of them are here.
    const needsLog =
      (loggedRole === 'FAULT' && held.length === 0) ||
      byVips === 'unknown' ||
      (held.length > 0 && notHeld.length > 0)
    return {
      name: instance.name,
      role: isStopped ? 'stopped' : needsLog ? (loggedRole ?? byVips) : byVips,
      held,
      notHeld,
      isJustTaken: held.some(vip => moved.has(vip)) || undefined,
      // `group` is the multicast address of the adverts. Unicast has none.
      sources: instance.group === undefined ? undefined : listSources(instance, network.value),
      standing: electionStates.get(instance.name),
      past: describePast(instance.name, facts),
    }
  })
}

function listRows(facts: DriftFacts): TableRow[] | undefined {
  const { table } = facts
  if (!table.ok) return undefined
  const sorry = new Set(
    compareFacts(facts).flatMap(({ twin, found }) => (twin === 'sorry server' ? found?.service : [])),
  )
  return table.value.services.map(({ service, scheduler, servers }) => ({
    key: formatService(service),
    scheduler,
    // The sorry server is active, in an entry that looks like that of a real server.
    ...(sorry.has(service) && { hasSorryTwin: true }),
    servers: servers.map(({ address, port, forward, weight, active = 0, inactive = 0 }) => [
      address,
      port,
      forward,
      weight,
      active + inactive,
    ]),
  }))
}

function describeDirector(
  name: string,
  instances: readonly Instance[],
  drift: DriftFacts | undefined,
): Layout {
  const services = drift?.expected.ok === true ? listServices([drift.expected.value]) : []
  const servers = new Set(services.flatMap(service => addressesOf(service.servers)))
  const vips = [
    ...instances.flatMap(instance => [...instance.held, ...instance.notHeld]),
    ...services.flatMap(({ vip }) => vip ?? []),
  ]
  return {
    name,
    directors: [{ name, addresses: [] }],
    realServers: [...servers].map(address => ({ name: address, addresses: [address] })),
    vips: uniq(vips),
    services,
  }
}

/** Builds the layout as a real server sees it: its own services, but no directors. */
function describeRealServer(name: string, facts: readonly RealServerFacts[]): Layout {
  const targets = facts.flatMap(({ local }) =>
    local?.expected.ok === true ? local.expected.value.targets : [],
  )
  const services = targets.map(({ vip, method, service }): VirtualService => {
    const { protocol = 'TCP', port = 0 } = service ?? {}
    const key = `${protocol} ${formatEndpoint(vip ?? name, service?.port)}`
    return { key, vip, port, servers: [{ address: name, port, method }] }
  })
  return {
    ...emptyLayout(name),
    realServers: [{ name, addresses: [name] }],
    vips: uniq(targets.flatMap(({ vip }) => vip ?? [])),
    services: uniqueBy(services, ({ key }) => key),
  }
}

/** Limits for `describeLinks`. */
const max = { links: 100, addresses: 200 }

/**
 * Lists the interfaces that have IPv4 VIPs with a subnet, and the settings that decide whether the kernel removes several
 * VIPs together. No check needs them, so a failure only leaves them unknown.
 */
async function describeLinks(
  { expected, network }: LocalDirectorFacts,
  probes: Probes,
): Promise<Link[] | undefined> {
  if (!expected.ok || !network.ok) return undefined
  const hasSubnet = ({ address, prefix = 32 }: { address: string; prefix?: number | undefined }) =>
    familyOf(address) === 4 && prefix < 32
  const used = new Set(
    expected.value.instances.flatMap(instance =>
      instance.vips.filter(hasSubnet).map(vip => vip.device ?? instance.interface),
    ),
  )
  const held = Map.groupBy(network.value.holdings.filter(hasSubnet), holding => holding.interface)
  const links: Link[] = []
  for (const { name: device, addresses: own } of network.value.interfaces) {
    if (own === undefined || !used.has(device)) continue
    // The kernel lists the primary address of a subnet before the others.
    const firsts = Map.groupBy(held.get(device) ?? [], ({ address, prefix = 32 }) =>
      networkOf(address, prefix),
    )
    const addresses = [...own.filter(hasSubnet), ...firsts.values().flatMap(same => same.slice(0, 1))]
    if (addresses.length > max.addresses || links.length === max.links) continue
    const setting = await readSetting(device, 'promote_secondaries', { readFile: probes.readFile })
    links.push({
      device,
      addresses: addresses.map(({ address, prefix = 32 }) => [address, prefix]),
      promotes: setting.ok ? setting.value.all + setting.value.own > 0 : undefined,
    })
  }
  return undefinedIfEmpty(links)
}
