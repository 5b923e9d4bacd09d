import type { DefectKind } from '@lvs/balancers/pools'
import { declareValues, type Rules } from '@lvs/host/findings'
import { makeReporter } from '#core/finding.ts'
import { minorRisk } from '#core/rule-defaults.ts'

// Fields of a rule. `shows`: the component whose failure it reports. `breaks`: the components that fail because of it.
// `explains`: the rules that it causes.

/** A key of `cases` in a rule. A judge passes it to `report`, and the finding gets the state of that case. */
export const ifOthersAreBackups = 'on a standby, or if all but one are backup servers'

/**
 * What a failure of the proxy breaks.
 * The proxy takes the place of the program of a real server, and chooses among the servers as an IPVS table does.
 */
const breaks = ['program', 'choice'] as const

export interface PoolValues {
  /** `standby`: this director would not serve what the MASTER serves. */
  readonly role?: 'proxy' | 'standby'
  /** The reason why each server is unusable. */
  readonly cause?: string
  /** The short form of `cause`, for the first line. */
  readonly summary?: string
  readonly defect?: DefectKind
  readonly seconds?: number
  readonly pool?: string
  readonly isHeld?: boolean
  /** What is in a scheduled downtime that covers the problem. */
  readonly downtime?: 'website' | 'servers'
}

export const proxyRules = {
  'back-end-down': {
    state: 'WARNING',
    basis: 'inferred',
    values: declareValues<PoolValues>(),
    shows: 'member',
    breaks: [],
    variants: { 'gets-clients': { shows: 'member', breaks } },
    traits: ['of backend'],
    when: 'with --local-service: a backend of HAProxy or nginx is down, but its pool has others',
  },
  'no-back-end': {
    state: 'CRITICAL',
    basis: 'observed',
    values: declareValues<PoolValues>(),
    cases: { 'on a standby, or if no client may use the pool': 'WARNING' },
    clients: 'all fail',
    shows: 'member',
    breaks: [...breaks, 'pool'],
    explains: ['script-failed', 'no-takeover'],
    variants: { unasked: { shows: 'member', breaks: [] } },
    traits: ['of backend'],
    when: 'with --local-service: a website of HAProxy or nginx leads to a pool in which no backend can take clients',
  },
  'several-leaders': {
    state: 'CRITICAL',
    basis: 'observed',
    values: declareValues<PoolValues>(),
    cases: { [ifOthersAreBackups]: 'WARNING' },
    clients: 'some fail',
    effects: { 'some fail': 'Clients write to several leaders at' },
    breaks: [],
    traits: ['of backend'],
    when: 'several servers of a pool pass a health check that asks for the leader of a database',
  },
  'proxy-full': {
    state: 'WARNING',
    basis: 'observed',
    clients: 'slow',
    breaks,
    explains: ['not-accepted'],
    when: 'with --local-service: clients wait, because HAProxy or its backends have reached their limit of connections',
  },
  'proxy-nearly-full': {
    ...minorRisk,
    when: 'with --local-service: HAProxy, a frontend, or all backends of a pool use 90 % of their limit of connections',
  },
  'proxy-runs-twice': {
    state: 'WARNING',
    basis: 'risk',
    breaks,
    when: 'with --local-service: two instances of HAProxy or nginx listen on the same address and port, so each gets some of the clients',
  },
  'proxy-would-not-start': {
    ...minorRisk,
    when: 'with --local-service: HAProxy or nginx runs, but does not accept the files on its disk',
  },
  'proxy-reload-failed': {
    ...minorRisk,
    when: 'with --local-service: the last reload of HAProxy or nginx has failed, so it still uses its earlier files',
  },
} as const satisfies Rules

export const report = makeReporter(proxyRules)
