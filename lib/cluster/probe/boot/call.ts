/** The types with which the simulation of a boot passes from one command to the next. */

import type { Runner } from '@lvs/checks/parsers'
import type { Change } from '#parsers/boot/commands.ts'
import type { Assignment } from '#parsers/boot/sysctl-files.ts'
import type { Effects, Origin } from './effect.ts'
import type { BootFiles } from './files.ts'
import type { Services } from './units.ts'

/** Whether a command succeeds. undefined if only a boot can show that. */
export type Status = boolean | undefined

/** The context in which a command runs at boot. */
export interface BootCall extends Origin {
  readonly environment: ReadonlyMap<string, string>
  /** The number of scripts and functions that have led here. */
  readonly depth: number
  readonly input?: string | undefined
  readonly output?: string | undefined
}

/** The interface through which scripts, units and programs call each other. programs.ts implements it. */
export interface Programs {
  readonly effects: Effects
  readonly called: ReadonlySet<string>
  readonly devices: ReadonlySet<string>
  readonly files: BootFiles
  readonly services: Services
  takeStep(): boolean
  run(words: readonly string[], call: BootCall, runner: Runner): Promise<Status>
  runLine(text: string, call: BootCall): Promise<Status>
  apply(changes: readonly Change[], origin: Origin): Status
  assign(assignments: readonly Assignment[], origin: Origin): Status
  readLasting(path: string, origin: Origin): Promise<string | undefined>
  testFile(test: string, path: string): Promise<Status>
}

/** Returns false if one condition fails, undefined if one is unknown, and otherwise true. */
export function allHold(conditions: readonly Status[]): Status {
  return conditions.includes(false) ? false : conditions.every(Boolean) || undefined
}
