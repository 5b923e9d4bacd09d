import { allowForUnknownFiles } from '../../../checks/keepalived-config/file/gather/unknown-files.ts'
import { lintInterfaces } from '../../../checks/keepalived-config/host/gather/interfaces.ts'
import { rules, stateOf } from '../../../checks/keepalived-config/rules.ts'
import { type Action, fix } from '../../../core/action.ts'
import { orderBy } from '../../../core/lists.ts'
import { spell } from '../../../core/phrase.ts'
import { severity } from '../../../core/state.ts'
import { listSome, shorten } from '../../../core/text.ts'
import type { ConfigRule } from '../../../parsers/keepalived/config-rule.ts'
import { conceal } from '../../../parsers/keepalived/file/conceal.ts'
import { type Config, linesOf } from '../../../parsers/keepalived/read-config.ts'
import { success } from '../../../probe/outcome.ts'
import type { Mistake } from '../../wire/description/description.ts'
import { mostListed } from '../../wire/description/most-listed.ts'

/**
 * The mistakes of a configuration without their secrets, the worst first.
 * @param interfaces those of the director that reads it, if they are known
 * @param isCopy it was read on another host, which may lack included files
 */
export function listMistakes(
  config: Config,
  interfaces: readonly string[] | undefined,
  isCopy: boolean,
): Mistake[] {
  const present = interfaces && success(new Set(interfaces))
  const ofHost = config.readable ? lintInterfaces(config.read.model, present) : []
  const found = [...allowForUnknownFiles(config, isCopy).diagnostics, ...ofHost].map(each => ({
    ...each,
    isFatal: (rules[each.rule] as ConfigRule).isFatal === true || each.isFatal === true,
  }))
  const lines = linesOf([config], found)
  const useExisting = fix(
    `Write an interface that the director has (${listSome((interfaces ?? []).toSorted(), 6)})`,
  )
  return found
    .toSorted(
      orderBy(
        each => !each.isFatal,
        each => severity(stateOf(each.rule)),
      ),
    )
    .slice(0, mostListed.mistakes)
    .map(({ isFatal, ...each }) => {
      const { rule, text, mark, hint = [] } = conceal(each, lines)
      return {
        rule,
        text: shorten(
          spell(text, () => 'the director'),
          mostListed.characters,
        ),
        place: mark && `${mark.file}:${mark.line}`,
        actions: rule.endsWith('interface-missing') && hint.length > 1 ? [useExisting] : hint.filter(isShort),
        isFatal: isFatal || undefined,
      }
    })
}

function isShort({ text, command = '' }: Action): boolean {
  return text.length + command.length <= mostListed.characters
}
