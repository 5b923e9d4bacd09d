/**
 * The core types of the plugin library: a check, its modes, a parsed call, and the hooks with which a suite of checks
 * extends a run.
 */

import type { Given } from './options/common.ts'
import type { IniFiles } from './options/extra-opts/files.ts'
import type { IneffectiveOptions } from './options/ineffective-options.ts'
import type { OptionTable } from './options/option.ts'
import type { Synonyms } from './options/synonyms.ts'
import type { Result } from './output/print.ts'
import type { Finding } from './result/finding.ts'
import type { Rules } from './result/rule.ts'
import type { Deadline } from './run/deadline.ts'
import type { Signal } from './run/signal.ts'

/** An example for the help text and the tests. */
export interface Example {
  readonly argv: readonly string[]
  readonly about: string
}

/**
 * One way to run a check, with its own options. Most checks have one. A check that replaces both check_http
 * and check_tcp needs two, because these use the same letters for different options.
 */
export interface Mode<T extends OptionTable = OptionTable, Facts = unknown, Probes = unknown> {
  /** The flag that selects this mode (`tcp` for `--tcp`). The first mode is the default. */
  readonly flag?: string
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
  /** Returns the problem as a sentence if options contradict each other. */
  validate?(options: Given<T>): string | undefined
  /** The time that these options need, in seconds. If it exceeds the default of -t, it replaces that default. */
  neededSeconds?(options: Given<T>): number
  /** Declares when an option has no effect. */
  readonly idle?: readonly IneffectiveOptions<Given<T>>[]
  /** The rules that this call can report; by default all of the check. A `--state` for any other rule gets a note. */
  listRules?(options: Given<T>): Rules
  /** True if this call checks the host that it runs on. Its findings in JSON then name this host. */
  isAboutItsHost?(options: Given<T>): boolean
  /** Collects facts as plain JSON, without evaluating them. `probes` come from the `RunEnvironment` in which the check runs. */
  gather(options: Given<T>, probes: Probes, deadline: Deadline): Promise<Facts>
  /** Judges the facts, without a clock or I/O. It may only wait for code that it loads on demand. */
  judge(facts: Facts, options: Given<T>): Finding | Promise<Finding>
  /**
   * Returns the labels of the perfdata, in their order. The metrics of the finding only fill in the values. PNP4Nagios
   * stores values by position, so only the options and the configuration may decide, and a new label goes to the end.
   * `facts` is undefined if the check has not finished. Returns none if the configuration that names the labels is unknown.
   */
  listLabels?(options: Given<T>, facts?: Facts): readonly string[]
  /** Replaces the finding that this host was too busy for a result. */
  judgeOverload?(finding: Finding, options: Given<T>): Finding
  /** Returns a response for another program, which replaces the usual output. */
  answer?(facts: Facts, options: Given<T>): string | undefined
  /** The part of the facts that -vvv prints. By default, it prints all. */
  selectFacts?(facts: Facts): unknown
}

/** A Nagios plugin: its name, the problems that it can report, and its ways to run. */
export interface Check {
  /** Such as `check_queue`. It is also the default section of --extra-opts. */
  readonly name: string
  readonly version: string
  /** The word before the state on the first line. */
  readonly service: string
  /** What it checks, in one line. */
  readonly summary: string
  readonly rules: Rules
  readonly modes: readonly [Mode, ...Mode[]]
  readonly suite?: Suite
}

/** Lets the compiler check a mode against its own option table. */
export function defineMode<const T extends OptionTable, Facts>(mode: Mode<T, Facts>): Mode {
  return mode as unknown as Mode
}

/** A valid command line of a check. It can run any number of times. */
export interface Call<C extends Check = Check> {
  readonly check: C
  readonly mode: C['modes'][number]
  readonly values: Given<OptionTable>
  readonly argv: readonly string[]
  /** The options of --extra-opts, as `--NAME=VALUE` or `--NAME`. They may be secret. */
  readonly fileWords?: readonly string[]
}

/** What a program that runs checks gives to each of them. */
export interface RunEnvironment<Probes = unknown> {
  /** Whatever the checks use for I/O. The library only passes it on. */
  readonly probes: Probes
  /** Whether stdout is a terminal with colours. */
  readonly colour: boolean
  /** True if stdout is a terminal, with or without colours. Any other output may become a notification. */
  readonly isTerminal?: boolean
  /** Ends the process with a result. Only for a process with one check. */
  readonly exit?: (result: Result) => never
  /** True if the process was started for this check, so that the monitoring system has been waiting since its start. */
  readonly isOwnProcess?: boolean
  /** True if nobody has chosen the time limit, because the check is one of many in a run. See `Deadline`. */
  readonly isHurried?: boolean
}

/** The result of a call before it is rendered. */
export interface UnrenderedResult {
  readonly finding: Finding
  /** undefined if the check has not finished. */
  readonly facts?: unknown
}

/** What several checks have in common, and the places at which they extend a run. A single check needs none of it. */
export interface Suite {
  /** The command that explains a rule or lists those of a check. The output then refers to it. */
  readonly explainCommand?: string
  /** What the checks monitor, such as `cluster`. The message about a bug says that it is not at fault. */
  readonly subject?: string
  readonly synonyms?: Synonyms
  /** The prefix of the metric names in `--output prometheus`. Default: `check`. */
  readonly metricPrefix?: string
  /** Returns the value of the Prometheus label `target`, which distinguishes one call from the others. Default: empty. */
  describeTarget?(call: Call): string
  /** Replaces the reader of the files of --extra-opts. */
  openIniFiles?(probes: unknown): Promise<IniFiles>
  /** Starts to supervise one run. */
  supervise?(run: Run): Supervisor
  /** Changes a finding before it is rendered, for example with notes about the call. */
  annotate?(call: Call, finding: Finding): Finding
}

/** One run of a call. */
export interface Run<C extends Check = Check, Probes = unknown> {
  readonly call: Call<C>
  readonly surroundings: RunEnvironment<Probes>
  readonly deadline: Deadline
  /** Aborts if the caller stops the run. */
  readonly signal: Signal
  /** True if the process has started so slowly that even little computing takes long. */
  readonly isSlow: boolean
  /** Ends the run at once, and returns the result for a check that did not finish. */
  giveUp(): Result
}

/** Wraps the calls from the library to a mode during one run. */
export interface Supervisor {
  /** Calls `gather` of the mode. */
  gather(): Promise<unknown>
  /** Calls `judge` of the mode, if the facts have come in time. */
  judge(facts: unknown): Promise<Finding> | Finding
  /** Gets each result, also after a timeout. `--state` has been applied. */
  conclude?(examined: UnrenderedResult): Promise<UnrenderedResult>
}
