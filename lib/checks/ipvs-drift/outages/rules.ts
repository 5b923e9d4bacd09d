import { declareValues, type Rules } from '@lvs/host/findings'
import { inferredOutage } from '#core/rule-defaults.ts'
import type { HealthValues } from '../health/rules.ts'

/** The rules by which the other checks report real servers that are down. */
const serversDown = [
  'real-server-missing',
  'real-server-inhibited',
  'real-server-restless',
  'realserver-failed',
  'log-errors:no-destination',
] as const

/** The rules for virtual servers that are out of service, for all clients or for some. */
export const outageRules = {
  'virtual-server-missing': {
    ...inferredOutage,
    clients: 'all fail',
    shows: 'entry',
    breaks: ['forwarding'],
    blames: ['ipvs'],
    when: 'a configured virtual server is missing from the IPVS table, or the whole table is empty',
  },
  'no-real-server': {
    ...inferredOutage,
    values: declareValues<HealthValues & { sorryServer?: string; quorum?: number; weight?: number }>(),
    clients: 'all fail',
    shows: 'pool',
    breaks: ['forwarding', 'pool'],
    explains: serversDown,
    when: 'a virtual server has no usable real server: all are missing or have weight 0',
  },
  'sorry-server-active': {
    state: 'CRITICAL',
    basis: 'observed',
    values: declareValues<HealthValues & { sorryServer?: string; quorum?: number; weight?: number }>(),
    clients: 'all fail',
    shows: 'pool',
    breaks: ['choice', 'pool'],
    explains: serversDown,
    effects: { 'all fail': 'Clients only get the sorry server at' },
    when: 'the sorry server answers clients instead of the real servers',
  },
  'quorum-lost': {
    ...inferredOutage,
    values: declareValues<HealthValues & { sorryServer?: string; quorum?: number; weight?: number }>(),
    shows: 'pool',
    breaks: ['choice'],
    explains: serversDown,
    when: 'the total weight of the real servers that are up is below the quorum minus its hysteresis',
  },
  'clients-refused': {
    ...inferredOutage,
    clients: 'some fail',
    shows: 'pool',
    breaks: ['forwarding'],
    explains: [...serversDown, 'weight-differs'],
    when: 'the scheduler sh or mh sends clients to a real server with weight 0, because its fallback flag is not set',
  },
} as const satisfies Rules
