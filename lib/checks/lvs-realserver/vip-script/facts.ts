import type { Flaw } from '../../../parsers/host/boot/script-flaw.ts'
import type { Outcome } from '../../../probe/outcome.ts'
import type { Backups } from '../../keepalived-config/backup/facts.ts'

/** The script that adds the VIPs to a real server. The facts contain nothing of its text. */
export interface ScriptFacts {
  readonly path: string
  readonly script: Outcome<{ readonly flaw?: Flaw | undefined }>
  /** With --backup. */
  readonly backups?: Backups | undefined
}
