/** Runs commands with sudo, and caches what sudo allows, so that refusals do not send e-mails to root. */

import { readdirSync, statSync } from 'node:fs'
import type { Deadline } from '@lvs/plugin'
import { readFile } from '#files/file.ts'
import { diskStateDirectory } from '#state/on-disk.ts'
import { findOwnId } from '#state/state-directory.ts'
import { openStored, type StoredFile } from '#state/stored-file.ts'
import { storedFiles } from '#state/stored-files.ts'
import { attempt } from '../attempt.ts'
import { success } from '../outcome.ts'
import { asksForPassword, isForbidden, isUnlisted } from '../sudo-messages.ts'
import { hasSudoRules } from '../this-host.ts'
import { type CommandOutcome, runCommand } from './command.ts'

/** The cached permissions that sudo has reported for this user. */
interface SudoPermissions {
  /** The cache is only valid while `fingerprintSudoRules` returns this value. */
  readonly rules?: string
  /** The user has no rule without a password. */
  readonly isRefused?: boolean
  /** sudoers has a rule for the user. */
  readonly isListed?: boolean
  /** Whether each of these commands is allowed. */
  readonly commands?: Readonly<Record<string, boolean>>
}

const needsPassword = 'sudo: a password is required\n'

/**
 * Runs `sudo -n COMMAND` only if sudo will allow it, because by default sudo reports each refusal to root by e-mail.
 * It first uses queries that send no e-mail, and caches the results.
 * Only a user whose rules need a password causes an e-mail, once a day. `subject` is the key of the command in the cache.
 */
export async function runSudo(
  argv: readonly string[],
  deadline: Deadline,
  subject: string = argv.join(' '),
): Promise<CommandOutcome> {
  if (process.getuid?.() === 0) return runCommand('sudo', argv, deadline)
  const file: StoredFile<SudoPermissions> = openAnswers()
  const run: CommandOutcome = await runIfAllowed(argv, subject, file, deadline)
  return run.ok && file.failure ? success({ ...run.value, unsaved: file.failure }) : run
}

export async function hasUsedSudo(argv: readonly string[]): Promise<boolean> {
  return (await loadAnswers(openAnswers())).commands?.[argv.join(' ')] === true
}

async function runIfAllowed(
  argv: readonly string[],
  subject: string,
  file: StoredFile<SudoPermissions>,
  deadline: Deadline,
): Promise<CommandOutcome> {
  const { isRefused, isListed, commands = {} } = await loadAnswers(file)
  if (isRefused || commands[subject] === false) return refuse()
  if (commands[subject] === undefined) {
    const refused =
      (isListed || hasSudoRules() ? undefined : await askIfListed(file, deadline)) ??
      (await askIfAllowed(argv, subject, file, deadline))
    if (refused !== undefined) return refused
  }
  const run: CommandOutcome = await runCommand('sudo', argv, deadline)
  const isAllowed = !isDenied(run)
  if (commands[subject] !== isAllowed) await addAnswers(file, { commands: { [subject]: isAllowed } })
  return run
}

/**
 * Tests whether sudoers has a rule for this user, and returns the refusal if not.
 * `sudo -v` sends no e-mail about a user without any rule, but `sudo -l` does. For administrators it is the other way round.
 */
async function askIfListed(
  file: StoredFile<SudoPermissions>,
  deadline: Deadline,
): Promise<CommandOutcome | undefined> {
  if (await isAdministrator()) return undefined
  const answer: CommandOutcome = await runCommand('sudo', ['-n', '-v'], deadline)
  if (!answer.ok) return answer
  if (!isUnlisted(answer.value.stderr)) return void (await addAnswers(file, { isListed: true }))
  await addAnswers(file, { isRefused: true })
  return refuse()
}

/** Tests with `sudo -l` whether the command is allowed. Returns the refusal, if there is one. */
async function askIfAllowed(
  argv: readonly string[],
  subject: string,
  file: StoredFile<SudoPermissions>,
  deadline: Deadline,
): Promise<CommandOutcome | undefined> {
  const answer: CommandOutcome = await runCommand('sudo', ['-l', ...argv], deadline)
  if (!answer.ok) return answer
  if (answer.value.exitCode === 0) return undefined
  const { stderr } = answer.value
  if (asksForPassword(stderr) || isUnlisted(stderr)) await addAnswers(file, { isRefused: true })
  else if (stderr === '' || isForbidden(stderr)) await addAnswers(file, { commands: { [subject]: false } })
  return refuse(`${stderr}${needsPassword}`)
}

async function isAdministrator(): Promise<boolean> {
  const groups = await readFile('/etc/group', 16_000_000)
  const lines = groups.ok ? groups.value.toString().matchAll(/^(?:sudo|wheel|admin):[^:\n]*:(\d+):/gm) : []
  return [...lines].some(([, id]) => process.getgroups?.().includes(Number(id)))
}

function isDenied(run: CommandOutcome): boolean {
  return run.ok && run.value.exitCode === 1 && isForbidden(run.value.stderr)
}

function refuse(stderr: string = needsPassword): CommandOutcome {
  return success({ exitCode: 1, signal: undefined, stdout: '', stderr, cut: false })
}

function openAnswers(): StoredFile<SudoPermissions> {
  return openStored<SudoPermissions>(storedFiles.sudo, `${findOwnId()}`, { store: diskStateDirectory })
}

async function loadAnswers(file: StoredFile<SudoPermissions>): Promise<SudoPermissions> {
  const saved: SudoPermissions | undefined = await file.load()
  return saved?.rules === fingerprintSudoRules() ? saved : {}
}

/** Serializes the writes to the cache. Several commands run at once, and one must not overwrite the result of another. */
let saving: Promise<unknown> = Promise.resolve()

function addAnswers(file: StoredFile<SudoPermissions>, news: SudoPermissions): Promise<unknown> {
  saving = saving.then(async () => {
    const known: SudoPermissions = await loadAnswers(file)
    const commands = { ...known.commands, ...news.commands }
    await file.save({ ...known, ...news, commands, rules: fingerprintSudoRules() })
  })
  return saving
}

/**
 * Returns a fingerprint that changes each day, and with the sudoers files and the user's groups.
 * Users can see the times of these files, but not their content.
 */
function fingerprintSudoRules(): string {
  const directory: string = '/etc/sudoers.d'
  const included: string[] = (attempt(() => readdirSync(directory)) ?? []).map(name => `${directory}/${name}`)
  const times = ['/etc/sudoers', directory, ...included].map(path => attempt(() => statSync(path).ctimeMs))
  return JSON.stringify([Math.floor(Date.now() / storedFiles.sudo.lifetime), process.getgroups?.(), times])
}
