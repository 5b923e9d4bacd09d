import { type CausalLinks, declareValues, type Rules } from '@lvs/host/findings'
import { makeReporter } from '#core/finding.ts'
import { lintAdvice, unknownRuleDefaults } from '#core/rule-defaults.ts'

// Fields of a rule. `shows`: the component whose failure it reports. `breaks`: the components that fail because of it.
// `explains`: the rules that it causes. `blames`: the kinds of host settings behind it.

function linkAll(links: CausalLinks, ...ids: readonly string[]): Record<string, CausalLinks> {
  return Object.fromEntries(ids.map(id => [id, links]))
}

/** The causal links of each log error, by its id. Errors of any kind, such as `other-error`, lie on the whole director. */
const logErrorLinks: Readonly<Record<string, CausalLinks>> = {
  ...linkAll(
    { shows: 'adverts' },
    ...['vrid-taken', 'passwords-differ', 'authentication-differs', 'advert-int-differs', 'version-differs'],
    ...['advert-ttl', 'peer-unknown', 'cast-differs', 'advert-refused', 'other-vips', 'advert-int-changed'],
    ...[
      'signature-missing',
      'signature-invalid',
      'signing-key-unknown',
      'advert-too-long',
      'advert-not-sent',
    ],
  ),
  ...linkAll(
    { breaks: ['adverts'] },
    'signing-off',
    'signing-key-refused',
    'clocks-differ',
    'advert-repeated',
    'own-address',
    'timer-late',
  ),
  ...linkAll({ shows: 'sole owner', breaks: [] }, 'two-masters', 'equal-priority', 'two-owners'),
  ...linkAll({ shows: 'file', breaks: [] }, 'config-error', 'config-missing'),
  'config-braces': { shows: 'file', breaks: ['other'] },
  ...linkAll({ shows: 'file', breaks: ['keepalived'] }, 'gave-up', 'service-failed'),
  ...linkAll({ breaks: ['keepalived'] }, 'out-of-memory', 'no-memory'),
  ...linkAll({ shows: 'keepalived' }, 'child-died', 'crashed'),
  'vip-removed': { breaks: ['roles'], explains: ['vip-partly-bound', 'vip-missing-on-master'] },
  'duplicate-address': { breaks: ['holder'] },
  'no-destination': { shows: 'pool', breaks: [] },
  ...linkAll(
    { shows: 'tracker', breaks: [] },
    'script-disabled',
    'script-user-missing',
    'script-unused',
    'script-dropped',
    'script-not-started',
  ),
  'ipvs-missing': { breaks: ['keepalived', 'table', 'forwarding'] },
  ...linkAll({ breaks: ['entry', 'forwarding'] }, 'scheduler-missing', 'ipvs-refused'),
  'conntrack-full': { shows: 'forwarding' },
  'neighbours-full': { breaks: ['way'] },
  'no-sockets': { breaks: ['health check'] },
  'sync-daemon-failed': { breaks: [], explains: ['sync-daemon-missing', 'sync-would-not-help'] },
  // These are over, and may have moved the VIPs.
  ...linkAll({ shows: 'interface', breaks: ['roles'] }, 'link-down', 'nic-stalled'),
  'host-stalled': { breaks: ['roles'] },
  ...linkAll(
    { breaks: [] },
    ...['clocks-drift', 'script-slow', 'already-there', 'already-running', 'unclean-end', 'checks-late'],
    ...['netlink-overrun', 'mail-failed', 'memory-short', 'script-killed'],
  ),
}

/** A key of `cases` in a rule. A judge passes it to `report`, and the finding gets the state of that case. */
export const ifRemovedRarely = 'if the real server was removed fewer than four times'

/** The rules for what only the log of keepalived and the kernel shows. */
export const logRules = {
  'real-server-restless': {
    traits: ['caused by server'],
    state: 'WARNING',
    basis: 'observed',
    clients: 'some fail',
    shows: 'member',
    explains: ['real-server-missing', 'real-server-inhibited'],
    when: 'a real server was removed from the table at least four times within --since, and came back in between',
  },
  'nodest-blackhole': {
    state: 'WARNING',
    cases: { [ifRemovedRarely]: 'advice' },
    basis: 'inferred',
    clients: 'some fail',
    shows: 'health check',
    breaks: [],
    blames: ['sysctl'],
    when: 'real servers come and go, and their clients hang because net.ipv4.vs.expire_nodest_conn is 0',
  },
  'log-errors': {
    state: 'range',
    basis: 'risk',
    values: declareValues<{
      logged?: string
      lasts?: string
      seconds?: number
      sender?: string
      subject?: string
      times?: number
    }>(),
    variants: logErrorLinks,
    traits: ['past event'],
    when: 'keepalived or the kernel has logged an error within --since, or an older fault that lasts. A failed e-mail is only advice',
  },
  flapping: {
    state: 'range',
    basis: 'risk',
    values: declareValues<{ instance?: string; changes?: number; window?: string; cause?: string }>(),
    traits: ['past event'],
    shows: 'roles',
    breaks: [],
    explains: [
      'role-unexpected',
      'log-errors:two-masters',
      'log-errors:equal-priority',
      'hand-over',
      'stale-neighbour',
    ],
    when: 'an instance changes its role too often within --since. The check names what came before the changes',
  },
  'priority-lowered': {
    state: 'WARNING',
    basis: 'risk',
    values: declareValues<{
      kind?: string
      tracker?: string
      priority?: number
      expected?: number
      seconds?: number
    }>(),
    shows: 'tracker',
    when: 'a tracked process, file, interface or BFD session with a weight has lowered the priority of an instance',
  },
  'log-repeats': {
    ...lintAdvice,
    when: 'keepalived logs a message that the check does not know, at least 20 times and in 10 different seconds within --since',
  },
  'log-unreadable': {
    ...unknownRuleDefaults,
    traits: ['unread log'],
    when: 'the check cannot read or understand the log or a part of it (--no-log ignores the log)',
  },
  'log-silent': {
    ...unknownRuleDefaults,
    traits: ['unread log'],
    when: 'nobody writes the log any more: its disk is full or read-only, the syslog daemon is not running, or journald drops the messages of keepalived',
  },
} as const satisfies Rules

export const report = makeReporter(logRules)
