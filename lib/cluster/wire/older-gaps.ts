/**
 * Converts gaps of versions before 0.14.0, which know no kinds of gaps.
 * They recognise two kinds by words in the subject, which only this file knows.
 */

import { firewallKind } from '@lvs/checks/core'
import type { Gap } from '@lvs/plugin'
import { stateDirectoryGap } from '@lvs/plugin/runner'

const olderKinds = [
  { kind: firewallKind, pattern: /filter|traffic control/ },
  {
    kind: stateDirectoryGap.kind,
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
