import type { Effect, Effects } from '../../core/effect.ts'
import { fileRules } from '../../parsers/keepalived/rules/file.ts'
import { syntaxRules } from '../../parsers/keepalived/rules/syntax.ts'
import {
  advertsRejected,
  healthChecksFail,
  rolesChange,
  serviceFails,
  twoAnswer,
  twoMasters,
} from '../symptoms.ts'
import { checkRules, pairRules, rules } from './rules.ts'

const logged = (...ids: readonly string[]) => ids.map(id => `log-errors:${id}`)

/** Errors in the file of one director. */
const errors = Object.keys(rules).filter(rule => !(rule in checkRules || rule in pairRules))
/** keepalived may lose whole blocks because of them. */
const damage = Object.entries({ ...fileRules, ...syntaxRules }).flatMap(([rule, { state }]) =>
  state === 'CRITICAL' ? rule : [],
)

const disagreement: readonly Effect[] = [
  { on: 'directors', rules: [...advertsRejected, ...twoMasters, ...rolesChange] },
  { on: 'VIPs', rules: twoAnswer },
]

/** What an error in keepalived.conf explains. */
export const configEffects: Effects = [
  {
    causes: errors,
    explain: [
      {
        on: 'this host',
        rules: [
          'config-error',
          ...logged('config-error', 'config-braces', 'config-missing', 'gave-up', 'service-failed'),
        ],
      },
    ],
  },
  {
    causes: damage,
    explain: [
      {
        on: 'this host',
        rules: ['nothing-configured', 'nothing-to-ask', 'virtual-server-stray', 'real-server-stray'],
      },
      { on: 'directors', rules: advertsRejected },
    ],
  },
  {
    causes: ['config-missing', 'config-unreadable'],
    explain: [
      { on: 'this host', rules: ['config-unreadable', 'nothing-to-ask', ...logged('config-missing')] },
    ],
  },
  {
    causes: errors.filter(rule => rule.includes('script')),
    explain: [
      {
        on: 'this host',
        rules: [
          ...['script-failed', 'no-takeover'],
          ...logged('script-disabled', 'script-user-missing', 'script-unused', 'script-not-started'),
        ],
      },
    ],
  },
  {
    causes: [
      'interface-missing',
      'interface-name',
      'vrrp-stops',
      'unicast-source-elsewhere',
      'unicast-fault',
    ],
    explain: [
      {
        on: 'this host',
        rules: [
          'interface-down',
          'instance-fault',
          'child-missing',
          'child-respawning',
          ...logged('child-died', 'crashed'),
        ],
      },
      ...disagreement,
    ],
  },
  {
    causes: ['port-mismatch', 'check-always-fails', 'portless-check', 'bind-address-missing', 'no-weight'],
    explain: [
      { on: 'this host', rules: healthChecksFail, same: ['real server'] },
      { on: 'services', rules: serviceFails, if: 'it holds the VIP', same: ['service'] },
    ],
  },
  {
    causes: [
      ...['pair-instance', 'pair-vrid', 'pair-authentication', 'pair-hmac', 'pair-advert-interval'],
      ...['pair-version', 'pair-unicast'],
    ],
    explain: disagreement,
  },
  // The file of the other director was copied.
  { causes: ['unicast-source-elsewhere'], explain: [{ on: 'this host', rules: ['unicast-peer-here'] }] },
  {
    causes: ['pair-advert-interval-v3'],
    explain: [{ on: 'directors', rules: logged('advert-int-changed') }],
  },
  {
    causes: ['pair-priority'],
    explain: [{ on: 'directors', rules: logged('equal-priority', 'two-owners') }],
  },
  {
    causes: ['pair-vips'],
    explain: [
      {
        on: 'directors',
        rules: ['vip-in-no-instance', ...logged('vrid-taken', 'other-vips'), ...twoMasters],
      },
      { on: 'VIPs', rules: twoAnswer },
    ],
  },
]
