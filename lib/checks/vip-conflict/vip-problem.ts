import type { Hint } from '../../core/action.ts'
import type { About, Finding, Values } from '../../core/finding.ts'
import type { Phrase } from '../../core/phrase.ts'
import type { Impact } from '../../core/rule.ts'
import { joinWords } from '../../core/text.ts'
import { type ConflictRule, report } from './rules.ts'

/** What is wrong with a VIP. VIPs whose problems have the same facts are reported together. */
export interface VipProblem {
  readonly rule: ConflictRule
  readonly about?: Omit<About, 'vips'>
  readonly clients?: Impact
  /** Everything that its sentence and its actions depend on, except the VIPs. */
  readonly values: Values
  /** The message of a probe that has failed: the values contain only its kind. */
  readonly error?: string
  /**
   * @param vips `192.0.2.10`, `192.0.2.10 and 2001:db8::10`
   * @param each the same as a list, for commands
   */
  explain(vips: string, each: readonly string[]): { readonly text: Phrase; readonly actions?: Hint }
}

export function reportVips(problems: readonly (readonly [vip: string, problem: VipProblem])[]): Finding[] {
  const same = Map.groupBy(problems, ([, { explain: _, ...facts }]) => JSON.stringify(facts))
  return [...same.values()].flatMap(group => {
    const vips = group.map(([vip]) => vip)
    return group.slice(0, 1).map(([, { rule, about, clients, values, explain }]) => {
      const { text, actions } = explain(joinWords(vips, 4), vips)
      return report(rule, text, { about: { vips, ...about }, clients, values, actions })
    })
  })
}
