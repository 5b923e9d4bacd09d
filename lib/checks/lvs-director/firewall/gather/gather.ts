/** Gathers what is needed to trace packets through the firewall of a director: services, firewall marks, clients and rules. */

import { addressesOf, formatEndpoint, vipsOf } from '@lvs/host/addresses'
import { limits } from '@lvs/host/data'
import { firewallGap } from '@lvs/host/findings'
import { listSources, type Ruleset } from '@lvs/host/firewall'
import { formatHexEndpoint, readConnections } from '@lvs/host/ipvs'
import { servicesOf, type VirtualServer } from '@lvs/host/keepalived-conf'
import { makeRouter, readLocalAddresses, readRoutesFor, readSysctl } from '@lvs/host/network'
import { failure, noteGap, type Probes, success, valueIfOk } from '@lvs/host/probes'
import type { Deadline } from '@lvs/plugin'
import { formatCount } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import { sumBy } from 'es-toolkit/math'
import { type FirewallFacts, fewClients } from '#shared/firewall/facts.ts'
import { addDoubt, trimFirewall } from '#shared/firewall/gather.ts'
import type { ExpectedFacts, LocalDirectorFacts } from '../../facts.ts'
import type { BalancedService, DirectorFirewallFacts } from '../facts.ts'

/** The maximum number of addresses of one firewall mark that a hint may name. */
const maxMarked = 8

const tcpCheckers = ['TCP_CHECK', 'HTTP_GET', 'SSL_GET', 'SMTP_CHECK']

/**
 * Lists the services of all virtual servers, and where IPVS forwards them.
 * The list ends one entry after the limit, so that the caller can tell that it is incomplete.
 */
export function listServices(virtualServers: readonly VirtualServer[]): BalancedService[] {
  const found: BalancedService[] = []
  for (const block of virtualServers) {
    const { protocol, realServers } = block
    for (const service of servicesOf(block)) {
      if (found.length > limits.followedServices) return found
      const port = service.kind === 'address' ? service.port : 0
      const servers = realServers.map(({ address, method, tunnel, port: own, checkers }) => {
        const checked = checkers.find(({ type }) => tcpCheckers.includes(type))?.port
        return { address, method, tunnel, port: own ?? port, checked }
      })
      const { family } = service
      const about = service.kind === 'fwmark' ? { mark: service.mark } : { address: service.address, port }
      found.push({ family, protocol, ...about, servers })
    }
  }
  return found
}

/** Gathers the firewall facts, and keeps only the rules that matter for this configuration. */
export async function selectFirewall(
  read: FirewallFacts,
  { services = [], instances, syncDaemon }: Pick<ExpectedFacts, 'services' | 'instances' | 'syncDaemon'>,
  addresses: LocalDirectorFacts['network'],
  probes: Probes,
  deadline: Deadline,
): Promise<DirectorFirewallFacts> {
  if (read === 'not asked' || !read.ok) return { firewall: read, services: [], links: {} }
  const { ruleset } = read.value
  const isEmpty = ruleset.every(({ base, rules }) => !base?.drops && rules.length === 0)
  if (services.length > limits.followedServices && !isEmpty) {
    const text = `keepalived.conf has more than the limit of ${formatCount(limits.followedServices)} services`
    noteGap(firewallGap('the firewall for some services'), failure('malformed', text), probes)
  }
  const [conntrack, loose, own] = await Promise.all([
    readSysctl(['net', 'ipv4', 'vs', 'conntrack'], probes),
    readSysctl(['net', 'netfilter', 'nf_conntrack_tcp_loose'], probes),
    findOwnSources(ruleset, probes),
  ])
  const withEndpoints = await addMarkEndpoints(services, instances, ruleset)
  const hasSourceRules = ruleset.some(({ rules }) =>
    rules.some(({ conditions }) => conditions.some(({ on }) => on === 'source')),
  )
  const network = valueIfOk(addresses)
  const senders =
    hasSourceRules && network !== undefined
      ? (await import('./senders.ts')).listSenders(ruleset, network)
      : []
  const facts: DirectorFirewallFacts = {
    firewall: read,
    ...(conntrack.ok ? { conntrack: conntrack.value !== 0 } : {}),
    ...(loose.ok ? { loose: loose.value !== 0 } : {}),
    services:
      hasSourceRules && withEndpoints.length > 0 ? await addClients(withEndpoints, probes) : withEndpoints,
    ...(own.length === 0 ? {} : { own }),
    ...(senders.length === 0 ? {} : { senders }),
    links: await findLinks(services, network?.localServers ?? [], probes),
  }
  const hasMarks = services.some(({ mark }) => mark !== undefined)
  const marks = hasMarks
    ? await (await import('./marks.ts')).findMarks(services, instances, ruleset, probes, deadline)
    : undefined
  if (isEmpty) return { ...facts, marks }
  const { listSyncDaemonPackets, listJourneys } = await import('../packets-to-follow.ts')
  const { listAdverts, listAdvertsFrom } = await import('../adverts-to-follow.ts')
  const journeys = [
    ...listJourneys(facts, instances),
    ...instances.flatMap(instance => [
      ...listAdverts(instance, 'in', network),
      ...listAdverts(instance, 'out', network),
      ...listAdvertsFrom(senders, instance),
    ]),
    ...listSyncDaemonPackets(syncDaemon),
  ]
  // A short ruleset is kept whole, because trimming it costs more than it saves. Both functions note rules that are undecidable.
  const hasFewRules = sumBy(ruleset, chain => chain.rules.length) < 2 * services.length
  const reading = await (hasFewRules ? addDoubt : trimFirewall)(read.value, journeys, probes)
  return { ...facts, marks, firewall: success(reading) }
}

/** Adds the VIP and the port to each service with a firewall mark. Only the rules that set the mark show them. */
async function addMarkEndpoints(
  services: readonly BalancedService[],
  instances: ExpectedFacts['instances'],
  ruleset: Ruleset,
): Promise<BalancedService[]> {
  const { findMarkedPackets, findMarkedPorts, findMarkedValues } = await import('@lvs/host/firewall')
  const vips = new Set(vipsOf(instances))
  return services.map(configured => {
    const { family, mark } = configured
    if (mark === undefined) return configured
    const addresses = uniq(findMarkedValues(ruleset, family, mark, 'address'))
    const ports = findMarkedPorts(ruleset, family, mark)
    // A hint repeats them in a command, and iptables has no short form for a range of addresses.
    const isNamed =
      addresses.length > 0 &&
      addresses.length <= maxMarked &&
      addresses.every(address => /^[\da-f.:/]+$/.test(address))
    const service = isNamed
      ? { ...configured, marked: { addresses, ports: ports === 'any' ? [] : ports } }
      : configured
    const found = findMarkedPackets(ruleset, family, mark).find(
      ({ address = '', protocol }) => vips.has(address) && protocol === 'tcp',
    )
    return found?.port === undefined
      ? service
      : { ...service, protocol: 'TCP', address: found.address, port: found.port }
  })
}

/** Adds to each TCP service the clients that have got a response, unless there are more than `fewClients`. */
async function addClients(services: readonly BalancedService[], probes: Probes): Promise<BalancedService[]> {
  const connections = await readConnections(undefined, probes)
  const answered = connections.ok ? connections.value.filter(({ state }) => state !== 'SYN_RECV') : []
  const groups = [...Map.groupBy(answered, ({ virtual }) => virtual)]
  const known = new Map(
    groups.map(([virtual, own]) => [formatHexEndpoint(virtual), new Set(own.map(({ client }) => client))]),
  )
  return services.map(service => {
    const clients = known.get(formatEndpoint(service.address ?? '', service.port))
    if (clients === undefined || clients.size > fewClients || service.protocol !== 'TCP') return service
    return { ...service, clients: [...clients].map(formatHexEndpoint) }
  })
}

/**
 * Returns the addresses of this host that a rule excludes, as in `! -s 192.0.2.2 -j DROP`: such a rule is about all clients.
 * Others do not matter, and a director may have hundreds.
 */
async function findOwnSources(ruleset: Ruleset, probes: Pick<Probes, 'readFile'>): Promise<string[]> {
  const values = listSources(ruleset, (_, isNegated) => isNegated)
  const excluded = new Set(values.map(value => value.replace(/\/(?:32|128)$/, '')))
  if (excluded.size === 0) return []
  const outcome = await readLocalAddresses('/proc/net', probes)
  return outcome.ok ? outcome.value.filter(address => excluded.has(address)) : []
}

/** Maps each real server to the interface of its route, or to `lo` if it is this host itself. */
async function findLinks(
  services: readonly BalancedService[],
  localServers: readonly string[],
  probes: Pick<Probes, 'readFileStart'>,
): Promise<DirectorFirewallFacts['links']> {
  const servers = uniq(services.flatMap(service => addressesOf(service.servers)))
  if (servers.length === 0) return {}
  const findEntry = makeRouter(await readRoutesFor(servers, probes))
  return Object.fromEntries(
    servers.flatMap(server => {
      const device = localServers.includes(server) ? 'lo' : findEntry(server)?.device
      return device === undefined ? [] : [[server, device] as const]
    }),
  )
}

export function usesIpv6({ services = [], instances, syncDaemon }: ExpectedFacts): boolean {
  const addresses: readonly (string | undefined)[] = [
    ...instances.flatMap(({ group, source, peers = [] }) => [group, source, ...peers]),
    ...vipsOf(instances),
    ...services.flatMap(({ servers }) => addressesOf(servers)),
    syncDaemon?.group,
  ]
  return services.some(({ family }) => family === 6) || addresses.some(address => address?.includes(':'))
}
