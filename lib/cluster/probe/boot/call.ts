import type { Runner } from '@lvs/checks/parsers'
import type { Change } from '#parsers/boot/commands.ts'
import type { Assignment } from '#parsers/boot/sysctl-files.ts'
import type { Effects, Origin } from './effect.ts'
import type { BootFiles } from './files.ts'
import type { Services } from './units.ts'

/** Whether a command succeeds. undefined if only a boot can show that. */
export type Status = boolean | undefined

export interface BootCall extends Origin {
  readonly environment: ReadonlyMap<string, string>
  /** The number of scripts and functions that have led here. */
  readonly depth: number
  readonly input?: string | undefined
  readonly output?: string | undefined
}

/** Scripts, units and programs call each other through this. programs.ts implements it. */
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

/** False if one condition fails. Otherwise undefined if one is unknown. */
export function allHold(conditions: readonly Status[]): Status {
  return conditions.includes(false) ? false : conditions.every(Boolean) || undefined
}
