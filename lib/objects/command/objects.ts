import { dirname, isAbsolute, join } from 'node:path'
import { type Finding, state } from '../../core/finding.ts'
import { advise } from '../../core/nearest.ts'
import { renderText } from '../../core/render.ts'
import { quoteWord } from '../../core/shell-word.ts'
import { exitCodes } from '../../core/state.ts'
import { quote } from '../../core/text.ts'
import type { Deadline } from '../../probe/deadline.ts'
import type { Probes } from '../../probe/probes.ts'
import { readModel } from '../../probe/questions/config-model.ts'
import type { Signal } from '../../probe/signal.ts'
import type { Check } from '../../runtime/check.ts'
import { asksFor, parseOptions } from '../../runtime/cli/parse.ts'
import { startDeadline } from '../../runtime/clock.ts'
import type { Result } from '../../runtime/run.ts'
import { type Format, formats } from '../files.ts'
import type { DirectorSource } from '../plan/directors.ts'
import { makePlan } from '../plan/make-plan.ts'
import type { Advice, Plan } from '../plan/plan.ts'
import { readSite } from '../plan/read-site.ts'
import { renderFiles } from '../plan/render.ts'
import { clusterName, emptySite, type Site, type SiteDirector } from '../plan/site.ts'
import { validatePlan } from '../plan/validate.ts'
import { Refusal } from '../refusal.ts'
import { adviseAddresses, adviseMonitoring, renderAdvice } from './advice.ts'
import { inspectFiles, publishFiles } from './describe.ts'
import { objectsHelp } from './help.ts'
import { describeUnseenIncludes } from './includes.ts'
import { type ObjectsOptions, objectsOptions } from './options.ts'

/** What the command needs from the program around it. */
export interface Program {
  readonly checks: readonly Check[]
  readonly probes: Probes
  readonly colour: boolean
  /** Runs a check by name. */
  runCheck(argv: readonly string[], signal: Signal): Promise<Result>
}

/** `lvs-checks objects FORMAT …`: from keepalived.conf to the configuration of a monitoring system. */
export async function runObjects(
  words: readonly string[],
  signal: Signal,
  program: Program,
): Promise<Result> {
  const [format, ...rest] = words
  if (format === undefined || asksFor(objectsOptions, words, 'help'))
    return { exitCode: exitCodes.UNKNOWN, stdout: objectsHelp() }
  try {
    if (!isFormat(format))
      throw new Refusal(`unknown format ${quote(format)}, ${advise(format, Object.keys(formats))}`)
    const parsed = parseOptions(objectsOptions, rest, 'config')
    if (!parsed.ok) throw new Refusal(parsed.problem)
    const deadline = startDeadline(parsed.values.timeout, signal)
    try {
      return await makeObjects(format, parsed.values, program, deadline)
    } finally {
      deadline.stop()
    }
  } catch (error) {
    if (error instanceof Refusal) return show(state('UNKNOWN', error.message, { hint: error.hint }), program)
    // No file of this format can contain one of the texts.
    if (error instanceof RangeError) return show(state('UNKNOWN', error.message), program)
    throw error
  }
}

function isFormat(word: string): word is Format {
  return Object.hasOwn(formats, word)
}

async function makeObjects(
  format: Format,
  options: ObjectsOptions,
  program: Program,
  deadline: Deadline,
): Promise<Result> {
  const { out, check, main, verify, replace } = options
  const site = await readSiteFile(options, program.probes)
  const sources = await readDirectors(site, options, program, deadline)
  const checks = new Map(program.checks.map(each => [each.name, each]))
  const plan = makePlan(sources, site)
  validatePlan(plan, site, checks)
  const files = renderFiles(format, plan, site, checks)
  const publication = { folder: out ?? '', cluster: site.cluster, format, files, main }
  if (check && out === undefined) throw new Refusal('--check requires -o DIR')
  if (check) return show(inspectFiles(publication, plan, { replace }), program)
  const missing = await collectAdvice(format, plan, sources, site, program.probes, deadline)
  const includes = await describeUnseenIncludes(sources, program.probes, deadline)
  const advice = renderAdvice(missing, site, options.site) + includes
  if (out === undefined)
    return { exitCode: exitCodes.OK, stdout: files.map(({ text }) => text).join('\n'), stderr: advice }
  const result = show(await publishFiles(publication, plan, { verify, replace }, deadline), program)
  return result.exitCode === exitCodes.OK ? { ...result, stdout: result.stdout + advice } : result
}

/** What the site file lacks. Only the address of the monitoring host matters to the agents. */
async function collectAdvice(
  format: Format,
  plan: Plan,
  sources: readonly DirectorSource[],
  site: Site,
  probes: Probes,
  deadline: Deadline,
): Promise<readonly Advice[]> {
  if (format === 'sudoers') return []
  const monitoring = await adviseMonitoring(plan, site, probes, deadline)
  if (format === 'nrpe') return monitoring
  return [...(await adviseAddresses(sources, plan, deadline)), ...monitoring, ...plan.advice]
}

function show(finding: Finding, { colour }: Program): Result {
  return {
    exitCode: exitCodes[finding.state],
    stdout: renderText(finding, { service: 'LVS OBJECTS', verbosity: 1, colour }),
  }
}

const siteLimit = 4_000_000

async function readSiteFile({ site: path, cluster }: ObjectsOptions, probes: Probes): Promise<Site> {
  if (cluster !== undefined && !clusterName.test(cluster))
    throw new Refusal(`--cluster: ${quote(cluster)} is not a name of at most 40 letters, digits, _ and -`)
  const site = path === undefined ? emptySite : await parseSiteFile(path, probes)
  return { ...site, cluster: cluster ?? site.cluster }
}

async function parseSiteFile(path: string, probes: Probes): Promise<Site> {
  const content = await probes.readFile(path, siteLimit)
  if (!content.ok) throw new Refusal(content.text, content.hint)
  return readSite(content.value.toString(), path)
}

/** The directors of the site file, or of the command line. */
async function readDirectors(
  { directors }: Site,
  { site, config, 'config-id': ids, anyway }: ObjectsOptions,
  program: Program,
  deadline: Deadline,
): Promise<DirectorSource[]> {
  if (directors !== undefined && config.length > 0)
    throw new Refusal('the site file names the directors already: remove the files from the command line')
  if (ids.length > config.length) throw new Refusal('--config-id is given more often than --config')
  const given: readonly SiteDirector[] =
    directors ?? config.map((words, at) => ({ ...readDirector(words), 'config-id': ids[at] }))
  const folder = directors === undefined || site === undefined ? '' : dirname(site)
  const sources: DirectorSource[] = []
  for (const director of given) {
    const { 'config-id': id } = director
    const path = isAbsolute(director.config) ? director.config : join(folder, director.config)
    const model = await readModel(path, id, program.probes, deadline)
    if (!model.ok) {
      const hint = directors === undefined ? undefined : 'Paths in a site file are relative to its folder'
      throw new Refusal(model.text, model.kind === 'missing' ? hint : model.hint)
    }
    if (!anyway) await refuseFaulty(path, id, program, deadline)
    sources.push({ given: director, path, model: model.value })
  }
  return sources
}

/** `FILE` or `NAME=FILE` */
function readDirector(words: string): SiteDirector {
  const [, name, config = words] = /^([A-Za-z0-9][\w.:-]{0,63})=(.+)$/.exec(words) ?? []
  return { name, config }
}

/** If keepalived does not understand a file as its author meant it, part of the cluster would not be monitored. */
async function refuseFaulty(
  path: string,
  id: string | undefined,
  program: Program,
  deadline: Deadline,
): Promise<void> {
  const words = ['check_keepalived_config', path, '--copy', ...(id === undefined ? [] : ['--config-id', id])]
  const { exitCode, stdout } = await program.runCheck(words, deadline.signal)
  if (exitCode !== exitCodes.CRITICAL && exitCode !== exitCodes.UNKNOWN) return
  const [line = ''] = stdout.split(/ \||\n/, 1)
  throw new Refusal(
    line.replace(/^[A-Z ]+ - /, ''),
    `Correct it, or use --anyway. All problems: lvs-checks ${words.map(quoteWord).join(' ')} -v`,
  )
}
