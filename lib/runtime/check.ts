import type { Finding } from '../core/finding.ts'
import type { SourceId } from '../core/permissions.ts'
import type { Rules } from '../core/rule.ts'
import type { Deadline } from '../probe/deadline.ts'
import type { Probes } from '../probe/probes.ts'
import type { Given } from './cli/common.ts'
import type { Idle } from './cli/idle.ts'
import type { Table } from './cli/option.ts'

/** An example for the help text and the tests. */
export interface Example {
  readonly argv: readonly string[]
  readonly about: string
}

/**
 * One way to run a check, with its own options. Most checks have one. check_vip_service has one for each protocol,
 * because check_http and check_tcp use the same letters for different options.
 */
export interface Mode<T extends Table, Facts> {
  /** The flag that selects this mode (`tcp` for `--tcp`). The first mode is the default. */
  readonly flag?: string
  /** The release that has added this mode to a released check. Its flag then takes no abbreviation away from an option. */
  readonly since?: string
  /** What this mode checks, in one line. Default: the summary of the check. */
  readonly summary?: string
  readonly options: T
  /** The name of the option that takes words without an option, as check_icmp takes its hosts. */
  readonly positional?: string
  /** The plugins that it replaces. --extra-opts reads their section if the file has none for the check. */
  readonly replaces?: readonly string[]
  /** Options of other plugins that this one does not have, with the alternative. A key may list several: `-q --quit`. */
  readonly declined?: Readonly<Record<string, string>>
  readonly examples: readonly Example[]
  /** The problem if options contradict each other, as a sentence. */
  validate?(options: Given<T>): string | undefined
  /** The time that these options need, in seconds. If it exceeds the default of -t, it replaces that default. */
  neededSeconds?(options: Given<T>): number
  /** The calls in which an option has no effect. */
  readonly idle?: readonly Idle<Given<T>>[]
  /** With -H, the mode only asks that host from outside. This clause says what it leaves out, and how to check that. */
  readonly hostCheckLimit?: string
  /** The rules that this call can report, if the check has others too. `--state` gets a note for those. */
  listRules?(options: Given<T>): Rules
  /** Notes about options whose meaning differs between releases. Each shows how to make the call explicit. */
  describeImplied?(options: Given<T>, argv: readonly string[]): readonly string[]
  /** True if this call mostly waits for the network. `lvs-checks serve` gives all other calls a thread of their own. */
  isLight?(options: Given<T>): boolean
  /** True if this call gets its turn in `lvs-checks serve` before the others that wait. */
  isUrgent?(options: Given<T>): boolean
  /** True if this call checks the host that it runs on. Its findings in JSON then name this host. */
  isAboutItsHost?(options: Given<T>): boolean
  /** Collects facts as plain JSON, without judging them. */
  gather(options: Given<T>, probes: Probes, deadline: Deadline): Promise<Facts>
  /** Judges the facts, without a clock or I/O. */
  judge(facts: Facts, options: Given<T>): Finding
  /**
   * The labels of the perfdata, in their order. The metrics of the finding only fill in the values. PNP4Nagios stores values
   * by position, so only the options and the configuration may decide, and a new label goes to the end.
   * @param facts undefined if the check has not finished
   * @returns none if the configuration that names the labels is unknown
   */
  listLabels?(options: Given<T>, facts?: Facts): readonly string[]
  /** Replaces the finding that this host was too busy for a result. */
  judgeOverload?(finding: Finding, options: Given<T>): Finding
  /** Keeps a part of the verdict for the next run, and returns the rest. */
  store?(finding: Finding, options: Given<T>, probes: Probes, now: number): Promise<Finding>
  /** An answer for another host of this suite. It replaces the usual output. */
  answer?(facts: Facts, options: Given<T>): string | undefined
}

/** A mode without its types. */
export type AnyMode = Mode<Table, unknown>

export interface Check {
  readonly name: string
  /** The word before the state on the first line. */
  readonly service: string
  /** What it checks, in one line. */
  readonly summary: string
  readonly rules: Rules
  /** The sources of rules that do not name their own. */
  readonly reads?: readonly SourceId[]
  readonly modes: readonly [AnyMode, ...AnyMode[]]
}

/** Lets the compiler check a mode against its own option table. */
export function defineMode<const T extends Table, Facts>(mode: Mode<T, Facts>): AnyMode {
  return mode as unknown as AnyMode
}
