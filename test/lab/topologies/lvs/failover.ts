import type { Alarm } from '../../runner/scenario.ts'
import type { Watch, WatchName } from './watches.ts'

export type MayAlarm = Readonly<Partial<Record<WatchName, readonly string[]>>>

/** Reports when the standby director has taken over. */
export const roleOfSecond: Readonly<Record<string, Watch>> = {
  'role d2': { on: 'd2', check: 'check_lvs_director', argv: ['--role', 'backup'] },
}

/** VRRP waits for 3.6 s before the standby director takes over. */
export const takenOver: Alarm = {
  by: 'role d2',
  rule: 'role-unexpected',
  state: 'WARNING',
  names: ['VI_WEB', 'expected BACKUP'],
  within: 10,
}

const ofService = [
  'no-answer',
  'unreachable',
  'refused',
  'broken-off',
  'connections-failed',
  'vip-failed',
  'slow',
]
/** All watches that connect to a service through one of the VIPs. */
export const servicesByVip: readonly WatchName[] = [
  ...(['web IPv4', 'web IPv6', 'persistent', 'with sorry server', 'by mark'] as const),
  ...(['by NAT', 'by tunnel', 'TLS'] as const),
]

/** Two directors hold the VIPs: a connection breaks if its packets suddenly reach the other one. */
export const servicesMayFail: MayAlarm = Object.fromEntries(servicesByVip.map(name => [name, ofService]))

/** While the VIPs move from one director to the other. */
export const vipsMayMove: MayAlarm = {
  ...servicesMayFail,
  // A packet that waits for ARP is slow.
  ping: ['no-reply', 'loss', 'unreachable', 'slow'],
  conflict: ['vip-unanswered', 'hand-over', 'split-brain', 'stale-neighbour'],
}

/** All services fail: no director holds the VIPs, or the one that does has no virtual servers. */
export function servicesFail(rule: 'refused' | 'unreachable'): readonly Alarm[] {
  // ARP or the timeout of the check can end first.
  const how = { rule, ...(rule === 'unreachable' ? { or: ['no-answer'] } : {}) }
  const many = { rule: 'connections-failed' }
  const table = [
    ['web IPv4', { rule: 'vip-failed' }, ['192.0.2.10:80', 'real servers']],
    ['web IPv6', many, ['[2001:db8::10]:80', '100 %']],
    ['persistent', many, ['192.0.2.10:8080', '100 %']],
    ['with sorry server', many, ['192.0.2.10:8000', '100 %']],
    ['by tunnel', many, ['192.0.2.10:8082', '100 %']],
    ['by mark', how, ['192.0.2.11:8088']],
    ['by NAT', how, ['192.0.2.10:8081']],
    ['TLS', how, ['192.0.2.10:443']],
  ] as const
  return table.map(([by, report, names]): Alarm => ({ by, ...report, state: 'CRITICAL', names, within: 25 }))
}

/** No director holds the VIPs, according to check_vip_conflict. */
export const nobodyHolds: Alarm = {
  by: 'conflict',
  rule: 'vip-unanswered',
  state: 'CRITICAL',
  names: [/192\.0\.2\.10|2001:db8::10/],
  within: 12,
  advice: 'systemctl status keepalived',
}

/** The same, for clients. */
export const nobodyAnswers: readonly Alarm[] = [
  {
    by: 'ping',
    rule: 'no-reply',
    or: ['unreachable'],
    state: 'CRITICAL',
    names: [/192\.0\.2\.10|2001:db8::10/],
    within: 12,
  },
  ...servicesFail('unreachable'),
]
