/** `lvs-checks objects FORMAT --classic`: writes the files of the six checks to a directory, from which the user installs them. */

import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fix } from '@lvs/host/findings'
import { type DistributionFamily, systems } from '@lvs/host/system'
import { type Checks, nameDirectors, type SixChecksPlan } from '@lvs/objects/plan'
import { emptySite, type Site, UserError } from '@lvs/objects/site'
import { type Deadline, state } from '@lvs/plugin'
import type { Result } from '@lvs/plugin/runner'
import { clean, joinWords, say } from '@lvs/plugin/text'
import { isFile } from '#load/options/positional-arguments.ts'
import { refuseAfter } from '#load/user-error.ts'
import type { Finding } from '#rules/findings.ts'
import { renderAdvice, renderNotes } from '../advice.ts'
import { type ObjectsContext, show } from '../context.ts'
import { describePlan, describeReport, inspectFiles } from '../describe.ts'
import type { Format } from '../files.ts'
import { inspectCopies, refuseIncomplete } from '../incomplete-input.ts'
import type { ObjectsOptions } from '../options.ts'
import { readEarlierOutput } from '../publish/earlier-output.ts'
import type { Publication } from '../publish/publication.ts'
import { publish } from '../publish/publish.ts'
import { describeSecretsFile, separateSecrets } from '../secrets.ts'
import { findSources } from '../sources.ts'
import { describeChanges, describeKept, readOldFiles } from './changes.ts'
import { listDifferences } from './differences.ts'
import { describeExisting } from './existing.ts'
import { renderClassicFiles } from './files.ts'
import { omitStored, writeClassicCommand } from './options.ts'
import { planClassic, type Regeneration } from './plan.ts'
import { nameAfterFiles, toClassicCluster } from './site.ts'
import { renderClassicSite } from './site-file.ts'
import { describeSteps } from './steps.ts'

/**
 * Generates and writes the files, and returns the report with the next steps. The first run also writes a site file.
 * The steps: read the directors and the site file, apply the options, plan, render, write the files, and describe the result.
 * With --check, it writes nothing. Files that the user has edited are kept, unless --replace is given.
 * @param word the format as the user has typed it, which may be `naemon`
 * @param typed the options of the command line
 * @throws UserError
 */
export async function makeClassicFiles(
  format: Format,
  word: string,
  typed: ObjectsOptions,
  program: ObjectsContext,
  deadline: Deadline,
): Promise<Result> {
  const { probes } = program
  const { out = '', replace } = typed
  const siteFile: string = typed.site ?? join(out, nameSiteFile(typed.cluster))
  const isFirstRun: boolean = typed.site === undefined && !(await isFile(siteFile, probes))
  const options: ObjectsOptions = { ...typed, site: isFirstRun ? undefined : siteFile }
  const found = await findSources(format, options, probes, deadline)
  if (found.site.mode === 'cluster')
    throw new UserError(`${siteFile} is for the cluster tool, not for --classic`, [
      fix('Remove --classic. To change to the six checks, write mode: classic in this file'),
    ])
  // The hosts in the files of an earlier run keep their names.
  const earlier = readEarlierOutput({ folder: out, cluster: found.site.cluster, format })
  const family: DistributionFamily = (await probes.thisHost()).family ?? 'debian'
  // --monitoring replaces the list in the site file. Without --site, it only does that if it has a new address:
  // the user may repeat the first command, and that must not undo an address that was added to the file since.
  const replacesMonitoring: boolean = options.monitoring.some(
    each => typed.site !== undefined || !found.site.monitoring.includes(each),
  )
  const siteWithOptions: Site = {
    ...found.site,
    monitoring: replacesMonitoring ? [...options.monitoring] : found.site.monitoring,
    system: options.system ?? found.site.system,
  }
  const namedAfterFiles = nameAfterFiles(
    { site: siteWithOptions, sources: found.sources },
    options.host,
    earlier.hosts,
  )
  const { site, sources } = toClassicCluster(namedAfterFiles, options.host, family)
  const inspected = await inspectCopies(sources, options, program, deadline)
  const checks: Checks = new Map(program.checks.map(check => [check.name, check]))
  // The service Configuration prints the command that generates the files again. That omits what the default site file has.
  const siteAsSaved: Site = isFirstRun
    ? { ...site, directors: sources.map(source => source.given) }
    : found.site
  const optionsToRepeat: ObjectsOptions =
    typed.site === undefined ? omitStored(typed, siteAsSaved, sources) : typed
  const regeneration: Regeneration = {
    format: format === 'icinga2' ? format : 'nagios',
    writeCommand: directors => writeClassicCommand(word, optionsToRepeat, directors, sources),
  }
  const planWithSecrets: SixChecksPlan = planClassic({ site, sources }, regeneration, checks, earlier.hosts)
  // Only the test requests of the monitoring host have secrets to move into a file.
  const { plan, file: secrets } =
    format === 'nrpe'
      ? { plan: planWithSecrets }
      : await separateSecrets(planWithSecrets, word, options, deadline)
  const files = [secrets ?? [], renderClassicFiles(format, plan, site, checks)].flat()
  await refuseIncomplete({ format, plan, files }, inspected, earlier, probes, deadline)
  // `isExport`: the user installs the files elsewhere, so the monitoring system cannot verify them here.
  const publication: Publication = { folder: out, cluster: site.cluster, format, files, isExport: true }
  const remarks: string = renderNotes([
    ...found.notes,
    ...plan.notes,
    ...(secrets ? describeSecretsFile(secrets, options, site) : []),
  ])
  if (options.check) return show(inspectFiles(publication, describePlan(plan), { replace }), program, remarks)

  const oldTexts: ReadonlyMap<string, string> = readOldFiles(publication)
  write(out, () => mkdirSync(out, { recursive: true }))
  const report = await publish(publication, deadline, { replace, keepsEdits: true })
  const published: Finding = describeReport(report, publication, describePlan(plan))
  if (published.state !== 'OK') return show(published, program)
  if (isFirstRun) {
    const text: string = renderClassicSite(site, plan, listTypedSettings(siteWithOptions))
    write(siteFile, () => writeFileSync(siteFile, text, { flag: 'wx' }))
  }
  const kept = describeKept(report, publication, oldTexts, checks)
  const planned = { format, plan, site, siteFile, sources, copies: inspected.copies, isClassic: true }
  const steps = { plan, site, publication, report, old: oldTexts, secrets, showsAll: options['all-steps'] }
  return show(
    addWarnings(published, kept.unmonitored, listDifferences(nameDirectors(sources), site)),
    program,
    [
      describeChanges(report, publication, oldTexts, checks),
      isFirstRun
        ? `Your settings belong in ${clean(siteFile)}. Edit that file, and run this command again.\n`
        : '',
      remarks,
      kept.text,
      describeExisting(format, plan, site, siteFile, checks),
      await renderAdvice(planned, probes, deadline),
      describeSteps(steps, systems[family], word === 'naemon'),
    ].join(''),
  )
}

/** Returns the name of the site file. It contains an unusual cluster name, because several clusters may share a directory. */
function nameSiteFile(cluster: string = emptySite.cluster): string {
  return cluster === emptySite.cluster ? 'site.yaml' : `site-${cluster}.yaml`
}

/** Returns the further keys of a site file that the command line has set. */
function listTypedSettings({ system, nrpe: { port, ports = {} } }: Site): Record<string, unknown> {
  return { system, nrpe: Object.keys(ports).length > 0 ? { port, ports } : undefined }
}

/** Runs a step that creates `path`, and turns its failure into a `UserError`. */
function write(path: string, step: () => void): void {
  try {
    step()
  } catch (error) {
    throw refuseAfter('create', path, error)
  }
}

/** Turns the OK result into a WARNING if edited files leave something without a check, or if the directors differ. */
function addWarnings(published: Finding, unmonitored: readonly string[], differences: Finding[]): Finding {
  const warnings: string[] = [
    ...(unmonitored.length > 0
      ? [`not monitored because of edited files: ${joinWords(unmonitored, 3)}`]
      : []),
    ...(differences.length > 0 ? ['the directors differ'] : []),
  ]
  if (warnings.length === 0) return published
  return state('WARNING', say`${warnings.join('; ')}; ${published.text}`, {
    details: published.details,
    children: differences,
  })
}
