/**
 * `lvs-checks door`: installs or removes the privileged helper, which runs read-only checks for an unprivileged agent with
 * the view of root.
 */

import { spawn } from 'node:child_process'
import { existsSync, mkdirSync, readdirSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { dirname } from 'node:path'
import { hasSystemd, nameHelper } from '@lvs/checks/runtime'
import { explainSystemError, type Probes, pause, readOutput } from '@lvs/host/probes'
import {
  helperDirectory,
  helperService,
  helperSettings,
  helperWorkerStateDirectory,
  helperWorkerUser,
  locateHelper,
} from '@lvs/host/system'
import { type Deadline, type OptionValues, remaining, type Signal, withinSeconds } from '@lvs/plugin'
import { containsFlag, type Result, renderLine, startDeadline } from '@lvs/plugin/runner'
import { clean, quote, quoteWords } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import { makeResult, parseCommand } from '#load/options/command.ts'
import { askProgram } from '../ask-program.ts'
import { type AgentAccount, findAccount } from '../permissions/account.ts'
import type { AllowedChecks } from '../ssh/allowed.ts'
import { runsAsRoot } from '../user.ts'
import { doorHelp, doorOptions } from './options.ts'
import { findNeeds, type Rights, readRights, renderRights } from './rights.ts'
import { findRefusal, isUnitCurrent, tryHelper } from './state.ts'
import { renderUnit, unitFile } from './unit.ts'

const seconds: number = 60

/** Makes changes to this host, and lists them for the output. Its methods throw a RangeError if they fail. */
class Changes {
  readonly lines: string[] = []
  readonly probes: Probes
  readonly deadline: Deadline

  constructor(probes: Probes, deadline: Deadline) {
    this.probes = probes
    this.deadline = deadline
  }

  async succeeds(program: string, ...argv: readonly string[]): Promise<boolean> {
    return (await askProgram(program, argv, this.probes, this.deadline)) !== undefined
  }

  async run(program: string, ...argv: readonly string[]): Promise<void> {
    this.lines.push(`+ ${quoteWords([program, ...argv])}`)
    const run = await this.probes.command(program, argv, this.deadline)
    const output = run.ok ? readOutput(program, run.value) : run
    if (!output.ok) throw new RangeError(output.text)
  }

  /** Writes a file atomically, so the old one stays if the disk is full. */
  write(path: string, text: string): void {
    this.lines.push(`+ write ${path}`)
    try {
      mkdirSync(dirname(path), { recursive: true })
      writeFileSync(`${path}.new`, text)
      renameSync(`${path}.new`, path)
    } catch (error) {
      rmSync(`${path}.new`, { force: true })
      throw new RangeError(explainSystemError(`cannot write ${path}`, error).text)
    }
  }

  remove(path: string): void {
    if (existsSync(path)) this.lines.push(`+ remove ${path}`)
    rmSync(path, { recursive: true, force: true })
  }
}

/**
 * Enables (--open) or disables (--close) the privileged helper for one user. A second run changes nothing.
 * --prune, alone or with --open, removes the allowed options that nothing needs. --close also works for a deleted user.
 */
export async function runDoor(
  words: readonly string[],
  signal: Signal,
  checks: AllowedChecks,
  probes: Probes,
): Promise<Result> {
  if (containsFlag(doorOptions, words, 'help')) return makeResult('UNKNOWN', doorHelp())
  using deadline = startDeadline(seconds, signal)
  const changes = new Changes(probes, deadline)
  const end = (state: 'OK' | 'UNKNOWN', text: string): Result =>
    makeResult(
      state,
      renderLine(helperService, state, text) + changes.lines.map(line => `${clean(line)}\n`).join(''),
    )
  try {
    const parsed = parseCommand(doorOptions, words)
    if (!parsed.ok) throw new RangeError(parsed.problem)
    const { open, close, user, allow, revoke, prune } = parsed.values
    if (close === (open || prune) || user === undefined)
      throw new RangeError('use either --open or --close, and --user NAME')
    if (!open && allow.length > 0) throw new RangeError('--allow requires --open')
    if (!open && revoke.length > 0) throw new RangeError('--revoke requires --open')
    const both: string | undefined = allow.find(each => revoke.includes(each))
    if (both !== undefined) throw new RangeError(`use either --allow or --revoke for ${quote(both)}`)
    if (!runsAsRoot()) throw new RangeError('only root can start or stop the privileged helper')
    const account = await findAccount(user, probes, deadline)
    process.umask(0o022)
    if (account !== undefined && open) await openHelper(account, parsed.values, checks, changes)
    else if (account !== undefined && prune) await saveRights(account, parsed.values, checks, changes)
    else if (account !== undefined) await closeHelper(nameHelper(account), changes)
    else if (close && listNames(helperSettings).includes(user)) await closeHelper(user, changes)
    else throw new RangeError(`this host has no user ${quote(user)}`)
    const result: string = open ? 'is open' : close ? 'is closed' : 'has no unneeded option'
    return end('OK', `the privileged helper for ${account?.name ?? user} ${result}`)
  } catch (error) {
    if (error instanceof RangeError) return end('UNKNOWN', error.message)
    throw error
  }
}

/**
 * Creates the user and the state directory of the workers, saves the allowed options, starts the helper, and waits for an answer.
 */
async function openHelper(
  account: AgentAccount,
  given: OptionValues<typeof doorOptions>,
  checks: AllowedChecks,
  changes: Changes,
): Promise<void> {
  const program: string = process.execPath
  // Root must only start the built binary, at a path that no other user can change.
  const refusal: string | undefined = findRefusal(program)
  if (refusal !== undefined) throw new RangeError(refusal)
  if (account.uid === 0 || account.name === helperWorkerUser)
    throw new RangeError(`${account.name} needs no privileged helper`)
  // The file of the allowed options has one on each line, and # begins a comment.
  if (given.allow.some(each => /^#|[\0-\x1f]/.test(each)))
    throw new RangeError('--allow: a value contains a control character, or begins with #')
  if (!(await changes.succeeds('id', helperWorkerUser)))
    await changes.run(
      'useradd',
      '--system',
      '--user-group',
      '--no-create-home',
      '--home-dir',
      '/',
      '--shell',
      '/usr/sbin/nologin',
      helperWorkerUser,
    )
  if (!existsSync(helperWorkerStateDirectory))
    await changes.run('install', '-d', '-m', '700', '-o', helperWorkerUser, helperWorkerStateDirectory)
  await saveRights(account, given, checks, changes)
  await (hasSystemd() ? startUnit(program, account, changes) : startByHand(program, account, changes))
  await waitForAnswer(account, changes.deadline)
}

/**
 * Applies --allow, --revoke and --prune to the file with the options that the helper allows for this user.
 * --allow with --prune adds an `automatic` option, which a later --prune removes unless an ssh key or an NRPE command needs it.
 * --allow alone adds a `manual` option, which stays. A running helper needs no restart, because each worker reads the file.
 */
async function saveRights(
  account: AgentAccount,
  { open, allow, revoke, prune }: OptionValues<typeof doorOptions>,
  checks: AllowedChecks,
  changes: Changes,
): Promise<void> {
  const saved: Rights = readRights(nameHelper(account))
  const prunable: string[] = saved.automatic.filter(each => !allow.includes(each))
  // Without --prune, all options count as needed.
  const needed: readonly string[] | undefined =
    prune && prunable.length > 0
      ? (await findNeeds(account.name, checks, changes.probes, changes.deadline))?.options
      : prunable
  if (needed === undefined)
    throw new RangeError(`cannot read ~${account.name}/.ssh/authorized_keys, so no option is removed`)
  const pruned: string[] = prunable.filter(each => !needed.includes(each))
  const manual: string[] = uniq([...saved.manual, ...(prune ? [] : allow)]).filter(
    each => !revoke.includes(each),
  )
  const automatic: string[] = uniq([...saved.automatic, ...allow]).filter(
    each => ![...manual, ...revoke, ...pruned].includes(each),
  )
  const settings: string = `${helperSettings}/${nameHelper(account)}`
  const text: string = renderRights({ automatic, manual })
  if (text !== renderRights(saved) || (open && !existsSync(settings))) changes.write(settings, text)
  changes.lines.push(...pruned.map(each => `no longer allowed: ${each}`))
  // A mistyped value must not look like a removed one.
  if (revoke.length > 0)
    changes.lines.push(...[...automatic, ...manual].map(each => `still allowed: ${each}`))
}

/**
 * Starts the helper with systemd. If the unit file is outdated, it rewrites that and restarts the helpers of all users.
 * A helper that was running with the current unit is only restarted if it does not work.
 */
async function startUnit(program: string, account: AgentAccount, changes: Changes): Promise<void> {
  const unit: string = `lvs-checks-door@${nameHelper(account)}.service`
  const isCurrent: boolean = isUnitCurrent(program)
  if (!isCurrent) {
    changes.write(unitFile, renderUnit(program))
    await changes.run('systemctl', 'daemon-reload')
    await changes.run('systemctl', 'try-restart', 'lvs-checks-door@*.service')
  }
  const isOn = await Promise.all(
    ['is-enabled', 'is-active'].map(verb => changes.succeeds('systemctl', verb, unit)),
  )
  // After several failures, systemd refuses to start a unit.
  await changes.succeeds('systemctl', 'reset-failed', unit)
  if (isOn.includes(false)) await changes.run('systemctl', 'enable', '--now', unit)
  else if (isCurrent && !(await isWorking(account, changes))) await changes.run('systemctl', 'restart', unit)
}

/**
 * True if the socket belongs to the user and the helper responds.
 * Root can connect to each socket, so a response alone does not show that the user gets one.
 */
async function isWorking(account: AgentAccount, { deadline }: Changes): Promise<boolean> {
  const socket = statSync(locateHelper(account.uid), { throwIfNoEntry: false })
  const isOwn: boolean = socket?.uid === account.uid && (socket.mode & 0o200) !== 0
  return isOwn && (await tryHelper(account, withinSeconds(20, deadline))).ok
}

/** Starts the supervisor (`door --keep`) in the background, on a host without systemd. */
async function startByHand(program: string, account: AgentAccount, changes: Changes): Promise<void> {
  if (await isWorking(account, changes)) return
  const words: string[] = ['door', '--keep', nameHelper(account)]
  spawn(program, words, { cwd: '/', env: {}, detached: true, stdio: 'ignore' }).unref()
  changes.lines.push(
    `+ ${program} ${words.join(' ')} &`,
    'This host has no systemd. So the privileged helper has no sandbox, and you must start it at each boot.',
  )
}

async function waitForAnswer(account: AgentAccount, deadline: Deadline): Promise<void> {
  const soon: Deadline = withinSeconds(20, deadline)
  let answer = await tryHelper(account, soon)
  while (!answer.ok && remaining(soon) > 2_000) {
    // The supervisor for a deleted user may refuse calls at the same socket, until the new one has started.
    await pause(answer.kind === 'refused' ? 1_000 : 100, soon)
    answer = await tryHelper(account, soon)
  }
  const log: string = hasSystemd() ? `. See: journalctl -n 20 -u lvs-checks-door@${nameHelper(account)}` : ''
  if (!answer.ok) throw new RangeError(`the privileged helper fails: ${answer.text}${log}`)
}

function listNames(directory: string): string[] {
  return existsSync(directory) ? readdirSync(directory) : []
}

/** Stops the helper of one user. After the last user, it also removes the unit, the directories and the user of the workers. */
async function closeHelper(name: string, changes: Changes): Promise<void> {
  const hasUnit: boolean = hasSystemd() && existsSync(unitFile)
  if (hasUnit && existsSync(`${helperSettings}/${name}`))
    await changes.run('systemctl', 'disable', '--now', `lvs-checks-door@${name}.service`)
  if (hasUnit) await changes.succeeds('systemctl', 'reset-failed', `lvs-checks-door@${name}.service`)
  changes.remove(`${helperSettings}/${name}`)
  // A socket is named after its uid, which is unknown for a deleted user. So remove each socket that no remaining user needs.
  // Without systemd, the supervisor ends when its socket is gone.
  const others = await Promise.all(
    listNames(helperSettings).map(name => findAccount(name, changes.probes, changes.deadline)),
  )
  for (const socket of listNames(helperDirectory))
    if (!others.some(other => other?.uid === Number.parseInt(socket, 10)))
      changes.remove(`${helperDirectory}/${socket}`)
  if (others.length > 0) return
  for (const path of [helperSettings, helperDirectory, helperWorkerStateDirectory, unitFile])
    changes.remove(path)
  if (hasUnit) await changes.run('systemctl', 'daemon-reload')
  if (await changes.succeeds('id', helperWorkerUser))
    await changes.run('userdel', '--force', helperWorkerUser)
}
