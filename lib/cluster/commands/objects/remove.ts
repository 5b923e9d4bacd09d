import type { Probes } from '@lvs/checks/probe'
import { type Deadline, state } from '@lvs/plugin'
import { count } from '@lvs/plugin/text'
import type { Finding } from '#rules/findings.ts'
import { readSiteFile } from '#site/file/read-cluster.ts'
import { Refusal } from '#site/options/refusal.ts'
import { type Format, formats } from './files.ts'
import type { ObjectsOptions } from './options.ts'
import type { Publication } from './publish/publication.ts'
import { previewPublication, publish } from './publish/publish.ts'

/**
 * `lvs-checks objects --remove`. The monitoring system verifies the rest of its configuration first.
 * @throws Refusal
 */
export async function removeFiles(
  format: Format,
  { out: folder, main, site, cluster: named, verify }: ObjectsOptions,
  probes: Probes,
  deadline: Deadline,
): Promise<Finding> {
  const cluster = named ?? (site === undefined ? undefined : (await readSiteFile(site, probes)).cluster)
  if (folder === undefined || cluster === undefined)
    throw new Refusal('--remove requires -o DIR, and --site FILE or --cluster NAME')
  const publication: Publication = { folder, cluster, format, files: [], main }
  const [changedByHand] = previewPublication(publication).remarks
  if (changedByHand !== undefined) throw new Refusal(changedByHand)
  const own = await publish(publication, deadline, { verify })
  if (own.refused[0] !== undefined) throw own.refused[0]
  // Services of the user may need the commands. They then stay.
  const shared = await publish({ ...publication, removesShared: true }, deadline, { verify })
  const removed: string[] = [...own.removed, ...shared.removed]
  const kept: string[] = shared.refused.flatMap(({ details }) => [
    `kept: lvs-commands${formats[format].extension}. Remove this file when these errors allow it:`,
    ...details,
  ])
  return state('OK', `${count(removed.length, 'file')} of ${cluster} removed from ${folder}`, {
    details: [...removed.map(path => `removed: ${path}`), ...kept],
  })
}
