import { type Finding, withEffects } from '../../../core/finding.ts'
import type { DirectorRule } from '../rules.ts'

/** Clients get no answer because of them. */
const stopPackets = [
  ...(['firewall-refuses', 'firewall', 'firewall-limit', 'mark-missing'] as const),
  ...(['table-empty', 'conntrack-full', 'ip-forward-off', 'clients-filtered', 'ipvs-drops'] as const),
  ...(['real-server-off-link', 'real-server-unroutable', 'real-server-neighbour', 'packets-lost'] as const),
] satisfies readonly DirectorRule[]

/** What each problem causes on the same host. A cause can itself be the effect of an earlier one. */
const effects: readonly (readonly [cause: DirectorRule, effects: readonly DirectorRule[]])[] = [
  [
    // The log mixes the roles of both keepaliveds, and each removes the VIPs of the other when it starts or ends.
    'started-twice',
    [
      ...(['child-missing', 'table-empty', 'vip-partly-bound', 'vip-missing-on-master'] as const),
      ...(['vip-bound-on-backup', 'sync-group-torn', 'sync-daemon-missing', 'flapping'] as const),
    ],
  ],
  // Without the module, keepalived ends at once.
  ['ip-vs-missing', ['keepalived-not-running', 'child-missing', 'child-respawning']],
  ['vip-bound-without-keepalived', ['keepalived-not-running']],
  ['interface-down', ['instance-fault', 'flapping', 'real-server-restless', 'real-server-unroutable']],
  ['interface-without-ipv6', ['instance-fault', 'flapping', 'real-server-unroutable']],
  ...stopPackets.map(cause => [cause, ['clients-unanswered', 'nat-answers-lost']] as const),
  ['nat-answers-lost', ['clients-unanswered']],
  ['link-silent', ['clients-unanswered', 'sync-group-torn', 'role-unexpected']],
  ['director-address-twice', ['packets-lost', 'real-server-restless']],
  ['packets-lost', ['real-server-restless']],
  [
    'slow-link',
    ['packets-lost', 'packets-delayed', 'large-packets-lost', 'real-server-restless', 'clients-unanswered'],
  ],
]

/** One cause, one statement: its effects become evidence below it. */
export function joinEffects(findings: readonly Finding[]): readonly Finding[] {
  return effects.reduce((all, [cause, rules]) => {
    const first = all.find(({ rule, state }) => rule === cause && state !== 'OK' && state !== 'UNKNOWN')
    if (first === undefined) return all
    const caused = all.filter(({ rule, state }) => state !== 'OK' && rules.some(each => each === rule))
    return all
      .filter(each => !caused.includes(each))
      .map(each => (each === first ? withEffects(first, caused) : each))
  }, findings)
}
