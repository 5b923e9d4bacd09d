/** The settings of a VRRP instance that decide its elections: priority, preemption, trackers and timing. */

import type { LineMark } from '#data/mark.ts'

/** The maximum number of trackers that the simulation follows for one instance with its sync group. */
export const maxTrackers = 30
/** Matches a word that may be shown as the program of a script. Arguments and variables may contain secrets. */
export const plainProgram = /^[\w./+-]{1,200}$/

/** All that decides whether an instance wins the election against that of another director, including what its sync group adds. */
export interface ElectionSettings {
  readonly priority: number
  readonly nopreempt?: true
  /** Seconds for which the instance accepts a MASTER with a lower priority. */
  readonly preemptDelay?: number
  /** The name of its sync group. */
  readonly group?: string
  readonly trackers: readonly Tracker[]
  /** The script that keepalived runs when the instance becomes MASTER. */
  readonly notify?: {
    readonly keyword: string
    readonly program: string
    /** The service, if the command does nothing but start it. */
    readonly starts?: string
  }
  /** The timing details. Only the simulation needs them, so the response of an agent lacks them. */
  readonly conduct?: InstanceBehaviour
}

/** Something that an instance tracks. An interface is only listed if it has a weight. */
export interface Tracker {
  readonly kind: 'script' | 'process' | 'file' | 'bfd' | 'interface'
  readonly name: string
  /** A positive weight counts while all is well, a negative one after a failure. With 0, a failure causes the FAULT state. */
  readonly weight: number
  /** The tracker has `reverse`: its success counts as a failure. `weight` already allows for that. */
  readonly isReversed?: true
  /** Why keepalived ignores the tracker. */
  readonly ignoredFor?: 'sync group' | 'priority 255'
  /** The path of a tracked file. */
  readonly path?: string
  /**
   * For a script: its program without arguments, the seconds between two runs (`interval`), and the failed runs that make a
   * failure (`fall`).
   */
  readonly program?: string
  readonly interval?: number
  readonly fall?: number
}

/** How an instance behaves over time, with the defaults of global_defs and the corrections of strict mode. */
export interface InstanceBehaviour {
  /** All trackers, also the interfaces that keepalived tracks by itself. */
  readonly watches: readonly DetailedTracker[]
  /** down_timer_adverts: a BACKUP takes over if so many adverts are missing. */
  readonly downAdverts: number
  readonly switches: readonly Switch[]
  /** The line of preempt_delay. */
  readonly delayMark?: LineMark
  /** Keywords that change the elections of the instance in a way that the simulation does not know. */
  readonly unmodelled: readonly string[]
}

/** Keywords that are on or off. */
export const switches = [
  'skip_check_adv_addr',
  'check_unicast_src',
  'lower_prio_no_advert',
  'higher_prio_send_advert',
  'owner_ignore_adverts',
  'v3_checksum_as_v2',
  'unicast_fault_no_peer',
  'promote_secondaries',
] as const
export type Switch = (typeof switches)[number]

/** A tracker with the details that the simulation needs. */
export interface DetailedTracker extends Tracker {
  /** The position of its weight in the file, or else of the line that tracks it. */
  readonly mark: LineMark
  /** For a script: the successful runs that end a failure. init_fail has no effect: track_script resets it. */
  readonly rise?: number

  /** The process or unit, if the tracker only tests whether that runs. With `*` before it, a part of the name is enough. */
  readonly looksFor?: string
  /** For a process or an interface: seconds until keepalived reacts to its end, and to its return. */
  readonly downDelay?: number
  readonly upDelay?: number
  /** The tracker belongs to the sync group. */
  readonly isOfGroup?: true
}

/** Reduces detailed trackers to their short form. Interfaces without an effective weight are left out. */
export function listTrackers(watches: readonly DetailedTracker[]): Tracker[] {
  return watches
    .filter(({ kind, weight, ignoredFor }) => kind !== 'interface' || (weight !== 0 && !ignoredFor))
    .map(({ mark, rise, looksFor, downDelay, upDelay, isOfGroup, ...tracker }) => tracker)
}

/** The script that keepalived runs when an instance becomes MASTER. */
export type NotifyScript = NonNullable<ElectionSettings['notify']>

/** The first script that keepalived runs when one of these instances becomes MASTER. */
export function findScript(
  instances: readonly { readonly candidate?: ElectionSettings | undefined }[],
): NotifyScript | undefined {
  return instances.find(({ candidate }) => candidate?.notify)?.candidate?.notify
}
