/** The state of the keepalived that runs with this file. */
export interface LoadedConfigFacts {
  /** True if keepalived has a VRRP process that has survived its start. */
  readonly hasVrrp: boolean
  /** The instances whose VIPs are all on this host. */
  readonly masters: readonly string[]
  /** The scripts that must be succeeding: one of these instances would be in FAULT state otherwise. */
  readonly passingScripts: readonly string[]
  /** True if the files of the remarks are older than keepalived, so that it runs the scripts that they name. */
  readonly isUnchanged: boolean
}
