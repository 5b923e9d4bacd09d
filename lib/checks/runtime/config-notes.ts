/** Reports what a check does not know about the keepalived.conf from which it takes its VIPs and servers. */

import { findRulesText } from '@lvs/host/ipvs'
import type { KeepalivedVersionSource } from '@lvs/host/keepalived'
import {
  assumesVersion,
  type ConfigFiles,
  dependsOnVersion,
  describeDropped,
  findDeletedInclude,
  findMissingInclude,
  findUncopiedDirectory,
  newestVersion,
} from '@lvs/host/keepalived-conf'
import { type Failure, noteGap, type Probes } from '@lvs/host/probes'
import type { FindingOf } from '#core/finding.ts'
import type { AnyMode, Call, Check } from './check.ts'

/** The note in the output of each check and command that has read a file without knowing the version of keepalived. */
const assumedVersionNote = `the version of keepalived is unknown, so ${newestVersion} is assumed: for another one, use --keepalived-version VERSION`

/**
 * Returns a failure if a part of keepalived.conf is missing. The check then treats the whole file as unreadable, because
 * the rest would lead to false statements. `reader` identifies the keepalived that uses the file by the paths of its binary.
 * With a version string or an empty list instead, the file counts as a copy from another host.
 */
export async function findLostPart(
  files: ConfigFiles,
  reader: KeepalivedVersionSource | undefined,
  { check, values }: Call,
  probes: Probes,
): Promise<Failure | undefined> {
  const { isNeverCopy = false, reportsIncludes, isSubject } = check.config ?? {}
  const isOwn: boolean = isNeverCopy || (typeof reader !== 'string' && reader?.length !== 0)
  const lost: Failure | undefined = await (isOwn ? findDeletedInclude : findUncopiedDirectory)(files, probes)
  if (isSubject) {
    // `isSubject`: the check tests the file for the next reload, which a deleted include must not block. So the loss is
    // only noted as "not checked", except in the file of --peer.
    if (lost === undefined || files.sources.main[0]?.path === values.peer) return lost
    noteGap('missing includes', lost, probes)
    return undefined
  }
  return lost ?? (reportsIncludes ? undefined : findMissingInclude(files))
}

/** Adds notes: what was dropped from keepalived.conf, and whether the version was assumed. Rules files of ipvsadm get none. */
export function addConfigNotes(
  finding: FindingOf,
  configs: readonly ConfigFiles[],
  { check, mode }: { readonly check: Check; readonly mode: AnyMode },
): FindingOf {
  // Such a check reports each mistake itself, and each of its rules may depend on the version.
  const judgesFile: boolean = check.config?.isSubject === true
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
