import type { SourceId } from './permissions.ts'
import type { Level } from './state.ts'

/** A problem that a check can report. Its id is stable: `--state`, the docs and the JSON use it. */
export interface Rule {
  /** Its default state; `range` if thresholds decide. */
  readonly state: Level | 'range'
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

/** The id of the rule that a user means with this one, which may be a former id. */
export function findRuleId(rules: Rules, written: string): string | undefined {
  return Object.hasOwn(rules, written)
    ? written
    : Object.keys(rules).find(id => rules[id]?.formerId === written)
}
