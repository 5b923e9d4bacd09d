import { type Check, defineMode } from '#runtime/check.ts'
import { defineCheck } from '#runtime/suite.ts'
import { judgePing } from '#shared/ping/judge.ts'
import { listPingLabels } from '#shared/ping/labels.ts'
import { pingIdle, pingOptions, validatePing } from '#shared/ping/options.ts'
import { planPing } from '#shared/ping/plan.ts'
import { pingRules } from '#shared/ping/rules.ts'

export const check: Check = defineCheck({
  name: 'check_vip_ping',
  service: 'VIP PING',
  summary: 'VIPs answer ping: packet loss, round trip time and duplicate answers',
  sudo: ['arping', 'ndisc6'],
  rules: pingRules,
  modes: [
    defineMode({
      options: pingOptions,
      positional: 'hostname',
      replaces: ['check_ping', 'check_icmp'],
      declined: {
        '--port': 'ping has no ports, use check_vip_service',
        '-J': 'jitter is not judged: see rtmin and rtmax in the performance data',
        '-R -P': 'use -w RTA,PL% and -c RTA,PL%',
      },
      examples: [
        { argv: ['192.0.2.10'], about: 'One VIP, with the thresholds of check_icmp.' },
        {
          argv: ['-H', '192.0.2.10', '-w', '100,20%', '-c', '500,60%', '-p', '10'],
          about: 'Ten packets; WARNING at 100 ms or 20 % packet loss.',
        },
        {
          argv: ['192.0.2.10', '2001:db8::10', '-i', '80ms'],
          about: 'Two VIPs at the same time, each with its own performance data.',
        },
        {
          argv: ['--config', '/var/backups/lvs1/keepalived.conf'],
          about: "All VIPs in a copy of the director's keepalived.conf, on the monitoring host.",
        },
      ],
      validate: validatePing,
      neededSeconds: options => planPing(options, options.hostname.length).needed,
      idle: pingIdle,
      isLight: ({ config }) => config === undefined,
      gather: async (...given) => (await import('./gather.ts')).gatherPing(...given),
      listLabels: listPingLabels,
      judge: judgePing,
    }),
  ],
})
