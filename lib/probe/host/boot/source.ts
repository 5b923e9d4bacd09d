import type { Line } from '../../../parsers/host/boot/script.ts'
import type { Flaw } from '../../../parsers/host/boot/script-flaw.ts'

/** A text that a host reads or runs at boot, or would if nothing were in the way. */
export interface Source {
  /** A `network` file only needs to name an address or an interface. A `script` also needs a command that adds it. */
  readonly kind: 'script' | 'network'
  /** With those of the files that it reads. */
  readonly lines: readonly Line[]
  readonly obstacle?: Obstacle | undefined
}

export const reasons = [
  ...['disabled', 'masked', 'transient', 'init script disabled', 'not called', 'not automatic'],
  ...['line ends', 'byte order mark', 'not executable', 'no first line', 'no interpreter'],
  ...['other value', 'no module', 'not read', 'no restart policy', 'unknown restart policy', 'other file'],
] as const

/** Why a boot does not do what a file says. */
export interface Obstacle extends Omit<Flaw, 'reason'> {
  readonly reason: (typeof reasons)[number]
  /** The unit, file, interface or container that has this obstacle. */
  readonly name: string
  /** The other value, the engine of the container, or the program that manages the interface. */
  readonly detail?: string
  /** Of a script with a flaw: nothing was found that runs it, so it may be an old copy. */
  readonly isUnused?: true
}
