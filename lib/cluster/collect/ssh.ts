/** Runs ssh to the host of an agent: chooses its keys and options, and retries a connection that sshd has dropped. */

import { type CommandOutcome, type Probes, pause, Semaphore, waitAtMost } from '@lvs/host/probes'
import { sshVariable } from '@lvs/host/system'
import { acceptsSetup, findSshUser, locateHostKeys, type Site, setupUser } from '@lvs/objects/site'
import { type Deadline, remaining } from '@lvs/plugin'
import { quoteWord, quoteWords } from '@lvs/plugin/text'
import { listSetupKeys } from '#load/file/setup-keys.ts'
import { addCredentials, type Jump, listJumps, locateFailure, writeProxyCommand } from './jump-host.ts'

/** How this user logs in to one host. */
export interface SshLogin {
  /** True if the login uses the files of `lvs-checks ssh-setup`. */
  readonly isSetUp: boolean
  /**
   * What the long-running `lvs-checks serve` may keep open for the next call.
   * The remote command is only kept for the user of ssh-setup: the shell of another user might read its open stdin.
   */
  readonly keeps: 'nothing' | 'connection' | 'connection and command'
  /** The key of the site file, if this user cannot read it. */
  readonly unreadKey: string | undefined
  /** Options for ssh, each as after its -o. */
  readonly settings: readonly string[]
  readonly jumps: readonly (Jump & Pick<SshLogin, 'settings'>)[]
}

/**
 * Options that override a user's ssh configuration, which may be meant for a terminal. There is no ControlMaster: a
 * connection that this run shares needs a writable directory, and its other sessions would end with this one.
 */
const unattended: readonly string[] = [
  ...['BatchMode=yes', 'ControlMaster=no', 'PermitLocalCommand=no', 'RemoteCommand=none'],
  ...['ForwardAgent=no', 'ForwardX11=no', 'ClearAllForwardings=yes', 'Tunnel=no'],
]
/** The timeouts for the connection and the greeting of sshd. A host that is down must not use up the time of the whole run. */
const connectSeconds = { first: 4, again: 15 }
/** Milliseconds before each further try, on average. */
const pauses: readonly number[] = [500, 1_000, 2_000]
/**
 * Limits the concurrent logins through a jump host.
 * By default, sshd begins to drop connections if ten are not logged in yet, and other runs need some of them.
 */
const jumpLogins = new Semaphore(6)
/**
 * How long a login keeps its slot in `jumpLogins`. ssh does not show when it has logged in, and a host that is down must not
 * hold up the others.
 */
const loginMs = 500

/**
 * Chooses the ssh options for a host. A key in the site file wins. Next comes the restricted key of `lvs-checks ssh-setup`, if
 * this host has it, this user can read it, and the site forces no other user. Otherwise ssh uses the keys of the user.
 */
export async function chooseLogin(
  address: string,
  site: Site,
  probes: Probes,
  deadline: Deadline,
): Promise<SshLogin> {
  const hostKeys: string = locateHostKeys(address)
  const setupKeys: string[] = acceptsSetup(site) ? await listSetupKeys(address, probes) : []
  const isSetUp: boolean = setupKeys.length > 0
  const user = isSetUp ? setupUser : findSshUser(site)
  const keys: string[] = site.ssh.key === undefined ? setupKeys : [site.ssh.key]
  const [key] = keys
  const knownHosts = site.ssh['known-hosts'] ?? (isSetUp ? hostKeys : undefined)
  const socket = probes.environment('SSH_AUTH_SOCK')
  const keyAgent = socket.ok ? socket.value : undefined
  // ssh uses the first value of each option.
  const settings = [
    ...site.ssh.options,
    user !== undefined && `User=${user}`,
    site.ssh.port !== undefined && `Port=${site.ssh.port}`,
    ...(key === undefined
      ? [keyAgent !== undefined && `IdentityAgent=${keyAgent}`]
      : [...keys.map(key => `IdentityFile="${key}"`), 'IdentitiesOnly=yes']),
    ...(knownHosts === undefined ? [] : [`UserKnownHostsFile="${knownHosts}"`]),
    ...(isSetUp ? ['StrictHostKeyChecking=yes', 'UpdateHostKeys=no', 'CheckHostIP=no'] : []),
    ...unattended,
  ]
  const unreadKey = key === undefined || (await probes.readFileStart(key, 1)).ok ? undefined : key
  const credentials = { keys, knownHosts: site.ssh['known-hosts'], keyAgent }
  const jumps = await Promise.all(
    listJumps(site).map(async jump => ({
      ...jump,
      settings: [...(await addCredentials(jump, credentials, probes, deadline)), ...unattended],
    })),
  )
  // A user who sets ControlMaster or ControlPath manages the connections without this program.
  const mayKeep: boolean = !site.ssh.options.some(option => /^\s*Control/i.test(option))
  const keeps = !mayKeep ? 'nothing' : user === setupUser ? 'connection and command' : 'connection'
  return { isSetUp, keeps, unreadKey, jumps, settings: settings.filter(setting => setting !== false) }
}

/**
 * Runs ssh, and returns its last try. Only the first try uses a connection that `lvs-checks serve` keeps open.
 * A late greeting gets one more try, with a longer timeout. A dropped connection gets one after each of the `pauses`, while two
 * seconds would be left for it. The tries after a drop are verbose, so an unclear failure only counts as a drop the first time.
 * @param listWords returns the arguments after the options of the login. It is called for each try
 */
export async function logIn(
  login: SshLogin,
  listWords: () => readonly string[],
  probes: Probes,
  deadline: Deadline,
): Promise<CommandOutcome> {
  let [timeout, drops] = [connectSeconds.first, 0]
  const mayStay: boolean = login.keeps === 'connection and command'
  for (let isKept = login.keeps !== 'nothing'; ; isKept = false) {
    const options: string[] = listOptions(login, timeout, drops > 0)
    const start = (): Promise<CommandOutcome> => {
      const argv: string[] = ['-T', ...options, ...listWords()]
      return (isKept && probes.runKeptSsh?.(argv, mayStay, deadline)) || probes.command('ssh', argv, deadline)
    }
    const run: CommandOutcome = await (login.jumps.length === 0 ? start() : startInTurn(start))
    // 255 is a failure of ssh itself. Any other exit code is that of the remote command.
    if (!run.ok || run.value.exitCode !== 255) return run
    const { message } = locateFailure(run.value.stderr, login.jumps)
    if (timeout === connectSeconds.first && isGreetingLate(message)) {
      timeout = connectSeconds.again
      continue
    }
    // The pause is random, so that runs that were dropped together do not come back together. Infinity ends the tries.
    const wait: number = (pauses[drops] ?? Number.POSITIVE_INFINITY) * (0.5 + Math.random())
    const isWorthTrying: boolean = isDropped(message) || (drops === 0 && mayBeDropped(message))
    if (!isWorthTrying || remaining(deadline) < wait + 2_000) return run
    drops++
    await pause(wait, deadline)
  }
}

/**
 * Returns the -o arguments of ssh. LogLevel ERROR hides banners, but would also hide why a jump host gets no connection.
 * @param isVerbose OpenSSH 10 needs this to report a connection that was dropped before the greeting
 */
function listOptions({ jumps, settings }: SshLogin, timeout: number, isVerbose: boolean): string[] {
  const level = (usual: string): string => `LogLevel=${isVerbose ? 'VERBOSE' : usual}`
  return [
    ...writeProxyCommand(jumps.map(jump => ({ ...jump, settings: [...jump.settings, level('INFO')] }))),
    ...[...settings, level('ERROR'), `ConnectTimeout=${timeout}`],
  ].flatMap(each => ['-o', each])
}

/** Milliseconds until the last login that waits for a jump host begins, at most. */
export function estimateQueue(): number {
  return Math.ceil(jumpLogins.waiting / jumpLogins.most) * loginMs
}

async function startInTurn(start: () => Promise<CommandOutcome>): Promise<CommandOutcome> {
  await jumpLogins.wait()
  const running: Promise<CommandOutcome> = start()
  await waitAtMost(loginMs, running).finally(() => jumpLogins.giveBack())
  return running
}

/** True if the host has accepted the connection, but not greeted in time. It may only be busy. */
function isGreetingLate(message: string): boolean {
  return /timed out during banner exchange|^Connection to \S+ port \d+ timed out/m.test(message)
}

/** True if sshd has closed the connection before its greeting. With `open failed`, a jump host has not reached sshd at all. */
export function isDropped(message: string): boolean {
  return (
    /_exchange_identification: (?:Connection closed|read: Connection reset)/.test(message) &&
    !/open failed/.test(message)
  )
}

/** True if ssh names no reason, or only a closed connection. A verbose second try shows whether sshd has dropped it. */
function mayBeDropped(message: string): boolean {
  return message.trim() === '' || /^Connection (?:to \S+ )?(?:closed|reset) by /m.test(message)
}

/**
 * Builds the command for the shell of the remote host. `lvs-checks ssh-command` parses it too.
 * `sshVariable` tells the check that ssh has called it, and whether it may use sudo.
 * @param words the name of a check and its options
 */
export function writeRemoteCommand(
  words: readonly string[],
  directories: readonly string[],
  { ssh }: Site,
): string {
  const variables = `PATH=${quoteWord(directories.join(':'))}:"$PATH" ${sshVariable}=${ssh.sudo ? 'sudo' : 'user'}`
  return `env ${variables} ${quoteWords(words)}`
}
