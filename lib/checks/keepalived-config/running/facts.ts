/** What the keepalived does that runs with this file. */
export interface RunningFacts {
  /** keepalived has a VRRP process that has outlived its start. */
  readonly hasVrrp: boolean
  /** The instances whose VIPs are all on this host. */
  readonly masters: readonly string[]
  /** One of these instances would be in FAULT state if such a script failed. */
  readonly passingScripts: readonly string[]
  /** The files of the remarks are older than keepalived, so it runs the scripts that they name. */
  readonly isUnchanged: boolean
}
