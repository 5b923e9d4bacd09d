import { joinWords, plural } from '@lvs/plugin/text'
import { familyOf } from './address.ts'
import { formatEndpoint } from './endpoint.ts'

/** The protocols that IPVS balances. */
export type Protocol = 'TCP' | 'UDP' | 'SCTP'

/** Traffic that IPVS balances: to an address and port (0 is every port), or with a firewall mark. */
export type ServiceId =
  | {
      readonly kind: 'address'
      readonly protocol: Protocol
      readonly family: 4 | 6
      /** Canonical text of the address, as `parseAddress` gives it. */
      readonly address: string
      readonly port: number
    }
  | { readonly kind: 'fwmark'; readonly family: 4 | 6; readonly mark: number }

/** The name of a service, also used as its key: `TCP 192.0.2.10:80`, `UDP [2001:db8::10]:53`, `FWM 5`, `FWM 5 IPv6`. */
export function formatService(service: ServiceId): string {
  if (service.kind === 'fwmark') return `FWM ${service.mark}${service.family === 6 ? ' IPv6' : ''}`
  return `${service.protocol} ${formatEndpoint(service.address, service.port)}`
}

/** Formats the key of a service as people write it: `192.0.2.10:80`, `192.0.2.10:53/udp`. That of a firewall mark is unchanged. */
export function shortenKey(key: string): string {
  const [protocol = '', endpoint = ''] = key.split(' ')
  if (protocol === 'FWM') return key
  return protocol === 'TCP' ? endpoint : `${endpoint}/${protocol.toLowerCase()}`
}

/** A port with its protocol. */
export interface ServicePort {
  readonly protocol: Protocol
  readonly port: number
}

/** Returns the key of a port on a VIP, such as `TCP 192.0.2.10:80`. */
export function keyOfService(vip: string, { protocol, port }: ServicePort): string {
  return formatService({ kind: 'address', family: familyOf(vip), address: vip, protocol, port })
}

/** Each port once: `80`, `53/udp`. */
export function listPorts(ports: readonly ServicePort[]): string[] {
  const names = ports.map(({ protocol, port }) =>
    protocol === 'TCP' ? String(port) : `${port}/${protocol.toLowerCase()}`,
  )
  return [...new Set(names)]
}

/** `port 80`, `ports 80 and 443`. */
export function namePorts(ports: readonly ServicePort[]): string {
  const names = listPorts(ports)
  return `${plural(names.length, 'port', 'ports')} ${joinWords(names)}`
}
