import type { Action } from '../../../core/action.ts'
import type { Model } from '../../../parsers/keepalived/model.ts'
import type { Manager } from '../../../probe/host/keepalived-manager.ts'
import type { Outline } from '../../../simulation/reload/outline.ts'

/** A later agent may add keys. Any other change needs a new number. */
export const descriptionFormat = 1

export const mostListed = {
  addresses: 100,
  listening: 200,
  interfaces: 500,
  mistakes: 40,
  characters: 500,
} as const

/** check_nrpe cuts an answer shortly before 64 KiB. */
export const nrpeBytes = 65_000

/** What a director tells the monitoring host about itself. It contains no secret. */
export interface Description {
  /** The path of keepalived.conf on the director. */
  readonly file: string
  /** The value of keepalived -i. Without it, the name of the host selects the lines with `@ID`. */
  readonly configId?: string
  /** Whether keepalived has loaded these files. `unknown`: they are newer than the process, and no log shows a reload. */
  readonly loaded: 'yes' | 'no' | 'unknown' | 'stopped'
  /** With `no`: seconds since keepalived loaded their earlier content. */
  readonly loadedAgo?: number
  /** With `no`: how to reload it, unless it is keepalived.service. */
  readonly manager?: Manager
  /** With `no`: keepalived has refused them. `setting`: it cannot change one at a reload. `test`: reload_check_config. */
  readonly refusedFor?: 'setting' | 'test'
  readonly hostName: string
  /** Without its VIPs, and without those of the loopback and of a single link. */
  readonly addresses: readonly string[]
  /** Its open TCP ports, except those of the loopback. `0.0.0.0` and `::` stand for all addresses. */
  readonly listening: readonly { readonly address: string; readonly port: number }[]
  /** As withoutSecrets() returns it. `global.version` is the version of its keepalived. */
  readonly model: Model
  /** Those in the network namespace of its keepalived. Absent if they are unknown or too many, and before 0.9.0. */
  readonly interfaces?: readonly string[]
  /** Those of its files. Absent before 0.9.0, and if the description would be too long. */
  readonly mistakes?: readonly Mistake[]
  /** As packOutline() writes it. Absent before 0.9.0, and if the description would be too long. */
  readonly outline?: string
  /** The monitoring host adds this to an earlier description: that of the files which keepalived has not loaded. */
  readonly edited?: Description
}

/** A finding of check_keepalived_config. */
export interface Mistake {
  /** A later agent may send an id that this version does not have. */
  readonly rule: string
  readonly text: string
  /** `/etc/keepalived/keepalived.conf:14` */
  readonly place?: string
  readonly actions: readonly Action[]
  /** keepalived ends if it reads the file. */
  readonly isFatal?: true
}

/** What a director knows about itself, before writeDescription() decides how much of it fits. */
export interface OwnDescription extends Omit<Description, 'outline' | 'edited'> {
  readonly lines?: Outline
}
