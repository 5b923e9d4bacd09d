import type { State } from '../../lib/core/state.ts'
import type { Reader } from './follow.ts'
import type { Expected } from './guest/director.ts'
import type { DirectorName, HostName } from './network.ts'
import type { Watch, WatchName } from './watches.ts'

/** A script of dash that runs on a host as root, with -e. `lab` is the guest itself, which has the switches. */
export interface Script {
  readonly on: HostName | 'lab'
  readonly run: string
}

/** Waits for the state of a director. */
export interface Wait {
  readonly on: DirectorName
  readonly until: Expected
}

export type Step = Script | Wait

export type Kind = 'director' | 'configuration' | 'real server' | 'table' | 'address' | 'service'

/** The report that a watch must give about a fault. */
export interface Seen {
  /** A name of `watches`, or of `watch` of the fault. */
  readonly by: string
  readonly rule: string
  /** Other rules that are right too, depending on the moment. */
  readonly or?: readonly string[]
  readonly state: State
  /** Values that the first line names. */
  readonly names: readonly (string | RegExp)[]
  /** The longest time in seconds after the fault. It includes the reaction of keepalived and the run of the check. */
  readonly within: number
  /** A command that its hint must contain. */
  readonly advice?: string
  /** Rules that may be reported before it. The rule itself, if its first report may lack some of `names`. */
  readonly before?: readonly string[]
}

/** A rule on a host. Without a host, the rule is about a VIP or a service. */
export interface Named {
  readonly rule: string
  readonly on?: HostName
}

/** How a user follows the steps that `lvs-checks status` prints. `byHand: 'fix'`: their words ask for the steps of `fix`. */
interface LabReader extends Reader<'fix' | readonly Step[]> {
  /** All hosts share one kernel, so only the guest itself may change some of its settings. */
  readonly runsOn?: 'lab'
  /** Restores the healthy cluster after the printed fix, if the steps of `fix` cannot. */
  readonly undo?: readonly Step[]
}

/** One way to break a cluster. All watches that are not in `seen` must stay OK. */
export interface Fault {
  /** The first version of keepalived that can have this fault, such as `2.4.0`. Default: all. */
  readonly since?: string
  /** A description of the fault, for the table in test/lab/faults.md. */
  readonly title: string
  readonly kind: Kind
  /** The steps that cause it. The time starts after the last one. */
  readonly cause: readonly Step[]
  /** All watches that must report it. The first one detects it. */
  readonly seen: readonly Seen[]
  /**
   * What `lvs-checks status` names as the cause, if it is not the first entry of `seen`: a deeper cause, or the only one that
   * the monitoring host can know.
   */
  readonly named?: Named
  /** Other faults that its steps really make, such as a change on one director only. `lvs-checks status` may name them too. */
  readonly besides?: readonly string[]
  /** Rules that other watches may report too, depending on the moment. */
  readonly maySpeak?: Readonly<Partial<Record<WatchName, readonly string[]>>>
  /** The steps that fix it. After them all watches must be OK again. */
  readonly fix: readonly Step[]
  readonly reader?: LabReader
  /** The longest time in seconds until all watches are OK again. Default: 60. */
  readonly recovers?: number
  /** Additional watches for this fault only. */
  readonly watch?: Readonly<Record<string, Watch>>
  /** The TCP port for the plugins of monitoring-plugins. Default: 80. */
  readonly port?: number
}

/** If newer versions of keepalived behave differently, the declaration depends on the version, such as `2.2.7`. */
export type FaultByVersion = (version: string) => Fault
