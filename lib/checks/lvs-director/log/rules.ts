import { makeReporter } from '../../../core/finding.ts'
import type { Rules } from '../../../core/rule.ts'

/** What only the log of keepalived and the kernel shows. */
export const logRules = {
  'real-server-restless': {
    state: 'WARNING',
    when: 'a real server was removed from the table at least four times within the time of --since, and came back in between',
    reads: ['journal', 'log file'],
  },
  'nodest-blackhole': {
    state: 'WARNING',
    when: 'real servers come and go, and their clients hang because net.ipv4.vs.expire_nodest_conn is 0',
    reads: ['sysctls', 'journal', 'log file'],
  },
  'log-errors': {
    state: 'range',
    when: 'the log contains errors of keepalived or the kernel: events within the time of --since, and faults that last, however old they are',
    reads: ['journal', 'log file', 'kernel log'],
  },
  flapping: {
    state: 'range',
    when: 'an instance changes its role again and again within the time of --since',
    reads: ['journal', 'log file'],
  },
  'log-unreadable': {
    state: 'UNKNOWN',
    when: 'the check cannot read the log or a part of it (--no-log ignores the log)',
    reads: ['journal', 'log file', 'kernel log'],
  },
  'log-silent': {
    state: 'UNKNOWN',
    when: 'nobody writes the log any more: its disk is full or read-only, or the syslog daemon is not running',
    reads: ['journal', 'log file', 'processes', 'systemctl show'],
  },
} as const satisfies Rules

export const report = makeReporter(logRules)
