import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Check } from '../../lib/checks/runtime/check.ts'
import { renderClassicFiles } from '../../lib/cluster/commands/objects/classic/files.ts'
import { planClassic } from '../../lib/cluster/commands/objects/classic/plan.ts'
import { toClassicCluster } from '../../lib/cluster/commands/objects/classic/site.ts'
import { planObjects } from '../../lib/cluster/commands/objects/plan-objects.ts'
import { withHeader } from '../../lib/cluster/commands/objects/publish/header.ts'
import { renderFiles } from '../../lib/cluster/commands/objects/write/render.ts'
import type { DirectorSource } from '../../lib/cluster/load/file/directors.ts'
import { readSiteFile } from '../../lib/cluster/load/file/read-cluster.ts'
import { readCopy } from '../../lib/cluster/load/file/read-copy.ts'
import { refuseSkipped } from '../../lib/cluster/load/file/read-site.ts'
import { siteDirectory } from '../../lib/cluster/load/file/site-directory.ts'
import { realProbes } from '../../lib/host/probes/real-probes.ts'
import type { Checks } from '../../lib/objects/plan/call.ts'
import { emptySite, type Site } from '../../lib/objects/site/site.ts'
import type { SiteDirector } from '../../lib/objects/site/site-entries.ts'
import { startDeadline } from '../../lib/plugin/run/clock.ts'

const root: string = join(import.meta.dirname, '../..')
const example = 'nagios-cfg/example'

/**
 * The files that `lvs-checks objects` writes for the example, by their path in the repository.
 * The command itself would also read the Nagios and Icinga 2 of this machine.
 */
export async function renderExampleCluster(all: readonly Check[]): Promise<[path: string, text: string][]> {
  const checks: Checks = new Map(all.map(check => [check.name, check]))
  const site: Site = refuseSkipped(await readSiteFile(join(root, example, 'shop.yaml'), realProbes))
  const sources: DirectorSource[] = await Promise.all((site.directors ?? []).map(readDirector))
  return (['nagios', 'icinga2', 'nrpe'] as const).flatMap(format => {
    const plan = planObjects(format, { site, sources }, { site: join(siteDirectory, 'shop.yaml') }, checks)
    const files = renderFiles(format, plan, site, checks)
    const publication = { folder: join(example, format), cluster: site.cluster, format, files }
    return files.map((file): [string, string] => [
      join(publication.folder, file.path),
      withHeader(file, publication),
    ])
  })
}

/** The copies of keepalived.conf in nagios-cfg/classic/, and the files that `lvs-checks objects --classic` writes for them. */
export async function renderClassicCluster(all: readonly Check[]): Promise<[path: string, text: string][]> {
  const directory = 'nagios-cfg/classic'
  const checks: Checks = new Map(all.map(check => [check.name, check]))
  const names: string[] = ['lvs1', 'lvs2']
  const copied: DirectorSource[] = await Promise.all(names.map(name => readDirector({ name })))
  const given = { site: { ...emptySite, monitoring: ['192.0.2.100'] }, sources: copied }
  const { site, sources } = toClassicCluster(given, [], 'debian')
  const written = (['nagios', 'icinga2'] as const).flatMap(format => {
    const command = `lvs-checks objects ${format} --classic -o /srv/lvs`
    const plan = planClassic({ site, sources }, { format, writeCommand: () => command }, checks)
    const files = renderClassicFiles(format, plan, site, checks)
    const publication = { folder: directory, cluster: site.cluster, format, files }
    return files.map((file): [string, string] => [join(directory, file.path), withHeader(file, publication)])
  })
  const copies = names.map((name): [string, string] => [
    `${directory}/keepalived/${name}.conf`,
    readFileSync(locateConfig(name), 'utf8'),
  ])
  return [...copies, ...written]
}

function locateConfig(director: string | undefined): string {
  return join(root, `test/scenarios/shapes/dr-handbook/${director}.conf`)
}

/** The lab plays the same cluster, so its files replace the answers of the directors. */
async function readDirector(given: SiteDirector): Promise<DirectorSource> {
  const deadline = startDeadline(60, new AbortController().signal)
  const copy = await readCopy(locateConfig(given.name), given, realProbes, deadline).finally(deadline.stop)
  if (!copy.ok) throw new Error(copy.text)
  return { given, copy: copy.value, model: copy.value.model }
}
