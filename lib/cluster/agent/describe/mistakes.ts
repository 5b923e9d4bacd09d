/** Lists the mistakes in keepalived.conf for the description that a director sends to the monitoring host. */
import { allowForUnknownFiles, configRules, lintInterfaces, stateOf } from '@lvs/checks/rules'
import { orderBy } from '@lvs/host/data'
import type { Action } from '@lvs/host/findings'
import { type Config, type ConfigRule, conceal, linesOf } from '@lvs/host/keepalived-conf'
import { success } from '@lvs/host/probes'
import { severity } from '@lvs/plugin'
import { formatPhrase, shorten } from '@lvs/plugin/text'
import type { Mistake } from '#wire/description/description.ts'
import { maxListed } from '#wire/description/list-limits.ts'

/**
 * Returns the errors of a configuration without secrets, the worst first.
 * @param interfaces those of the director that reads it, if they are known
 * @param isCopy it was read on another host, which may lack included files
 */
export function listMistakes(
  config: Config,
  interfaces: readonly string[] | undefined,
  isCopy: boolean,
): Mistake[] {
  const present = interfaces && success(new Set(interfaces))
  // Only the first action is kept: the second names an option of check_keepalived_config.
  const ofHost = (config.readable ? lintInterfaces(config.read.model, present) : []).map(each => ({
    ...each,
    hint: each.hint?.slice(0, 1),
  }))
  const found = [...allowForUnknownFiles(config, isCopy).diagnostics, ...ofHost].map(diagnostic => ({
    ...diagnostic,
    isFatal: (configRules[diagnostic.rule] as ConfigRule).isFatal === true || diagnostic.isFatal === true,
  }))
  const lines = linesOf([config], found)
  return found
    .toSorted(
      orderBy(
        each => !each.isFatal,
        each => severity(stateOf(each.rule)),
      ),
    )
    .slice(0, maxListed.mistakes)
    .map(({ isFatal, ...each }) => {
      const { rule, text, mark, hint = [] } = conceal(each, lines)
      return {
        rule,
        text: shorten(
          formatPhrase(text, () => 'the director'),
          maxListed.characters,
        ),
        place: mark && `${mark.file}:${mark.line}`,
        actions: hint.filter(isShort),
        isFatal: isFatal || undefined,
      }
    })
}

function isShort({ text, command = '' }: Action): boolean {
  return text.length + command.length <= maxListed.characters
}
