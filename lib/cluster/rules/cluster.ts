import { makeReporter } from '@lvs/checks/rules'
import { declareValues, type Rules } from '@lvs/host/findings'
import { resourceRules } from './resources.ts'

/** The causes of a VRRP role change that lie on another host, or in the network. */
export const externalCauseKinds: readonly string[] = ['no adverts', 'lower advert']

interface TrafficValues {
  readonly requests?: number
  readonly failed?: number
  readonly seconds?: number
  /** The number of seconds that the problem is proven to have lasted. */
  readonly lasted?: number
  /** The numbers of each server, as a sentence. */
  readonly numbers?: string
}

/**
 * The rules that check_lvs_cluster itself reports. All other rules in its output are those of the checks that it runs.
 * `when` and `cases` (the exceptions to `state`) go into the manual. `basis` is how a rule knows about an impact on clients.
 * `shows` is the component that it shows to fail, `breaks` are those that fail because of it, and `explains` lists the rules that
 * it causes. With `breaks: []`, it causes no symptom.
 * `clients` is the impact, by default none yet. `variants` replace these links for some findings. Other code tests for `traits`
 * instead of rule ids: the type `Trait` in lib/host/findings/rule.ts explains each. `values` declares what that code may read.
 */
export const clusterRules = {
  'agent-silent': {
    state: 'UNKNOWN',
    basis: 'risk',
    traits: ['absence', 'hides configuration', 'no result'],
    when: 'a director or a real server does not answer by NRPE or ssh, or its answer is invalid',
    shows: 'agent',
    breaks: [],
  },
  'not-checked': {
    state: 'UNKNOWN',
    basis: 'risk',
    traits: ['no result'],
    when: 'a check has no result: the time was over, or its options are invalid',
  },
  'description-missing': {
    state: 'UNKNOWN',
    basis: 'risk',
    traits: ['no result'],
    when: 'a director does not report its configuration, so the check may not know all VIPs and services',
    breaks: [],
  },
  'copy-outdated': {
    state: 'WARNING',
    basis: 'lint',
    when: 'a copy of keepalived.conf differs from the configuration of its director',
    breaks: [],
  },
  'site-outdated': {
    state: 'WARNING',
    basis: 'lint',
    when: 'the site file names a service, a VIP or a real server that no director has, or an option without effect',
    breaks: [],
    variants: {
      lost: {
        breaks: [],
        explains: ['no-reply', 'unreachable', 'refused', 'no-answer', 'connections-failed', 'vip-failed'],
      },
    },
  },
  'not-monitored': {
    state: 'WARNING',
    basis: 'risk',
    when: 'the directors have other VIPs, services or real servers than the generated files monitor',
    breaks: [],
  },
  'port-not-monitored': {
    state: 'WARNING',
    basis: 'risk',
    when: 'a program on a director serves a port of a VIP that the site file lacks, perhaps on only one director',
    breaks: [],
    traits: ['of monitoring', 'hides clients'],
  },
  'not-enabled': {
    state: 'WARNING',
    basis: 'risk',
    values: declareValues<{ unit?: string }>(),
    when: 'keepalived or a program that serves a VIP runs on a director, but its unit is not enabled',
    breaks: [],
    traits: ['of monitoring', 'of own host'],
  },
  'cannot-store': {
    state: 'WARNING',
    basis: 'risk',
    when: 'a generated service cannot write to its state directory on the monitoring host',
    breaks: [],
    traits: ['of monitoring'],
  },
  'source-lost': {
    state: 'UNKNOWN',
    basis: 'risk',
    when: 'a log or another source that a host has had fails in three runs in a row, or during an alarm that rests on it',
    breaks: [],
    traits: ['of monitoring'],
  },
  'website-failed': {
    state: 'CRITICAL',
    basis: 'observed',
    cases: { 'for 4xx at a URL of the site file, and for an untrusted certificate': 'WARNING' },
    clients: 'all fail',
    when: 'a website answers with 5xx, or has stopped answering, although its pool has a server; or it has lost its valid certificate',
    breaks: [],
  },
  'requests-failing': {
    state: 'CRITICAL',
    basis: 'observed',
    values: declareValues<TrafficValues>(),
    cases: { 'below 20 %': 'WARNING' },
    clients: 'some fail',
    traits: ['of traffic'],
    when: 'counters or logs show that at least 5 % of the requests of real clients fail, for a website, a pool or one server',
    breaks: [],
  },
  'clients-vanished': {
    state: 'CRITICAL',
    basis: 'observed',
    values: declareValues<{ change?: string }>(),
    cases: { 'if no source shows the clients any more': 'UNKNOWN' },
    clients: 'some fail',
    traits: ['of traffic'],
    when: 'the steady clients of a service stop coming with a failover, a change on their path or an outage',
    shows: 'service',
    breaks: [],
  },
  'requests-slow': {
    state: 'WARNING',
    basis: 'observed',
    clients: 'slow',
    traits: ['of traffic'],
    when: 'real clients wait for seconds, and ten times as long as usual or as on the other servers',
    breaks: [],
  },
  'server-outlier': {
    state: 'CRITICAL',
    basis: 'observed',
    cases: { 'if it is slow, or fails less than 20 % of its pool': 'WARNING' },
    clients: 'some fail',
    traits: ['of traffic', 'caused by server'],
    when: 'a server that is in use fails its clients or lets them wait, but the others of its pool do not',
    breaks: [],
  },
  ...resourceRules,
  'standby-failed': {
    state: 'WARNING',
    basis: 'risk',
    values: declareValues<{ isHarmful?: boolean }>(),
    explains: ['service-would-be-missing'],
    when: 'a standby serves a VIP itself, and fails the request that the director with the VIP passes',
    breaks: [],
  },
  'replica-outdated': {
    state: 'WARNING',
    basis: 'risk',
    when: 'the database on a standby, or a replica behind a service, has stopped replicating or is 5 min behind',
    breaks: [],
  },
  'floating-misplaced': {
    state: 'CRITICAL',
    basis: 'inferred',
    cases: { 'if clients may still reach it': 'WARNING' },
    traits: ['address not moved'],
    when: 'no director has a floating address, several have it, or one that is not MASTER',
    breaks: ['roles'],
    variants: {
      missing: { breaks: ['holder', 'VIP'] },
      doubled: { breaks: ['VIP'] },
      'no-master': { shows: 'roles', breaks: [] },
      'two-masters': { shows: 'sole owner', breaks: ['VIP', 'roles'], explains: ['log-errors:two-masters'] },
    },
  },
  'vip-not-routed': {
    state: 'CRITICAL',
    basis: 'inferred',
    clients: 'all fail',
    traits: ['address not moved', 'guess'],
    when: 'a routed VIP or a floating address fails, although its director has no problem',
    breaks: ['VIP'],
  },
  'vip-not-announced': {
    state: 'CRITICAL',
    basis: 'observed',
    clients: 'some fail',
    when: 'a VIP fails, and the ARP entry of the monitoring host (IPv6: its neighbour entry) points to a director that does not have it',
    breaks: ['VIP'],
  },
  'gateway-apart': {
    state: 'CRITICAL',
    basis: 'inferred',
    cases: { 'if no request was sent': 'WARNING' },
    clients: 'all fail',
    when: 'NAT: a service does not answer, and the director with its VIP lacks the gateway of the real servers',
    breaks: ['NAT'],
  },
  'snat-without-conntrack': {
    state: 'CRITICAL',
    basis: 'inferred',
    clients: 'all fail',
    when: 'NAT: a service fails, and the SNAT rule of its director does nothing because net.ipv4.vs.conntrack is 0',
    explains: ['gateway'],
    breaks: ['NAT'],
  },
  'short-split-brain': {
    state: 'WARNING',
    basis: 'inferred',
    traits: ['guess'],
    when: 'a VIP behind a router is silent for no known reason, and a second director was MASTER within the last 4 hours',
  },
  'no-leader': {
    state: 'CRITICAL',
    basis: 'observed',
    clients: 'all fail',
    when: 'a declared leader script fails on each director',
    breaks: ['holder', 'VIP'],
  },
  'two-leaders': {
    state: 'CRITICAL',
    basis: 'risk',
    clients: 'nothing yet',
    when: 'several directors pass a declared leader script',
    breaks: [],
  },
  'vip-not-on-leader': {
    state: 'CRITICAL',
    basis: 'observed',
    clients: 'some fail',
    when: 'a director holds a VIP, although it fails the declared leader script',
    breaks: ['VIP'],
  },
  'monitoring-host-cut-off': {
    state: 'UNKNOWN',
    basis: 'risk',
    traits: ['nothing checked'],
    when: 'nothing in the cluster answers, and the router of the monitoring host does not either',
  },
  'cluster-unreadable': {
    state: 'UNKNOWN',
    basis: 'risk',
    traits: ['nothing checked'],
    when: 'the check cannot read the site file or a keepalived.conf, or it finds nothing to check on this host',
  },
} as const satisfies Rules

export const report = makeReporter(clusterRules)
