import type { Diagnostic } from '@lvs/host/keepalived-conf'
import type { Phrase } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import type { ConfigRuleId } from '../rules.ts'

/** A problem in a configuration. It may contain secrets. */
export type ConfigDiagnostic = Diagnostic<ConfigRuleId, Phrase>

/** A problem in a configuration, with the lines it is about. Contains no secrets. */
export interface ConfigRemark
  extends Pick<ConfigDiagnostic, 'rule' | 'text' | 'mark' | 'hint' | 'about' | 'values'> {
  /** The line with a caret, and the other places that belong to it. */
  readonly details: readonly string[]
}

/** What the check found in a keepalived.conf. */
export interface ConfigAnalysis {
  readonly configId: string
  /** Words after `@` and `@^`, and whether keepalived reads a line with them. */
  readonly conditions: Readonly<Record<string, boolean>>
  /** Set if the check does not know the version of keepalived, so that it cannot call the file correct. */
  readonly isVersionUnknown?: true
  /** Another version of keepalived than the assumed one, with which the file has a problem. */
  readonly failingVersion?: string | undefined
  readonly files: number
  /** Lines that are not comments. */
  readonly lines: number
  readonly instances: number
  readonly virtualServers: number
  readonly realServers: number
  readonly remarks: readonly ConfigRemark[]
  /** For each rule, how many further remarks were only counted, because the list was full. */
  readonly omitted: Readonly<Partial<Record<ConfigRuleId, number>>>
}

/** The ids that conditions such as `@lvs1` and `@^lvs1` name, each once. */
export function listIds(conditions: Iterable<string>): string[] {
  return uniq([...conditions].map(condition => condition.replace(/^@\^?/, '')))
}
