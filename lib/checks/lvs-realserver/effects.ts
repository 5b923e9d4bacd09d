import type { Effect, Effects } from '../../core/effect.ts'
import { healthChecksFail, pingFails, serviceFails, twoAnswer, vipFails } from '../symptoms.ts'
import type { realServerRules } from './rules.ts'

/** Clients that the directors send here get no answer. */
function clientsFail(only: Pick<Effect, 'same' | 'method'> = {}): Effect[] {
  return [
    { on: 'services', rules: serviceFails, ...only },
    { on: 'directors', rules: ['clients-unanswered', 'nat-answers-lost'] },
  ]
}

/** It does not answer at its own address either. */
function serverFails(only: Pick<Effect, 'same'> = {}): Effect[] {
  return [
    { on: 'directors', rules: healthChecksFail },
    { on: 'services', rules: [...serviceFails, 'realserver-failed'], ...only },
  ]
}

/** What the monitoring host finds on its ports. */
const portsFail = ['no-answer', 'refused', 'broken-off']

/** What the problems of a real server explain. */
export const realServerEffects: Effects<typeof realServerRules> = [
  {
    causes: ['no-reply', 'unreachable', 'loss'],
    explain: [
      { on: 'this host', rules: ['agent-silent', ...portsFail] },
      { on: 'directors', rules: ['packets-lost'] },
      ...serverFails(),
    ],
  },
  {
    causes: ['own-network'],
    explain: [
      { on: 'this host', rules: ['agent-silent'] },
      { on: 'services', rules: ['cannot-ask'] },
    ],
  },
  {
    causes: ['link-down', 'address-twice', 'arp-silent', 'vip-netmask', 'no-route-back', 'conntrack-full'],
    explain: [{ on: 'this host', rules: [...pingFails, ...portsFail] }, ...serverFails()],
  },
  {
    causes: [
      ...(['service-down', 'drained', 'not-accepted', 'service-not-on-vip', 'no-files', 'ipv6-off'] as const),
      ...(['firewall-refuses', 'firewall', 'firewall-limit'] as const),
    ],
    explain: [{ on: 'this host', rules: portsFail }, ...serverFails({ same: ['VIP'] })],
  },
  { causes: ['no-answer', 'refused', 'broken-off', 'status', 'content'], explain: serverFails() },
  { causes: ['drained'], explain: [{ on: 'this host', rules: ['service-down'] }] },
  { causes: ['vip-not-bound', 'rp-filter', 'vrf', 'director-loop'], explain: clientsFail({ same: ['VIP'] }) },
  { causes: ['tunnel-down'], explain: clientsFail({ same: ['VIP'], method: 'TUN' }) },
  { causes: ['short-ttl', 'slow-link'], explain: clientsFail() },
  {
    causes: ['gateway'],
    explain: [{ on: 'this host', rules: pingFails }, ...clientsFail({ method: 'NAT' })],
  },
  {
    causes: ['arp-answers'],
    explain: [
      {
        on: 'VIPs',
        rules: ['realserver-answers', 'address-conflict', 'stale-neighbour', ...twoAnswer, ...vipFails],
        same: ['VIP'],
      },
    ],
  },
]
