import { declareValues, type Rules } from '@lvs/host/findings'
import { makeReporter } from '#core/finding.ts'
import { inferredOutage, majorRisk, unknownRuleDefaults } from '#core/rule-defaults.ts'
import { softerCases } from '../downgrade-cases.ts'

// Fields of a rule. `shows`: the component whose failure it reports. `breaks`: the components that fail because of it.
// `explains`: the rules that it causes.

/** A key of `cases` in a rule. A judge passes it to `report`, and the finding gets the state of that case. */
export const ifSecondFileUnknown = 'if the check cannot read the file of the second keepalived'

/** The rules for a keepalived that is not running, runs twice, or runs with another file. */
export const daemonRules = {
  'keepalived-not-running': {
    ...inferredOutage,
    values: declareValues<{
      ending?: 'stopped' | 'unclean' | 'unknown'
      seconds?: number
      pidFile?: string
    }>(),
    shows: 'keepalived',
    traits: ['absence', 'cannot take over'],
    when: 'keepalived is not running: neither its pid files nor the processes of this host show it',
  },
  'keepalived-unknown': {
    ...unknownRuleDefaults,
    when: 'the check cannot see the processes of this host, so it cannot tell whether keepalived is running',
  },
  'keepalived-stopped': {
    ...majorRisk,
    breaks: ['keepalived', 'sole owner'],
    explains: ['failed-server-used'],
    traits: ['cannot take over'],
    when: 'a process of keepalived is suspended by a signal: it exists but does nothing',
  },
  'started-twice': {
    state: 'WARNING',
    basis: 'inferred',
    cases: {
      'during a restart': 'OK',
      [ifSecondFileUnknown]: 'UNKNOWN',
    },
    breaks: ['keepalived', 'sole owner'],
    explains: [
      'vip-partly-bound',
      'vip-missing-on-master',
      'vip-bound-on-backup',
      'sync-daemon-missing',
      'failed-server-used',
    ],
    when: 'two keepaliveds in one network namespace manage the same VIPs or virtual servers',
  },
  'child-missing': {
    ...majorRisk,
    cases: softerCases,
    shows: 'keepalived',
    breaks: ['keepalived', 'sole owner'],
    explains: ['failed-server-used'],
    when: 'virtual servers are configured but keepalived has no checkers process, or instances but no VRRP process',
  },
  'child-respawning': {
    state: 'WARNING',
    basis: 'risk',
    shows: 'keepalived',
    explains: ['log-errors:two-masters'],
    when: 'keepalived restarted one of its processes within --since',
  },
  'config-unreadable': {
    ...unknownRuleDefaults,
    shows: 'file',
    breaks: [],
    traits: ['hides configuration'],
    when: 'the check cannot read keepalived.conf',
  },
  'nothing-configured': {
    ...unknownRuleDefaults,
    shows: 'file',
    breaks: [],
    traits: ['hides configuration'],
    when: 'keepalived.conf contains neither an instance nor a virtual server, or a director without keepalived has no virtual server',
  },
  'config-elsewhere': {
    state: 'WARNING',
    basis: 'risk',
    breaks: ['loaded file'],
    traits: ['hides configuration'],
    when: 'the file of the running keepalived differs from that of --config or of its service, or looks like an old copy',
  },
  'config-not-loaded': {
    state: 'WARNING',
    basis: 'risk',
    breaks: ['loaded file'],
    when: 'keepalived.conf or an included file was changed, but keepalived has not loaded it within --loaded-within',
  },
} as const satisfies Rules

export const report = makeReporter(daemonRules)
