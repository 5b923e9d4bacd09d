import type { Rules } from '@lvs/host/findings'
import { lintAdvice, unknownRuleDefaults } from '#core/rule-defaults.ts'

/** The rules for the numbers of real servers and connections. Only options turn them on. */
export const loadRules = {
  'servers-up': {
    state: 'range',
    basis: 'risk',
    breaks: [],
    when: 'the number of real servers that are up is outside --up-warning or --up-critical, for a virtual server. With --remote: their share is outside -w or -c',
  },
  'connection-count': {
    state: 'range',
    basis: 'risk',
    breaks: [],
    when: 'the number of connections of a virtual server or a real server is outside its threshold',
  },
  'connections-unknown': {
    ...unknownRuleDefaults,
    traits: ['of monitoring'],
    when: 'the connections have a threshold, but the check cannot count them, or cannot tell whether this host is a standby',
  },
  'perfdata-too-long': {
    ...lintAdvice,
    traits: ['of monitoring'],
    when: 'the performance data would not fit into the output that NRPE carries',
  },
} as const satisfies Rules
