import { makeReporter } from '#core/finding.ts'
import { minorRisk, type Rules, unknownRuleDefaults } from '#core/rule.ts'
import { backupRules } from '#keepalived-config/backup/rules.ts'

const reads = ['vip script'] as const

export const scriptRules = {
  'vip-script-missing': {
    ...minorRisk,
    when: 'the script of --vip-script does not exist',
    reads,
  },
  'vip-script-unreadable': {
    ...unknownRuleDefaults,
    when: 'the check cannot read the script of --vip-script',
    reads,
  },
  'vip-script-line-ends': {
    state: 'WARNING',
    basis: 'lint',
    breaks: [],
    when: 'the VIP script has Windows line ends or a byte order mark: an editor on another system has changed it',
    reads,
  },
  'vip-script-cannot-run': {
    ...minorRisk,
    when: 'the VIP script is not executable, or its first line does not name an installed program',
    reads,
  },
  'backup-missing': { ...backupRules['backup-missing'], reads },
  'backup-unreadable': { ...backupRules['backup-unreadable'], reads },
  'backup-differs': { ...backupRules['backup-differs'], reads },
  'backup-line-ends': { ...backupRules['backup-line-ends'], reads },
  'backup-age': { ...backupRules['backup-age'], reads },
} as const satisfies Rules

export const report = makeReporter(scriptRules)
