import type { Rules } from '../../../core/rule.ts'

/** Other differences between the table and the configuration. */
export const differenceRules = {
  'virtual-server-stray': {
    state: 'WARNING',
    shows: 'loaded file',
    breaks: [],
    setByHand: 'the entry',
    when: 'a virtual server is in the IPVS table but not configured',
  },
  'real-server-stray': {
    state: 'WARNING',
    shows: 'loaded file',
    breaks: ['choice'],
    setByHand: 'the entry',
    when: 'a real server is in the IPVS table but not configured',
  },
  'forward-differs': {
    state: 'CRITICAL',
    clients: 'unknown',
    shows: 'loaded file',
    breaks: ['forwarding'],
    setByHand: 'the forwarding method',
    when: 'the forwarding method of a real server (DR, NAT, TUN) differs from the configuration',
  },
  'scheduler-differs': {
    state: 'WARNING',
    shows: 'loaded file',
    breaks: [],
    setByHand: 'the scheduler',
    when: 'the scheduler differs from the configuration',
  },
  'persistence-differs': {
    state: 'WARNING',
    shows: 'loaded file',
    breaks: [],
    setByHand: 'the persistence',
    when: 'the persistence timeout or engine differs from the configuration',
  },
  'netmask-differs': {
    state: 'WARNING',
    shows: 'loaded file',
    breaks: [],
    setByHand: 'the netmask',
    when: 'the netmask that groups persistent clients differs from the configuration',
  },
  'flags-differ': {
    state: 'WARNING',
    shows: 'loaded file',
    breaks: [],
    setByHand: 'the flags',
    when: 'one-packet scheduling or the flags of the scheduler differ from the configuration',
  },
  'port-differs': {
    state: 'WARNING',
    clients: 'unknown',
    shows: 'loaded file',
    breaks: ['forwarding'],
    setByHand: 'the port',
    when: 'the port of a real server differs from the configuration',
  },
  'weight-differs': {
    state: 'WARNING',
    cases: { 'if weight 0 leaves fewer real servers than -c expects': 'CRITICAL' },
    shows: 'loaded file',
    breaks: [],
    setByHand: 'the weight',
    when: 'the weight of a real server differs from the configuration, and no health check may change it',
  },
} as const satisfies Rules
