import { type Action, elsewhere, fix, type Hint, look, orElse } from '../../core/action.ts'
import { quoteWord } from '../../core/shell-word.ts'
import { sshService } from '../../core/ssh-call.ts'
import { type Family, writeFor } from '../../core/systems.ts'
import { quote, shorten } from '../../core/text.ts'
import type { Failure } from '../../probe/outcome.ts'
import type { CommandResult } from '../../probe/programs/command.ts'
import type { Site } from '../site/site.ts'
import { findSshPort, findSshUser, setupKey } from '../site/ssh-login.ts'
import { type Jump, locateFailure } from './jump-host.ts'
import { isDropped, type Login } from './ssh.ts'

/** A call by ssh, as far as its hints need it. */
export interface Attempt extends Omit<Login, 'settings'> {
  readonly address: string
  readonly family: Family | undefined
  readonly site: Site
  readonly siteFile: string | undefined
}

export type Explanation = Pick<Failure, 'text' | 'hint' | 'cause'>

const install: Hint = [fix('Install the current package nagios-plugins-lvs there')]
/** A second try prints them although nothing is wrong. */
const verboseLines = /^(?:Authenticated to|Transferred:|Bytes per second:) .*\n/gm
const dropReasons = 'MaxStartups (too many logins) or a penalty (after refused logins)'
const keyTrouble = /IDENTIFICATION HAS CHANGED|Host key verification failed/
const loginRefusal = /Permission denied \(|Too many authentication failures/

/** Why ssh has no answer of the agent. The exit code decides, because a shell profile may print anything. */
export function explainSsh({ exitCode, stdout, stderr }: CommandResult, attempt: Attempt): Explanation {
  if (exitCode === 255) {
    const { jump, message } = locateFailure(stderr.replace(verboseLines, ''), attempt.jumps)
    const end: string = message.slice(-4_000)
    return jump === undefined ? explainConnection(end, attempt) : explainJump(end, jump, attempt)
  }
  if (exitCode === 126 || exitCode === 127) return { text: 'it cannot run check_lvs_cluster', hint: install }
  const last: string = lastLine(stdout) || lastLine(stderr)
  const [, refusal] = last.split(`${sshService} UNKNOWN - `)
  if (refusal !== undefined) return { text: shorten(refusal, 200), hint: [repeatSetup(attempt)] }
  if (last.startsWith('{'))
    return {
      text: 'its answer is invalid or cut off',
      hint: [fix('Use the same version of this package on all hosts')],
    }
  if (/account is currently not available/.test(last) || (last === '' && exitCode === 1))
    return {
      text: 'its user has no shell',
      hint: [fix('Give this user the shell /bin/sh, or name another one in ssh.user')],
    }
  return explainOutput(last)
}

/** An output that is not an answer. A released agent reports an unknown option only in these words. */
export function explainOutput(output: string): Explanation {
  if (output === '') return { text: 'its answer is empty' }
  const text = `it answers ${quote(output, 160)}`
  return /unknown option/.test(output) ? { text, hint: install, cause: 'older-agent' } : { text }
}

function lastLine(output: string): string {
  return output.trimEnd().split('\n').at(-1) ?? ''
}

function explainConnection(message: string, attempt: Attempt): Explanation {
  const { family } = attempt
  if (/IDENTIFICATION HAS CHANGED/.test(message))
    return { text: 'its host key has changed', hint: adviseChangedKey(message, attempt) }
  if (/Host key verification failed/.test(message))
    return {
      text: 'its host key is unknown',
      hint: adviseLogin('Log in once from here, and accept its key', 'ssh', attempt),
    }
  const [, key] = /Permissions \d+ for '([^\n]+)' are too open/.exec(message) ?? []
  if (key !== undefined)
    return {
      text: 'other users can read the private key',
      hint: [elsewhere(fix('Run on the monitoring host', `chmod 600 ${quoteWord(key)}`))],
    }
  const isRefused = loginRefusal.test(message)
  if (isRefused && attempt.unreadKey !== undefined)
    return {
      text: `the monitoring host cannot read the key ${quote(attempt.unreadKey)}`,
      hint: [
        elsewhere(look('Check its path and its owner there', `namei -l ${quoteWord(attempt.unreadKey)}`)),
      ],
    }
  if (isRefused)
    return {
      text: 'the login is refused',
      hint: adviseLogin('Copy your key from here', 'ssh-copy-id', attempt),
    }
  if (/Connection refused/.test(message))
    return {
      text: 'connection refused',
      hint: [
        fix(
          'Start its ssh server',
          writeFor(family, ({ sshUnit }) => `systemctl start ${sshUnit}`),
        ),
      ],
    }
  if (/No route to host|Network is unreachable/.test(message)) return { text: 'no route to host' }
  if (/timed out/.test(message)) return { text: describeSilence(attempt) }
  if (/resolve hostname/.test(message))
    return { text: 'its name has no address', hint: [fix('Add its address to the site file')] }
  if (/Connection (?:closed|reset)|closed by remote host/.test(message) || message.trim() === '')
    return {
      text: isDropped(message) ? 'it closes the connection before the login' : 'it closes the connection',
      hint: [
        look(
          isDropped(message)
            ? `Look for ${dropReasons} in the log of its ssh server`
            : 'Read the log of its ssh server',
          writeFor(family, ({ sshUnit }) => `journalctl -u ${sshUnit}`),
        ),
      ],
    }
  return { text: `ssh reports ${quote(lastLine(message), 160)}` }
}

/** ssh does not show which host is silent. */
export function describeSilence({ jumps }: Pick<Login, 'jumps'>): string {
  const names: string = jumps.map(({ name }) => name).join(',')
  return names === '' ? 'no answer in time' : `no answer in time through the jump host ${names}`
}

/** A command would seem to be for the host of the agent, so the hints only have those for the monitoring host. */
function explainJump(message: string, { name, destination }: Jump, attempt: Attempt): Explanation {
  const { site, isSetUp, unreadKey } = attempt
  const host = `the jump host ${name}`
  if (keyTrouble.test(message)) {
    const file: string = site.ssh['known-hosts'] ?? '/etc/ssh/ssh_known_hosts'
    const words: string[] = ['ssh', '-o', `UserKnownHostsFile=${file}`, ...destination, 'true']
    if (/HAS CHANGED/.test(message))
      return {
        text: `the host key of ${host} has changed`,
        hint: adviseChangedKey(message, { ...attempt, isSetUp: false }),
      }
    return {
      text: `the host key of ${host} is unknown`,
      hint: [
        elsewhere(fix('Accept its key, as root on the monitoring host', words.map(quoteWord).join(' '))),
      ],
    }
  }
  if (loginRefusal.test(message)) {
    if (unreadKey !== undefined || /are too open/.test(message)) return explainConnection(message, attempt)
    const key: string | undefined = isSetUp ? setupKey : site.ssh.key
    const added: string = key === undefined ? 'your public key' : `${key}.pub`
    return {
      text: `${host} refuses the login`,
      hint: [elsewhere(fix(`Write ProxyJump=USER@HOST, and add ${added} to authorized_keys of that user`))],
    }
  }
  if (/administratively prohibited/.test(message))
    return {
      text: `${host} does not forward connections`,
      hint: [
        elsewhere(
          fix('Check AllowTcpForwarding and PermitOpen of the jump host, and the options of the key'),
        ),
      ],
    }
  const { text } = explainConnection(message, { ...attempt, jumps: [] })
  const reasons: string = isDropped(message)
    ? `Look for ${dropReasons} in the log of the jump host`
    : 'Check the jump host, and ProxyJump in the site file'
  return { text: `${host} fails: ${text}`, hint: [elsewhere(look(reasons))] }
}

function repeatSetup({ siteFile = 'FILE' }: Attempt, text = 'Run as root on the monitoring host'): Action {
  return elsewhere(fix(text, `lvs-checks ssh-setup --site ${quoteWord(siteFile)} --run`))
}

/** The user of a monitoring system has no keys of its own, and cannot log in by hand. */
function adviseLogin(text: string, program: 'ssh' | 'ssh-copy-id', attempt: Attempt): Hint {
  const { address, site, siteFile, isSetUp } = attempt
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
  const byHand: Action = elsewhere(fix(text, words.map(quoteWord).join(' ')))
  if (key !== undefined || (program === 'ssh' && knownHosts !== undefined)) return [byHand]
  if (isSetUp) return [repeatSetup(attempt)]
  return siteFile === undefined ? [byHand] : [repeatSetup(attempt), orElse(byHand)]
}

/** Somebody else may answer at this address, so the hint has a condition. */
function adviseChangedKey(message: string, attempt: Attempt): Hint {
  const condition = 'If you have replaced this host or its key, run on the monitoring host'
  if (attempt.isSetUp && attempt.site.ssh['known-hosts'] === undefined)
    return [repeatSetup(attempt, condition)]
  const [, file] = /^Offending \S+ key in ([^\n]+):\d+\s*$/m.exec(message) ?? []
  const [, name = attempt.address] = /ost key for (\S+) has changed/.exec(message) ?? []
  const words: string[] = ['ssh-keygen', ...(file === undefined ? [] : ['-f', file]), '-R', name]
  return [elsewhere(fix(condition, words.map(quoteWord).join(' ')))]
}
