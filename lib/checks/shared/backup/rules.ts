import type { Rules } from '@lvs/host/findings'
import { makeReporter } from '#core/finding.ts'
import { minorRisk, unknownRuleDefaults } from '#core/rule-defaults.ts'

/** The rules for a backup that does not match the files in use. */
export const backupRules = {
  'backup-missing': {
    ...minorRisk,
    when: 'a file has no backup, or its backup is only a link to it',
  },
  'backup-unreadable': {
    ...unknownRuleDefaults,
    when: 'a backup cannot be read',
  },
  'backup-differs': {
    ...minorRisk,
    when: 'a backup differs from the file in use',
  },
  'backup-line-ends': {
    state: 'WARNING',
    basis: 'lint',
    breaks: [],
    when: 'a backup differs only in line ends or a byte order mark: an editor on another system has changed it',
  },
  'backup-age': {
    state: 'range',
    basis: 'risk',
    breaks: [],
    when: 'a backup is older than --backup-age allows',
  },
} as const satisfies Rules

export const report = makeReporter(backupRules)
