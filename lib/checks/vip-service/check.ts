import { formatEndpoint } from '@lvs/host/addresses'
import { type Check, defineMode } from '#runtime/check.ts'
import { defineCheck } from '#runtime/suite.ts'
import type { DnsFacts } from '#shared/requests/dns/facts.ts'
import {
  type DnsGiven,
  dnsDeclined,
  dnsOptions,
  nameServerOf,
  validateDns,
} from '#shared/requests/dns/options.ts'
import type { ServiceAttempt, ServiceFacts } from '#shared/requests/facts.ts'
import { type HttpGiven, httpDeclined, httpOptions } from '#shared/requests/http/options.ts'
import {
  asksForPage,
  followsRedirects,
  hasTlsOnlyForHandshakes,
  portOf,
  usesTls,
} from '#shared/requests/http/request.ts'
import { validateHttp } from '#shared/requests/http/validate.ts'
import type { ServiceOptions } from '#shared/requests/options.ts'
import { rulesOfModes, serviceRules } from '#shared/requests/rules.ts'
import { type TcpGiven, tcpOptions, validateTcp, vipOf } from '#shared/requests/tcp/options.ts'
import { type UdpGiven, udpDeclined, udpOptions, validateUdp } from '#shared/requests/udp/options.ts'
import { httpIdle, serviceIdle, tcpIdle, udpIdle } from './idle.ts'
import { judgeDnsService, judgeHttpService, judgeTcpService, judgeUdpService } from './judge.ts'

type Facts = ServiceFacts<ServiceAttempt>

function listHttpLabels(options: HttpGiven, facts?: Facts): string[] {
  const port: number = portOf(options)
  if (!asksForPage(options)) return listLabels(options, port, facts, ['certificate_days', 'time'])
  // A redirect may lead to HTTPS.
  const handshake = usesTls(options) || followsRedirects(options) ? ['time_ssl'] : []
  const phases = ['time_connect', ...handshake, 'time_firstbyte', 'time_transfer']
  const single = ['time', ...listCertificate(options), 'size']
  return listLabels(options, port, facts, single, options['extended-perfdata'] ? phases : [])
}

function listTcpLabels(options: TcpGiven, facts?: Facts): string[] {
  const [{ port }, days] = [vipOf(options), listCertificate(options)]
  if (hasTlsOnlyForHandshakes(options)) return [...listLabels(options, port, facts), ...days]
  return listLabels(options, port, facts, ['time', ...days])
}

function listUdpLabels(options: UdpGiven, facts?: Facts): string[] {
  return listLabels(options, vipOf(options).port, facts)
}

function listDnsLabels(options: DnsGiven, facts?: DnsFacts): string[] {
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
 * Lists the perfdata labels of check_vip_service. `single` are the labels of the VIP if the check makes one connection.
 * `phases` are further labels of the VIP, with any number of connections.
 */
function listLabels(
  { config, connections, realserver }: Pick<ServiceOptions, 'config' | 'connections' | 'realserver'>,
  port: number,
  facts: Facts | undefined,
  single: readonly string[] = ['time'],
  phases: readonly string[] = [],
): string[] {
  let servers: string[] = realserver.map(endpoint => formatEndpoint(endpoint.host, endpoint.port ?? port))
  // With --config, only the facts show the real servers. Without them, the labels are unknown.
  if (config !== undefined) {
    if (facts === undefined || facts.problem !== undefined) return []
    servers = [...facts.realServers.map(({ endpoint }) => endpoint), ...(facts.skipped ?? [])]
  }
  const ofVip = connections === 1 ? single : ['failed', 'time', 'time_max', 'connections']
  return [...ofVip, ...phases, ...servers.map(name => `${name}_time`)]
}

const ofEachMode = {
  positional: 'hostname',
  isLight: ({ config }: Pick<ServiceOptions, 'config'>): boolean => config === undefined,
} as const

/**
 * check_vip_service: does a service answer through its VIP? Each protocol is a mode, because check_http and check_tcp use the same
 * letters for different options. The user names the mode: a wrong guess from the port would cause a false alarm.
 */
export const check: Check = defineCheck({
  name: 'check_vip_service',
  service: 'VIP SERVICE',
  summary: 'An HTTP(S), TCP, DNS or UDP service answers through the VIP and on each real server',
  sudo: ['arping', 'ndisc6'],
  rules: serviceRules,
  modes: [
    defineMode({
      ...ofEachMode,
      flag: 'http',
      summary:
        'An HTTP or HTTPS page answers through the VIP and on each real server, with the options of check_http',
      options: httpOptions,
      replaces: ['check_http', 'check_curl'],
      declined: httpDeclined,
      examples: [
        { argv: ['192.0.2.10'], about: 'A page on the VIP.' },
        {
          argv: ['-I', '192.0.2.10', 'https://www.example.com/health', '-w', '2', '-c', '5'],
          about: 'As users ask for it: by name and over TLS, with a verified certificate.',
        },
        {
          argv: [
            ...['-H', '192.0.2.10', '--connections', '20'],
            ...['--realserver', '192.0.2.11', '--realserver', '192.0.2.12'],
          ],
          about: 'Twenty connections through the VIP, and one to each real server.',
        },
      ],
      validate: validateHttp,
      // Without -t, the time limit grows beyond -c, so that this threshold can trigger.
      neededSeconds: ({ critical }) =>
        critical && Number.isFinite(critical.end) ? Math.floor(critical.end) + 1 : 0,
      idle: httpIdle,
      listRules: () => rulesOfModes.http,
      gather: async (...given) =>
        (await import('#shared/requests/http/gather/gather.ts')).gatherHttp(...given),
      listLabels: listHttpLabels,
      judge: judgeHttpService,
    }),
    defineMode({
      ...ofEachMode,
      flag: 'tcp',
      summary: 'A TCP port answers through the VIP and on each real server, with the options of check_tcp',
      options: tcpOptions,
      replaces: ['check_tcp'],
      examples: [
        {
          argv: ['--tcp', '-H', '192.0.2.10', '-p', '25', '-e', '220', '-q', 'QUIT'],
          about: 'The greeting of a mail server on the VIP.',
        },
      ],
      validate: validateTcp,
      idle: tcpIdle,
      listRules: () => rulesOfModes.tcp,
      gather: async (...given) => (await import('#shared/requests/tcp/gather.ts')).gatherTcp(...given),
      listLabels: listTcpLabels,
      judge: judgeTcpService,
    }),
    defineMode({
      ...ofEachMode,
      flag: 'dns',
      summary: 'A name server answers through the VIP and on each real server, with the options of check_dig',
      options: dnsOptions,
      replaces: ['check_dig'],
      declined: dnsDeclined,
      examples: [
        {
          argv: ['--dns', '-H', '192.0.2.10', '-l', 'www.example.com', '-a', '192.0.2.80'],
          about: 'The address of a name, from the name server on the VIP.',
        },
        {
          argv: ['--dns', '-H', '192.0.2.10', '-l', 'example.com', '-T', 'SOA', '--transport', 'both'],
          about: 'The zone, over UDP and over TCP.',
        },
        {
          argv: ['--dns', '-H', '192.0.2.10', '--config', 'keepalived.conf'],
          about: 'The query of the DNS_CHECK, through the VIP and at each real server.',
        },
      ],
      validate: validateDns,
      idle: serviceIdle,
      listRules: () => rulesOfModes.dns,
      gather: async (...given) => (await import('#shared/requests/dns/gather.ts')).gatherDns(...given),
      listLabels: listDnsLabels,
      judge: judgeDnsService,
    }),
    defineMode({
      ...ofEachMode,
      flag: 'udp',
      summary: 'A UDP port answers through the VIP and on each real server, with the options of check_udp',
      options: udpOptions,
      replaces: ['check_udp'],
      declined: udpDeclined,
      examples: [
        {
          argv: ['--udp', '-H', '192.0.2.10', '-p', '7000', '-s', 'ping', '-e', 'pong'],
          about: 'One datagram, and the expected answer.',
        },
        {
          argv: ['--udp', '-H', '192.0.2.10', '-p', '7000', '--config', 'keepalived.conf'],
          about: 'The datagram of the UDP_CHECK, through the VIP and to each real server.',
        },
      ],
      validate: validateUdp,
      idle: udpIdle,
      listRules: () => rulesOfModes.udp,
      gather: async (...given) => (await import('#shared/requests/udp/gather.ts')).gatherUdp(...given),
      listLabels: listUdpLabels,
      judge: judgeUdpService,
    }),
  ],
})
