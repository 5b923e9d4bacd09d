import { familyOf, formatEndpoint, isLoopbackAddress, type ServicePort } from '@lvs/host/addresses'
import { groupAlike, uniqueBy } from '@lvs/host/data'
import { findPrograms, type ListeningSockets, readSockets, type Socket } from '@lvs/host/network'
import { forFirstReading, noteGap, type Outcome, type Probes, pause, success } from '@lvs/host/probes'
import { findIdleUnits } from '@lvs/host/system'
import type { Deadline } from '@lvs/plugin'
import { sumBy } from 'es-toolkit/math'
import type { OwnEndpoint } from '#core/observed.ts'
import {
  type ForwardedService,
  interfacesOf,
  type LocalServerFacts,
  type PortProbeResult,
  type SocketFacts,
  waitingSeconds,
} from '../facts.ts'
import { listGlobalAddresses } from '../interfaces/director-links.ts'
import { findListening, servesAddress, socketEndpointOf } from './listening.ts'

/** Number of snapshots of the accept queues during `waitingSeconds`. */
const queueSnapshots = 5

/** Maximum number of test connections to ports without a visible socket. */
const maxProbedPorts = 20

/**
 * Collects the sockets that listen on expected ports. If a TCP port has no socket, one connection from this host shows
 * whether the port is open: the firewall may forward it (containers), and an IPv6 socket may accept IPv4.
 */
export async function gatherSockets(
  targets: readonly ForwardedService[],
  isLocal: (vip: string) => boolean,
  probes: Probes,
  deadline: Deadline,
  known?: Outcome<ListeningSockets>,
): Promise<Outcome<SocketFacts>> {
  const first = known ?? (await readSockets(forFirstReading(probes), deadline))
  if (!first.ok) return first
  const ports = new Set(targets.flatMap(listPorts).map(portOf))
  const select = (all: readonly Socket[]) => mergeSockets(all.filter(socket => ports.has(portOf(socket))))
  const again = async () => {
    const read = await readSockets(probes, deadline)
    return read.ok ? select(read.value.sockets) : []
  }
  const sockets = await watchQueues(select(first.value.sockets), again, deadline)
  if (first.value.withoutSs !== undefined && targets.some(target => isUnclear(target, sockets)))
    noteGap('IPv4 on IPv6 sockets', first.value.withoutSs, probes)
  const invisible = targets.flatMap(target => findInvisible(target, sockets, isLocal) ?? [])
  const asked = await tryPorts(invisible, maxProbedPorts, probes, deadline)
  const facts = { from: first.value.from, sockets, asked }
  return success({ ...facts, ...(await findOwners(targets, facts, probes, deadline)) })
}

/** Finds the programs and systemd units behind the ports that have a problem. */
async function findOwners(
  targets: readonly ForwardedService[],
  facts: SocketFacts,
  probes: Probes,
  deadline: Deadline,
): Promise<Pick<SocketFacts, 'programs' | 'units'>> {
  const closed = findListening(targets, facts).filter(({ isOpen }) => !isOpen)
  const unused = new Set(closed.flatMap(({ port, openOn }) => (openOn.length === 0 ? port.port : [])))
  const used = new Set([
    ...closed.flatMap(({ port, openOn }) => (openOn.length === 0 ? [] : port.port)),
    ...facts.sockets.flatMap(({ port, waiting }) => (waiting === undefined ? [] : port)),
  ])
  const [programs, units] = await Promise.all([
    used.size === 0 ? [] : findPrograms(used, probes, deadline),
    unused.size === 0 ? [] : findIdleUnits([...unused].slice(0, maxProbedPorts), probes, deadline),
  ])
  return { ...(programs.length > 0 && { programs }), ...(units.length > 0 && { units }) }
}

/**
 * Finds the endpoints of health checks on which nothing listens, although their service does.
 * If the ports of the health checks are unknown, it tests that of the service: the monitoring host may know that they use it.
 */
export async function findClosedEndpoints(
  targets: readonly ForwardedService[],
  { interfaces, facing, sockets: known }: Pick<LocalServerFacts, 'interfaces' | 'facing' | 'sockets'>,
  all: Outcome<ListeningSockets>,
  probes: Probes,
  deadline: Deadline,
): Promise<OwnEndpoint[] | undefined> {
  if (!known?.ok || !all.ok) return undefined
  const listOwn = (vip: string): string[] =>
    interfacesOf({ interfaces })
      .flatMap(link => (facing[vip]?.includes(link.name) ? listGlobalAddresses(link) : []))
      .filter(address => familyOf(address) === familyOf(vip) && facing[address] === undefined)
  const byPort = Map.groupBy(all.value.sockets, ({ port }) => port)
  const isServed = (address: string, port: number): boolean =>
    !!byPort.get(port)?.some(socket => servesAddress(socket, { protocol: 'TCP', address, port }) !== 'no')
  const suspects = findListening(targets, known.value).flatMap(({ isOpen, target, port: service }) => {
    const {
      rip,
      vip,
      redirect,
      healthPorts = service.protocol === 'TCP' && !rip ? [service.port] : [],
    } = target
    // A closed service has its own finding. And the rule that redirects clients may redirect the health checks too.
    if (!isOpen || redirect !== undefined) return []
    const hosts: string[] = rip !== undefined ? [rip] : vip === undefined ? [] : listOwn(vip)
    const closed: number[] = healthPorts.filter(port => !hosts.some(host => isServed(host, port)))
    return closed.flatMap(port => hosts.map(host => ({ host, port })))
  })
  // A rule may lead to a container without any socket of this host.
  const asked = await tryPorts(suspects, maxProbedPorts, probes, deadline)
  const closed = suspects.filter(({ host, port }) => asked[formatEndpoint(host, port)] === 'refuses')
  const endpoints = uniqueBy(closed, ({ host, port }) => formatEndpoint(host, port))
  return endpoints.length === 0 ? undefined : endpoints.map(({ host, port }) => ({ address: host, port }))
}

/** Connects once to each of the first `max` endpoints. */
export async function tryPorts(
  endpoints: readonly { readonly host: string; readonly port: number }[],
  max: number,
  probes: Probes,
  deadline: Deadline,
): Promise<Record<string, PortProbeResult>> {
  const byName = new Map(endpoints.map(({ host, port }) => [formatEndpoint(host, port), { host, port }]))
  const answers = [...byName].slice(0, max).map(async ([name, target]) => {
    const outcome = await probes.tcp({ target }, deadline)
    return [name, outcome.ok ? 'answers' : outcome.kind === 'refused' ? 'refuses' : 'no answer'] as const
  })
  return Object.fromEntries(await Promise.all(answers))
}

function listPorts(target: ForwardedService): ServicePort[] {
  const { checkPort } = target
  const port = socketEndpointOf(target).service
  return [...(port ? [port] : []), ...(checkPort ? [{ protocol: 'TCP', port: checkPort } as const] : [])]
}

function portOf({ protocol, port }: Pick<Socket, 'protocol' | 'port'>): string {
  return `${protocol} ${port}`
}

function placeOf(socket: Socket): string {
  return `${portOf(socket)} ${socket.family} ${socket.address}`
}

/** Merges the sockets of processes that share a port, and adds up their queues. */
function mergeSockets(sockets: readonly Socket[]): readonly Socket[] {
  return groupAlike(sockets, placeOf).map(same => {
    const waiting = sumBy(same, socket => socket.waiting ?? 0)
    const widest = same.find(({ ipv6Only }) => ipv6Only === false) ?? same[0]
    return withQueue(widest, waiting)
  })
}

function withQueue({ waiting: _, ...socket }: Socket, waiting: number): Socket {
  return waiting > 0 ? { ...socket, waiting } : socket
}

/** Counts the connections that wait in every snapshot: each busy service has some for a moment. */
async function watchQueues(
  first: readonly Socket[],
  again: () => Promise<readonly Socket[]>,
  deadline: Deadline,
): Promise<readonly Socket[]> {
  let sockets = first
  for (
    let reading = 1;
    reading < queueSnapshots && sockets.some(({ waiting }) => waiting !== undefined);
    reading++
  ) {
    await pause((waitingSeconds * 1000) / (queueSnapshots - 1), deadline)
    const now = new Map((await again()).map(socket => [placeOf(socket), socket.waiting ?? 0]))
    sockets = sockets.map(socket =>
      withQueue(socket, Math.min(socket.waiting ?? 0, now.get(placeOf(socket)) ?? 0)),
    )
  }
  return sockets
}

/** True if a target depends on an IPv6 socket that may or may not accept IPv4. */
function isUnclear(target: ForwardedService, sockets: readonly Socket[]): boolean {
  const { address, service } = socketEndpointOf(target)
  if (address === undefined || service === undefined) return false
  const serving = sockets.map(socket => servesAddress(socket, { ...service, address }))
  return serving.includes('perhaps') && !serving.includes('yes')
}

/**
 * Returns the endpoint to test for a TCP port without a socket.
 * A VIP that is missing here is not used, because another host would answer for it.
 */
function findInvisible(
  target: ForwardedService,
  sockets: readonly Socket[],
  isLocal: (vip: string) => boolean,
): { readonly host: string; readonly port: number } | undefined {
  const { method, vip, rip, redirect } = target
  const { service } = socketEndpointOf(target)
  const host = redirect?.address ?? (method !== 'NAT' && vip !== undefined && isLocal(vip) ? vip : rip)
  if (service?.protocol !== 'TCP' || host === undefined || isLoopbackAddress(host)) return undefined
  const isVisible = sockets.some(socket => servesAddress(socket, { ...service, address: host }) === 'yes')
  return isVisible && !redirect?.isElsewhere ? undefined : { host, port: service.port }
}
