import { fix, inspect, thisHost } from '@lvs/host/findings'
import type { Failure } from '@lvs/host/probes'
import { count, joinWords, say } from '@lvs/plugin/text'
import type { Finding } from '#findings.ts'
import type { ConfigGiven } from '../options.ts'
import { type ConfigRuleId, configRules, report } from '../rules.ts'
import { type ConfigAnalysis, type ConfigRemark, listIds } from './facts.ts'

export function judgeUnreadable({ kind, text, hint }: Failure, path: string): Finding {
  return report(kind === 'missing' ? 'config-missing' : 'config-unreadable', text, {
    values: { path, reason: kind },
    actions: hint,
  })
}

/** Converts a problem that was found in the configuration to a finding. */
export function toFinding({ rule, text, mark, hint, ...facts }: ConfigRemark): Finding {
  const span = mark && { file: mark.file, line: mark.line, column: mark.column }
  return report(rule, text, { ...facts, span, actions: hint })
}

/** Returns one finding for all omitted remarks of each rule. */
export function judgeOmitted({ omitted }: ConfigAnalysis): Finding[] {
  return (Object.entries(omitted) as [ConfigRuleId, number][]).map(([rule, places]) =>
    report(rule, `${count(places, 'more place')} with the same problem: ${configRules[rule].when}`, {
      values: { places },
    }),
  )
}

/**
 * Reports a copy with `@ID` lines whose director is unknown.
 * Those lines are for its director, not for the host of the check.
 * Without an id that the file mentions, everything else that it seems to lack may be in them.
 */
export function judgeUnnamedCopy(
  { configId, conditions }: ConfigAnalysis,
  { copy, 'config-id': given }: ConfigGiven,
  path: string,
): Finding | undefined {
  const ids = listIds(Object.keys(conditions))
  if (!copy || given !== undefined || ids.length === 0 || ids.includes(configId)) return undefined
  const text = `${path} has lines for ${joinWords(ids, 10)}: the check does not know whose copy it is`
  return report('config-id', text, { actions: [fix(`Name the director, such as --config-id ${ids[0]}`)] })
}

/**
 * Reports an id for which the file has no `@ID` line. It is mistyped, or that of another director.
 * `conditions` says for each `@ID` whether its lines were read. The default id is only reported if no line at all is left.
 */
export function judgeId(
  { configId, conditions, lines }: ConfigAnalysis,
  given: string | undefined,
  path: string,
): Finding[] {
  const words = Object.keys(conditions)
  if (words.length === 0 || Object.values(conditions).some(isRead => isRead)) return []
  if (given === undefined && lines > 0) return []
  const text = say`${path} has lines for ${joinWords(words, 10)}, but none for ${configId}${given === undefined ? say`, the name of ${thisHost}` : ''}`
  const actions = [
    inspect('Find the id (-i) of keepalived', 'ps -C keepalived -o args='),
    fix('Use it as --config-id'),
  ]
  return [report('config-id', text, { values: { configId }, actions })]
}
