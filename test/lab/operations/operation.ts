import type { State } from '../../../lib/plugin/result/state.ts'
import type { Change } from '../topologies/lvs/changes.ts'
import type { Step } from '../topologies/lvs/cluster.ts'
import type { HostName } from '../topologies/lvs/network.ts'

/** Work on a pair of directors that no client notices. */
export interface Operation {
  /** The heading. */
  readonly title: string
  /** Information that the reader needs before the first step. */
  readonly intro: string
  readonly steps: readonly OperationStep[]
}

export interface OperationStep {
  /** The hosts of the commands. */
  readonly on: readonly HostName[]
  /** The instruction, and the reason for this order. */
  readonly text: string
  /** The step that edits keepalived.conf has this text in the guide, where it stands for the routine steps after it too. */
  readonly guide?: string
  /** It only loads a file, or repeats a change on the other director. The guide describes that once. */
  readonly isRoutine?: true
  /** `lvs-checks what-if` must give this answer before the step. */
  readonly question?: Question
  /** The changed lines of keepalived.conf. */
  readonly writes?: string
  /** The commands that an administrator types as root. */
  readonly commands: readonly string[]
  /** The same for the lab, which has neither systemd nor an editor. */
  readonly inLab: readonly Step[]
  readonly expects: readonly Ask[]
}

/** `next` is the beginning of the step that it proposes. `reload` changes the files of both directors. The answer contains `because`. */
export type Question = { readonly state: State } & (
  | { readonly stop: HostName; readonly next: string }
  | { readonly reload: Change; readonly because?: string }
)

/** The report that a watch must give at this step, after keepalived and its health checks have reacted. */
export interface Ask {
  /** A name of `watches`, or of those in operations/watches.ts. */
  readonly by: string
  readonly state: State
  /** The rule of the worst problem, if there is one. */
  readonly rule?: string
}

/** Something not to do. The lab does it anyway, to show the result. */
export interface Mistake {
  readonly title: string
  /** The harm, and what to do instead. */
  readonly why: string
  /** The guide covers it in the text of the mistake before it. */
  readonly isVariant?: true
  readonly commands: readonly string[]
  readonly on: readonly HostName[]
  readonly inLab: readonly Step[]
  readonly expects: readonly Ask[]
  readonly fixes: readonly Step[]
}

/** A watch that reports no problem. */
export function isOk(by: string): Ask {
  return { by, state: 'OK' }
}

/** Commands that work in the lab, too. */
export function runOn(
  on: readonly HostName[],
  commands: readonly string[],
): Pick<OperationStep, 'on' | 'commands' | 'inLab'> {
  return { on, commands, inLab: on.map(host => ({ [host]: commands.join('\n') })) }
}

/** The file of the standby director waits for its reload. */
export const isNotLoaded = { by: 'drift d2', state: 'WARNING', rule: 'config-not-loaded' } as const
