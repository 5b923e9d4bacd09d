/** The values of a problem: what was measured or found. Code may only read those that a rule declares. */
import type { RuleIdOf } from './rule.ts'

/** The values of a rule without a declaration. Only people read them, in the JSON. */
export type Values = Readonly<Record<string, string | number | boolean | undefined>>

/** Declares the type of a rule's `values`. Its judge can then write no other value, and other code can read these. */
export function declareValues<Own>(): Declaration<Own> {
  return {}
}

export interface Declaration<Own> {
  /** Never set. It only carries the type. */
  readonly own?: Own
}

/** The values that later steps may add to the problem of any rule. */
interface AddedValues {
  /** For a director that serves a VIP itself: its role for this service. */
  readonly role?: 'holder' | 'standby' | 'proxy' | 'unknown' | 'untested'
  /** The problem behind this one, in a few words. */
  readonly symptom?: string
  /** How the other directors respond to the same request. */
  readonly comparison?: string
  /** The directors that do not have this fault. */
  readonly witnesses?: string
  /** The tracked script that may have stopped keepalived. */
  readonly stopper?: string
  /** Whether the command with which a tracked script stops keepalived has that effect. */
  readonly movesVips?: 'yes' | 'maybe' | 'no'
  /** The program that also changes the IPVS table. */
  readonly otherOwner?: string
  /** The keywords that name a faulty script: `misc_path notify_master`. */
  readonly keywords?: string
  readonly file?: string
  readonly line?: number
}

type DeclaredBy<Rule> = Rule extends { readonly values: Declaration<infer Own> } ? Own : never

type AllRules<Tables> = { [Check in keyof Tables]: Tables[Check][keyof Tables[Check]] }[keyof Tables]
type KeyOf<Each> = Each extends unknown ? keyof Each : never
type ValueOf<Each, Key> = Each extends unknown ? (Key extends keyof Each ? Each[Key] : never) : never

type Joined<Each> = { readonly [Key in KeyOf<Each>]?: ValueOf<Each, Key> }

/** The values of a problem whose rule may be any of these tables. */
export type ValuesOf<Tables> = Omit<Joined<DeclaredBy<AllRules<Tables>> | AddedValues>, 'reason'> & {
  /** The rule of the problem behind this one, such as that of most failed connections. */
  readonly reason?: RuleIdOf<Tables>
}

/** The values that a judge may pass for a rule. `Given` is the type it passes, so an undeclared key fails in a variable too. */
export type ValuesFor<Rule, Given> = [Rule] extends [{ readonly values: object }]
  ? Joined<DeclaredBy<Rule>> & { readonly [Key in Exclude<keyof Given, KeyOf<DeclaredBy<Rule>>>]: never }
  : Values
