import type { Rules } from '../../core/rule.ts'

/** What check_ipvs_drift can report, outages first. */
export const driftRules = {
  'virtual-server-missing': {
    state: 'CRITICAL',
    when: 'a virtual server is configured but missing from the IPVS table, or the whole table is empty',
  },
  'no-real-server': {
    state: 'CRITICAL',
    when: 'a virtual server has no usable real server: all are missing or have weight 0',
    reads: ['keepalived.conf', 'ip_vs table', 'connections', 'ip neighbour', 'arping', 'ndisc6'],
  },
  'sorry-server-active': {
    state: 'CRITICAL',
    when: 'the sorry server answers clients instead of the real servers',
  },
  'quorum-lost': {
    state: 'CRITICAL',
    when: 'the total weight of the real servers that are up is below the quorum minus its hysteresis',
  },
  'clients-refused': {
    state: 'CRITICAL',
    when: 'the scheduler sh or mh sends clients to a real server with weight 0, because its fallback flag is not set',
  },
  'failed-server-used': {
    state: 'CRITICAL',
    when: 'a real server fails its health check, but keepalived still sends clients to it (WARNING after one wrong answer; advice after one late answer, or if -t is too short to wait for keepalived)',
    reads: ['keepalived.conf', 'ip_vs table', 'connections'],
  },
  'real-server-missing': {
    state: 'range',
    when: 'a real server is configured but missing from the IPVS table: its health check failed, or somebody removed it',
  },
  'real-server-inhibited': {
    state: 'range',
    when: 'a health check has set the weight of a real server to 0',
  },
  'virtual-server-stray': {
    state: 'WARNING',
    when: 'a virtual server is in the IPVS table but not configured',
  },
  'real-server-stray': {
    state: 'WARNING',
    when: 'a real server is in the IPVS table but not configured',
  },
  'forward-differs': {
    state: 'CRITICAL',
    when: 'the forwarding method of a real server (DR, NAT, TUN) differs from the configuration',
  },
  'scheduler-differs': { state: 'WARNING', when: 'the scheduler differs from the configuration' },
  'persistence-differs': {
    state: 'WARNING',
    when: 'the persistence timeout or engine differs from the configuration',
  },
  'netmask-differs': {
    state: 'WARNING',
    when: 'the netmask that groups persistent clients differs from the configuration',
  },
  'flags-differ': {
    state: 'WARNING',
    when: 'one-packet scheduling or the flags of the scheduler differ from the configuration',
  },
  'port-differs': { state: 'WARNING', when: 'the port of a real server differs from the configuration' },
  'weight-differs': {
    state: 'WARNING',
    when: 'the weight of a real server differs from the configuration, and no health check may change it',
  },
  'config-error': {
    state: 'UNKNOWN',
    when: 'an error in keepalived.conf may hide a virtual server or a real server',
    reads: ['keepalived.conf'],
  },
  'nothing-configured': {
    state: 'UNKNOWN',
    when: 'keepalived.conf has no virtual server',
    reads: ['keepalived.conf'],
  },
  'config-unreadable': {
    state: 'UNKNOWN',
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
