import type { Level } from '@lvs/plugin'
import type { CausalLinks, Rule } from '#findings/rule.ts'
import type { ScriptRefusal } from '#log/parse/tracking.ts'

/**
 * A problem in keepalived.conf that a check can report. Its causal links tell the cluster model which components fail because
 * of it (`breaks`), and which other rules it causes (`explains`).
 */
export interface ConfigRule extends CausalLinks, Pick<Rule, 'basis' | 'clients' | 'traits'> {
  readonly state: Level
  /** When the problem is reported, as a clause. */
  readonly when: string
  /** Why it matters that `keepalived -t` does not report it, as a sentence; undefined if it does. */
  readonly silence?: string
  /** The effect of the problem does not end with its block: it may concern every instance and service. */
  readonly leavesBlock?: true
  /** The VRRP process or the parent ends when it reads the file. */
  readonly isFatal?: true
  /** What keepalived would log about this script. */
  readonly refusal?: ScriptRefusal
}

/** A table of rules as it is written. `basis` says how a rule knows about an impact on clients; the default is `lint`. */
export type ConfigRules = Readonly<Record<string, Omit<ConfigRule, 'basis'> & Partial<Pick<Rule, 'basis'>>>>

/** The state and the causal links of a mistake that may make keepalived lose whole blocks. */
export const losesBlocks = {
  state: 'CRITICAL',
  breaks: ['adverts', 'other'],
  explains: ['virtual-server-stray', 'real-server-stray'],
} as const satisfies Partial<ConfigRule>

// Values of `silence` that many rules share. The page of each rule explains the effect.
export const notReported = 'keepalived does not report it.'
export const onlyLogged = 'keepalived only logs it, and -t exits with 0.'
export const atRunTime = 'keepalived logs it when it runs, but not with -t.'
