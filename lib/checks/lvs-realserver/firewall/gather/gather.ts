import { addressesOf } from '@lvs/host/addresses'
import { readClients, type Socket } from '@lvs/host/network'
import { type Probes, success } from '@lvs/host/probes'
import type { Deadline } from '@lvs/plugin'
import { uniq } from 'es-toolkit/array'
import { type FirewallFacts, fewClients } from '#shared/firewall/facts.ts'
import { trimFirewall } from '#shared/firewall/gather.ts'
import {
  type ForwardedService,
  interfacesOf,
  type LocalServerFacts,
  type PortProbeResult,
} from '../../facts.ts'
import { hasAddress } from '../../interfaces/director-links.ts'
import { tryPorts } from '../../service/gather.ts'

/** Maximum number of redirects to test. A few are enough to show what is wrong. */
const maxTestedRedirects = 5

/**
 * Keeps the firewall rules that matter for the services, and adds the directors and clients to trace through them.
 * If a rule sends clients elsewhere, one test connection shows whether that endpoint responds (`redirects`).
 */
export async function selectFirewall(
  read: FirewallFacts,
  targets: readonly ForwardedService[],
  about: Required<Pick<LocalServerFacts, 'facing' | 'interfaces' | 'directors'>> & {
    readonly sockets?: readonly Socket[]
  },
  probes: Probes,
  deadline: Deadline,
): Promise<Pick<LocalServerFacts, 'firewall' | 'directors' | 'clients' | 'redirects'>> {
  if (read === 'not asked' || !read.ok) return { firewall: read }
  const { followOwnConnection, followRedirect, listJourneys, parseRedirectEndpoint } = await import(
    '../packets-to-follow.ts'
  )
  const { findBlockedPackets } = await import('#shared/firewall/packet-to-follow.ts')
  const all = interfacesOf(about)
  const { findBannedDirectors } = await import('./banned-directors.ts')
  const { ruleset } = read.value
  const banned = await findBannedDirectors(ruleset, targets, about.facing, all, probes, deadline)
  const directors = uniq([...about.directors, ...banned])
  const clients = await findClients(probes, deadline)
  const journeys = listJourneys(targets, { ...about, directors, clients })
  const trimmed = await trimFirewall(read.value, journeys, probes)
  const firewall = success(trimmed)
  const found = findBlockedPackets(trimmed.ruleset, journeys, ({ packet }) => JSON.stringify(packet))
  const redirected = found.flatMap(({ stop, journeys: own }) =>
    stop.how === 'redirected'
      ? own.map(journey => ({
          place: parseRedirectEndpoint(stop.to, journey),
          rest: followRedirect(stop, journey),
          protocol: journey.target.service?.protocol,
        }))
      : [],
  )
  if (redirected.length === 0) return { firewall, directors, clients, redirects: {} }
  // The test connection comes from this host, so it meets other rules than clients do. A gap is noted if a rule may stop the
  // clients after the redirect (`rest`). An endpoint is not tested if a rule may stop the test connection itself.
  const { noteAnyLoss } = await import('#shared/firewall/undecidable-rules.ts')
  noteAnyLoss(ruleset, redirected.flatMap(({ rest }) => rest ?? []).slice(0, maxTestedRedirects), probes)
  const byName = new Map(
    redirected.flatMap(({ place, rest, protocol }) =>
      place && protocol === 'TCP' ? [[place.name, { ...place, rest }]] : [],
    ),
  )
  const places = [...byName.values()]
    .slice(0, maxTestedRedirects)
    .filter(
      ({ host, port, rest }) =>
        !rest || noteAnyLoss(ruleset, followOwnConnection(host, port), probes) === undefined,
    )
  const redirects: Record<string, PortProbeResult> = await tryPorts(
    places,
    maxTestedRedirects,
    probes,
    deadline,
  )
  // Without TCP, only a socket of this host shows whether the port is open.
  for (const { place, protocol } of redirected) {
    if (!place || protocol === 'TCP' || !about.sockets || !all.some(link => hasAddress(link, place.host)))
      continue
    const isOpen = about.sockets.some(socket => socket.protocol === protocol && socket.port === place.port)
    redirects[place.name] = isOpen ? 'answers' : 'refuses'
  }
  return { firewall, directors, clients, redirects }
}

/** Returns the recent clients of each address of this host. A list longer than `fewClients` counts as a sample. */
async function findClients(probes: Probes, deadline: Deadline): Promise<LocalServerFacts['clients']> {
  const others = (await readClients(probes, deadline)).filter(({ address, served }) => address !== served)
  const known = [...Map.groupBy(others, ({ served }) => served)]
  return Object.fromEntries(
    known.map(([served, own]) => [served, uniq(addressesOf(own)).slice(0, 3 * fewClients)]),
  )
}
