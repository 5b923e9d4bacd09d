import type { Phrase } from '../../core/phrase.ts'
import type { Diagnostic } from '../../parsers/keepalived/diagnostic.ts'
import type { Failure, Outcome } from '../../probe/outcome.ts'
import type { RuleId } from './rules.ts'

/** A problem in a configuration. It may contain secrets. */
export type ConfigDiagnostic = Diagnostic<RuleId, Phrase>

/** A problem in a configuration, with the lines it is about. Contains no secrets. */
export interface Remark
  extends Pick<ConfigDiagnostic, 'rule' | 'text' | 'mark' | 'hint' | 'about' | 'values'> {
  /** The line with a caret, and the other places that belong to it. */
  readonly details: readonly string[]
}

/** What the check found in a keepalived.conf. */
export interface Reading {
  readonly configId: string
  /** Words after `@` and `@^`, and whether keepalived reads a line with them. */
  readonly conditions: Readonly<Record<string, boolean>>
  readonly files: number
  /** Lines that are not comments. */
  readonly lines: number
  readonly instances: number
  readonly virtualServers: number
  readonly realServers: number
  readonly remarks: readonly Remark[]
  /** How many more remarks each rule has. */
  readonly omitted: Readonly<Partial<Record<RuleId, number>>>
}

/** How the backup of one file compares with the file. */
export interface BackupFact {
  readonly path: string
  readonly backup: string
  readonly answer: Outcome<{
    readonly verdict: 'equal' | 'line ends' | 'differs'
    /** The first line that differs. */
    readonly line?: number
    /** Seconds since the backup was written. */
    readonly age: number
  }>
}

/** The result of `keepalived -t`. */
export interface TestFacts {
  readonly exitCode: number | undefined
  readonly signal: string | undefined
  /** The user of a script, if it is not root: keepalived before 2.2.8 then ends itself. */
  readonly scriptUser?: string
  /** What keepalived reports and no rule of this check does. */
  readonly remarks: readonly Remark[]
  /** How many different messages there are in all. */
  readonly messages: number
}

/** The configuration of the other director. */
export interface PeerFacts {
  readonly path: string
  readonly reading: Outcome<Reading>
  /** undefined if one of the two could not be compared. */
  readonly differences?: readonly Remark[]
  /** Both are one file, read with one id. */
  readonly same?: true
  /** Several ids that could be that of the other director. */
  readonly ids?: readonly string[]
}

export interface ConfigFacts {
  readonly path: string
  readonly reading: Outcome<Reading>
  readonly peer?: PeerFacts
  readonly backup?: Failure | readonly BackupFact[]
  readonly test?: Outcome<TestFacts>
}
