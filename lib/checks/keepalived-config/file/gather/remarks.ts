import { severity } from '@lvs/plugin'
import { addPlace, blameLookalike, count, formatPhrase } from '@lvs/plugin/text'
import { fix } from '#core/action.ts'
import { sumOf } from '#core/lists.ts'
import { conceal } from '#parsers/keepalived/file/conceal.ts'
import { type Lines, showLine } from '#parsers/keepalived/file/lines.ts'
import { type Config, filesOf, linesOf } from '#parsers/keepalived/read-config.ts'
import { type ConfigRuleId, stateOf } from '../../rules.ts'
import type { ConfigDiagnostic, ConfigReading, Remark } from '../facts.ts'
import { addAbout } from './about.ts'
import { addRollout } from './rollout.ts'
import type { CheckedConfig } from './unknown-files.ts'
import { isVersionUnknown } from './version.ts'

/** Nobody reads more. The others are counted. */
const remarkLimit = 300
/** A lost brace has as many places as the lines that it swallows. */
const placeLimit = 6
/** The rules for a file or a user that does not exist. Their hints would repeat a pasted character. */
const ofMissingFile = /^(?:script-(?:user-)?missing|include-(?:missing|no))/

/** The facts of a configuration. `more` are problems that the file alone does not show. */
export function toReading(
  { files, read, diagnostics }: CheckedConfig,
  more: readonly ConfigDiagnostic[],
): ConfigReading {
  const { model, parsed } = read
  return {
    configId: files.configId,
    conditions: Object.fromEntries(parsed.conditions),
    isVersionUnknown: isVersionUnknown(files) || undefined,
    files: filesOf(files.sources).length,
    lines: parsed.lines,
    instances: model.instances.length,
    virtualServers: model.virtualServers.length,
    realServers: sumOf(model.virtualServers, each => each.realServers.length),
    ...toRemarks([...diagnostics, ...more], [{ files, read }]),
  }
}

/** The worst problems with their lines, in the order they were found; the others by their number. */
export function toRemarks(
  diagnostics: readonly ConfigDiagnostic[],
  configs: readonly Pick<Config, 'files' | 'read'>[],
): Pick<ConfigReading, 'remarks' | 'omitted'> {
  const ordered = diagnostics.toSorted((a, b) => severity(stateOf(a.rule)) - severity(stateOf(b.rule)))
  const omitted: Partial<Record<ConfigRuleId, number>> = {}
  for (const { rule } of ordered.slice(remarkLimit)) omitted[rule] = (omitted[rule] ?? 0) + 1
  const lines = linesOf(configs, diagnostics)
  const shown = addRollout(ordered.slice(0, remarkLimit), configs, lines)
  return {
    remarks: addAbout(shown, configs).map(each => toRemark(each, lines)),
    omitted,
  }
}

function toRemark(diagnostic: ConfigDiagnostic, lines: Lines): Remark {
  const { rule, text, mark, hint, about, values, related = [] } = conceal(diagnostic, lines)
  const more = related.length - placeLimit
  const details = [
    ...(mark === undefined ? [] : showLine(mark, lines)),
    ...related.slice(0, placeLimit).flatMap(each => {
      const { file, line, column } = each.mark
      return [addPlace(each.text, `${file}:${line}:${column}`), ...showLine(each.mark, lines)]
    }),
    ...(more > 0 ? [`… and ${count(more, 'more place')}`] : []),
  ]
  const pasted: string | undefined = ofMissingFile.test(rule) ? blameLookalike(formatPhrase(text)) : undefined
  return { rule, text, mark, hint: pasted ? [fix(`Its name ${pasted}`)] : hint, about, values, details }
}
