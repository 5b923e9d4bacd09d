import {
  chmodSync,
  linkSync,
  lstatSync,
  mkdirSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs'
import { basename, dirname, join, resolve } from 'node:path'
import { listParents } from '@lvs/host/files'
import { fix, type Hint, orElse } from '@lvs/host/findings'
import type { Probes } from '@lvs/host/probes'
import { clusterName, emptySite, quotePath, type Site, UserError } from '@lvs/objects/site'
import type { Deadline, Signal } from '@lvs/plugin'
import { containsFlag, type Result, renderLine, renderSections, startDeadline } from '@lvs/plugin/runner'
import { clean, codeOf, formatAction, quote, quoteWord } from '@lvs/plugin/text'
import type { CheckLoaders, Context } from '#agent/run-check.ts'
import { findCluster } from '#collect/find-cluster.ts'
import type { SurveyContext } from '#collect/survey.ts'
import { validateClusterName } from '#load/file/read-cluster.ts'
import { readSite } from '#load/file/read-site.ts'
import { siteDirectory } from '#load/file/site-directory.ts'
import { makeResult, parseCommand } from '#load/options/command.ts'
import { defaultClusterOptions } from '#load/options/options.ts'
import { expandWords } from '#load/options/positional-arguments.ts'
import { makeClusterPlan } from '#load/plan/make-cluster-plan.ts'
import { refuseAfter } from '#load/user-error.ts'
import { renderUsage } from '../help/usage.ts'
import { identifyDirectors, keepLogin, keepPorts, refuseSilent } from './directors.ts'
import { draftSite, type SiteDraft } from './draft.ts'
import { type InitOptions, initOptions } from './options.ts'
import { renderReport, renderSite } from './render.ts'

/** What the command needs from the program around it. */
interface InitContext {
  readonly checks: CheckLoaders
  readonly probes: Probes
  readonly siteDirectory: string
}

/** `lvs-checks init HOST …`: from the names of the directors to a site file. */
export async function runInit(
  words: readonly string[],
  signal: Signal,
  program: InitContext,
): Promise<Result> {
  if (words.length === 0 || containsFlag(initOptions, words, 'help')) return makeResult('UNKNOWN', initHelp())
  const parsed = parseCommand(initOptions, words, 'director')
  if (!parsed.ok) return refuse(new UserError(parsed.problem))
  using deadline = startDeadline(parsed.values.timeout, signal)
  try {
    return makeResult('OK', await init(parsed.values, program, deadline))
  } catch (error) {
    if (error instanceof UserError) return refuse(error)
    throw error
  }
}

/** Examines the cluster, writes the site file, and returns the report. Throws `UserError` on failure. */
async function init(options: InitOptions, program: InitContext, deadline: Deadline): Promise<string> {
  const { director, nrpe, replace } = options
  const { checks, probes, siteDirectory } = program
  if (director.length === 0) throw new UserError('no director is given: lvs-checks init lvs1 lvs2 --ssh')
  const cluster: string = chooseName(options)
  // This splits `lvs1,lvs2`, lets `ssh://lvs1` imply --ssh, and moves a word such as `shop.yaml` to `site`.
  const given = await expandWords(
    { ...defaultClusterOptions(), ...options, cluster, config: director },
    probes,
  )
  const { ssh } = given
  if (given.site !== undefined)
    throw new UserError(`${quote(given.site)} is not a director`, [
      fix(`To write this file, use -o ${quoteWord(given.site)}`),
    ])
  if (options['ssh-option'].length > 0 && !ssh) throw new UserError('--ssh-option requires --ssh')
  const path: string = options.out ?? join(siteDirectory, `${cluster}.yaml`)
  refuseExisting(path, replace)
  const draft: SiteDraft = await examineCluster(given, nrpe, path, { checks, probes, deadline })
  writeSite(path, renderSite(draft), replace)
  return renderReport(draft, {
    path,
    siteDirectory,
    isClosed: isClosed(dirname(path)),
    needsSsh: ssh && nrpe,
  })
}

/**
 * Queries the directors and tests their services, and returns the content of the site file.
 * @param isForNrpe true if the monitoring will use NRPE, even if this query uses ssh
 * @param path where the site file will be
 * @throws UserError
 */
export async function examineCluster(
  given: SurveyContext['options'],
  isForNrpe: boolean,
  path: string,
  context: Context,
): Promise<SiteDraft> {
  const { probes, deadline } = context
  const found = await findCluster(given, context)
  // This throws unless each director has sent its configuration.
  refuseSilent(found, probes)
  const directors = await identifyDirectors(found, context)
  // The directors may have got other names and addresses, so their logins and ports must follow them.
  const reached: Site = keepPorts(
    { ...found.site, ssh: await keepLogin(found, directors, probes, deadline) },
    directors,
  )
  const site: Site = isForNrpe ? { ...reached, transport: 'nrpe' } : reached
  const draft: SiteDraft = await draftSite(directors, site, reached, context)
  if (deadline.signal.aborted)
    throw new UserError('init was stopped before it had examined all services', [fix('Use a larger -t')])
  // Never write a file that the checks would refuse.
  const sources = directors.map(({ name, address, ...source }) => ({ ...source, given: { name, address } }))
  makeClusterPlan(sources, readSite(renderSite(draft), path))
  return draft
}

function chooseName({ cluster, out = '' }: InitOptions): string {
  validateClusterName(cluster)
  const ofFile: string = basename(out).replace(/\.ya?ml$/, '')
  return cluster ?? (clusterName.test(ofFile) ? ofFile : emptySite.cluster)
}

function refuse({ message, hint = [] }: UserError): Result {
  const actions: string[] = hint.map(action => `${clean(formatAction(action))}\n`)
  return makeResult('UNKNOWN', renderLine('LVS INIT', 'UNKNOWN', message) + actions.join(''))
}

const examples: Readonly<Record<string, string>> = {
  'lvs-checks init lvs1 lvs2 --ssh --cluster shop':
    'Write /etc/lvs-checks/shop.yaml. The monitoring uses ssh.',
  'lvs-checks init lvs1 lvs2 --ssh --nrpe': 'Ask by ssh, because NRPE is not set up yet.',
  'lvs-checks init lvs1 lvs2 -o shop.yaml': 'Ask by NRPE, and write to the current directory.',
}

export function initHelp(): string {
  return renderUsage('init', 'Ask the directors, and write the site file of their cluster', examples, [
    ...renderSections(initOptions, ''),
    '',
    'Every step:     lvs-checks docs guide',
    'What it writes: lvs-checks docs init',
  ])
}

/** @throws UserError if the file must not be replaced */
function refuseExisting(path: string, replace: boolean): void {
  const old = attempt(path, () => lstatSync(path, { throwIfNoEntry: false }))
  if (old === undefined || (replace && old.isFile())) return
  if (!old.isFile()) throw new UserError(`cannot write ${quotePath(path)}: it is not a regular file`)
  throw new UserError(`${quotePath(path)} exists already`, [
    fix('For another cluster, use --cluster NAME or -o FILE'),
    orElse(fix('Use --replace, and lose your changes in this file')),
  ])
}

/**
 * Writes the site file atomically.
 * Everybody may read it, whatever the umask is: the user of the monitoring system may not exist yet.
 * @throws UserError
 */
function writeSite(path: string, text: string, replace: boolean): void {
  const temporary: string = join(dirname(path), `.${basename(path)}.${process.pid}`)
  attempt(path, () => {
    for (const directory of listParents(resolve(path)))
      if (mkdirSync(directory, { recursive: true }) !== undefined) chmodSync(directory, 0o755)
    try {
      writeFileSync(temporary, text, { flag: 'wx', flush: true })
      chmodSync(temporary, 0o644)
      // Unlike rename, link fails if the file has appeared in the meantime.
      if (replace) renameSync(temporary, path)
      else linkSync(temporary, path)
    } finally {
      rmSync(temporary, { force: true })
    }
  })
}

/** True if only root may enter the directory. It may contain copies with passwords, so `init` leaves it to the user to open it. */
function isClosed(directory: string): boolean {
  const { mode, uid, gid } = statSync(directory)
  // Others cannot enter, root is the owner, and the group is root or cannot enter either.
  return (mode & 0o001) === 0 && uid === 0 && (gid === 0 || (mode & 0o010) === 0)
}

/** Runs work on the site file, and turns a system error into a `UserError` with hints. */
function attempt<Value>(path: string, work: () => Value): Value {
  try {
    return work()
  } catch (error) {
    const { message, hint } = refuseAfter('write', path, error)
    // With sudo, ssh would lack the keys of this user.
    const first: Hint =
      codeOf(error) === 'EACCES' && path.startsWith(`${siteDirectory}/`)
        ? [fix('Use lvs-checks setup, which combines your own ssh with sudo')]
        : (hint ?? []).slice(0, 1)
    throw new UserError(message, [...first, orElse(fix('Name another file with -o'))])
  }
}
