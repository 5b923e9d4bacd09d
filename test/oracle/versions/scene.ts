import type { Lan } from '../../support/lan.ts'
import type { Running } from './running.ts'

/** The directors, and `x`: a host of another cluster. */
export type Who = 'd1' | 'd2' | 'x'

/** Some seconds with keepalived on up to three hosts. Its log becomes `test/fixtures/versions/VERSION/NAME.log`. */
export interface Scene {
  /** keepalived.conf of each host that runs keepalived from the beginning. */
  readonly configs: Readonly<Partial<Record<Who, string>>>
  /** Options of keepalived. Default: --log-detail. */
  readonly options?: string
  /** Runs on each host before keepalived starts. */
  readonly prepare?: string
  /** What happens after the start. Without steps, the scene lasts eight seconds. */
  readonly steps?: (stage: Stage) => Promise<void>
  /** Older versions do not know what the scene configures. */
  readonly since?: string
}

export type Scenes = Readonly<Record<string, Scene>>

/** One segment with all hosts, and the keepalived of each. */
export interface Stage extends Readonly<Record<Who, Running>> {
  readonly lan: Lan
}

export const seconds = (count: number) => new Promise<void>(resolve => setTimeout(resolve, count * 1000))
