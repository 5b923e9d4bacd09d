import type { Part } from './part.ts'
import type { SourceId } from './permissions.ts'
import type { Level } from './state.ts'

/** What a problem means for the clients of the services that it is about. */
export type Impact = 'all fail' | 'some fail' | 'slow' | 'nothing yet' | 'unknown'

/** Where a problem lies among the things that depend on each other. Without this, it lies on whatever it is about. */
export interface Links {
  /** It is a symptom: it shows that this part fails, but not why. Problems of the part and its dependencies explain it. */
  readonly shows?: Part
  /** The parts that fail because of it; by default the one that it shows. An empty list: it cannot explain a symptom. */
  readonly breaks?: readonly Part[]
  /** Problems that it explains although no dependency shows that, each as `RULE` or `RULE:VARIANT`. */
  readonly explains?: readonly string[]
}

/** A problem that a check can report. Its id is stable: `--state`, the docs and the JSON use it. */
export interface Rule extends Links {
  /** Its usual state; `range` if thresholds decide. */
  readonly state: Level | 'range'
  /** Its other states, each for a named case such as `'on a standby'`. */
  readonly cases?: Readonly<Record<string, Level>>
  /** The option that sets its state, such as `-M`. */
  readonly stateOption?: string
  /** Unless a finding knows better. Default: `nothing yet`. */
  readonly clients?: Impact
  /** These replace the links of the rule. */
  readonly variants?: Readonly<Record<string, Links>>
  /** When the check reports it, as a clause: `no packet was answered`. */
  readonly when: string
  /** Why it matters although keepalived itself does not report it, as a sentence for the docs. */
  readonly silence?: string
  /** What the check must read for it (docs/permissions.md). */
  readonly reads?: readonly SourceId[]
  /** Its id in an earlier release, which `--state` and `lvs-checks explain` accept too. */
  readonly formerId?: string
}

export type Rules = Readonly<Record<string, Rule>>

/** The table of each check, by its name. lib/cluster/rules/rule-index.ts adds them, because core/ knows no check. */
// biome-ignore lint/suspicious/noEmptyInterface: a type alias cannot be extended from outside
export interface RuleTables {}

/** The id of a rule of any check. */
export type RuleId = { [Check in keyof RuleTables]: keyof RuleTables[Check] & string }[keyof RuleTables]

/** The id of the rule that a user means with this one, which may be a former id. */
export function findRuleId(rules: Rules, written: string): string | undefined {
  return Object.hasOwn(rules, written)
    ? written
    : Object.keys(rules).find(id => rules[id]?.formerId === written)
}
