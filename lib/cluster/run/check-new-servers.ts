/**
 * Finds out whether the real servers that a new keepalived.conf adds are ready for clients.
 * `what-if --reload` and `--restart` use the result.
 */

import { addressesOf, parseAddress } from '@lvs/host/addresses'
import { listRealServers, listVirtualServices, type RealServerHost } from '@lvs/objects/plan'
import { emptySite, type Site } from '@lvs/objects/site'
import { runInTurns } from '#agent/concurrency.ts'
import type { AgentContext } from '#collect/agents.ts'
import { askNewServer } from '#collect/new-server.ts'
import { nameTransport } from '#collect/transport.ts'
import type { ConfiguredDirector } from '#load/file/directors.ts'
import { listStates } from '#load/file/site-options.ts'
import type { Cluster } from '#model/cluster.ts'
import { listNewServers, listUsedServers, type NewServer } from '#predict/reload/new-servers.ts'
import { listHeld, type PendingReload } from '#predict/reload/pending.ts'
import {
  type CheckResult,
  findReadiness,
  type NewServerEvidence,
  type Readiness,
} from '#predict/reload/readiness.ts'
import { listServerCalls } from '#predict/reload/server-calls.ts'
import type { NamedHost } from '#wire/layout.ts'
import type { Snapshot } from '#wire/snapshot.ts'

/** Where the evidence about a new real server comes from: its agent, or else the snapshot. */
export interface EvidenceSources {
  /** How to query the agents. Absent if no host may be queried. */
  readonly asking?: AgentContext | undefined
  readonly snapshot?: Pick<Snapshot, 'reports' | 'views'> | undefined
  /** The names or addresses of the servers that the user has checked. */
  readonly confirmed?: readonly string[]
}

/**
 * Returns the readiness of the new real servers, as one list for each file. Each host is queried once, for all its services.
 * In a file, `source` is the director that will load it, and `next` its new configuration.
 */
export async function askNewServers(
  files: readonly PendingReload[],
  cluster: Cluster,
  sources: EvidenceSources,
): Promise<Readiness[][]> {
  const { site = emptySite, options } = sources.asking ?? {}
  const serversOfFiles = files.map(file => {
    const servers: NewServer[] = listNewServers(file, cluster, site.services)
    if (servers.length === 0) return []
    const hosts: Map<string, NamedHost> = indexHosts(file, cluster, site)
    // An address without a host is on the loopback, so the server is the director itself.
    return servers.map(server => ({ server, host: hosts.get(server.address) ?? file.source }))
  })
  // If there are too many hosts, query first the servers that do not serve clients yet.
  const urgent = serversOfFiles
    .flat()
    .toSorted((one, other) => +one.server.servesAlready - +other.server.servesAlready)
  const byHost = [...Map.groupBy(urgent, ({ host }) => host.name).values()]
  const gathered = await runInTurns([...byHost.entries()], async ([at, ofHost]) => {
    const isTooMany: boolean = options !== undefined && at >= options['max-hosts']
    const servers: NewServer[] = ofHost.map(({ server }) => server)
    return ofHost[0] && gatherEvidence(ofHost[0].host, servers, isTooMany, cluster, sources)
  })
  const evidence = new Map(gathered.map(each => [each?.name, each]))
  const working: CheckResult[] = byHost.length === 0 ? [] : listResultsOfWorkingNatServers(cluster, sources)
  return serversOfFiles.map(servers =>
    servers.flatMap(({ server, host }) => {
      const own: NewServerEvidence | undefined = evidence.get(host.name)
      return own === undefined ? [] : findReadiness(server, own, working)
    }),
  )
}

/**
 * Maps each real server address of the new file to the host that a run will find after the reload.
 * The site file may name the host, and another of its addresses may be known already.
 */
function indexHosts({ next, source }: PendingReload, cluster: Cluster, site: Site): Map<string, NamedHost> {
  const { name, addresses } = source
  const directors: ConfiguredDirector[] = [{ given: {}, name, address: name, addresses, model: next.model }]
  const known = new Map<string, NamedHost>(
    [...cluster.realServers, ...cluster.directors].flatMap(host =>
      [host.name, ...host.addresses].map(key => [key, host] as const),
    ),
  )
  // Plan a cluster with only this director and its new file, to get the same hosts and names as a later run.
  const planned: RealServerHost[] = listRealServers(
    directors,
    listVirtualServices(directors),
    site,
    new Set(),
  )
  return new Map(
    planned.flatMap(server => {
      const host: NamedHost | undefined = [...server.addresses, server.name]
        .map(key => known.get(key))
        .find(each => each !== undefined)
      return server.addresses.map(
        address => [address, known.get(address) ?? host ?? nameHost(server)] as const,
      )
    }),
  )
}

/** Names a real server for the output. It uses the address instead of a generated name such as `shop-rs-192.0.2.21`. */
function nameHost({ name, addresses, isUnreachable }: RealServerHost): NamedHost {
  const [first = name] = addresses
  return {
    name: name.endsWith(`-rs-${first}`) ? first : name,
    addresses,
    isUnreachable: isUnreachable || undefined,
  }
}

/** Asks the agent of a new server. If that is impossible, it uses the snapshot, and `silence` says why. */
async function gatherEvidence(
  { name, addresses, isUnreachable }: NamedHost,
  servers: readonly NewServer[],
  isTooMany: boolean,
  cluster: Cluster,
  { asking: context, snapshot, confirmed = [] }: EvidenceSources,
): Promise<NewServerEvidence> {
  const names: string[] = [name, ...addresses, ...addressesOf(servers)]
  const isConfirmed: boolean = confirmed.some(each => names.includes(parseAddress(each)?.text ?? each))
  // `held`: the VIPs that this host has at present, if it is a director.
  const host = { name, held: listHeld(cluster, name), isConfirmed }
  const useSnapshot = (silence: string): NewServerEvidence => ({
    ...host,
    results: listResults(name, snapshot),
    tunnelEnds: snapshot?.views.find(view => view.host === name)?.tunnelEnds,
    silence,
  })
  if (context === undefined) return useSnapshot('the saved snapshot does not contain such a check')
  if (isUnreachable) return useSnapshot('the site file lists it under unreachable-hosts')
  if (isTooMany) return useSnapshot('there are more new servers than --max-hosts allows')
  const calls = listServerCalls(servers).map(call => ({ ...call }))
  if (calls.length === 0) return useSnapshot('its ports are unknown')
  const answer = await askNewServer({ name, address: addresses[0] ?? name }, calls, context)
  if (!answer.ok)
    return useSnapshot(`its agent gives no result by ${nameTransport(context.site)}: ${answer.text}`)
  const { reports, ...rest } = answer.value
  // The calls that an agent chooses itself lack the states of the site file.
  const states = listStates(context.site, 'check_lvs_realserver')
  const results: CheckResult[] = reports.map(({ observed, problems }) => ({
    observed,
    problems: problems.map(problem => ({ ...problem, state: states.get(problem.rule) ?? problem.state })),
  }))
  return { ...host, ...rest, results }
}

function listResults(name: string, snapshot: EvidenceSources['snapshot']): CheckResult[] {
  return (
    snapshot?.reports.filter(({ host, check }) => host === name && check === 'check_lvs_realserver') ?? []
  )
}

/** Returns the results of the present NAT servers whose service responds through its VIP. A new server is compared with them. */
function listResultsOfWorkingNatServers(cluster: Cluster, { snapshot }: EvidenceSources): CheckResult[] {
  // `or(false)`: an unknown result counts as no response.
  const answered = new Set(cluster.services.flatMap(({ key, answers }) => (answers.or(false) ? key : [])))
  const used = listUsedServers(cluster).filter(({ key, method }) => method === 'NAT' && answered.has(key))
  const names = new Set(used.map(({ address }) => cluster.index.nameOf(address)))
  return [...names].flatMap(name => listResults(name, snapshot))
}
