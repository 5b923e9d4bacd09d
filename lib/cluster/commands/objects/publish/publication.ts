import type { Hint } from '@lvs/host/findings'
import type { UserError } from '@lvs/objects/site'
import type { Format, GeneratedFile } from '../files.ts'

/** All files of a cluster for one monitoring system. Files of an earlier run that are not among them are removed. */
export interface Publication {
  readonly folder: string
  readonly cluster: string
  readonly format: Format
  /** In the order in which they are put in place: a file comes after those that it refers to. */
  readonly files: readonly GeneratedFile[]
  /** The main configuration file of the monitoring system. Default: the first that exists of the usual ones. */
  readonly main?: string
  /** True if the user installs the files elsewhere, so that nothing can verify them here. */
  readonly isExport?: boolean
  /** Also removes the files that all clusters share, unless another cluster has files in the directory. */
  readonly removesShared?: boolean
}

export interface PublishSettings {
  /** Replace files of this cluster that were changed by hand. */
  readonly replace?: boolean
  /** Keep the files that were changed by hand, and write the others. With `replace`, they are replaced, or removed if obsolete. */
  readonly keepsEdits?: boolean
  /** Refuse files that cannot be verified. */
  readonly verify?: boolean
  /** The program that verifies, by name or absolute path. */
  readonly program?: string
  /** Constants for Icinga 2, as in `icinga2 daemon -D NAME=VALUE`. */
  readonly constants?: readonly string[]
}

/**
 * Whether the monitoring system accepts the new files. `command` is what verifies them on the command line.
 * publish() moves `remarks` to those of the report.
 */
export type Verification = { readonly remarks?: readonly string[] } & (
  | { readonly kind: 'verified'; readonly command: string }
  | { readonly kind: 'unverified'; readonly command: string; readonly reason: string; readonly hint?: Hint }
  /** No file changes, or something was refused before the verification. */
  | { readonly kind: 'unasked' }
)

/** What a run has done or would do. Paths are relative to the output directory. If something was refused, no file has changed. */
export interface PublishReport {
  readonly written: readonly string[]
  readonly unchanged: readonly string[]
  readonly removed: readonly string[]
  /** With `keepsEdits`: the files that were changed by hand. A refusal lists them too, because they may be its cause. */
  readonly kept: readonly string[]
  readonly refused: readonly UserError[]
  readonly remarks: readonly string[]
  readonly verification: Verification
}
