/** The perfdata labels of check_vip_service, for each protocol. */
import { formatEndpoint } from '#core/endpoint.ts'
import type { DnsFacts } from './dns/facts.ts'
import { type DnsGiven, nameServerOf } from './dns/options.ts'
import type { Conversation, ServiceFacts } from './facts.ts'
import type { HttpGiven } from './http/options.ts'
import { asksForPage, followsRedirects, portOf, usesTls } from './http/request.ts'
import type { ServiceOptions } from './options.ts'
import { type TcpGiven, vipOf } from './tcp/options.ts'
import type { UdpGiven } from './udp/options.ts'

type Facts = ServiceFacts<Conversation>

export function listHttpLabels(options: HttpGiven, facts?: Facts): string[] {
  const port: number = portOf(options)
  if (!asksForPage(options)) return listLabels(options, port, facts, ['certificate_days', 'time'])
  // A redirect may lead to HTTPS.
  const handshake = usesTls(options) || followsRedirects(options) ? ['time_ssl'] : []
  const phases = ['time_connect', ...handshake, 'time_firstbyte', 'time_transfer']
  const single = ['time', ...listCertificate(options), 'size']
  return listLabels(options, port, facts, single, options['extended-perfdata'] ? phases : [])
}

export function listTcpLabels(options: TcpGiven, facts?: Facts): string[] {
  return listLabels(options, vipOf(options).port, facts, ['time', ...listCertificate(options)])
}

export function listUdpLabels(options: UdpGiven, facts?: Facts): string[] {
  return listLabels(options, vipOf(options).port, facts)
}

export function listDnsLabels(options: DnsGiven, facts?: DnsFacts): string[] {
  const { port } = nameServerOf(options)
  const first: string[] = listLabels(options, port, facts)
  if (options.transport !== 'both') return first
  const second: string[] = listLabels(options, port, facts?.overTcp).map(label => `tcp_${label}`)
  return [...first, ...second]
}

function listCertificate({ certificate }: ServiceOptions): string[] {
  return certificate === undefined ? [] : ['certificate_days']
}

/**
 * @param single the labels of the VIP if the check makes one connection
 * @param phases the further labels of the VIP, with any number of connections
 */
function listLabels(
  { config, connections, realserver }: Pick<ServiceOptions, 'config' | 'connections' | 'realserver'>,
  port: number,
  facts: Facts | undefined,
  single: readonly string[] = ['time'],
  phases: readonly string[] = [],
): string[] {
  let servers: string[] = realserver.map(each => formatEndpoint(each.host, each.port ?? port))
  if (config !== undefined) {
    if (facts === undefined || facts.problem !== undefined) return []
    servers = [...facts.realServers.map(({ endpoint }) => endpoint), ...(facts.skipped ?? [])]
  }
  const ofVip = connections === 1 ? single : ['failed', 'time', 'time_max', 'connections']
  return [...ofVip, ...phases, ...servers.map(name => `${name}_time`)]
}
