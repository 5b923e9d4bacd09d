/** Formats the names of virtual servers and real servers for the findings of check_ipvs_drift. */

import { formatEndpoint, formatService, type ServiceId } from '@lvs/host/addresses'
import type { LineMark } from '@lvs/host/data'
import { hostAt, type ProblemSubjects } from '@lvs/host/findings'
import { count, type Phrase, plural, say } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import { listPhrases } from '#core/phrase.ts'
import { countUp, type ServerInService, type ServerPair, type ServiceDrift } from '#shared/drift/compare.ts'

/** `192.0.2.10:80 TCP`, `FWM 5`, `FWM 5 IPv6`. The address comes first, because readers search for it. */
export function nameService(service: ServiceId): string {
  if (service.kind === 'fwmark') return formatService(service)
  return `${formatEndpoint(service.address, service.port)} ${service.protocol}`
}

/** Each virtual server once. */
export function nameServices(drifts: readonly ServiceDrift[]): string[] {
  return uniq(drifts).map(({ expected }) => nameService(expected.service))
}

export function hostOf({ expected }: ServerPair): string {
  return expected.real.address
}

/** `192.0.2.11:80`, with the port that the kernel has; for a firewall mark, the address alone. */
export function nameServer(pair: ServerPair): Phrase {
  const port = pair.found?.port ?? pair.expected.port
  return hostAt(hostOf(pair), port === 0 ? undefined : formatEndpoint(hostOf(pair), port))
}

/**
 * Names each real server once.
 * @param isHost by its address alone
 */
export function nameServers(pairs: readonly ServerPair[], isHost = false): Phrase[] {
  const distinct = new Map(pairs.map(pair => [isHost ? hostOf(pair) : pair.expected.name, pair]))
  return [...distinct.values()].map(pair => (isHost ? hostAt(hostOf(pair)) : nameServer(pair)))
}

/** `192.0.2.11:80 is`, `192.0.2.11:80 and 192.0.2.12:80 are` */
export function serversWithVerb(names: readonly Phrase[], one = 'is', several = 'are'): Phrase {
  return say`${listPhrases(names)} ${plural(names.length, one, several)}`
}

/** `/etc/keepalived/keepalived.conf:42`. The virtual servers of a rules file have no line. */
export function placeOf({ file, line }: LineMark): string {
  return line === 0 ? file : `${file}:${line}`
}

/**
 * Returns the subjects of a problem of these virtual servers.
 * @param addresses of the real servers; none if a problem concerns the virtual servers as a whole
 */
export function aboutServices(
  drifts: readonly ServiceDrift[],
  addresses: readonly string[] = [],
): ProblemSubjects {
  const services = uniq(drifts).map(({ expected }) => formatService(expected.service))
  return addresses.length === 0 ? { services } : { services, realServers: uniq(addresses) }
}

export function aboutServers(servers: readonly ServerInService[]): ProblemSubjects {
  return aboutServices(
    servers.map(({ drift }) => drift),
    servers.map(({ pair }) => hostOf(pair)),
  )
}

/** `3 of 4 real servers up` */
export function describeUp(drift: ServiceDrift): string {
  const { length } = drift.expected.servers
  return length === 0 ? 'no real servers' : `${countUp(drift)} of ${count(length, 'real server')} up`
}
