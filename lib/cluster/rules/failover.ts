import { makeReporter } from '@lvs/checks/rules'
import type { ClusterComponent, Rules } from '@lvs/host/findings'
import { clusterRules } from './cluster.ts'

/** The components whose present faults can cause a risk (`followsFrom`), which then only repeats that fault. */
export const ofElection: readonly ClusterComponent[] = ['adverts', 'instance', 'holder']
export const ofServers: readonly ClusterComponent[] = ['entry', 'member', 'pool', 'forwarding']

/**
 * Defines a failover risk. `when` is its sentence in the manual. With `breaks: []`, it never counts as the cause of a symptom.
 */
const risk = (when: string, followsFrom?: readonly ClusterComponent[]) =>
  ({ state: 'WARNING', basis: 'risk', breaks: [], when, followsFrom }) as const
/** Defines a failover risk that is only advice in the case `design`, in which the cluster is built that way. */
const riskUnless = (design: string, when: string, followsFrom?: readonly ClusterComponent[]) =>
  ({ ...risk(when, followsFrom), cases: { [design]: 'advice' } }) as const

/**
 * The rules of check_lvs_failover. Each id is that of a concern in lib/cluster/predict/.
 * No client is affected yet, so none is CRITICAL.
 * `of draining`: weight 0 in keepalived.conf can cause the risk. The state `advice` is OK, and WARNING with --strict.
 * Use `ofServers` itself and no copy, because diagnose/repeated-faults.ts recognizes these rules by that array.
 */
export const failoverRules = {
  'vip-would-stay': riskUnless(
    'with only one director',
    'a VIP would stay on a director after one of its trackers has failed',
  ),
  'vip-would-vanish': riskUnless(
    'with only one director',
    'no director would have a VIP after a failure',
    ofElection,
  ),
  'vip-would-split': risk(
    'several directors would have a VIP after a failure, or it would keep moving',
    ofElection,
  ),
  'failover-slow': riskUnless(
    'if keepalived needs so long to notice it',
    'clients would get no answer for more than 30 s after a failure',
  ),
  'service-would-fail': risk('the director that takes over could not serve the clients'),
  'service-would-be-missing': risk('the director that takes over lacks a virtual server', ['entry']),
  'no-server-would-remain': {
    ...riskUnless(
      'with only one real server',
      'a virtual server would have no real server after a failure',
      ofServers,
    ),
    traits: ['of draining'],
  },
  'sorry-server-would-answer': {
    ...riskUnless(
      'with only one real server',
      'clients would get the sorry server after a failure',
      ofServers,
    ),
    traits: ['of draining'],
  },
  'quorum-would-be-lost': {
    ...risk(
      'a virtual server would lose its quorum after a failure, although clients are still served',
      ofServers,
    ),
    traits: ['of draining'],
  },
  'fewer-servers-would-remain': risk('the director that takes over uses fewer real servers', ofServers),
  'failure-would-go-unnoticed': risk(
    'a real server has no health check, so it would get clients after its death',
    ['choice'],
  ),
  'clients-would-be-refused': risk(
    'IPVS would refuse some clients after a failure, because of its scheduler or uthreshold',
  ),
  'clients-would-stay': risk('persistent clients or UDP flows would stay on a dead real server'),
  'gateway-would-part': risk(
    'a VIP and the gateway of its real servers would be on different directors after a failure',
    ['NAT'],
  ),
  'dead-server-would-be-used': risk(
    'the director that takes over would send clients to a dead real server at first',
  ),
  'servers-would-come-late': risk('the director that takes over would have no real server at first'),
  'drained-server-would-be-used': risk(
    'a real server with weight 0 would get clients again after a failover',
  ),
  'sync-would-not-help': risk(
    'lvs_sync_daemon is configured, but the standby gets no copies of the connections',
  ),
  'service-untracked': {
    state: 'advice',
    basis: 'lint',
    breaks: [],
    when: 'a program on the directors serves a VIP, but keepalived does not track it',
  },
  'weight-is-preference': {
    state: 'OK',
    basis: 'lint',
    breaks: [],
    when: 'a VIP would stay after the failure of a tracker that you have declared as a preference',
  },
  'cannot-predict': {
    state: 'UNKNOWN',
    basis: 'risk',
    breaks: [],
    when: 'the result of a failure is unknown, for example because a director does not answer',
  },
  'table-unknown': {
    state: 'UNKNOWN',
    basis: 'risk',
    breaks: [],
    when: 'the agent of a director has not sent its IPVS table',
  },
  'cluster-unreadable': clusterRules['cluster-unreadable'],
} as const satisfies Rules

export type FailoverRule = keyof typeof failoverRules

export const report = makeReporter(failoverRules)
