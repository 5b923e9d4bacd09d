import { look } from '../../../core/action.ts'
import type { Finding } from '../../../core/finding.ts'
import { quoteWord } from '../../../core/shell-word.ts'
import { count } from '../../../core/text.ts'
import type { ExpectedFacts } from '../facts.ts'
import { report } from '../rules.ts'

/** check_keepalived_config shows the others. */
const shownErrors = 3

/** Errors that may hide a virtual server or a real server, which makes the comparison incomplete. */
export function judgeErrors({ errors }: ExpectedFacts, config: string): Finding[] {
  const advice = [look('Show all errors', `check_keepalived_config --config ${quoteWord(config)}`)]
  const findings = errors.slice(0, shownErrors).map(({ rule, text, mark, hint = advice }) => {
    const span = mark === undefined ? undefined : { file: mark.file, line: mark.line, column: mark.column }
    return report('config-error', `${text}; the comparison is incomplete`, {
      values: { error: rule, line: mark?.line },
      actions: hint,
      span,
    })
  })
  const left = errors.length - findings.length
  if (left === 0) return findings
  const text = `${config} has ${count(left, 'more error')} that may hide a virtual server`
  return [...findings, report('config-error', text, { values: { moreErrors: left }, actions: advice })]
}
