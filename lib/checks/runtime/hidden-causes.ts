import type { Action, Rules } from '@lvs/host/findings'
import type { Gap } from '@lvs/plugin'
import { say } from '@lvs/plugin/text'
import type { FindingOf } from '#core/finding.ts'

/**
 * Names a gap (a source that the check has not read) in each alarm that it could explain, and makes reading it the first step.
 * `hiddenCauses` of the alarm's rule maps each such kind of gap to a step. An alarm with a fix already knows its cause.
 */
export function nameHiddenCauses(finding: FindingOf, gaps: readonly Gap[], rules: Rules): FindingOf {
  if (finding.state === 'OK') return finding
  if (finding.kind === 'group')
    return { ...finding, children: finding.children.map(child => nameHiddenCauses(child, gaps, rules)) }
  const { rule = '', variant = '', actions = [] } = finding
  const { hiddenCauses = {} } = rules[rule]?.variants?.[variant] ?? rules[rule] ?? {}
  const gap: Gap | undefined = gaps.find(({ kind = '' }) => hiddenCauses[kind] !== undefined)
  const read: Action | undefined =
    gap?.actions.find(({ kind }) => kind !== 'fix') ?? hiddenCauses[gap?.kind ?? '']
  if (gap === undefined || read === undefined || actions[0]?.kind === 'fix') return finding
  const text = say`${finding.text}. Another possible cause is ${gap.subject}, which was not checked`
  return { ...finding, text, actions: [read, ...actions.slice(0, 1)] }
}
