import type { ScriptDefect } from '#keepalived/scripts/defect.ts'
import { type BootChange, listWords } from '../parse/commands.ts'
import { listLines } from '../parse/lines.ts'

/** How a boot reaches a line. */
export interface BootOrigin {
  /** The unit, job or interface that the line belongs to. Only effects of the same task have a known order. */
  readonly task: string
  /** The file and line, such as `/etc/rc.local:12`, or only a file or a unit. */
  readonly place: string
  /** True if the boot certainly reaches the line, or would without the obstacle. */
  readonly isSure: boolean
  readonly obstacle?: Obstacle | undefined
}

/** Something that a host does at boot, or would if nothing were in the way. */
export type BootEffect = BootChange & BootOrigin

/** The reasons why a boot does not run or apply a line. */
export const reasons = [
  ...['disabled', 'masked', 'transient', 'init script disabled', 'not called', 'not automatic'],
  ...['line ends', 'byte order mark', 'not executable', 'no first line', 'no interpreter'],
  ...['other value', 'no module', 'not read', 'no restart policy', 'unknown restart policy', 'other file'],
  ...['unknown form', 'undone', 'failed', 'skipped', 'dotted name', 'run time', 'pasted character'],
] as const

/** Why a boot does not do what a file says. */
export interface Obstacle extends Omit<ScriptDefect, 'reason'> {
  readonly reason: (typeof reasons)[number]
  /** The unit, file, interface or container that has this obstacle. */
  readonly name: string
  /** The other value, the code of a character in hex, the engine of the container, or the program that manages the interface. */
  readonly detail?: string
  /** For a script with a flaw: true if no boot would run it anyway, so it may be an old copy. */
  readonly isUnused?: true
}

/** From this number of effects on, mentions are dropped. Other effects are always kept. */
const maxEffects = 300_000

/** Collects everything that a boot does, in the order in which the agent finds it. */
export class BootEffects {
  readonly all: BootEffect[] = []

  add(changes: readonly BootChange[], { task, place, isSure, obstacle }: BootOrigin): void {
    for (const change of changes)
      if (change.kind !== 'mention' || this.all.length < maxEffects)
        this.all.push({ ...change, task, place, isSure: isSure && !change.isUnsure, obstacle })
  }

  /** Records the words of a command or a setting whose effect is unknown. */
  mention(text: string, origin: BootOrigin): void {
    this.add(
      listWords(text).map(name => ({ kind: 'mention', name })),
      { ...origin, isSure: false },
    )
  }

  mentionFile(text: string, path: string, origin: Omit<BootOrigin, 'place'>): void {
    for (const line of listLines(text, path)) this.mention(line.text, { ...origin, place: line.place })
  }
}
