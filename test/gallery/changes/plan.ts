/** The scenes of a seed, as data. docs/dev/gallery.md explains how they are found and played. */
import type { Change as Script, ShapeName } from '../incidents/incident.ts'
import type { Run } from '../incidents/stage.ts'
import type { Sample } from '../incidents/traffic.ts'
import { readRecording, writeRecording } from '../recording.ts'

export const shapes: readonly ShapeName[] = ['dr', 'nat', 'haproxy', 'nginx']

export type Kind =
  | 'sysctl'
  | 'keepalived'
  | 'proxy'
  | 'ipvs'
  | 'address'
  | 'route'
  | 'neighbour'
  | 'link'
  | 'filter'
  | 'name'
  | 'program'

/** One new value of one setting. `cause` and `repair` are scripts of root. */
export interface Mutation {
  readonly kind: Kind
  /** The same for all values, lines and interfaces, such as `lb_kind` or `rp_filter`. */
  readonly setting: string
  /** Default: `cause`. */
  readonly title?: string
  readonly cause: string
  readonly repair: string
  /** A line names the mutation if it has all phrases of one of these lists. */
  readonly namedBy: readonly (readonly string[])[]
}

export interface Change extends Mutation {
  readonly on: readonly string[]
  readonly isHarmful?: true
}

export interface Scene {
  /** In the order in which they happen. At most one is harmful. */
  readonly changes: readonly Change[]
  readonly needsFailover: boolean
  /** The application fails by itself, so all changes are harmless. */
  readonly fault?: Script
  /** One more good snapshot lies between the changes and that fault. */
  readonly areOlder?: boolean
}

export interface Played extends Scene {
  readonly good: Run
  readonly beforeFailover?: Run
  readonly changed: Run
  /** Only if a changed host has sent no settings: `lvs-checks status` on that host. */
  readonly onConsole?: string
  /** The requests during the last run. */
  readonly clients: Sample
  readonly seconds: number
}

/** On a busy machine, the programs of an agent miss their time limits. */
export const isStarved = ({ output }: Run): boolean => /did not finish within|is overloaded/.test(output)

export const findHarmful = ({ changes }: Scene): Change | undefined => changes.find(each => each.isHarmful)

export const describeChange = ({ on, title, cause }: Change): string => `${on.join(', ')}: ${title ?? cause}`

interface Files {
  readonly plan: Scene
  readonly looks: Played
}

/** Each shape has its own files, so that several processes can work on one seed. */
export function readScenes<File extends keyof Files>(file: File, seed: number, shape: ShapeName) {
  return readRecording<Files[File]>(`changes/${seed}-${shape}-${file}`)
}

export function addScenes<File extends keyof Files>(
  file: File,
  seed: number,
  shape: ShapeName,
  scenes: Readonly<Record<string, Files[File]>>,
): void {
  writeRecording(`changes/${seed}-${shape}-${file}`, { ...readScenes(file, seed, shape), ...scenes })
}
