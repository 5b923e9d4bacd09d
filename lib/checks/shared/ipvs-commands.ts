/** Builds the ipvsadm commands that hints print. They name every setting, because ipvsadm resets the others to its defaults. */

import { formatEndpoint, formatService, type ServiceId } from '@lvs/host/addresses'
import { type DisruptiveStep, disruptiveStep } from '@lvs/host/findings'
import { formatMask, type TableServer, type TableService, type Timeouts, timeoutNames } from '@lvs/host/ipvs'
import {
  granularityOf,
  type RealServer,
  type SyncDaemon,
  type VirtualServer,
} from '@lvs/host/keepalived-conf'
import { count, quoteWord } from '@lvs/plugin/text'
import { sumBy } from 'es-toolkit/math'

/** A virtual server as ipvsadm(8) names it: `-t 192.0.2.10:80`, `-f 5 -6`. */
export function nameTarget(service: ServiceId): string {
  if (service.kind === 'fwmark') return `-f ${service.mark}${service.family === 6 ? ' -6' : ''}`
  const letter = { TCP: '-t', UDP: '-u', SCTP: '--sctp-service' }[service.protocol]
  return `${letter} ${formatEndpoint(service.address, service.port)}`
}

export function addService(service: ServiceId, block: VirtualServer): string {
  return editService(service, block).replace(' -E ', ' -A ')
}

export function editService(service: ServiceId, block: VirtualServer): string {
  const { scheduler, flags, persistence, onePacket } = block
  const words = [`ipvsadm -E ${nameTarget(service)} -s ${scheduler}`]
  if (flags.length > 0) words.push(`-b ${flags.join(',')}`)
  if (persistence !== undefined) {
    words.push(`-p ${persistence.timeout}`)
    const bits = granularityOf(block, service)
    if (bits < (service.family === 4 ? 32 : 128)) words.push(`-M ${formatMask(bits, service.family)}`)
    if (persistence.engine !== undefined) words.push(`--pe ${quoteWord(persistence.engine)}`)
  }
  if (onePacket) words.push('-o')
  return words.join(' ')
}

export function removeService({ service, servers }: TableService): DisruptiveStep {
  return disruptiveStep(`ipvsadm -D ${nameTarget(service)}`, addConnections(formatService(service), servers))
}

/**
 * Appends the number of active connections to a name, unless it is 0.
 * A count of 0 does not show that the entry is unused: a standby has no connections, and IPVS counts UDP as inactive.
 */
function addConnections(name: string, servers: readonly TableServer[]): string {
  const open: number = sumBy(servers, server => server.active ?? 0)
  return open === 0 ? name : `${name} with ${count(open, 'connection')}`
}

/** Builds the command that adds (`-a`) or changes (`-e`) a real server. `name` is its endpoint, such as `192.0.2.11:80`. */
export function putServer(
  letter: '-a' | '-e',
  service: ServiceId,
  name: string,
  server: Pick<RealServer, 'method' | 'tunnel' | 'weight' | 'upper' | 'lower'>,
): string {
  const { method, tunnel, weight, upper, lower } = server
  const forward = { DR: '-g', NAT: '-m', TUN: '-i' }[method]
  const words = [`ipvsadm ${letter} ${nameTarget(service)} -r ${name} ${forward} -w ${weight}`]
  if (tunnel !== undefined) words.push(`--tun-type ${tunnel.type}`)
  if (tunnel?.port !== undefined) words.push(`--tun-port ${tunnel.port}`)
  if (tunnel?.checksum !== undefined) words.push(`--tun-${tunnel.checksum}`)
  if (upper > 0) words.push(`-x ${upper}`)
  if (lower > 0) words.push(`-y ${lower}`)
  return words.join(' ')
}

export function removeServer(service: ServiceId, server: TableServer): DisruptiveStep {
  const name: string = formatEndpoint(server.address, server.port)
  const shown: string = addConnections(server.port === 0 ? server.address : name, [server])
  return disruptiveStep(`ipvsadm -d ${nameTarget(service)} -r ${name}`, shown)
}

/** Builds the command that sets the IPVS timeouts. 0 leaves a timeout as it is. */
export function setTimeouts(timeouts: Partial<Timeouts>): string {
  return `ipvsadm --set ${timeoutNames.map(name => timeouts[name] ?? 0).join(' ')}`
}

/** Builds the command that starts a sync daemon. `running` is the role of a daemon that must be stopped first. */
export function startDaemon(role: string, daemon: SyncDaemon, running?: string): string {
  const words = [`ipvsadm --start-daemon ${role} --mcast-interface ${quoteWord(daemon.interface)}`]
  if (daemon.id !== undefined) words.push(`--syncid ${daemon.id}`)
  if (daemon.maxlen !== undefined) words.push(`--sync-maxlen ${daemon.maxlen}`)
  if (daemon.group !== undefined) words.push(`--mcast-group ${daemon.group}`)
  if (daemon.port !== undefined) words.push(`--mcast-port ${daemon.port}`)
  if (daemon.ttl !== undefined) words.push(`--mcast-ttl ${daemon.ttl}`)
  const stop = running === undefined ? '' : `ipvsadm --stop-daemon ${running}; `
  return stop + words.join(' ')
}
