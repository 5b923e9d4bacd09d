import { type Check, defineMode } from '#runtime/check.ts'
import { defineCheck } from '#runtime/suite.ts'
import { pingLabels } from '#shared/ping/labels.ts'
import type { RealServerFacts } from './facts.ts'
import { portsToAsk } from './from-outside/options.ts'
import { judgeRealServer } from './judge.ts'
import { type RealServerOptions, realServerIdle, realServerOptions, validateRealServer } from './options.ts'
import { listRealServerRules, realServerRules } from './rules.ts'

/** The perfdata labels of check_lvs_realserver. */
function listRealServerLabels(options: RealServerOptions, facts?: RealServerFacts): string[] {
  const { hostname, packets, url, config, method = 'DR', backup } = options
  if (options['local-service'].length > 0) return []
  if (hostname !== undefined)
    return [
      ...(packets === 0 ? [] : pingLabels),
      ...portsToAsk(options).map(port => `port${port}_time`),
      ...(url === undefined ? [] : ['http_time', 'http_size']),
    ]
  const expected = facts?.local?.expected
  const targets = config === undefined ? [{ method }] : expected?.ok ? expected.value.targets : []
  if (targets.length === 0) return []
  const methods = new Set(targets.map(target => target.method))
  return [
    ...['load1', 'load5', 'load15', 'vips', 'vips_bound'],
    // With TUN this label comes early, because the VIP usually is on the tunnel. With DR it comes last.
    ...(methods.has('TUN') ? ['vips_not_on_lo'] : []),
    ...['services', 'services_listening'],
    ...(methods.has('NAT') ? ['gateway_is_vip'] : []),
    ...(backup === undefined ? [] : ['backup_age']),
    ...(methods.has('DR') ? ['vips_not_on_lo'] : []),
  ]
}

/** check_lvs_realserver: can this real server serve the clients that the directors send? */
export const check: Check = defineCheck({
  name: 'check_lvs_realserver',
  service: 'LVS REALSERVER',
  summary: 'A real server serves its VIPs, does not answer ARP for them, and is not overloaded',
  sudo: ['firewall'],
  rules: realServerRules,
  modes: [
    defineMode({
      options: realServerOptions,
      positional: 'hostname',
      declined: {
        '-r': 'the load is always per core',
        '-I': 'use -H for the address and --vhost for the Host header',
      },
      examples: [
        {
          argv: ['--vip', '192.0.2.10', '-p', '80', '-p', '443', '-w', '2,1.5,1', '-c', '4,3,2'],
          about: 'On a real server with DR: the VIP, two ports, ARP, and the load per core.',
        },
        {
          argv: ['--config', '/etc/keepalived/keepalived.conf'],
          about: "The same, with VIPs and ports from the directors' keepalived.conf.",
        },
        {
          argv: ['--method', 'NAT', '-p', '8080', '--gateway', '192.0.2.254'],
          about: 'With NAT: the port, and the default route to the director.',
        },
        {
          argv: ['--method', 'TUN', '--vip', '192.0.2.10', '-p', '80'],
          about: 'With TUN: also the tunnel interface and rp_filter.',
        },
        {
          argv: ['--local-service', '192.0.2.10:80'],
          about: 'On a director with HAProxy or nginx: its own service, with or without the VIP.',
        },
        {
          argv: ['-H', '192.0.2.11', '-p', '80', '-u', '/health', '--vhost', 'www.example.com', '-e', '200'],
          about: 'From the monitoring host: ping, and a page of the real server itself.',
        },
      ],
      hostCheckLimit: 'for VIPs, ARP and load, run check_lvs_realserver --vip VIP on the real server',
      validate: validateRealServer,
      idle: realServerIdle,
      listRules: listRealServerRules,
      isAboutItsHost: ({ hostname }) => hostname === undefined,
      isLight: ({ hostname, config }) => hostname !== undefined && config === undefined,
      gather: async (...given) => (await import('./gather.ts')).gatherRealServer(...given),
      listLabels: listRealServerLabels,
      judge: judgeRealServer,
    }),
  ],
})
