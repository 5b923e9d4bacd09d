import { spawn } from 'node:child_process'
import { existsSync, mkdirSync, readdirSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { dirname } from 'node:path'
import {
  doorFolder,
  doorService,
  doorSettings,
  locateDoor,
  readerStore,
  readerUser,
} from '../../core/door.ts'
import { renderLine } from '../../core/render.ts'
import { quoteWord } from '../../core/shell-word.ts'
import { exitCodes } from '../../core/state.ts'
import { clean, quote } from '../../core/text.ts'
import { type Deadline, withinSeconds } from '../../probe/deadline.ts'
import { readOutput } from '../../probe/host/program-output.ts'
import { pause } from '../../probe/pause.ts'
import type { Probes } from '../../probe/probes.ts'
import type { Signal } from '../../probe/signal.ts'
import { explainSystemError } from '../../probe/system-error.ts'
import { asksFor, parseOptions } from '../../runtime/cli/parse.ts'
import { startDeadline } from '../../runtime/clock.ts'
import type { Result } from '../../runtime/run.ts'
import { type Account, findAccount } from '../permissions/account.ts'
import { doorHelp, doorOptions } from './options.ts'
import { readAllowed } from './reader.ts'
import { findRefusal, hasSystemd, isUnitCurrent, nameDoor, tryDoor } from './state.ts'
import { renderUnit, unitFile } from './unit.ts'

const seconds: number = 60

/** Makes the changes, and lists them. Its methods throw a RangeError if they fail. */
class Changes {
  readonly lines: string[] = []
  readonly probes: Probes
  readonly deadline: Deadline

  constructor(probes: Probes, deadline: Deadline) {
    this.probes = probes
    this.deadline = deadline
  }

  async succeeds(program: string, ...argv: readonly string[]): Promise<boolean> {
    const run = await this.probes.command(program, argv, this.deadline)
    return run.ok && run.value.exitCode === 0
  }

  async run(program: string, ...argv: readonly string[]): Promise<void> {
    this.lines.push(`+ ${[program, ...argv].map(quoteWord).join(' ')}`)
    const run = await this.probes.command(program, argv, this.deadline)
    const output = run.ok ? readOutput(program, run.value) : run
    if (!output.ok) throw new RangeError(output.text)
  }

  /** Keeps the old file if the disk is full. */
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

/** `lvs-checks door`: opens or closes the door for one user. A second run changes nothing. */
export async function runDoor(words: readonly string[], signal: Signal, probes: Probes): Promise<Result> {
  if (asksFor(doorOptions, words, 'help')) return { exitCode: exitCodes.UNKNOWN, stdout: doorHelp() }
  const deadline = startDeadline(seconds, signal)
  const changes = new Changes(probes, deadline)
  const end = (state: 'OK' | 'UNKNOWN', text: string): Result => ({
    exitCode: exitCodes[state],
    stdout: renderLine(doorService, state, text) + changes.lines.map(line => `${clean(line)}\n`).join(''),
  })
  try {
    const parsed = parseOptions(doorOptions, words)
    if (!parsed.ok) throw new RangeError(parsed.problem)
    const { open, close, user, allow } = parsed.values
    if (open === close || user === undefined)
      throw new RangeError('use either --open or --close, and --user NAME')
    if (close && allow.length > 0) throw new RangeError('--allow requires --open')
    if (process.getuid?.() !== 0) throw new RangeError('only root can open or close the door')
    const account = await findAccount(user, probes, deadline)
    if (account === undefined) throw new RangeError(`this host has no user ${quote(user)}`)
    process.umask(0o022)
    await (open ? openDoor(account, allow, changes) : closeDoor(account, changes))
    return end('OK', `the door for ${account.name} is ${open ? 'open' : 'closed'}`)
  } catch (error) {
    if (error instanceof RangeError) return end('UNKNOWN', error.message)
    throw error
  } finally {
    deadline.stop()
  }
}

async function openDoor(account: Account, allow: readonly string[], changes: Changes): Promise<void> {
  const program: string = process.execPath
  const name: string = nameDoor(account)
  const refusal: string | undefined = findRefusal(program)
  if (refusal !== undefined) throw new RangeError(refusal)
  if (account.uid === 0 || account.name === readerUser) throw new RangeError(`${account.name} needs no door`)
  if (allow.some(each => /^#|[\0-\x1f]/.test(each)))
    throw new RangeError('--allow: a value contains a control character, or begins with #')
  if (!(await changes.succeeds('id', readerUser)))
    await changes.run(
      'useradd',
      '--system',
      '--user-group',
      '--no-create-home',
      '--home-dir',
      '/',
      '--shell',
      '/usr/sbin/nologin',
      readerUser,
    )
  if (!existsSync(readerStore)) await changes.run('install', '-d', '-m', '700', '-o', readerUser, readerStore)
  const known: string[] = readAllowed(name)
  const allowed: string[] = [...new Set([...known, ...allow])]
  const settings: string = `${doorSettings}/${name}`
  if (allowed.length > known.length || !existsSync(settings))
    changes.write(
      settings,
      ['# The further options that the checks behind the door may have.', ...allowed, ''].join('\n'),
    )
  await (hasSystemd() ? startUnit(program, name, changes) : startByHand(program, account, changes))
  await waitForAnswer(account, changes.deadline)
}

async function startUnit(program: string, name: string, changes: Changes): Promise<void> {
  const unit: string = `lvs-checks-door@${name}.service`
  if (!isUnitCurrent(program)) {
    changes.write(unitFile, renderUnit(program))
    await changes.run('systemctl', 'daemon-reload')
    await changes.run('systemctl', 'try-restart', 'lvs-checks-door@*.service')
  }
  const isOn = await Promise.all(
    ['is-enabled', 'is-active'].map(verb => changes.succeeds('systemctl', verb, unit)),
  )
  if (isOn.includes(false)) await changes.run('systemctl', 'enable', '--now', unit)
}

async function startByHand(program: string, account: Account, changes: Changes): Promise<void> {
  if ((await tryDoor(account, changes.deadline)).ok) return
  const words: string[] = ['door', '--keep', nameDoor(account)]
  spawn(program, words, { cwd: '/', env: {}, detached: true, stdio: 'ignore' }).unref()
  changes.lines.push(
    `+ ${program} ${words.join(' ')} &`,
    'This host has no systemd. So the door has no sandbox, and you must open it at each boot.',
  )
}

async function waitForAnswer(account: Account, deadline: Deadline): Promise<void> {
  const soon: Deadline = withinSeconds(20, deadline)
  for (;;) {
    const answer = await tryDoor(account, soon)
    if (answer.ok) return
    const log: string = hasSystemd() ? `. See: journalctl -n 20 -u lvs-checks-door@${nameDoor(account)}` : ''
    if (answer.kind === 'denied' || soon.signal.aborted) throw new RangeError(`${answer.text}${log}`)
    await pause(100, soon)
  }
}

async function closeDoor(account: Account, changes: Changes): Promise<void> {
  const name: string = nameDoor(account)
  const hasUnit: boolean = hasSystemd() && existsSync(unitFile)
  if (hasUnit && existsSync(`${doorSettings}/${name}`))
    await changes.run('systemctl', 'disable', '--now', `lvs-checks-door@${name}.service`)
  // Without systemd, the keeper ends when its socket is gone.
  changes.remove(locateDoor(account.uid))
  changes.remove(`${doorSettings}/${name}`)
  if (existsSync(doorSettings) && readdirSync(doorSettings).length > 0) return
  for (const path of [doorSettings, doorFolder, readerStore, unitFile]) changes.remove(path)
  if (hasUnit) await changes.run('systemctl', 'daemon-reload')
  if (await changes.succeeds('id', readerUser)) await changes.run('userdel', '--force', readerUser)
}
