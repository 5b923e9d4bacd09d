import type { Rules } from '@lvs/host/findings'
import { makeReporter } from '#core/finding.ts'
import { minorRisk, unknownRuleDefaults } from '#core/rule-defaults.ts'
import { backupRules } from '#shared/backup/rules.ts'

// Fields of a rule. `breaks`: the components that fail because of it.

export const scriptRules = {
  'vip-script-missing': {
    ...minorRisk,
    when: 'the script of --vip-script does not exist',
  },
  'vip-script-unreadable': {
    ...unknownRuleDefaults,
    when: 'the check cannot read the script of --vip-script',
  },
  'vip-script-line-ends': {
    state: 'WARNING',
    basis: 'lint',
    breaks: [],
    when: 'the VIP script has Windows line ends or a byte order mark: an editor on another system has changed it',
  },
  'vip-script-cannot-run': {
    ...minorRisk,
    when: 'the VIP script is not executable, or its first line does not name an installed program',
  },
  ...backupRules,
} as const satisfies Rules

export const report = makeReporter(scriptRules)
