import { resolve } from 'node:path'
import { fix } from '@lvs/host/findings'
import type { Probes } from '@lvs/host/probes'
import { openStored } from '@lvs/host/state'
import { type CheckCall, nameDirectors, writeOptions } from '@lvs/objects/plan'
import { refuseWithoutDirector, type Site, UserError } from '@lvs/objects/site'
import { type Deadline, exitCodes, type Signal, state } from '@lvs/plugin'
import { containsFlag, type Result, startDeadline } from '@lvs/plugin/runner'
import { advise, count, quote, quoteWords } from '@lvs/plugin/text'
import { nameInCache } from '#collect/cluster-keys.ts'
import { readCluster, readSiteFile } from '#load/file/read-cluster.ts'
import { refuseSkipped } from '#load/file/read-site.ts'
import { siteDirectory } from '#load/file/site-directory.ts'
import { makeResult, parseCommand } from '#load/options/command.ts'
import { monitoringSystems } from '#load/options/generated-option.ts'
import { expandWords, siteEnding } from '#load/options/positional-arguments.ts'
import { toUserError } from '#load/user-error.ts'
import type { Finding } from '#rules/findings.ts'
import { clusterFiles } from '#wire/stored-files.ts'
import { renderAdvice, renderNotes } from './advice.ts'
import { makeClassicFiles } from './classic/command.ts'
import { applyMode, validateClassicOptions } from './classic/options.ts'
import { listClusterOptions } from './cluster-options.ts'
import { type ObjectsContext, show } from './context.ts'
import { describePlan, inspectFiles, publishFiles } from './describe.ts'
import { type Format, formats, isForMetrics, type MetricsFormat } from './files.ts'
import { objectsHelp } from './help.ts'
import { inspectCopies, refuseIncomplete } from './incomplete-input.ts'
import { type ObjectsOptions, objectsOptions } from './options.ts'
import { planObjects } from './plan-objects.ts'
import { readEarlierOutput } from './publish/earlier-output.ts'
import type { Publication } from './publish/publication.ts'
import { previewPublication, publish } from './publish/publish.ts'
import { describeSecretsFile, separateSecrets } from './secrets.ts'
import { findSources } from './sources.ts'
import { renderGrafanaFiles } from './write/grafana.ts'
import { describePrometheusSetup, joinPrometheusFiles, renderPrometheusFiles } from './write/prometheus.ts'
import { renderFiles } from './write/render.ts'

/**
 * `lvs-checks objects FORMAT …`: generates the configuration of a monitoring system from that of the directors.
 * It parses the options, and then removes files, or makes those of the six checks (--classic), the metrics or the cluster tool.
 */
export async function runObjects(
  words: readonly string[],
  signal: Signal,
  program: ObjectsContext,
): Promise<Result> {
  const [word, ...rest] = words
  const format = word === 'naemon' ? 'nagios' : word
  if (format === undefined || containsFlag(objectsOptions, words, 'help'))
    return makeResult('UNKNOWN', objectsHelp((await program.probes.thisHost()).family))
  try {
    if (format.startsWith('-') || siteEnding.test(format))
      throw new UserError(`the first word must be the format: ${Object.keys(formats).join(', ')}`)
    if (!isFormat(format))
      throw new UserError(`unknown format ${quote(format)}, ${advise(format, Object.keys(formats))}`)
    const parsed = parseCommand(objectsOptions, rest, 'config')
    if (!parsed.ok) throw new UserError(parsed.problem)
    const options: ObjectsOptions = await applyMode(
      format,
      await expandWords(parsed.values, program.probes),
      program.probes,
    )
    using deadline = startDeadline(options.timeout, signal)
    validateOptions(format, options)
    if (options.remove) return show(await removeFiles(format, options, program.probes, deadline), program)
    if (options.classic) return await makeClassicFiles(format, word ?? format, options, program, deadline)
    return await (isForMetrics(format)
      ? makeMetricsFiles(format, options, program, deadline)
      : makeObjects(format, word ?? format, options, program, deadline))
  } catch (error) {
    const { message, hint, details } = toUserError(error)
    return show(state('UNKNOWN', message, { actions: hint, details }), program)
  }
}

function isFormat(word: string): word is Format {
  return Object.hasOwn(formats, word)
}

/** Throws a `UserError` for options that do not fit together or do not fit the format. */
function validateOptions(format: Format, options: ObjectsOptions): void {
  if (options.classic) validateClassicOptions(format, options)
  else if (options.host.length > 0) throw new UserError('--host requires --classic')
  else if (options['all-steps']) throw new UserError('--all-steps requires --classic')
  if (options.check && options.out === undefined) throw new UserError('--check requires -o DIR')
  if (options.check && options.remove) throw new UserError('--check and --remove exclude each other')
  if (options['textfile-folder'] !== undefined && format !== 'prometheus')
    throw new UserError('--textfile-folder requires the format prometheus')
  if (format === 'prometheus' && options.out !== undefined && resolve(options.out) === siteDirectory)
    throw new UserError(`lvs-checks status would read the rules in ${siteDirectory} as a site file`, [
      fix(`Use -o ${siteDirectory}/prometheus`),
    ])
  if (options.verify && format === 'grafana')
    throw new UserError('Grafana cannot verify a file: remove --verify')
  if (options.main !== undefined && isForMetrics(format))
    throw new UserError(`--main is for Nagios and Icinga 2, not for ${format}`)
}

/** Generates the files for Prometheus or Grafana. No director is queried: the timer finds the hosts and services in each run. */
async function makeMetricsFiles(
  format: MetricsFormat,
  options: ObjectsOptions,
  program: ObjectsContext,
  deadline: Deadline,
): Promise<Result> {
  const { out, check, verify, replace } = options
  const { site, named: directors } = await readCluster(options, program.probes, deadline)
  // refuseSkipped() throws if the site file has an invalid setting.
  const { cluster } = refuseSkipped(site)
  const isPrometheus = format === 'prometheus'
  if (isPrometheus && directors.length === 0) throw refuseWithoutDirector()
  const files = isPrometheus
    ? renderPrometheusFiles(
        site,
        listClusterOptions(options, nameDirectors(directors)),
        options['textfile-folder'],
      )
    : renderGrafanaFiles(site)
  if (out === undefined) {
    const stderr = isPrometheus
      ? 'The timer and its service are comments here. To write all files, use -o DIR.\n'
      : ''
    return {
      exitCode: exitCodes.OK,
      stdout: isPrometheus ? joinPrometheusFiles(files) : (files[0]?.text ?? ''),
      stderr,
    }
  }
  const publication = { folder: out, cluster, format, files }
  const contents = `${isPrometheus ? 'the alert rules and the timer' : 'the dashboard'} of ${cluster}`
  if (check) return show(inspectFiles(publication, contents, { replace }), program)
  const published: Finding = await publishFiles(publication, contents, { verify, replace }, deadline)
  return show(
    published,
    program,
    isPrometheus && published.state === 'OK' ? describePrometheusSetup(cluster, out) : '',
  )
}

/**
 * Generates the files of the cluster tool, and prints, checks or writes them. `word` is the format as typed, perhaps `naemon`.
 * The steps: read the directors, plan, move the secrets to a file of their own, render, and refuse an incomplete result.
 * Without -o (`out`), it prints the files. After writing those of Nagios or Icinga 2, it saves this command line for alarms.
 */
async function makeObjects(
  format: Exclude<Format, MetricsFormat>,
  word: string,
  options: ObjectsOptions,
  program: ObjectsContext,
  deadline: Deadline,
): Promise<Result> {
  const { out, check, main, verify, replace, monitoring } = options
  const { site: siteAsRead, sources, notes } = await findSources(format, options, program.probes, deadline)
  // The hosts in the files of an earlier run keep their names.
  const earlier = readEarlierOutput({ folder: out, cluster: siteAsRead.cluster, format })
  // With the format nrpe, --ssh only applies to this run: until NRPE has its files, only ssh can ask the directors.
  const transportOfFlag = format === 'nrpe' ? 'nrpe' : 'ssh'
  const site: Site = {
    ...siteAsRead,
    transport: options.ssh ? transportOfFlag : siteAsRead.transport,
    monitoring: monitoring.length > 0 ? [...monitoring] : siteAsRead.monitoring,
    system: options.system ?? siteAsRead.system,
  }
  const inspected = await inspectCopies(sources, options, program, deadline)
  const checks = new Map(program.checks.map(check => [check.name, check]))
  // `system` is undefined for nrpe and sudoers. `options.system` is something else: the distribution of the agents.
  const system = monitoringSystems.find(system => system === format)
  const clusterOptions: CheckCall['options'] = listClusterOptions(
    options,
    nameDirectors(sources, earlier.hosts),
  )
  const planWithSecrets = planObjects(format, { site, sources }, clusterOptions, checks, earlier.hosts)
  const { plan, file: secrets } = system
    ? await separateSecrets(planWithSecrets, word, options, deadline)
    : { plan: planWithSecrets }
  const files = [secrets ?? [], renderFiles(format, plan, site, checks)].flat()
  await refuseIncomplete({ format, plan, files }, inspected, earlier, program.probes, deadline)
  const publication = { folder: out ?? '', cluster: site.cluster, format, files, main }
  const remarks = renderNotes([
    ...notes,
    ...plan.notes,
    ...(secrets ? describeSecretsFile(secrets, options, site) : []),
  ])
  const contents: string = describePlan(plan)
  if (check) return show(inspectFiles(publication, contents, { replace }), program, remarks)
  const planned = {
    format,
    plan,
    site,
    siteFile: options.site,
    sources,
    copies: inspected.copies,
    isClassic: false,
  }
  const advice = remarks + (await renderAdvice(planned, program.probes, deadline))
  if (out === undefined)
    return { exitCode: exitCodes.OK, stdout: files.map(({ text }) => text).join('\n'), stderr: advice }
  const published: Finding = await publishFiles(publication, contents, { verify, replace }, deadline)
  if (published.state !== 'OK') return show(published, program)
  if (system === undefined) return show(published, program, advice)
  const savedCommand = openStored(
    clusterFiles.objectsCommand,
    nameInCache(options, site.cluster, system),
    program.probes,
  )
  await savedCommand.save(writeCommand(word, options, clusterOptions))
  const note: string = savedCommand.failure
    ? `note: alarms cannot show this command: ${savedCommand.failure.text}\n`
    : ''
  return show(published, program, advice + note)
}

/** Returns the command line of this run, which a service prints when the objects must be generated again. */
function writeCommand(format: string, options: ObjectsOptions, clusterOptions: CheckCall['options']): string {
  const { out = '', main, monitoring, system } = options
  const all = {
    ...clusterOptions,
    monitoring,
    ...(system && { system }),
    out: resolve(out),
    ...(main && { main: resolve(main) }),
  }
  const words = writeOptions(all, objectsOptions)
  return quoteWords(['lvs-checks', 'objects', format, ...words])
}

/**
 * `lvs-checks objects --remove`. The monitoring system verifies the rest of its configuration first.
 * @throws UserError
 */
export async function removeFiles(
  format: Format,
  { out: directory, main, site, cluster: clusterName, verify }: ObjectsOptions,
  probes: Probes,
  deadline: Deadline,
): Promise<Finding> {
  const cluster = clusterName ?? (site === undefined ? undefined : (await readSiteFile(site, probes)).cluster)
  if (directory === undefined || cluster === undefined)
    throw new UserError('--remove requires -o DIR, and --site FILE or --cluster NAME')
  // Publishing no files removes all earlier ones. The only `remarks` of a preview are about files that were changed by hand.
  const publication: Publication = { folder: directory, cluster, format, files: [], main }
  const [changedByHand] = previewPublication(publication).remarks
  if (changedByHand !== undefined) throw new UserError(changedByHand)
  const report = await publish(publication, deadline, { verify })
  if (report.refused[0] !== undefined) throw report.refused[0]
  // The command definitions of all clusters are removed in a second step. They stay if services of the user need them.
  const sharedReport = await publish({ ...publication, removesShared: true }, deadline, { verify })
  const removed: string[] = [...report.removed, ...sharedReport.removed]
  const kept: string[] = sharedReport.refused.flatMap(({ details }) => [
    `kept: lvs-commands${formats[format].extension}. Remove this file when these errors allow it:`,
    ...details,
  ])
  return state('OK', `${count(removed.length, 'file')} of ${cluster} removed from ${directory}`, {
    details: [...removed.map(path => `removed: ${path}`), ...kept],
  })
}
