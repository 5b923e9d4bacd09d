import { makeReporter } from '../../../core/finding.ts'
import type { Rules } from '../../../core/rule.ts'
import { declareValues } from '../../../core/values.ts'

/** The proxy takes the place of the program of a real server, and chooses among the servers as an IPVS table does. */
const breaks = ['program', 'choice'] as const
const reads = ['proxy', 'proxy state'] as const

export const proxyRules = {
  'back-end-down': {
    state: 'WARNING',
    values: declareValues<{
      role?: 'proxy' | 'standby'
      cause?: string
      seconds?: number
      pool?: string
      isHeld?: boolean
    }>(),
    shows: 'member',
    breaks: [],
    variants: { 'gets-clients': { shows: 'member', breaks } },
    traits: ['of back end'],
    when: 'with --local-service: a back end of HAProxy or nginx is down, but its pool has others',
    reads,
  },
  'no-back-end': {
    state: 'CRITICAL',
    values: declareValues<{
      role?: 'proxy' | 'standby'
      cause?: string
      seconds?: number
      pool?: string
      isHeld?: boolean
    }>(),
    cases: { 'on a standby, or beside other pools': 'WARNING' },
    clients: 'all fail',
    shows: 'member',
    breaks,
    explains: ['script-failed', 'no-takeover'],
    traits: ['of back end'],
    when: 'with --local-service: no back end of a pool of HAProxy or nginx can take clients',
    reads,
  },
  'proxy-full': {
    state: 'WARNING',
    clients: 'slow',
    breaks,
    explains: ['not-accepted'],
    when: 'with --local-service: clients wait, because HAProxy or its back ends have reached their limit of connections',
    reads,
  },
  'proxy-would-not-start': {
    state: 'WARNING',
    breaks: [],
    when: 'with --local-service: HAProxy or nginx runs, but does not accept the files on its disk',
    reads: ['proxy', 'proxy test'],
  },
  'proxy-reload-failed': {
    state: 'WARNING',
    breaks: [],
    when: 'with --local-service: the last reload of HAProxy or nginx has failed, so it still uses its earlier files',
    reads: ['proxy', 'systemctl show'],
  },
} as const satisfies Rules

export const report = makeReporter(proxyRules)
