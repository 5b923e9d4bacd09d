/** Judges a part that a standby lacks, such as its IPVS table, although a notify script (`by`) may set it up at a failover. */

import { type Action, elsewhere, fix, orElse } from '@lvs/host/findings'
import { state } from '@lvs/plugin'
import { type Phrase, say } from '@lvs/plugin/text'
import { makeReporter } from '#core/finding.ts'
import type { Finding } from '#findings.ts'
import type { TakeoverEvidence } from './facts.ts'
import { takeoverRules } from './rules.ts'

const report = makeReporter(takeoverRules)

/** True unless the part has worked on this standby, or nothing could set it up. */
export function mayBeSetUp(evidence: TakeoverEvidence | undefined): evidence is TakeoverEvidence {
  return evidence !== undefined && evidence.seen !== 'on the standby'
}

/** Returns the declaration that ends the alarm in a healthy cluster. */
export function adviseDeclaration(by: string): Action {
  return elsewhere(
    fix(
      `If ${by} changes that at a failover, use --state takeover-unproven=ok, or write into the site file: set-up-at-failover: true`,
    ),
  )
}

/**
 * Reports a part that a standby lacks, but may get at a failover.
 * The declaration is the first step, because the fix may break a standby that is meant to differ.
 * The last parameter is what the check would report if nothing could set the part up.
 */
export function reportAwaited(
  lack: Phrase,
  { by, seen }: TakeoverEvidence,
  { about, actions = [] }: Partial<Pick<Finding, 'about' | 'actions'>>,
): Finding {
  if (seen === 'at a failover')
    return state('OK', say`${lack} on this standby, but ${by} has changed that at a failover`)
  const text: Phrase = say`${lack} on this standby, and no check has seen ${by} change that`
  return report('takeover-unproven', text, {
    about,
    actions: [adviseDeclaration(by), ...actions.slice(0, 1).map(orElse)],
  })
}
