/** The types of a check and its modes: those of the generic plugin framework, bound to the probes and rules of this project. */

import type { Rules } from '@lvs/host/findings'
import type { Probes } from '@lvs/host/probes'
import type { Given, OptionTable, Check as PluginCheck, Mode as PluginMode } from '@lvs/plugin'
import type { Call as PluginCall, RunEnvironment as PluginSurroundings } from '@lvs/plugin/runner'
import type { FindingOf } from '#core/finding.ts'
import type { SourceId } from './permissions.ts'

/** A mode of a check that uses the probes of this project. */
export interface Mode<T extends OptionTable, Facts> extends PluginMode<T, Facts, Probes> {
  judge(facts: Facts, options: Given<T>): FindingOf | Promise<FindingOf>
  /** A clause that says what the mode leaves out with -H, when it only probes that host from outside, and how to check that. */
  readonly hostCheckLimit?: string
  /** True if this call names the files of the host that it checks, so that it may run on another one. */
  readsOnlyFiles?(options: Given<T>): boolean
  /** True if this call mostly waits for the network. `lvs-checks serve` gives all other calls a thread of their own. */
  isLight?(options: Given<T>): boolean
  /** True if `lvs-checks serve` runs this call before the others that are waiting. */
  isUrgent?(options: Given<T>): boolean
  /** Saves a part of the result for the next run, and returns the rest. */
  store?(finding: FindingOf, options: Given<T>, probes: Probes, now: number): Promise<FindingOf>
}

/** A mode whose option and fact types are erased. */
export type AnyMode = Mode<OptionTable, unknown>

/** A check of this project: a plugin that uses our probes and our rules. */
export interface Check extends PluginCheck {
  readonly rules: Rules
  /** The sources that it reads through sudo if its user may not. */
  readonly sudo?: readonly SourceId[]
  /** How the check uses keepalived.conf. Without this, it only takes values from the file, which may be a copy. */
  readonly config?: {
    /** The file always belongs to this host, even if a stopped container shows no keepalived. */
    readonly isNeverCopy?: true
    /** The check reports a missing include itself. */
    readonly reportsIncludes?: true
    /** The check reports each mistake of the file, as a test for the next reload. */
    readonly isSubject?: true
  }
  readonly modes: readonly [AnyMode, ...AnyMode[]]
}

/** A valid command line of one of our checks. */
export type Call = PluginCall<Check>
/** What a program that runs a check gives to it, above all the probes. */
export type CheckEnvironment = PluginSurroundings<Probes>

/** Lets the compiler check a mode against its own option table and our probes. */
export function defineMode<const T extends OptionTable, Facts>(mode: Mode<T, Facts>): AnyMode {
  return mode as unknown as AnyMode
}
