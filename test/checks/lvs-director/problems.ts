import type { DirectorFacts } from '../../../lib/checks/lvs-director/facts.ts'
import { type DirectorRule, directorRules } from '../../../lib/checks/lvs-director/rules.ts'
import type { State } from '../../../lib/plugin/result/state.ts'
import type { Scenario, Scenarios } from '../../support/scenario.ts'
import { daemonProblems } from './daemon-problems.ts'
import { backup, known } from './edits.ts'
import { filtered } from './filters.ts'
import { fromOutsideProblems } from './from-outside-problems.ts'
import { ipvsProblems } from './ipvs-problems.ts'
import { logProblems } from './log-problems.ts'
import { filterProblems } from './packet-filter-problems.ts'
import { pathProblems } from './path-problems.ts'
import { rolesProblems } from './roles-problems.ts'

/** A situation in which a rule reports the first problem. */
export interface Problem extends Pick<Scenario, 'argv' | 'names' | 'hints'> {
  readonly facts: DirectorFacts
  /** Default: the state of the rule. */
  readonly state?: State
  /** Rules that report further problems. */
  readonly also?: readonly DirectorRule[]
}

const problems: Readonly<Record<Exclude<DirectorRule, 'door-failed'>, Readonly<Record<string, Problem>>>> = {
  ...daemonProblems,
  ...rolesProblems,
  ...logProblems,
  ...ipvsProblems,
  ...pathProblems,
  ...filterProblems,
  ...fromOutsideProblems,
  'takeover-unproven': {
    'the table of a standby is empty': {
      facts: backup(facts => {
        Object.assign(known(facts.ipvs), { services: 0, destinations: 0 })
        facts.takeover = { table: { by: 'notify_master /bin/mail', seen: 'never' } }
      }),
      names: ['/bin/mail'],
    },
    'a standby sets no mark': {
      facts: backup(facts => {
        const marks = [{ family: 4, mark: 1, isSet: false, checked: 80 }] as const
        Object.assign(facts, { packetFilter: filtered({ marks }).local?.packetFilter })
        facts.takeover = { marks: { by: 'notify_master /bin/mail', seen: 'never' } }
      }),
      names: ['mark 1', '/bin/mail'],
    },
    'a standby includes /dev/null': {
      facts: backup(facts => {
        Object.assign(known(facts.expected), { virtualServers: 0, includesNull: true })
        facts.takeover = { table: { by: 'notify_master /bin/mail', seen: 'never' } }
      }),
      names: ['no virtual server', '/bin/mail'],
    },
  },
}

export const problemScenarios: Scenarios = Object.fromEntries(
  Object.entries(problems).flatMap(([rule, situations]) =>
    Object.entries(situations).map(([title, { also = [], ...problem }]) => {
      const state = directorRules[rule as DirectorRule].state as State
      return [`${rule}: ${title}`, { state, ...problem, rules: [rule, ...also] }]
    }),
  ),
)
