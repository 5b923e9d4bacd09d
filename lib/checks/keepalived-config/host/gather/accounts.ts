/** Checks the users and groups that keepalived runs its scripts as. `usualUser` is its default, keepalived_script. */

import { groupAlike, type NonEmpty } from '@lvs/host/data'
import { type Action, fix } from '@lvs/host/findings'
import { accountOf } from '@lvs/host/keepalived'
import { type Account, type Model, requiredAccount, type Script, usualUser } from '@lvs/host/keepalived-conf'
import { failure, type Outcome, type Probes, success } from '@lvs/host/probes'
import type { Deadline } from '@lvs/plugin'
import { quote } from '@lvs/plugin/text'
import { restoreOr } from '#advice/kernel.ts'
import type { HostDiagnostic } from '../rules.ts'
import { listKeywords } from './scripts.ts'

type AccountFile = 'passwd' | 'group'

/** Whether a user or group exists, as getpwnam(3) and getgrnam(3) answer. */
export type HasAccount = (table: AccountFile, name: string) => Promise<Outcome<boolean>>

/**
 * Whether a script runs as root, without enable_script_security. keepalived then uses root if keepalived_script does not
 * exist.
 */
export async function runsAsRoot(script: Script, model: Model, has: HasAccount): Promise<Outcome<boolean>> {
  const { user } = accountOf(script, model)
  if (script.account !== undefined || model.global.scriptUser !== undefined) return success(user === 'root')
  const found = await has('passwd', user)
  return found.ok ? success(!found.value) : found
}

/** The first user besides root that a script runs as. */
export function otherUserOf(model: Model): string | undefined {
  return model.scripts.map(script => accountOf(script, model).user).find(user => user !== 'root')
}

/**
 * Reports users and groups that do not exist, each name once.
 * keepalived runs none of their scripts: it removes a vrrp_script and a MISC_CHECK, and ignores a notify script.
 */
export async function lintAccounts(model: Model, has: HasAccount): Promise<HostDiagnostic[]> {
  const uses = model.scripts.flatMap(script => {
    const account = requiredAccount(script, model.global)
    if (account === undefined) return []
    const user: AccountUse = { table: 'passwd', name: account.user, account, script }
    return account.group === undefined
      ? [user]
      : [user, { ...user, table: 'group', name: account.group } as const]
  })
  const groups = groupAlike(uses, ({ table, name }) => `${table} ${name}`)
  return (await Promise.all(groups.map(group => lintAccount(group, has)))).flat()
}

interface AccountUse {
  readonly table: AccountFile
  readonly name: string
  readonly account: Account
  readonly script: Script
}

async function lintAccount(uses: NonEmpty<AccountUse>, has: HasAccount): Promise<HostDiagnostic[]> {
  const [{ table, name, account, script }] = uses
  const noun = table === 'passwd' ? 'user' : 'group'
  const subject = `${noun} ${quote(name)}`
  const found = await has(table, name)
  const mark = account.mark ?? script.mark
  const keywords: string = listKeywords(uses.map(use => use.script))
  const facts = { mark, affected: uses.map(use => use.script.mark), values: { [noun]: name, keywords } }
  if (!found.ok) {
    const text = `cannot find out whether ${subject} exists: ${found.text}`
    return [{ rule: 'script-user-unseen', text, ...facts }]
  }
  if (found.value) return []
  const program = quote(script.words[0] ?? '')
  const scripts =
    uses.length === 1 ? `the script ${program}` : `${uses.length} scripts (${program} and others)`
  const related = uses
    .filter(use => use.script.mark !== mark)
    .slice(0, 5)
    .map(use => ({ mark: use.script.mark, text: 'keepalived does not run this script' }))
  const text = `${subject} does not exist: keepalived does not run ${scripts}`
  return [{ rule: 'script-user-missing', text, hint: [suggestAccount(noun, uses)], related, ...facts }]
}

/**
 * Returns the fix for a missing user or group. A new one has no rights, but it ends the alarm.
 * So the command is only for scripts that check something: nothing reports a notify script that fails.
 */
function suggestAccount(noun: 'user' | 'group', uses: NonEmpty<AccountUse>): Action {
  const [{ name }] = uses
  const place: string = name === usualUser ? ' (script_user in global_defs)' : ''
  const restore = restoreOr(`the ${noun}`, `write one that has the rights for these scripts${place}`)
  const onlyCheck: boolean = uses.every(({ script }) => ['script', 'misc_path'].includes(script.keyword))
  if (!onlyCheck || !isName(name)) return fix(`${restore.text}. A script that starts a service needs root`)
  const command =
    noun === 'group' ? 'groupadd --system' : 'useradd --system --no-create-home --shell /usr/sbin/nologin'
  return fix(`${restore.text}. If they need none, create it`, `${command} ${name}`)
}

/** True if a name is safe in a command. */
function isName(name: string): boolean {
  return /^[A-Za-z_][\w.@-]*\$?$/.test(name)
}

const fileLimit = 64 * 1024 * 1024

/**
 * Returns a function that tests whether an account exists. It reads /etc/passwd and /etc/group first.
 * Only for a name that is not there does it run getent(1), which also knows the accounts of a directory service.
 */
export function accountsOf(probes: Probes, deadline: Deadline): HasAccount {
  const files = new Map<AccountFile, Promise<Outcome<ReadonlySet<string>>>>()
  return async (table, name) => {
    const file = await files.getOrInsertComputed(table, () => readNames(table, probes))
    if (file.ok && file.value.has(name)) return success(true)
    // getent takes a number for an id, but keepalived does not.
    if (!isName(name)) return file.ok ? success(false) : file
    const answer = await probes.command('getent', [table, name], deadline)
    if (!answer.ok) return answer.kind === 'missing' && file.ok ? success(false) : answer
    const { exitCode, signal } = answer.value
    // getent(1): 0 if all names exist, 2 if one does not.
    if (exitCode === 0 || exitCode === 2) return success(exitCode === 0)
    return failure('malformed', `getent ${table} ended with ${exitCode ?? signal}`)
  }
}

async function readNames(table: AccountFile, probes: Probes): Promise<Outcome<ReadonlySet<string>>> {
  const rows = await readRows(table, probes)
  return rows.ok ? success(new Set(rows.value.flatMap(([name = '']) => (name === '' ? [] : name)))) : rows
}

/** Reads the rows of passwd(5) or group(5): one line for each account, with colons between its fields. */
async function readRows(
  table: AccountFile,
  probes: Probes,
): Promise<Outcome<readonly (readonly string[])[]>> {
  const file = await probes.readFile(`/etc/${table}`, fileLimit)
  if (!file.ok) return file
  const lines = file.value.toString().split('\n')
  return success(lines.map(line => line.split(':')))
}

/**
 * Whether a user other than root is in a group. The group staff of Debian may write to /usr/local, but usually has no
 * member. The members of a group that is not in /etc/group are unknown: it may have some.
 */
export async function hasMembers(group: number, probes: Probes): Promise<boolean> {
  const [groups, users] = await Promise.all([readRows('group', probes), readRows('passwd', probes)])
  if (!groups.ok || !users.ok) return true
  const row = groups.value.find(([, , id]) => id === String(group))
  const members = row?.[3]?.split(',').filter(name => name !== '' && name !== 'root')
  return members === undefined || members.length > 0 || users.value.some(([, , , id]) => id === String(group))
}
