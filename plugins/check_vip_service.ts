import { httpDeclined, httpOptions, validateHttp } from '../lib/checks/vip-service/http/options.ts'
import { judgeHttpService, judgeTcpService } from '../lib/checks/vip-service/judge.ts'
import { serviceRules } from '../lib/checks/vip-service/rules.ts'
import { tcpDeclined, tcpOptions, validateTcp } from '../lib/checks/vip-service/tcp/options.ts'
import { type Check, defineMode } from '../lib/runtime/check.ts'
import { mainOf } from '../lib/runtime/main.ts'

export const check: Check = {
  name: 'check_vip_service',
  service: 'VIP SERVICE',
  summary: 'The service behind a VIP answers over TCP or HTTP(S), through the VIP and on each real server',
  reads: ['connections', 'secrets'],
  rules: serviceRules,
  remedies: async () => (await import('../lib/checks/vip-service/remedies.ts')).serviceRemedies,
  unsupported: { udp: 'UDP is not supported yet: use --tcp, or remove --udp for HTTP' },
  modes: [
    defineMode({
      flag: 'http',
      options: httpOptions,
      positional: 'hostname',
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
      isLight: ({ config }) => config === undefined,
      gather: async (...given) =>
        (await import('../lib/checks/vip-service/http/gather/gather.ts')).gatherHttp(...given),
      judge: judgeHttpService,
    }),
    defineMode({
      flag: 'tcp',
      options: tcpOptions,
      positional: 'hostname',
      declined: tcpDeclined,
      examples: [
        {
          argv: ['--tcp', '-H', '192.0.2.10', '-p', '25', '-e', '220', '-q', 'QUIT'],
          about: 'The greeting of a mail server on the VIP.',
        },
      ],
      validate: validateTcp,
      isLight: ({ config }) => config === undefined,
      gather: async (...given) =>
        (await import('../lib/checks/vip-service/tcp/gather.ts')).gatherTcp(...given),
      judge: judgeTcpService,
    }),
  ],
}

if (import.meta.main) void mainOf(check)
