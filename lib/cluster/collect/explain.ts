/**
 * Turns the error output of check_nrpe or ssh into a reason why an agent gives no response, with a hint on what to do.
 * In the texts, "it" and "there" mean the host of the agent. `elsewhere` marks an action that is not for that host.
 * Each function tests its patterns in order, and the first match wins.
 */

import { namesOf, undefinedIfEmpty } from '@lvs/host/data'
import { type Action, elsewhere, fix, type Hint, inspect, orElse } from '@lvs/host/findings'
import { type CommandResult, type Failure, failure } from '@lvs/host/probes'
import { redactToolMessage } from '@lvs/host/secrets'
import { type DistributionFamily, formatForDistribution } from '@lvs/host/system'
import { emptySite, findSshPort, findSshUser, type Site, setupKey } from '@lvs/objects/site'
import { overload } from '@lvs/plugin/runner'
import { quote, quoteWord, quoteWords, shorten } from '@lvs/plugin/text'
import { lastLine } from '#wire/envelope.ts'
import { sshService } from '#wire/ssh-call.ts'
import { type Jump, locateFailure } from './jump-host.ts'
import { isDropped, type SshLogin } from './ssh.ts'

/**
 * The details of an ssh call that the hints need.
 * `isSetUp`: it uses the keys of `lvs-checks ssh-setup`. `unreadKey`: the path of its key, if this user cannot read that.
 */
interface SshCall extends Omit<SshLogin, 'settings' | 'keeps'> {
  readonly address: string
  readonly family: DistributionFamily | undefined
  readonly site: Site
  readonly siteFile: string | undefined
}

const nrpePort: number = emptySite.nrpe.port
const install: Action = fix('Install the current package nagios-plugins-lvs there')
const upgrade: Action = fix('Upgrade this host: install the current package nagios-plugins-lvs there')
const notInstalled: Failure = explain('it cannot run check_lvs_cluster', install)
const noCpuTime: Failure = explain(overload.text, ...overload.hint)
export const unresolved: Failure = explain('its name has no address', fix('Add its address to the site file'))
/** Lines that a verbose second try of ssh prints although nothing is wrong. */
const verboseLines = /^(?:Authenticated to|Transferred:|Bytes per second:) .*\n/gm
const dropReasons = 'MaxStartups (too many logins) or a penalty (after refused logins)'
const loginRefusal = /Permission denied \(|Too many authentication failures/

/** Builds a failure of the kind `malformed`, whatever the reason is: the program has run, but has printed no valid response. */
function explain(text: string, ...hint: Hint): Failure {
  return failure('malformed', text, undefinedIfEmpty(hint))
}

/** Describes a refused connection. It names an unusual port, because that may be the mistake. */
function describeRefusal(port: number | undefined, usual: number): string {
  return (port ?? usual) === usual ? 'connection refused' : `connection refused on port ${port}`
}

/** Translates the messages of check_nrpe into a reason and a hint. */
export function explainNrpe(
  { stdout, stderr }: CommandResult,
  family: DistributionFamily | undefined,
  port: number,
): Failure {
  const output = `${stderr.slice(0, 2_000)}\n${stdout.slice(0, 2_000)}`.trim()
  // A damaged response may contain any of the messages below.
  if (output.startsWith('{')) return explainOutput(output)
  if (isStarved(stdout)) return noCpuTime
  if (/Connection refused/.test(output)) {
    const restart = formatForDistribution(family, ({ nrpe }) => `systemctl restart ${nrpe.unit}`)
    return explain(
      describeRefusal(port, nrpePort),
      fix('Start NRPE there', restart),
      fix('Without NRPE, use --ssh'),
    )
  }
  if (/No route to host|Network is unreachable/.test(output)) return explain('no route to host')
  const [, seconds] = /Command timed out after (\d+) seconds/.exec(output) ?? []
  if (seconds !== undefined)
    return explain(
      `it stops each command at its limit of ${seconds} s`,
      fix('Raise command_timeout of NRPE there'),
    )
  if (/timed out|Socket timeout/i.test(output)) return explain('no answer in time')
  if (/not defined/.test(output)) {
    const directory = formatForDistribution(family, ({ nrpe }) => nrpe.folder)
    const copy = fix(`Copy its file from lvs-checks objects nrpe to ${directory} there, and restart NRPE`)
    return explain('it does not know the command', copy)
  }
  if (/SSL handshake|Connection reset/.test(output)) {
    const allow: Action = fix('Add the monitoring host to allowed_hosts of its NRPE')
    if (port === nrpePort) return explain('it closes the connection', allow)
    return explain(
      `it closes the connection on port ${port}`,
      elsewhere(fix('If this is the port of ssh, use --ssh')),
      orElse(allow),
    )
  }
  if (/Unable to read output|No such file|not found/.test(output)) return notInstalled
  return /getaddrinfo|not known|resolve hostname/.test(output) ? unresolved : explainOutput(output)
}

/**
 * Explains a failed ssh call. The exit code decides, because a shell profile may print anything.
 * 255 is a failure of ssh itself. With 126 and 127, the remote shell cannot run or find the command.
 */
export function explainSsh({ exitCode, stdout, stderr }: CommandResult, attempt: SshCall): Failure {
  if (exitCode === 255) {
    const { jump, message } = locateFailure(stderr.replace(verboseLines, ''), attempt.jumps)
    const end: string = message.slice(-4_000)
    return jump === undefined ? explainConnection(end, attempt) : explainJump(end, jump, attempt)
  }
  if (isStarved(stdout)) return noCpuTime
  if (exitCode === 126 || exitCode === 127) return notInstalled
  const last: string = lastLine(stdout) || lastLine(stderr)
  // `lvs-checks ssh-command`, the forced command of the restricted key, has refused the call.
  const [, refusal] = last.split(`${sshService} UNKNOWN - `)
  if (refusal !== undefined) return explain(shorten(refusal, 200), repeatSetup(attempt))
  // The shell nologin prints this sentence, and /bin/false exits with 1 and prints nothing. `{` begins a damaged response.
  if (/^(?!\{).*account is currently not available/s.test(last) || (last === '' && exitCode === 1))
    return explain(
      'its user has no shell',
      fix('Give this user the shell /bin/sh, or name another one in ssh.user'),
    )
  return explainOutput(last)
}

/** True if the agent has reported that it got no CPU time. It then prints a sentence and a hint instead of its response. */
function isStarved(stdout: string): boolean {
  const [, sentence = ''] = /^LVS CLUSTER UNKNOWN - (.*)/m.exec(stdout.slice(0, 2_000)) ?? []
  return sentence.includes(overload.text)
}

/** Explains an output that is not a valid response. An agent that does not know a call prints `unknown option`. */
function explainOutput(output: string): Failure {
  if (output === '') return explain('its answer is empty')
  if (output.startsWith('{'))
    return explain(
      'its answer is invalid or cut off',
      fix('Use the same version of this package on all hosts'),
    )
  // Only the one-line UNKNOWN of our own checks is quoted as it is. Any other output may contain secrets.
  const isOfAgent: boolean = /^(?:LVS|VIP|IPVS|KEEPALIVED)[A-Z -]* UNKNOWN - [^\n]*$/.test(output)
  const text = `it answers ${isOfAgent ? quote(output, 160) : redactToolMessage(output)}`
  return /unknown option/.test(output) ? explain(text, upgrade) : explain(text)
}

/** Explains a failed connection or login, from the messages of ssh. */
function explainConnection(message: string, attempt: SshCall): Failure {
  const { family, unreadKey } = attempt
  if (/IDENTIFICATION HAS CHANGED/.test(message))
    return explain('its host key has changed', adviseChangedKey(message, attempt))
  if (/Host key verification failed/.test(message)) {
    const hint: Hint = adviseLogin('Log in once from here, and accept its key', 'ssh', attempt)
    return explain('its host key is unknown', ...hint)
  }
  const [, key] = /Permissions \d+ for '([^\n]+)' are too open/.exec(message) ?? []
  if (key !== undefined) {
    const protect: Action = fix('Run on the monitoring host', `chmod 600 ${quoteWord(key)}`)
    return explain('other users can read the private key', elsewhere(protect))
  }
  if (loginRefusal.test(message)) {
    const copy: Hint = adviseLogin('Copy your key from here', 'ssh-copy-id', attempt)
    if (unreadKey === undefined) return explain('the login is refused', ...copy)
    const check: Action = inspect('Check its path and its owner there', `namei -l ${quoteWord(unreadKey)}`)
    return explain(`the monitoring host cannot read the key ${quote(unreadKey)}`, elsewhere(check))
  }
  const forServer = (command: string): string =>
    formatForDistribution(family, ({ sshUnit }) => `${command} ${sshUnit}`)
  if (/Connection refused/.test(message))
    return explain(
      describeRefusal(findSshPort(attempt.site), 22),
      fix('Start its ssh server', forServer('systemctl start')),
    )
  if (/No route to host|Network is unreachable/.test(message)) return explain('no route to host')
  if (/timed out/.test(message)) return explain(describeSilence(attempt))
  if (/resolve hostname/.test(message)) return unresolved
  // An unknown message is quoted. An empty one counts as a closed connection.
  if (!/Connection (?:closed|reset)|closed by remote host/.test(message) && message.trim() !== '')
    return explain(
      `ssh reports ${redactToolMessage(lastLine(message))}`,
      elsewhere(inspect('Read its whole message on the monitoring host', writeLogin('ssh', attempt))),
    )
  const [text, advice] = isDropped(message)
    ? ['it closes the connection before the login', `Look for ${dropReasons} in the log of its ssh server`]
    : ['it closes the connection', 'Read the log of its ssh server']
  return explain(text, inspect(advice, forServer('journalctl -u')))
}

/** Describes a timeout. It names all jump hosts, because ssh does not show which host does not respond. */
export function describeSilence({ jumps }: Pick<SshLogin, 'jumps'>): string {
  const names: string = namesOf(jumps).join(',')
  return names === '' ? 'no answer in time' : `no answer in time through the jump host ${names}`
}

/**
 * Explains a failure at a jump host.
 * The hints only have commands for the monitoring host: any other would seem to be for the host of the agent.
 */
function explainJump(message: string, { name, destination }: Jump, attempt: SshCall): Failure {
  const { site, isSetUp, unreadKey } = attempt
  const host = `the jump host ${name}`
  if (/IDENTIFICATION HAS CHANGED|Host key verification failed/.test(message)) {
    // ssh-setup does not manage the host keys of jump hosts, so the hint must not name it.
    if (/HAS CHANGED/.test(message))
      return explain(
        `the host key of ${host} has changed`,
        adviseChangedKey(message, { ...attempt, isSetUp: false }),
      )
    const file: string = site.ssh['known-hosts'] ?? '/etc/ssh/ssh_known_hosts'
    const command: string = quoteWords(['ssh', '-o', `UserKnownHostsFile=${file}`, ...destination, 'true'])
    const accept: Action = fix('Accept its key, as root on the monitoring host', command)
    return explain(`the host key of ${host} is unknown`, elsewhere(accept))
  }
  if (loginRefusal.test(message)) {
    // A key that this host cannot use is not the fault of the jump host.
    if (unreadKey !== undefined || /are too open/.test(message)) return explainConnection(message, attempt)
    const key: string | undefined = isSetUp ? setupKey : site.ssh.key
    const added: string = key === undefined ? 'your public key' : `${key}.pub`
    const allow: Action = fix(`Write ProxyJump=USER@HOST, and add ${added} to authorized_keys of that user`)
    return explain(`${host} refuses the login`, elsewhere(allow))
  }
  if (/administratively prohibited/.test(message)) {
    const check = fix('Check AllowTcpForwarding and PermitOpen of the jump host, and the options of the key')
    return explain(`${host} does not forward connections`, elsewhere(check))
  }
  // The port and the jump hosts of the site belong to the host of the agent, so the text must not name them.
  const { text } = explainConnection(message, { ...attempt, site: emptySite, jumps: [] })
  const reasons: string = isDropped(message)
    ? `Look for ${dropReasons} in the log of the jump host`
    : 'Check the jump host, and ProxyJump in the site file'
  return explain(`${host} fails: ${text}`, elsewhere(inspect(reasons)))
}

function repeatSetup({ siteFile = 'FILE' }: SshCall, text = 'Run as root on the monitoring host'): Action {
  return elsewhere(fix(text, `lvs-checks ssh-setup --site ${quoteWord(siteFile)} --run`))
}

function writeLogin(program: 'ssh' | 'ssh-copy-id', { address, site }: SshCall): string {
  const { key, 'known-hosts': knownHosts } = site.ssh
  const [user, port] = [findSshUser(site), findSshPort(site)]
  const words: string[] = [
    program,
    ...(port === undefined ? [] : ['-p', `${port}`]),
    ...(key === undefined ? [] : ['-i', key]),
    ...(knownHosts === undefined ? [] : ['-o', `UserKnownHostsFile=${knownHosts}`]),
    user === undefined ? address : `${user}@${address}`,
    ...(program === 'ssh' ? ['true'] : []),
  ]
  return quoteWords(words)
}

/**
 * Returns the hint for a failed login.
 * It prefers `ssh-setup`, because the user of a monitoring system has no keys of its own, and cannot log in by hand.
 * ssh-setup needs a site file, and does not help if that names its own key, or its own known-hosts for an unknown host key.
 */
function adviseLogin(text: string, program: 'ssh' | 'ssh-copy-id', attempt: SshCall): Hint {
  const { site, siteFile, isSetUp } = attempt
  const { key, 'known-hosts': knownHosts } = site.ssh
  const byHand: Action = elsewhere(fix(text, writeLogin(program, attempt)))
  if (key !== undefined || (program === 'ssh' && knownHosts !== undefined)) return [byHand]
  if (isSetUp) return [repeatSetup(attempt)]
  return siteFile === undefined ? [byHand] : [repeatSetup(attempt), orElse(byHand)]
}

/** Returns the hint for a changed host key. The hint has a condition, because another host may respond at this address. */
function adviseChangedKey(message: string, attempt: SshCall): Action {
  const condition = 'If you have replaced this host or its key, run on the monitoring host'
  if (attempt.isSetUp && attempt.site.ssh['known-hosts'] === undefined) return repeatSetup(attempt, condition)
  const [, file] = /^Offending \S+ key in ([^\n]+):\d+\s*$/m.exec(message) ?? []
  const [, name = attempt.address] = /ost key for (\S+) has changed/.exec(message) ?? []
  const words: string[] = ['ssh-keygen', ...(file === undefined ? [] : ['-f', file]), '-R', name]
  return elsewhere(fix(condition, quoteWords(words)))
}
