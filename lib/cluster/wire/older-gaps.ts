/**
 * Converts gaps from and for versions before 0.14.0, which know no kinds of gaps.
 * They recognise two kinds by words in the subject, which only this file knows.
 */

import { firewallKind } from '@lvs/checks/core'
import type { Gap } from '@lvs/plugin'
import { stateDirectoryGap } from '@lvs/plugin/runner'

/**
 * A gap as an agent sends it.
 * `title` is the real subject, if `subject` has the words for older monitoring hosts. fields.ts reads it.
 */
export type SentGap = Gap & { readonly title?: string }

const olderKinds = [
  { kind: firewallKind, subject: 'the packet filter', pattern: /filter|traffic control/ },
  {
    kind: stateDirectoryGap.kind,
    subject: 'changes since earlier runs',
    pattern: /^changes since earlier runs$/,
  },
]

/** Gives the gap of an older agent its kind. */
export function upgradeGap(gap: Gap): Gap {
  return {
    ...gap,
    kind: gap.kind ?? olderKinds.find(({ pattern }) => pattern.test(gap.subject))?.kind ?? 'other',
  }
}

/** Gives a gap a subject by which an older monitoring host recognises its kind. */
export function keepOlderSubject(gap: Gap): SentGap {
  const older = olderKinds.find(({ kind, pattern }) => kind === gap.kind && !pattern.test(gap.subject))
  return older === undefined ? gap : { ...gap, subject: older.subject, title: gap.subject }
}
