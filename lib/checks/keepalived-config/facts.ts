import type { Outcome } from '@lvs/host/probes'
import type { Backups } from '#shared/backup/facts.ts'
import type { ConfigAnalysis, ConfigRemark } from './file/facts.ts'
import type { LoadedConfigFacts } from './running/facts.ts'

/** What check_keepalived_config has read, as plain JSON. */
export interface ConfigFacts {
  readonly path: string
  /** The id that was given, or that of keepalived. undefined for the name of this host. */
  readonly configId?: string
  readonly reading: Outcome<ConfigAnalysis>
  readonly running?: LoadedConfigFacts
  readonly peer?: PeerFacts
  readonly backup?: Backups
  readonly test?: Outcome<TestFacts>
  /** The names in --preference that no tracker of the file has. */
  readonly unknownPreferences?: readonly string[]
}

/** The configuration of the other director. */
export interface PeerFacts {
  readonly path: string
  readonly reading: Outcome<ConfigAnalysis>
  /** undefined if one of the two could not be compared. */
  readonly differences?: readonly ConfigRemark[]
  /** Set if both are one file, read with one id. */
  readonly same?: true
  /** Several ids that could be that of the other director. */
  readonly ids?: readonly string[]
}

/** The result of `keepalived -t`. */
export interface TestFacts {
  readonly exitCode: number | undefined
  readonly signal: string | undefined
  /** The user of a script, if it is not root: keepalived before 2.2.8 then ends itself. */
  readonly scriptUser?: string
  /** What keepalived reports and no rule of this check does. */
  readonly remarks: readonly ConfigRemark[]
  /** How many different messages there are in all. */
  readonly messages: number
}
