import { resolve } from 'node:path'
import type { Call } from '../../cluster/plan/call.ts'
import type { DirectorSource } from '../../cluster/plan/directors.ts'
import { makePlan } from '../../cluster/plan/make-plan.ts'
import type { Advice, Plan } from '../../cluster/plan/plan.ts'
import { readDirectors, readSiteFile } from '../../cluster/plan/read-cluster.ts'
import { Refusal } from '../../cluster/plan/refusal.ts'
import type { Site } from '../../cluster/plan/site.ts'
import { validatePlan } from '../../cluster/plan/validate.ts'
import { fix, look } from '../../core/action.ts'
import { type Finding, state } from '../../core/finding.ts'
import { advise } from '../../core/nearest.ts'
import { renderText } from '../../core/render.ts'
import { quoteWord } from '../../core/shell-word.ts'
import { exitCodes } from '../../core/state.ts'
import { quote } from '../../core/text.ts'
import type { Deadline } from '../../probe/deadline.ts'
import type { Probes } from '../../probe/probes.ts'
import type { Signal } from '../../probe/signal.ts'
import type { Check } from '../../runtime/check.ts'
import { asksFor, parseOptions } from '../../runtime/cli/parse.ts'
import { startDeadline } from '../../runtime/clock.ts'
import type { Result } from '../../runtime/run.ts'
import { adviseAddresses, adviseMonitoring, describeSudoUsers, renderAdvice } from './advice.ts'
import { inspectFiles, publishFiles } from './describe.ts'
import { type Format, formats } from './files.ts'
import { objectsHelp } from './help.ts'
import { type ObjectsOptions, objectsOptions } from './options.ts'
import { readEarlier } from './publish/earlier.ts'
import { describeUnreadLines, describeUnseenIncludes } from './unread.ts'
import { renderFiles } from './write/render.ts'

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
    return { exitCode: exitCodes.UNKNOWN, stdout: objectsHelp((await program.probes.thisHost()).family) }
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
    if (error instanceof Refusal)
      return show(state('UNKNOWN', error.message, { actions: error.hint }), program)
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
  const sources = await readDirectors(site, options, program.probes, deadline)
  if (!options.anyway) for (const source of sources) await refuseFaulty(source, program, deadline)
  const checks = new Map(program.checks.map(each => [each.name, each]))
  const earlier = readEarlier({ folder: out, main, cluster: site.cluster, format })
  const plan = makePlan(sources, site, findFiles(options, sources), earlier.hosts)
  validatePlan(plan, site, checks)
  const files = renderFiles(format, plan, site, checks, earlier.needsCommand)
  const publication = { folder: out ?? '', cluster: site.cluster, format, files, main }
  if (check && out === undefined) throw new Refusal('--check requires -o DIR')
  if (check) return show(inspectFiles(publication, plan, { replace }), program)
  const missing = await collectAdvice(format, plan, sources, site, program.probes, deadline)
  const includes = await describeUnseenIncludes(sources, program.probes, deadline)
  const users = format === 'sudoers' ? describeSudoUsers(plan, site) : ''
  const advice = renderAdvice(missing, site, options.site) + users + includes + describeUnreadLines(sources)
  if (out === undefined)
    return { exitCode: exitCodes.OK, stdout: files.map(({ text }) => text).join('\n'), stderr: advice }
  const result = show(await publishFiles(publication, plan, { verify, replace }, deadline), program)
  return result.exitCode === exitCodes.OK ? { ...result, stdout: result.stdout + advice } : result
}

/** The options with which check_lvs_cluster reads the same files, from any folder. */
function findFiles(options: ObjectsOptions, sources: readonly DirectorSource[]): Call['options'] {
  const { site, cluster, config, 'config-id': ids } = options
  const files = sources.map(
    ({ given: { name }, path }) => `${name === undefined ? '' : `${name}=`}${resolve(path)}`,
  )
  return {
    ...(site === undefined ? {} : { site: resolve(site) }),
    ...(cluster === undefined ? {} : { cluster }),
    ...(config.length === 0 ? {} : { config: files }),
    ...(ids.length === 0 ? {} : { 'config-id': ids }),
  }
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

/** If keepalived does not understand a file as its author meant it, part of the cluster would not be monitored. */
async function refuseFaulty(
  { path, given, copyId: id }: DirectorSource,
  program: Program,
  deadline: Deadline,
): Promise<void> {
  const words = ['check_keepalived_config', path, '--copy', ...(id === undefined ? [] : ['--config-id', id])]
  // If the user has not named the id, describeUnreadLines() reports that no line is for it.
  const excuse = given['config-id'] === undefined ? ['--state', 'config-id=ok'] : []
  const { exitCode, stdout } = await program.runCheck([...words, ...excuse], deadline.signal)
  if (exitCode !== exitCodes.CRITICAL && exitCode !== exitCodes.UNKNOWN) return
  const [line = ''] = stdout.split(/ \||\n/, 1)
  throw new Refusal(line.replace(/^[A-Z ]+ - /, ''), [
    fix('Correct it, or use --anyway'),
    look('All problems', `lvs-checks ${words.map(quoteWord).join(' ')} -v`),
  ])
}
