/** The types with which the simulation of a boot passes from one command to the next. */

import type { ScriptStarter } from '#keepalived/scripts/defect.ts'
import type { BootChange } from '../parse/commands.ts'
import type { SysctlAssignment } from '../parse/sysctl-files.ts'
import type { BootEffects, BootOrigin } from './effect.ts'
import type { BootFiles } from './files.ts'
import type { Services } from './units.ts'

/** Whether a command succeeds. undefined if only a boot can show that. */
export type BootCommandStatus = boolean | undefined

/** The context in which a command runs at boot. */
export interface BootCall extends BootOrigin {
  readonly environment: ReadonlyMap<string, string>
  /** The number of scripts and functions that have led here. */
  readonly depth: number
  /** The files after `<` and `>` in the command. */
  readonly input?: string | undefined
  readonly output?: string | undefined
}

/** The interpreter through which scripts, units and programs call each other. It runs nothing. programs.ts implements it. */
export interface Programs {
  readonly effects: BootEffects
  /** The scripts that were followed, and the interfaces that exist at this moment of the boot. */
  readonly called: ReadonlySet<string>
  readonly devices: ReadonlySet<string>
  readonly files: BootFiles
  readonly services: Services
  /** Counts one step. Returns false if the limit of steps or time is reached. */
  takeStep(): boolean
  run(words: readonly string[], call: BootCall, runner: ScriptStarter): Promise<BootCommandStatus>
  runLine(text: string, call: BootCall): Promise<BootCommandStatus>
  /** `apply` records changes as effects, and `assign` records sysctl values. Both return true if that certainly succeeds. */
  apply(changes: readonly BootChange[], origin: BootOrigin): BootCommandStatus
  assign(assignments: readonly SysctlAssignment[], origin: BootOrigin): BootCommandStatus
  /** Reads a file that outlasts a reboot. undefined for one in a directory such as /run or /tmp. */
  readLasting(path: string, origin: BootOrigin): Promise<string | undefined>
  testFile(test: string, path: string): Promise<BootCommandStatus>
}

/** Returns false if one condition fails, undefined if one is unknown, and otherwise true. */
export function allHold(conditions: readonly BootCommandStatus[]): BootCommandStatus {
  return conditions.includes(false) ? false : conditions.every(Boolean) || undefined
}
