/** Runs shell commands for `lvs-checks setup`: on this host, or on another one with the administrator's own ssh. */

import { spawn, spawnSync } from 'node:child_process'
import { mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { text } from 'node:stream/consumers'
import { fix, type Hint, orElse } from '@lvs/host/findings'
import { type TypedHost, UserError } from '@lvs/objects/site'
import { quoteWords } from '@lvs/plugin/text'
import { runsAsRoot } from '../user.ts'
import { collectStdout, listLastLines, type Machine } from './root-shell.ts'

export type AdminLogin = Pick<TypedHost, 'host' | 'user' | 'port'>

export const thisMachine: Machine = { name: 'this host', start: line => spawn('/bin/sh', ['-c', line]) }

/**
 * Options that override the ssh configuration of the user, which may be meant for a terminal.
 * None of them concerns host keys or authentication.
 */
const settings: readonly string[] = [
  ...[
    'RemoteCommand=none',
    'PermitLocalCommand=no',
    'ForwardAgent=no',
    'ForwardX11=no',
    'ClearAllForwardings=yes',
  ],
  ...['ConnectTimeout=15', 'ServerAliveInterval=15', 'ControlMaster=auto', 'ControlPersist=300'],
]

/** The ssh connections of the administrator. It keeps one to each host, so that ssh asks for a passphrase only once. */
export class Connections implements Disposable {
  // The path of a socket must be short.
  readonly #folder: string = mkdtempSync('/tmp/lvs-checks-setup-')

  open(login: AdminLogin): Machine {
    const options: string[] = [...settings, `ControlPath=${this.#folder}/%C`].flatMap(each => ['-o', each])
    return {
      name: login.host,
      start: line => spawn('ssh', ['-T', ...options, ...listDestination(login), line]),
      explainSilence: message => explainLogin(login, message),
    }
  }

  [Symbol.dispose](): void {
    for (const socket of readdirSync(this.#folder))
      spawnSync('ssh', ['-F', 'none', '-S', `${this.#folder}/${socket}`, '-O', 'exit', 'host'], {
        stdio: 'ignore',
      })
    rmSync(this.#folder, { recursive: true, force: true })
  }
}

function listDestination({ host, user, port }: AdminLogin): string[] {
  return [...(port === undefined ? [] : ['-p', `${port}`]), ...(user === undefined ? [] : ['-l', user]), host]
}

function explainLogin(login: AdminLogin, message: string): UserError {
  const byHand: string = quoteWords(['ssh', ...listDestination(login)])
  const tryIt = fix('Make sure that this login works, and that you know its host key', byHand)
  const hint: Hint =
    runsAsRoot() && process.env.SUDO_USER !== undefined
      ? [fix('Run this without sudo, so that ssh has your keys'), orElse(tryIt)]
      : [tryIt]
  return new UserError(`cannot log in to ${login.host}`, hint, listLastLines(message, 3))
}

/**
 * Runs a script without sudo, and returns its output.
 * @throws UserError if the login fails
 */
export async function runAsAdmin(machine: Machine, script: string): Promise<string> {
  const child = machine.start('sh')
  const ended = Promise.all([collectStdout(child), text(child.stderr)])
  child.stdin.end(`PATH=$PATH:/usr/local/bin:/usr/sbin:/sbin\n${script}`)
  const [{ exitCode, stdout }, message] = await ended
  if (exitCode === 255 && machine.explainSilence !== undefined) throw machine.explainSilence(message)
  return stdout
}
