/**
 * Reads the settings, connections and counters of IPVS from the kernel, for the response of a director's agent.
 * It builds on the facts of check_ipvs_drift: `table` is the IPVS table, and `expected` its keepalived.conf.
 * `table.saved` marks a table from a file, which says nothing about this kernel.
 */

import { connectionList } from '@lvs/balancers/ipvs'
import { type NoteSource, reportSource } from '@lvs/balancers/pools'
import {
  type DriftFacts,
  type ExpectedTableFacts,
  type LocalDirectorFacts,
  withoutQueued,
} from '@lvs/checks/facts'
import { formatEndpoint, formatService } from '@lvs/host/addresses'
import { undefinedIfEmpty } from '@lvs/host/data'
import {
  type ConnectionFingerprint,
  type IpvsConnection,
  parseConnections,
  readServiceCounters,
  summarizeConnections,
  type TableService,
} from '@lvs/host/ipvs'
import { readSysctl } from '@lvs/host/network'
import {
  type Failure,
  formats,
  netDirectory,
  type Outcome,
  type Probes,
  readKernelFileStart,
  valueIfOk,
} from '@lvs/host/probes'
import type { SimulatedIpvsState, VirtualServerConnections } from '@lvs/host/simulation'
import { hasNetAdmin } from '@lvs/host/system'
import { withinSeconds } from '@lvs/plugin'
import { sumBy } from 'es-toolkit/math'
import type { HostView } from '#wire/answer.ts'
import { type Context, secondsLeft } from './run-check.ts'

/** The sysctls and connections of IPVS. A fingerprint identifies a connection, so that two directors can be compared. */
export interface IpvsKernelState extends Pick<SimulatedIpvsState, 'settings' | 'sample'> {
  /** Why the list of connections is unknown. */
  readonly problem?: Failure
  /** The fingerprints of the connections. Only present if the whole list was read. */
  readonly prints?: readonly ConnectionFingerprint[]
  /** The connections that this director forwards, and the number of all entries that were read. */
  readonly list?: { readonly connections: readonly IpvsConnection[]; readonly entries: number }
}

/**
 * How many bytes of the connection list are read: about 3,500 IPv4 connections.
 * For each page of the file, the kernel walks through its list from the beginning.
 */
const sampleSize = 256 * 1024
/** Longer than any line. */
const maxLineLength = 256

/**
 * Reads the IPVS sysctls and a sample of the connections.
 * @param pid a process in another network namespace. /proc/sys only shows the settings of our own
 */
export async function readKernel(pid: number | undefined, probes: Probes): Promise<IpvsKernelState> {
  const text = await readList(pid, probes)
  const settings: Record<string, number> = {}
  for (const name of pid === undefined && text.ok ? kernelSettings : []) {
    const setting = await readSysctl(['net', 'ipv4', 'vs', name], probes)
    if (setting.ok) settings[name] = setting.value
  }
  if (!text.ok) return { settings, problem: text }
  const isWhole = text.value.length < sampleSize - maxLineLength
  const connections: IpvsConnection[] = parseConnections(text.value)
  const { prints, ...counts } = summarizeConnections(text.value, connections)
  // The persistence templates (`remembered`) are lines of the list too, but no connections.
  const templates: number = sumBy(counts.remembered, ([, clients]) => clients)
  const entries: number = text.value.split('\n').length - templates
  const sample = { isWhole, hasFingerprints: isWhole && prints !== undefined, ...counts }
  return { settings, sample, prints: isWhole ? prints : undefined, list: { connections, entries } }
}

function readList(pid: number | undefined, probes: Probes): Promise<Outcome<string>> {
  const path = `${netDirectory(pid)}/ip_vs_conn_sync`
  return readKernelFileStart(path, sampleSize, formats.connections, probes)
}

/**
 * Describes the settings and the load of IPVS, from the network namespace that has the table.
 * @param own what readKernel() has found in our own network namespace
 */
export async function describeKernel(
  { table, expected }: DriftFacts,
  director: LocalDirectorFacts | undefined,
  own: IpvsKernelState,
  probes: Probes,
): Promise<SimulatedIpvsState | undefined> {
  if (!table.ok || !expected.ok || table.value.saved || table.value.noModule) return undefined
  const { pid, source, services } = table.value
  const isElsewhere = isTableElsewhere(expected.value, director)
  // The table of another namespace can be read through the pid of keepalived, unless IPVS has a namespace of its own.
  const isReachable = expected.value.global.ipvsNamespace === undefined && pid !== undefined
  const {
    prints = [],
    settings,
    sample,
  } = !isElsewhere ? own : isReachable ? await readKernel(pid, probes) : unknownState
  // `ipvsadm -S` shows no connections.
  return { settings, sample, services: source === 'save' ? undefined : listLoads(services, prints) }
}

/** True if the table is in another network namespace than this process. */
function isTableElsewhere({ global }: ExpectedTableFacts, director: LocalDirectorFacts | undefined): boolean {
  return (
    global.ipvsNamespace !== undefined ||
    (director?.keepalived.ok === true && director.keepalived.value.running?.network === 'other')
  )
}

const unknownState: IpvsKernelState = { settings: {} }

/**
 * Returns the open connections of each real server, and the fingerprints of each virtual server. It omits those without either.
 */
function listLoads(
  services: readonly TableService[],
  prints: readonly ConnectionFingerprint[],
): VirtualServerConnections[] {
  const keys = new Set(services.map(({ service }) => formatService(service)))
  // An entry has the address that the client has used, but not its firewall mark. So its real server stands for the first mark
  // that has this server.
  const marks = services.filter(({ service }) => service.kind === 'fwmark').toReversed()
  const byServer = new Map(
    marks.flatMap(({ service, servers }) => servers.map(({ address }) => [address, formatService(service)])),
  )
  const byKey = Map.groupBy(prints, ({ virtual, server }) => {
    // A virtual server with port 0 gets all ports.
    const direct = [`TCP ${virtual}`, `TCP ${virtual.replace(/\d+$/, '0')}`].find(key => keys.has(key))
    return direct ?? byServer.get(server)
  })
  return services.flatMap(({ service, servers }) => {
    const key = formatService(service)
    const open = servers.map(({ active = 0 }) => active)
    const fingerprints = byKey.get(key) ?? []
    if (fingerprints.length === 0 && open.every(each => each === 0)) return []
    const join = (kind: ConnectionFingerprint['kind']) =>
      fingerprints
        .flatMap(fingerprint => (fingerprint.kind === kind ? fingerprint.fingerprint : []))
        .join('') || undefined
    return { key, open, idle: join('idle'), busy: join('busy'), closed: join('closed') }
  })
}

/**
 * Follows the IPVS connections to find out how each real server has served its clients.
 * @param own what readKernel() has found in our own network namespace, and when
 */
export async function gatherTraffic(
  { table, expected }: DriftFacts,
  director: LocalDirectorFacts | undefined,
  own: IpvsKernelState & { readonly time: number },
  noteSource: NoteSource,
  { probes, deadline }: Context,
): Promise<HostView['forwarded']> {
  if (!table.ok || !expected.ok || table.value.saved) return undefined
  const { services } = table.value
  const isElsewhere: boolean = isTableElsewhere(expected.value, director)
  const pid = isElsewhere && expected.value.global.ipvsNamespace === undefined ? table.value.pid : undefined
  if (isElsewhere && pid === undefined) return undefined
  const { list, sample, time, problem } = isElsewhere
    ? { ...(await readKernel(pid, probes)), time: deadline.today() }
    : own
  if (services.length > 0) noteSource(reportSource(connectionList, problem))
  if (list === undefined || list.connections.length === 0) return undefined
  const takeovers = (director?.log?.ok ? director.log.value.instances : []).flatMap(({ last }) =>
    last?.to === 'MASTER' && last.time <= time ? last.time : [],
  )
  // Just after a failover, queued SYNs of clients that have given up would look like failures.
  const connections = withoutQueued(list.connections, (time - Math.max(0, ...takeovers)) / 1000)
  const total: number = services
    .flatMap(({ servers }) => servers)
    .reduce((sum, { active = 0, inactive = 0 }) => sum + active + inactive, 0)
  // If the list is only a sample, each entry stands for so many connections.
  const oneIn = sample?.isWhole ? undefined : Math.max(1, Number((total / list.entries).toFixed(1)))
  const readAgain = async (): Promise<IpvsConnection[] | undefined> => {
    const text: Outcome<string> = await readList(pid, probes)
    if (text.ok) return parseConnections(text.value)
    noteSource(reportSource(connectionList, text))
    return undefined
  }
  const { followConnections } = await import('@lvs/balancers/ipvs')
  const all = await followConnections({ services, connections, time, oneIn, readAgain }, probes, deadline)
  return undefinedIfEmpty(all)
}

/** The time limit for ipvsadm. */
const counterSeconds = 2

/**
 * Reads the traffic counters of each virtual server. No verdict needs them, so a failure only leaves them unknown.
 * @param mayUseSudo a check of this run has --firewall
 */
export async function gatherCounters(
  { table, expected }: DriftFacts,
  director: LocalDirectorFacts | undefined,
  mayUseSudo: boolean,
  { probes, deadline }: Context,
): Promise<HostView['counters']> {
  // ipvsadm would load the module, so it only runs if the table has services. It only sees its own network namespace.
  if (!table.ok || !expected.ok || table.value.saved || table.value.services.length === 0) return undefined
  if (isTableElsewhere(expected.value, director) || secondsLeft(deadline) < counterSeconds) return undefined
  if (!mayUseSudo && !(await hasNetAdmin(probes))) return undefined
  const counters = valueIfOk(await readServiceCounters([], probes, withinSeconds(counterSeconds, deadline)))
  if (counters === undefined) return undefined
  return table.value.services.flatMap(({ service, servers }) => {
    const key = formatService(service)
    const serviceCounters = counters.get(key)
    if (serviceCounters === undefined) return []
    const connections = servers.map(
      ({ address, port }) => serviceCounters.connections.get(formatEndpoint(address, port)) ?? null,
    )
    return { key, traffic: serviceCounters.traffic, connections }
  })
}

/** The names of the sysctls in net.ipv4.vs that are read. */
export const kernelSettings = [
  'expire_nodest_conn',
  'expire_quiescent_template',
  'conn_reuse_mode',
  'sloppy_tcp',
  'sync_persist_mode',
  'sync_refresh_period',
] as const
