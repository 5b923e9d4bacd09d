import type { Given, Check as PluginCheck, Mode as PluginMode, Table } from '@lvs/plugin'
import type { Call as PluginCall, Surroundings as PluginSurroundings } from '@lvs/plugin/runner'
import type { FindingOf } from '#core/finding.ts'
import type { SourceId } from '#core/permissions.ts'
import type { Rules } from '#core/rule.ts'
import type { Probes } from '#probe/probes.ts'

/** A mode of a check that asks our probes. */
export interface Mode<T extends Table, Facts> extends PluginMode<T, Facts, Probes> {
  judge(facts: Facts, options: Given<T>): FindingOf
  /** With -H, the mode only asks that host from outside. This clause says what it leaves out, and how to check that. */
  readonly hostCheckLimit?: string
  /** True if this call mostly waits for the network. `lvs-checks serve` gives all other calls a thread of their own. */
  isLight?(options: Given<T>): boolean
  /** True if this call gets its turn in `lvs-checks serve` before the others that wait. */
  isUrgent?(options: Given<T>): boolean
  /** Keeps a part of the verdict for the next run, and returns the rest. */
  store?(finding: FindingOf, options: Given<T>, probes: Probes, now: number): Promise<FindingOf>
}

/** A mode without its types. */
export type AnyMode = Mode<Table, unknown>

export interface Check extends PluginCheck {
  readonly rules: Rules
  /** The sources of rules that do not name their own. */
  readonly reads?: readonly SourceId[]
  readonly modes: readonly [AnyMode, ...AnyMode[]]
}

export type Call = PluginCall<Check>
export type Surroundings = PluginSurroundings<Probes>

/** Lets the compiler check a mode against its own option table and our probes. */
export function defineMode<const T extends Table, Facts>(mode: Mode<T, Facts>): AnyMode {
  return mode as unknown as AnyMode
}
