import type { Level } from '@lvs/plugin'
import type { Links, Rule } from '#core/rule.ts'
import type { Refusal } from '../log/tracking.ts'

/** A problem in keepalived.conf that a check can report. */
export interface ConfigRule extends Links, Pick<Rule, 'basis' | 'formerId' | 'clients' | 'traits'> {
  readonly state: Level
  /** When it is reported, as a clause. */
  readonly when: string
  /** Why it matters that `keepalived -t` does not report it, as a sentence; undefined if it does. */
  readonly silence?: string
  /** Its effect does not end with the block that it is in: it may concern every instance and service. */
  readonly leavesBlock?: true
  /** The VRRP process or the parent ends when it reads the file. */
  readonly isFatal?: true
  /** What keepalived would log about this script. */
  readonly refusal?: Refusal
}

/** A table of rules as it is written. The default of `basis` is `lint`. */
export type ConfigRules = Readonly<Record<string, Omit<ConfigRule, 'basis'> & Partial<Pick<Rule, 'basis'>>>>

/** The links of a mistake because of which keepalived may lose whole blocks. */
export const losesBlocks = {
  breaks: ['adverts', 'other'],
  explains: ['virtual-server-stray', 'real-server-stray'],
} as const satisfies Links
