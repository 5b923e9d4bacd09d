import { makeReporter } from '../../core/finding.ts'
import type { Rules } from '../../core/rule.ts'

/** How the other checks see real servers that are down. */
const serversDown = [
  'real-server-missing',
  'real-server-inhibited',
  'real-server-restless',
  'realserver-failed',
  'log-errors:no-destination',
] as const

/** What check_ipvs_drift can report, outages first. */
export const driftRules = {
  'virtual-server-missing': {
    state: 'CRITICAL',
    clients: 'all fail',
    shows: 'entry',
    breaks: ['forwarding'],
    when: 'a virtual server is configured but missing from the IPVS table, or the whole table is empty',
  },
  'no-real-server': {
    state: 'CRITICAL',
    clients: 'all fail',
    shows: 'pool',
    breaks: ['forwarding'],
    explains: serversDown,
    when: 'a virtual server has no usable real server: all are missing or have weight 0',
    reads: ['keepalived.conf', 'ip_vs table', 'connections', 'ip neighbour', 'arping', 'ndisc6'],
  },
  'sorry-server-active': {
    state: 'CRITICAL',
    clients: 'all fail',
    shows: 'pool',
    breaks: ['choice'],
    explains: serversDown,
    when: 'the sorry server answers clients instead of the real servers',
  },
  'quorum-lost': {
    state: 'CRITICAL',
    shows: 'pool',
    breaks: ['choice'],
    explains: serversDown,
    when: 'the total weight of the real servers that are up is below the quorum minus its hysteresis',
  },
  'clients-refused': {
    state: 'CRITICAL',
    clients: 'some fail',
    shows: 'pool',
    breaks: ['forwarding'],
    explains: [...serversDown, 'weight-differs'],
    when: 'the scheduler sh or mh sends clients to a real server with weight 0, because its fallback flag is not set',
  },
  'failed-server-used': {
    state: 'CRITICAL',
    cases: {
      'after one wrong answer': 'WARNING',
      'after one late answer': 'advice',
      'if -t is too short': 'advice',
    },
    clients: 'some fail',
    shows: 'health check',
    breaks: ['choice'],
    when: 'a real server fails its health check, but keepalived still sends clients to it (WARNING after one wrong answer; advice after one late answer, or if -t is too short to wait for keepalived)',
    reads: ['keepalived.conf', 'ip_vs table', 'connections'],
  },
  'real-server-missing': {
    state: 'range',
    shows: 'member',
    explains: ['realserver-failed'],
    when: 'a real server is configured but missing from the IPVS table: its health check failed, or somebody removed it',
  },
  'real-server-inhibited': {
    state: 'range',
    shows: 'member',
    explains: ['realserver-failed'],
    when: 'a health check has set the weight of a real server to 0',
  },
  'virtual-server-stray': {
    state: 'WARNING',
    shows: 'loaded file',
    breaks: [],
    when: 'a virtual server is in the IPVS table but not configured',
  },
  'real-server-stray': {
    state: 'WARNING',
    shows: 'loaded file',
    breaks: ['choice'],
    when: 'a real server is in the IPVS table but not configured',
  },
  'forward-differs': {
    state: 'CRITICAL',
    clients: 'unknown',
    shows: 'loaded file',
    breaks: ['forwarding'],
    when: 'the forwarding method of a real server (DR, NAT, TUN) differs from the configuration',
  },
  'scheduler-differs': {
    state: 'WARNING',
    shows: 'loaded file',
    breaks: [],
    when: 'the scheduler differs from the configuration',
  },
  'persistence-differs': {
    state: 'WARNING',
    shows: 'loaded file',
    breaks: [],
    when: 'the persistence timeout or engine differs from the configuration',
  },
  'netmask-differs': {
    state: 'WARNING',
    shows: 'loaded file',
    breaks: [],
    when: 'the netmask that groups persistent clients differs from the configuration',
  },
  'flags-differ': {
    state: 'WARNING',
    shows: 'loaded file',
    breaks: [],
    when: 'one-packet scheduling or the flags of the scheduler differ from the configuration',
  },
  'port-differs': {
    state: 'WARNING',
    clients: 'unknown',
    shows: 'loaded file',
    breaks: ['forwarding'],
    when: 'the port of a real server differs from the configuration',
  },
  'weight-differs': {
    state: 'WARNING',
    cases: { 'if weight 0 leaves fewer real servers than -c expects': 'CRITICAL' },
    shows: 'loaded file',
    breaks: [],
    when: 'the weight of a real server differs from the configuration, and no health check may change it',
  },
  'config-error': {
    state: 'UNKNOWN',
    shows: 'file',
    breaks: [],
    when: 'an error in keepalived.conf may hide a virtual server or a real server',
    reads: ['keepalived.conf'],
  },
  'nothing-configured': {
    state: 'UNKNOWN',
    shows: 'file',
    breaks: [],
    when: 'keepalived.conf has no virtual server',
    reads: ['keepalived.conf'],
  },
  'config-unreadable': {
    state: 'UNKNOWN',
    shows: 'file',
    breaks: [],
    when: 'the check cannot read keepalived.conf',
    reads: ['keepalived.conf'],
  },
  'table-unreadable': {
    state: 'UNKNOWN',
    when: 'the check cannot read the IPVS table, or only a part of it',
    reads: ['ip_vs table', 'ipvsadm -Sn'],
  },
} as const satisfies Rules

export type DriftRule = keyof typeof driftRules

export const report = makeReporter(driftRules)
