/** Renders the text of `lvs-checks explain`: a rule with its remedy, or a troubleshooting guide. */

import type { Rule } from '@lvs/host/findings'
import { wrap } from '@lvs/plugin/runner'
import type { Remedy, RemedyStep } from './remedy.ts'
import type { TroubleshootingGuide } from './troubleshooting-guides.ts'

const width = 79

const legend = 'Run the commands as root. Replace the words in capitals.'

/** Explains the state `advice`. */
export const aboutAdvice = 'Advice does not change the state, unless you use --strict.'

export function renderRemedy(check: string, id: string, rule: Rule, remedy: Remedy): string {
  const lines = [`${id} of ${check}: ${stateOf(rule)}`, '', 'When']
  for (const each of [rule.when, ...describeCases(rule)]) lines.push(...indent(each, 2))
  if (rule.silence !== undefined) lines.push(...indent(rule.silence, 2))
  if (rule.state === 'advice') lines.push(...indent(aboutAdvice, 2))
  lines.push('', 'What it means', ...indent(remedy.means, 2))
  lines.push('', 'How to confirm it', ...remedy.confirm.flatMap(step => renderStep(step, '  ')))
  lines.push('', 'How to fix it', ...numbered(remedy.fix))
  if (remedy.never !== undefined) lines.push('', 'What not to do', ...indent(remedy.never, 2))
  if (remedy.limits) lines.push('', 'Limits', ...remedy.limits.flatMap(step => renderStep(step, '  ')))
  lines.push('', legend)
  return `${lines.join('\n')}\n`
}

export function renderTroubleshootingGuide({ title, about, stages }: TroubleshootingGuide): string {
  const lines = [title, '', ...wrap(about, width)]
  for (const [at, { name, steps }] of stages.entries()) {
    lines.push('', `${at + 1}. ${name}`, ...steps.flatMap(step => renderStep(step, '   ')))
  }
  lines.push('', legend)
  return `${lines.join('\n')}\n`
}

/** Returns the state of a rule for the output. `range` means that the thresholds of the check decide it. */
export function stateOf({ state }: Rule): string {
  return state === 'range' ? 'by thresholds' : state
}

/** Returns a sentence for each state of the special cases of a rule, such as `It is WARNING on a standby, or if …`. */
export function describeCases({ cases = {} }: Rule): string[] {
  return [...Map.groupBy(Object.keys(cases), name => cases[name])].map(
    ([state, names]) => `It is ${state} ${names.join(', or ')}.`,
  )
}

function numbered(steps: readonly RemedyStep[]): string[] {
  return steps.flatMap((step, at) => {
    const [first = '', ...others] = renderStep(step, '     ')
    return [`  ${at + 1}. ${first.trimStart()}`, ...others]
  })
}

/** Renders a command in one line, whatever its length, with its explanation below. */
function renderStep({ run, text }: RemedyStep, margin: string): string[] {
  if (run === undefined) return indent(text, margin.length)
  return [margin + run, ...indent(text, margin.length + 4)]
}

export function indent(text: string, columns: number): string[] {
  return wrap(text, width - columns).map(line => ' '.repeat(columns) + line)
}
