import { type Check, defineMode } from '#runtime/check.ts'
import { defineCheck } from '#runtime/suite.ts'
import { dnsDeclined, dnsOptions, validateDns } from './dns/options.ts'
import { httpDeclined, httpOptions, validateHttp } from './http/options.ts'
import { httpIdle, serviceIdle, tcpIdle, udpIdle } from './idle.ts'
import { describeImpliedHttp, describeImpliedTcp } from './implied.ts'
import { judgeDnsService, judgeHttpService, judgeTcpService, judgeUdpService } from './judge.ts'
import { listDnsLabels, listHttpLabels, listTcpLabels, listUdpLabels } from './labels.ts'
import { rulesOfModes, serviceRules } from './rules.ts'
import { tcpOptions, validateTcp } from './tcp/options.ts'
import { udpDeclined, udpOptions, validateUdp } from './udp/options.ts'

export const check: Check = defineCheck({
  name: 'check_vip_service',
  service: 'VIP SERVICE',
  summary: 'An HTTP(S), TCP, DNS or UDP service answers through the VIP and on each real server',
  reads: ['connections', 'secrets'],
  rules: serviceRules,
  modes: [
    defineMode({
      flag: 'http',
      summary:
        'An HTTP or HTTPS page answers through the VIP and on each real server, with the options of check_http',
      options: httpOptions,
      positional: 'hostname',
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
      neededSeconds: ({ critical }) =>
        critical && Number.isFinite(critical.end) ? Math.floor(critical.end) + 1 : 0,
      idle: httpIdle,
      listRules: () => rulesOfModes.http,
      describeImplied: describeImpliedHttp,
      isLight: ({ config }) => config === undefined,
      gather: async (...given) => (await import('./http/gather/gather.ts')).gatherHttp(...given),
      listLabels: listHttpLabels,
      judge: judgeHttpService,
    }),
    defineMode({
      flag: 'tcp',
      summary: 'A TCP port answers through the VIP and on each real server, with the options of check_tcp',
      options: tcpOptions,
      positional: 'hostname',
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
      describeImplied: describeImpliedTcp,
      isLight: ({ config }) => config === undefined,
      gather: async (...given) => (await import('./tcp/gather.ts')).gatherTcp(...given),
      listLabels: listTcpLabels,
      judge: judgeTcpService,
    }),
    defineMode({
      flag: 'dns',
      summary: 'A name server answers through the VIP and on each real server, with the options of check_dig',
      since: '0.10.0',
      options: dnsOptions,
      positional: 'hostname',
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
          about: 'The question of the DNS_CHECK, through the VIP and at each real server.',
        },
      ],
      validate: validateDns,
      idle: serviceIdle,
      listRules: () => rulesOfModes.dns,
      isLight: ({ config }) => config === undefined,
      gather: async (...given) => (await import('./dns/gather.ts')).gatherDns(...given),
      listLabels: listDnsLabels,
      judge: judgeDnsService,
    }),
    defineMode({
      flag: 'udp',
      summary: 'A UDP port answers through the VIP and on each real server, with the options of check_udp',
      since: '0.10.0',
      options: udpOptions,
      positional: 'hostname',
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
      isLight: ({ config }) => config === undefined,
      gather: async (...given) => (await import('./udp/gather.ts')).gatherUdp(...given),
      listLabels: listUdpLabels,
      judge: judgeUdpService,
    }),
  ],
})
