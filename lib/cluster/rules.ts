import { makeReporter } from '../core/finding.ts'
import type { Rules } from '../core/rule.ts'

/** What check_lvs_cluster itself reports. All other rules in its output are those of the checks that it runs. */
export const clusterRules = {
  'agent-silent': {
    state: 'UNKNOWN',
    when: 'a director or a real server does not answer by NRPE or ssh, or its answer is invalid',
    shows: 'agent',
    breaks: [],
  },
  'not-checked': {
    state: 'UNKNOWN',
    when: 'a check has no result: the time was over, or its options are invalid',
  },
  'cluster-unreadable': {
    state: 'UNKNOWN',
    when: 'the check cannot read the site file or a keepalived.conf, or it finds nothing to check on this host',
  },
} as const satisfies Rules

export const report = makeReporter(clusterRules)
