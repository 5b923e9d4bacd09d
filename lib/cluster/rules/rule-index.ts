/** Looks up the definition and the traits of a rule of any check. A trait is a property that several rules share. */

import { checkRules, linksOf } from '@lvs/checks/rules'
import type { CausalLinks, Rule, Rules, Trait } from '@lvs/host/findings'
import { type ConfigRule, parserRules } from '@lvs/host/keepalived-conf'
import type { ConcernId } from './concerns.ts'
import { type RuleId, tables } from './findings.ts'

/** Returns the definition of a rule, or undefined if only a later version of the agent knows it. */
export function findRule(check: string, id: string): Rule | undefined {
  const table: Rules = Object.hasOwn(tables, check) ? tables[check as keyof typeof tables] : {}
  return Object.hasOwn(table, id) ? table[id] : undefined
}

/** Returns which component a problem of this rule shows to fail, which ones it breaks, and which rules it explains. */
export function findLinks(
  check: string,
  { rule, variant }: { readonly rule: string; readonly variant?: string },
): CausalLinks {
  return linksOf(findRule(check, rule), variant)
}

/**
 * True if the rule reports a mistake in keepalived.conf. `checkRules` are the other rules of check_keepalived_config.
 * Of these, a missing or unreadable file counts too, because it also keeps the checks from knowing the configuration.
 */
export function isMistakeInFile(check: string, rule: string): boolean {
  const { traits: own = [] } = findRule(check, rule) ?? {}
  return (
    check === 'check_keepalived_config' &&
    (!(rule in checkRules) || (own.includes('hides configuration') && !own.includes('no result')))
  )
}

/** True if the rule reports that keepalived parses keepalived.conf differently from what the text seems to say. */
export function isMisreading(check: string, rule: string): boolean {
  return check === 'check_keepalived_config' && Object.hasOwn(parserRules, rule)
}

const traits = new Map<Trait, ReadonlySet<string>>()

/**
 * True if a rule with this id has the trait.
 * It searches all tables, because checks may share an id, and a problem may name the rule of another check as its reason.
 */
export function hasTrait(id: RuleId | ConcernId | undefined, trait: Trait): boolean {
  const listIds = () =>
    Object.values<Rules>(tables).flatMap(table =>
      Object.keys(table).filter(key => table[key]?.traits?.includes(trait)),
    )
  return traits.getOrInsertComputed(trait, () => new Set(listIds())).has(`${id}`)
}

export function findConfigRule(id: string): ConfigRule | undefined {
  return findRule('check_keepalived_config', id) as ConfigRule | undefined
}
