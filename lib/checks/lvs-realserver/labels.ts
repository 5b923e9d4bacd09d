import { pingLabels } from '#vip-ping/labels.ts'
import type { RealServerFacts } from './facts.ts'
import { portsToAsk } from './from-outside/options.ts'
import type { RealServerOptions } from './options.ts'

/** The perfdata labels of check_lvs_realserver. */
export function listRealServerLabels(options: RealServerOptions, facts?: RealServerFacts): string[] {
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
  const methods = new Set(targets.map(each => each.method))
  return [
    ...['load1', 'load5', 'load15', 'vips', 'vips_bound'],
    // The position of this label is that of the usual setup: with TUN the VIP is on the tunnel, and with DR it is on lo.
    ...(methods.has('TUN') ? ['vips_not_on_lo'] : []),
    ...['services', 'services_listening'],
    ...(methods.has('NAT') ? ['gateway_is_vip'] : []),
    ...(backup === undefined ? [] : ['backup_age']),
    ...(methods.has('DR') ? ['vips_not_on_lo'] : []),
  ]
}
