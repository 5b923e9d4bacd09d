import { spawnSync } from 'node:child_process'
import { type Check, explainCommand, listRiskyOptions } from '@lvs/checks/runtime'
import { fix } from '@lvs/host/findings'
import { failure, type Probes } from '@lvs/host/probes'
import { makeReadOnly } from '@lvs/host/state'
import { type Checks, checkOf, wordsOf, writeCall } from '@lvs/objects/plan'
import {
  acceptsSetup,
  findOwnPort,
  findSshUser,
  type Site,
  setupDirectory,
  setupKey,
  UserError,
} from '@lvs/objects/site'
import { type Deadline, exitCodes, type OptionValues, type Signal, state } from '@lvs/plugin'
import { containsFlag, defaultsOf, type Result, renderText, startDeadline } from '@lvs/plugin/runner'
import { joinWords } from '@lvs/plugin/text'
import { findCluster } from '#collect/find-cluster.ts'
import type { DirectorSource } from '#load/file/directors.ts'
import { readCluster, readSiteFile } from '#load/file/read-cluster.ts'
import { makeResult, parseCommand } from '#load/options/command.ts'
import { directorsOptions } from '#load/options/directors-options.ts'
import { makeClusterPlan } from '#load/plan/make-cluster-plan.ts'
import { toUserError } from '#load/user-error.ts'
import { askProgram } from '../ask-program.ts'
import { validateCalls } from '../objects/validate-plan.ts'
import { nameRequest } from './allowed.ts'
import { sshSetupHelp, sshSetupOptions } from './options.ts'
import { renderClusterIds } from './other-clusters.ts'
import { writeTrialSite } from './own-keys.ts'
import { planReplacement } from './plan-replacement.ts'
import { type ClusterHosts, locateHostList, planUndo } from './plan-undo.ts'
import { renderReplacement, renderSetup, renderUndo, type SshSetupTarget } from './script.ts'

/** What the command needs from the program around it. */
export interface SetupDependencies {
  readonly checks: readonly Check[]
  readonly probes: Probes
}

const seconds = 60
const usualOwners: readonly string[] = ['icinga', 'nagios', 'naemon']

/** `lvs-checks ssh-setup`: prints a script that gives all hosts of a cluster the restricted key, or takes it away. */
export async function runSshSetup(
  words: readonly string[],
  signal: Signal,
  program: SetupDependencies,
): Promise<Result> {
  if (containsFlag(sshSetupOptions, words, 'help')) return makeResult('UNKNOWN', sshSetupHelp())
  using deadline = startDeadline(seconds, signal)
  try {
    const parsed = parseCommand(sshSetupOptions, words, 'site')
    if (!parsed.ok) throw new UserError(parsed.problem)
    const work: string = nameSetupOperation(parsed.values)
    const script: string = await writeScript(parsed.values, program, deadline)
    return parsed.values.run ? runScript(script, work) : makeResult('OK', script)
  } catch (error) {
    const { message, hint } = toUserError(error)
    const finding = state('UNKNOWN', message, { actions: hint })
    const stderr: string = renderText(finding, {
      explainCommand,
      service: 'LVS SSH SETUP',
      isWhole: true,
      verbosity: 0,
      colour: false,
    })
    // A shell may read the output, and must fail too.
    return { exitCode: exitCodes.UNKNOWN, stdout: words.includes('--run') ? '' : '(exit 3)\n', stderr }
  }
}

/** Returns the name of the requested operation, for messages. Throws `UserError` if both --undo and --replace-key are given. */
export function nameSetupOperation(given: Readonly<Record<'undo' | 'replace-key', boolean>>): string {
  if (given.undo && given['replace-key']) throw new UserError('use either --undo or --replace-key')
  if (given.undo) return 'undo'
  return given['replace-key'] ? 'replacement of the key' : 'setup'
}

/** Runs the script. ssh may prompt on the terminal, so the script gets the environment of the user, and no timeout. */
function runScript(script: string, work: string): Result {
  const { status } = spawnSync('/bin/sh', { input: script, stdio: ['pipe', 'inherit', 'inherit'] })
  if (status !== 0) return makeResult('UNKNOWN', '')
  return makeResult('OK', `The ${work} has ended without an error.\n`)
}

/** Returns the script for --replace-key, for --undo, or else for the setup. */
async function writeScript(
  given: OptionValues<typeof sshSetupOptions>,
  program: SetupDependencies,
  deadline: Deadline,
): Promise<string> {
  if (given.site === undefined) throw new UserError('the site file is missing: use --site FILE')
  const probes: Probes = withoutSavedState(program.probes)
  const site: Site = await readSiteFile(given.site, probes)
  if (!given.undo) refuseOwnKey(site)
  if (given['replace-key'])
    return renderReplacement(
      await planReplacement(given.site, probes),
      await chooseOwner(
        // By default, the new key gets the owner of the old one.
        given.owner ?? (await askProgram('stat', ['-c', '%U', setupKey], probes, deadline)),
        probes,
        deadline,
      ),
      keyHolder => listLoginWords(keyHolder.site, given.login),
    )
  // The undo needs no owner, so `owner` also chooses the script below.
  const owner = given.undo ? undefined : await chooseOwner(given.owner, probes, deadline)
  const ask = (path: string) => queryClusterHosts(path, given.login, { ...program, probes }, deadline)
  const cluster: ClusterHosts<SshSetupTarget> = await ask(given.site)
  const common = {
    ...cluster,
    login: listLoginWords(site, given.login),
    hostList: locateHostList(given.site),
    clusterIds: await renderClusterIds(given.site, probes),
  }
  if (owner !== undefined) return renderSetup({ ...common, owner, opensHelper: !given['no-door'] })
  return renderUndo({
    ...common,
    ...(await planUndo(given.site, cluster, ask, probes)),
  })
}

/**
 * Wraps the probes so that they neither load nor save state.
 * The monitoring system can write the saved descriptions, so those must not choose the hosts and files for root.
 */
export function withoutSavedState(probes: Probes): Probes {
  return {
    ...probes,
    store: makeReadOnly({
      ...probes.store,
      read: async () => failure('missing', 'only a new description counts'),
    }),
  }
}

/** Throws `UserError` if the site file names a key or forces a user, because the checks would then not use the key of the setup. */
export function refuseOwnKey(site: Site): void {
  if (acceptsSetup(site)) return
  throw new UserError(
    'the site file names your own key or forces a user, so the checks would not use a new key',
    [fix('Remove ssh.key from the site file, and User from ssh.options')],
  )
}

/**
 * Queries the directors of a site file for all hosts that need the agent. `login` is the user of --login.
 * The result `isIncomplete` if no director has sent its `description`, and none has a local `copy` of its keepalived.conf.
 */
export async function queryClusterHosts(
  path: string,
  login: string | undefined,
  { checks, probes }: SetupDependencies,
  deadline: Deadline,
): Promise<ClusterHosts<SshSetupTarget>> {
  const asLogin: string[] = login === undefined ? [] : [`User=${login}`]
  const options = { ...defaultsOf(directorsOptions), site: path, ssh: true }
  const { site } = await readCluster(options, probes, deadline)
  const ask = async (using: Probes): Promise<readonly DirectorSource[]> =>
    (await findCluster({ ...options, 'ssh-option': asLogin }, { probes: using, deadline })).sources
  let sources = await ask(probes)
  // Try again with the login of the administrator: the restricted key only has the options and host keys of the last setup.
  // `runAsAdmin` is set if the first query has used that login already.
  if (countSilent(sources) > 0 && login === undefined && probes.runAsAdmin === undefined) {
    const asAdmin = await ask(withoutRestrictedKey(probes))
    if (countSilent(asAdmin) < countSilent(sources)) sources = asAdmin
  }
  return {
    isIncomplete: sources.every(({ copy, description }) => (copy ?? description) === undefined),
    targets: listTargets(sources, site, new Map(checks.map(check => [check.name, check]))),
    files: sources.flatMap(({ description }) => description?.file ?? []),
  }
}

function countSilent(sources: readonly DirectorSource[]): number {
  return sources.filter(({ description }) => description === undefined).length
}

/** Hides the files of the setup, so that ssh uses the login of the administrator, as before the first setup. */
function withoutRestrictedKey(probes: Probes): Probes {
  return {
    ...probes,
    describeFile: async path =>
      path.startsWith(`${setupDirectory}/`) ? failure('missing', 'it is hidden') : probes.describeFile(path),
  }
}

/** Returns the options of ssh for the login of the administrator. ssh uses the first value of a setting. */
function listLoginWords(site: Site, given: string | undefined): string[] {
  const login = given ?? findSshUser(site)
  const settings: string[] = [
    ...(login === undefined ? [] : [`User=${login}`]),
    ...site.ssh.options,
    ...(site.ssh.port === undefined ? [] : [`Port=${site.ssh.port}`]),
    'ConnectTimeout=10',
    'RemoteCommand=none',
  ]
  return ['-T', ...settings.flatMap(setting => ['-o', setting])]
}

/**
 * Returns the user that gets the private key: the given one, or the first usual one that exists. Throws `UserError` without one.
 */
async function chooseOwner(given: string | undefined, probes: Probes, deadline: Deadline): Promise<string> {
  const names: readonly string[] = given === undefined ? usualOwners : [given]
  for (const name of names)
    if ((await askProgram('id', ['-u', '--', name], probes, deadline)) !== undefined) return name
  throw new UserError(`the key needs an owner, but this host lacks these users: ${joinWords([...names])}`, [
    fix('Install Nagios or Icinga 2 first, or use --owner USER'),
  ])
}

/** Lists the hosts that need the agent, each with its check calls and the options that its key must allow. */
export function listTargets(
  sources: readonly DirectorSource[],
  site: Site,
  checks: Checks,
): SshSetupTarget[] {
  const plan = makeClusterPlan(sources, site)
  validateCalls(plan, checks)
  const servicesOf = Map.groupBy(plan.services, ({ host }) => host)
  return plan.hosts.flatMap(({ name, kind, address, local }) => {
    // A service with a `command` runs in the agent. Any other one runs on the monitoring host.
    const calls = (servicesOf.get(name) ?? []).flatMap(({ call, command }) => (call && command ? call : []))
    if (calls.length === 0) return []
    // A director may send test requests to its own services. The key must allow each of them with all its arguments.
    const requests = (local?.requests ?? []).flatMap(({ agentCall: call }) =>
      call ? nameRequest(wordsOf(call, checkOf(call, checks))) : [],
    )
    return {
      name,
      isDirector: kind === 'director',
      address,
      port: findOwnPort(name, site),
      trialSite: writeTrialSite(name, site),
      allowed: [...new Set(calls.flatMap(listRiskyOptions)), ...requests],
      calls: calls.map(call => writeCall(call, checks)),
    }
  })
}
