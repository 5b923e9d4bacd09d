import type { Rules } from '@lvs/host/findings'
import { inferredOutage, minorRisk } from '#core/rule-defaults.ts'

/** The case in which `weight-differs` is CRITICAL. */
export const ifTooFewRemain = 'if weight 0 leaves fewer real servers than -c expects'

/** The common fields of rules for a table that differs from the file. These symptoms explain no other problem. */
const ofLoadedFile = { ...minorRisk, shows: 'loaded file' } as const

/** The common fields of rules for a difference that only a manual change with ipvsadm causes. */
const setByHand = (what: string) => ({ setByHand: what, blames: ['ipvs'] }) as const

/** The rules for differences between the table and the configuration, other than outages and failed real servers. */
export const differenceRules = {
  'virtual-server-stray': {
    ...ofLoadedFile,
    ...setByHand('the entry'),
    when: 'a virtual server is in the IPVS table but not configured',
  },
  'real-server-stray': {
    ...ofLoadedFile,
    breaks: ['choice'],
    ...setByHand('the entry'),
    when: 'a real server is in the IPVS table but not configured',
  },
  'forward-differs': {
    ...inferredOutage,
    clients: 'unknown',
    shows: 'loaded file',
    breaks: ['forwarding'],
    ...setByHand('the forwarding method'),
    when: 'the forwarding method of a real server (DR, NAT, TUN), or the type or port of its tunnel, differs from the configuration',
  },
  'scheduler-differs': {
    ...ofLoadedFile,
    ...setByHand('the scheduler'),
    when: 'the scheduler differs from the configuration',
  },
  'persistence-differs': {
    ...ofLoadedFile,
    ...setByHand('the persistence'),
    when: 'the persistence timeout or engine differs from the configuration',
  },
  'netmask-differs': {
    ...ofLoadedFile,
    ...setByHand('the netmask'),
    when: 'the netmask that groups persistent clients differs from the configuration',
  },
  'flags-differ': {
    ...ofLoadedFile,
    ...setByHand('the flags'),
    when: 'one-packet scheduling, the flags of the scheduler or the checksum of a tunnel differ from the configuration',
  },
  'port-differs': {
    state: 'WARNING',
    basis: 'inferred',
    clients: 'unknown',
    shows: 'loaded file',
    breaks: ['forwarding'],
    ...setByHand('the port'),
    when: 'the port of a real server differs from the configuration',
  },
  'weight-differs': {
    cases: { [ifTooFewRemain]: 'CRITICAL' },
    ...ofLoadedFile,
    ...setByHand('the weight'),
    when: 'the weight of a real server differs from the configuration, and no health check can have set it',
  },
  'threshold-differs': {
    ...ofLoadedFile,
    ...setByHand('the limit of connections'),
    when: 'uthreshold or lthreshold of a real server differs from the configuration',
  },
  'sorry-server-differs': {
    ...ofLoadedFile,
    ...setByHand('the sorry server'),
    when: 'the entry of a sorry server differs from the configuration, or is missing despite sorry_server_inhibit',
  },
  'timeouts-differ': {
    ...ofLoadedFile,
    when: 'a timeout of IPVS differs from lvs_timeouts',
  },
  'sync-daemon-differs': {
    ...ofLoadedFile,
    when: 'the IPVS sync daemon runs with other options than lvs_sync_daemon sets',
  },
} as const satisfies Rules
