import type { Rules } from '@lvs/host/findings'
import type { Failure } from '@lvs/host/probes'
import { type FindingOf, makeReporter } from '#core/finding.ts'
import { unknownRuleDefaults } from '#core/rule-defaults.ts'

export const settingsRules = {
  'settings-unreadable': {
    ...unknownRuleDefaults,
    when: 'the check cannot read a kernel setting or the default route, or --interface names a missing interface',
  },
} as const satisfies Rules

const report = makeReporter(settingsRules)

/** Reports a kernel setting that cannot be read. `subject` comes before the reason: `the ARP settings are unknown`. */
export function reportUnreadableSetting(
  subject: string,
  { text, hint }: Failure,
): FindingOf<keyof typeof settingsRules> {
  return report('settings-unreadable', `${subject}: ${text}`, { actions: hint })
}
