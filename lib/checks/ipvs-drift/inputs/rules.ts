import type { Rules } from '../../../core/rule.ts'

/** The check cannot compare the configuration with the table. */
export const inputRules = {
  'config-error': {
    state: 'UNKNOWN',
    basis: 'risk',
    shows: 'file',
    breaks: [],
    when: 'an error in keepalived.conf may hide a virtual server or a real server',
    reads: ['keepalived.conf'],
  },
  'nothing-configured': {
    state: 'UNKNOWN',
    basis: 'risk',
    shows: 'file',
    breaks: [],
    when: 'keepalived.conf has no virtual server',
    reads: ['keepalived.conf'],
  },
  'config-unreadable': {
    state: 'UNKNOWN',
    basis: 'risk',
    shows: 'file',
    breaks: [],
    when: 'the check cannot read keepalived.conf',
    reads: ['keepalived.conf'],
  },
  'table-unreadable': {
    state: 'UNKNOWN',
    basis: 'risk',
    when: 'the check cannot read the IPVS table, or only a part of it',
    reads: ['ip_vs table', 'ipvsadm -Sn'],
  },
} as const satisfies Rules
