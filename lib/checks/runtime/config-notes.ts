/**
 * Adds notes about the keepalived.conf from which a check has taken its VIPs and servers: what was dropped from it, and
 * whether the version of keepalived was assumed.
 */

import type { FindingOf } from '#core/finding.ts'
import { dependsOnVersion, describeDropped } from '#parsers/keepalived/dropped.ts'
import type { ConfigFiles } from '#parsers/keepalived/sources.ts'
import { assumedVersionNote, assumesVersion } from '#parsers/keepalived/version.ts'
import { findRulesText } from '#probe/host/ipvs-rules.ts'
import type { AnyMode, Check } from './check.ts'

export function addConfigNotes(
  finding: FindingOf,
  configs: readonly ConfigFiles[],
  { check, mode }: { readonly check: Check; readonly mode: AnyMode },
): FindingOf {
  // This check reports each mistake itself, and each of its rules may depend on the version.
  const judgesFile: boolean = check.name === 'check_keepalived_config'
  const notes = new Set(finding.notes)
  for (const files of configs.filter(config => findRulesText(config) === undefined)) {
    const dropped: string | undefined = judgesFile ? undefined : describeDropped(files)
    if (dropped !== undefined) notes.add(dropped)
    if (
      'keepalived-version' in mode.options &&
      assumesVersion(files) &&
      (judgesFile || dependsOnVersion(files))
    )
      notes.add(assumedVersionNote)
  }
  return notes.size === 0 ? finding : { ...finding, notes: [...notes] }
}
