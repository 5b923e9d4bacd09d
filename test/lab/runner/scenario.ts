/** The format of the files in test/scenarios/. */
import type { State } from '../../../lib/plugin/result/state.ts'
import type { Reader } from './follow.ts'
import type { Verdict } from './predictions.ts'
import type { Topology } from './topology.ts'
import type { Shell, Work } from './work.ts'

export interface Scenario<Hosts extends Shell = Shell> {
  readonly title: string
  /** A public report. `reported`: it describes this situation. `modelled`: it describes a similar one. */
  readonly source?: { readonly reported: string } | { readonly modelled: string }
  /** The first version of keepalived that can play it. Default: all. */
  readonly since?: string
  /** The hosts, their clients and their monitoring. */
  readonly topology: Topology<Hosts>
  /** Runs before anything is watched. */
  readonly prepare?: Work<Hosts>
  /** The fault, or the planned work. Without it, the cluster stays as it has started. */
  readonly cause?: Work<Hosts>
  /** Runs at the same time as `status`. */
  readonly meanwhile?: Work<Hosts>
  /**
   * What real clients get. A function asks its own clients, and throws an error if they get something else.
   * Omit it only if that depends on the moment, or if the clients of the topology cannot notice the cause.
   */
  readonly clients?: 'are served' | 'fail' | ((hosts: Hosts) => Promise<unknown>)
  readonly expect: Expected
  /** How a user follows the steps that `status` prints. */
  readonly reader?: Following<Hosts>
  /** Without it, the next scenario gets a new cluster. */
  readonly repair?: Work<Hosts>
  /** The flaws that today's answer has, as the test prints them. The test fails if they change. */
  readonly knownMiss?: string
}

/** The scenarios of a file, by their names. */
export type Scenarios<Hosts extends Shell> = Readonly<Record<string, Scenario<Hosts>>>

/** Of a list, each entry is right. */
export type OneOf<Value> = Value | readonly Value[]

/** A rule, and the host that it blames. Without a host, any fits. */
export interface Cause {
  readonly rule: OneOf<string>
  readonly on?: OneOf<string>
}

/** The right answers. `state`, `rule` and `on` are those of `lvs-checks status` and of its first cause. */
export interface Expected extends Partial<Cause> {
  /** Omit it only if the topology does not ask `status`. */
  readonly state?: OneOf<State>
  /** The main consequence in the sentence about that cause. */
  readonly consequence?: Cause
  /** An independent fault at the same time. */
  readonly second?: Cause
  /** If the topology is exact: the rules of other causes that `status` may name too. */
  readonly besides?: readonly string[]
  /** It matches the first line. */
  readonly firstLine?: RegExp
  /** Each matches the first line together with the indented lines that continue it. */
  readonly says?: readonly Pick<RegExp, 'test'>[]
  /** A line that matches one of these is a false statement. */
  readonly never?: readonly RegExp[]
  /** The changed settings. `status` must show the harmful one, and no other. */
  readonly changes?: readonly ChangedSetting[]
  /** Whatever `status` reports, the services that page must stay OK. */
  readonly mails?: 'none'
  /** What `what-if` has said before the cause. The clients and the VIPs must confirm it. */
  readonly prediction?: Prediction
  /** The number of real servers from which the clients get answers. */
  readonly answering?: number
  /** The single checks that report it. The first one detects it. */
  readonly alarms?: readonly Alarm[]
  /** The watches that stay OK, unless they are in `alarms` or in `mayAlarm`. */
  readonly quiet?: readonly string[]
  /** Rules that watches may report, depending on the moment. */
  readonly mayAlarm?: Readonly<Partial<Record<string, readonly string[]>>>
  /** With this key, the cause is planned work: the monitoring runs during it, and may only report these. */
  readonly transients?: readonly Transient[]
}

/** What a watch must report. A watch is a call of a check on a host, and the topology gives it its name. */
export interface Alarm {
  readonly by: string
  readonly state: State
  readonly rule: string
  /** Other rules that are right too, depending on the moment. */
  readonly or?: readonly string[]
  /** Rules that may stand above it in the same answer. */
  readonly below?: readonly string[]
  /** Values that its first line names. */
  readonly names?: readonly (string | RegExp)[]
  /** A command that its hint contains. */
  readonly advice?: string
  /** Seconds after the cause, with the run of the check. Until then, the watch may only report `before`. Default: anything, for a minute. */
  readonly within?: number
  /** Rules that may come first. The rule itself, if its first report may lack some of `names`. */
  readonly before?: readonly string[]
  /** Why an ordinary user cannot find this fault. */
  readonly needsRoot?: string
  /** The run of this check ends the fault, so it does not run before `status`. */
  readonly endsFault?: true
}

/** Something that watches may report for a while during planned work. */
export interface Transient {
  readonly by: readonly string[]
  readonly state: State
  readonly rule: string
  /** Seconds from the first report to the last one, without a break. Default: until the work ends. */
  readonly atMost?: number
  /** Why it is not a false alarm. */
  readonly why: string
}

export interface ChangedSetting {
  readonly on: readonly string[]
  readonly setting: string
  /** A line names the change if it has a host, and all phrases of one of these lists. */
  readonly namedBy: readonly (readonly string[])[]
  readonly isHarmful?: true
}

export type Prediction =
  | {
      /** A host, or a host and its part: `lb1`, `lb1-eth0`. */
      readonly failure: string
      /** Default: any that fits the clients. */
      readonly verdict?: 'safe' | 'degraded' | 'cannot tell'
    }
  | { readonly stop: string }
  /** The words of `what-if`. Without a verdict, any is right that the clients do not contradict. */
  | { readonly question: readonly string[]; readonly verdict?: Verdict }

export interface Following<Hosts> extends Reader<'repair' | Work<Hosts>> {
  /** All hosts of a guest share one kernel, so only the guest itself may change some of its settings. */
  readonly runsOn?: 'lab'
  /** Restores the healthy cluster after the printed fix, if `repair` cannot. */
  readonly undo?: Work<Hosts>
  /** The setup of the scenario does not survive this event. */
  readonly cannotPlay?: 'a reload' | 'a reboot'
}

export function listChoices<Value extends string>(choice: OneOf<Value> | undefined): readonly Value[] {
  return typeof choice === 'string' ? [choice] : (choice ?? [])
}
