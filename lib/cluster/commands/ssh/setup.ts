import { spawnSync } from 'node:child_process'
import { explainCommand } from '@lvs/checks/runtime'
import { fix } from '@lvs/host/findings'
import { failure, type Probes } from '@lvs/host/probes'
import { makeReadOnly } from '@lvs/host/state'
import { acceptsSetup, findSshUser, type Site, setupKey, UserError } from '@lvs/objects/site'
import { type Deadline, exitCodes, type OptionValues, type Signal, state } from '@lvs/plugin'
import { containsFlag, type Result, renderText, startDeadline } from '@lvs/plugin/runner'
import { joinWords } from '@lvs/plugin/text'
import { readSiteFile } from '#load/file/read-cluster.ts'
import { makeResult, parseCommand } from '#load/options/command.ts'
import { toUserError } from '#load/user-error.ts'
import { askProgram } from '../ask-program.ts'
import { queryClusterHosts, type SetupDependencies } from './cluster-hosts.ts'
import { sshSetupHelp, sshSetupOptions } from './options.ts'
import { renderClusterIds } from './other-clusters.ts'
import { planReplacement } from './plan-replacement.ts'
import { type ClusterHosts, locateHostList, planUndo } from './plan-undo.ts'
import { renderReplacement, renderSetup, renderUndo, type SshSetupTarget } from './script.ts'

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
