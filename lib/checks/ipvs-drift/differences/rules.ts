import type { Rules } from '../../../core/rule.ts'

/** These symptoms explain no other problem. */
const ofLoadedFile = { shows: 'loaded file', breaks: [] } as const

/** Other differences between the table and the configuration. */
export const differenceRules = {
  'virtual-server-stray': {
    state: 'WARNING',
    ...ofLoadedFile,
    setByHand: 'the entry',
    blames: ['ipvs'],
    when: 'a virtual server is in the IPVS table but not configured',
  },
  'real-server-stray': {
    state: 'WARNING',
    shows: 'loaded file',
    breaks: ['choice'],
    setByHand: 'the entry',
    blames: ['ipvs'],
    when: 'a real server is in the IPVS table but not configured',
  },
  'forward-differs': {
    state: 'CRITICAL',
    clients: 'unknown',
    shows: 'loaded file',
    breaks: ['forwarding'],
    setByHand: 'the forwarding method',
    blames: ['ipvs'],
    when: 'the forwarding method of a real server (DR, NAT, TUN), or the type or port of its tunnel, differs from the configuration',
  },
  'scheduler-differs': {
    state: 'WARNING',
    ...ofLoadedFile,
    setByHand: 'the scheduler',
    blames: ['ipvs'],
    when: 'the scheduler differs from the configuration',
  },
  'persistence-differs': {
    state: 'WARNING',
    ...ofLoadedFile,
    setByHand: 'the persistence',
    blames: ['ipvs'],
    when: 'the persistence timeout or engine differs from the configuration',
  },
  'netmask-differs': {
    state: 'WARNING',
    ...ofLoadedFile,
    setByHand: 'the netmask',
    blames: ['ipvs'],
    when: 'the netmask that groups persistent clients differs from the configuration',
  },
  'flags-differ': {
    state: 'WARNING',
    ...ofLoadedFile,
    setByHand: 'the flags',
    blames: ['ipvs'],
    when: 'one-packet scheduling, the flags of the scheduler or the checksum of a tunnel differ from the configuration',
  },
  'port-differs': {
    state: 'WARNING',
    clients: 'unknown',
    shows: 'loaded file',
    breaks: ['forwarding'],
    setByHand: 'the port',
    blames: ['ipvs'],
    when: 'the port of a real server differs from the configuration',
  },
  'weight-differs': {
    state: 'WARNING',
    cases: { 'if weight 0 leaves fewer real servers than -c expects': 'CRITICAL' },
    ...ofLoadedFile,
    setByHand: 'the weight',
    blames: ['ipvs'],
    when: 'the weight of a real server differs from the configuration, and no health check can have set it',
  },
  'threshold-differs': {
    state: 'WARNING',
    ...ofLoadedFile,
    setByHand: 'the limit of connections',
    blames: ['ipvs'],
    when: 'uthreshold or lthreshold of a real server differs from the configuration',
    reads: ['ipvs limits'],
  },
  'sorry-server-differs': {
    state: 'WARNING',
    ...ofLoadedFile,
    setByHand: 'the sorry server',
    blames: ['ipvs'],
    when: 'the entry of a sorry server differs from the configuration, or is missing despite sorry_server_inhibit',
  },
  'timeouts-differ': {
    state: 'WARNING',
    ...ofLoadedFile,
    when: 'a timeout of IPVS differs from lvs_timeouts',
    reads: ['ipvs limits'],
  },
  'sync-daemon-differs': {
    state: 'WARNING',
    ...ofLoadedFile,
    when: 'the IPVS sync daemon runs with other options than lvs_sync_daemon sets',
    reads: ['ipvs limits'],
  },
} as const satisfies Rules
