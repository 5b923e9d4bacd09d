/** What the runner needs from a topology. test/lab/topologies/ has them all. */
import type { NeedName } from '../../support/requirements.ts'
import type { Pulse } from '../machine/pulse.ts'
import type { Console } from './follow.ts'
import type { Answer, Recording, Snapshots } from './recordings.ts'
import type { Scenario } from './scenario.ts'
import type { Shell, Work } from './work.ts'

export interface Topology<Hosts extends Shell = Shell> {
  /** Scenarios with the same key use one cluster, one after the other. Without a key, each gets a new one. */
  readonly key?: string
  readonly needs: readonly NeedName[]
  /** The number of such clusters that one processor can run at the same time. */
  readonly perProcessor: number
  /** The runs of `status` that a fault may need, until all its consequences have begun. */
  readonly maxRuns: number
  /** Its checks and `status` would disturb each other, so a scenario is played once for each. */
  readonly asksApart?: true
  readonly judging?: Judging
  /** The words of `what-if` for the healthy cluster. With this key, the folder of the scenarios has an output.txt. */
  readonly questions?: readonly (readonly string[])[]
  /** Returns a cluster that serves its clients. */
  start(): Promise<Hosts & AsyncDisposable>
  /** Measures the speed of the hosts, because a stalled machine proves nothing. */
  takePulse?(hosts: Hosts): Pulse
  /** Gets a healthy cluster ready for the cause. */
  enter(hosts: Hosts, scenario: Scenario<Hosts>, playing: Playing): Promise<Stage>
}

/** What the judges must know about the hosts. */
export interface Judging {
  /** `status` may name no other cause than the declared ones, in any order. */
  readonly isExact?: true
  /** Without a site file, a host has its address as its name. */
  readonly addresses?: Readonly<Record<string, string>>
  /** Passwords in the files of the hosts. No output and no look may contain them. */
  readonly secrets?: readonly string[]
  /** The setup must ask for credentials with these words. Otherwise it must end with OK. */
  readonly asksFor?: RegExp
  /** Seconds between two requests of each client. */
  readonly pauses?: Readonly<Record<string, number>>
  /** Rules that each watch may report in this scenario. */
  tolerate?(scenario: Pick<Scenario, 'expect'>): readonly string[]
}

export interface Playing {
  /** Asks only the single checks, or only `status`. */
  readonly only?: 'checks' | 'status'
  /** Does not follow the printed steps, and omits other slow extras of a topology. */
  readonly isQuick?: boolean
  /** Tries the first fix of any scenario, or the advice for a healthy cluster. A failover follows. */
  readonly isTrial?: boolean
  /** Runs all watches, and also the plugins of monitoring-plugins. */
  readonly isThorough?: boolean
  /** The watches that the built program has confirmed. With this key, it confirms each only once. */
  readonly confirmed?: Set<string>
}

/** A cluster during one scenario. */
export interface Stage extends Partial<Disposable> {
  /** The looks at the healthy cluster, if it was seen. */
  readonly before?: Snapshots
  readonly watches?: Watches
  /** Without it, nobody follows the printed steps. Without `cleanUp`, a trial ends its cluster. */
  readonly console?: Console & { readonly cleanUp?: Work }
  /** Waits until the cause has had its effect. */
  settle?(): Promise<unknown>
  askStatus(): Promise<Snapshots>
  /** Everything else that has happened, above all to the clients. */
  observe?(): Promise<Partial<Recording>>
  /**
   * Waits until the repaired cluster is healthy. Returns false if the next scenario needs a new one.
   * @throws an error if the monitoring still alarms, although it must not
   */
  recover?(recording: Recording): Promise<boolean>
}

/** The single checks of a cluster. */
export interface Watches {
  /** The names of those that run all the time. */
  readonly all: readonly string[]
  /** How many times slower than usual the hosts are. All time limits grow with it. */
  readonly slowness: number
  /** Seconds between two rounds during planned work. Default: 2. */
  readonly pace?: number
  /** The cluster does not work at the beginning, so no watch runs before the planned work. */
  readonly beginsBroken?: boolean
  /**
   * Runs a check once for each user.
   * @param isBuilt uses the built program, also if the topology has a faster way
   */
  ask(name: string, isBuilt?: boolean): Promise<Answer[]>
  /** With a faster way: when the built program confirms the first alarm. */
  confirms?(name: string): 'first' | 'last'
  /** Seconds after the cause in which a quiet watch may still fail. */
  allowSeconds?(name: string): number
}
