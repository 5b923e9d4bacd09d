/** Finds the ids with which keepalived runs a script: set_uid_gid() of its notify.c. */

import type { Deadline } from '@lvs/plugin'
import { quote } from '@lvs/plugin/text'
import { inspect } from '#findings/action.ts'
import { usualUser } from '#keepalived-conf/global/account.ts'
import type { Account } from '#keepalived-conf/model.ts'
import { failure, type Outcome, success } from '#probes/outcome.ts'
import type { Probes } from '#probes/probes.ts'

/** The user and the only group of a running script. */
export interface ScriptUser {
  readonly name: string
  readonly uid: number
  readonly gid: number
}

/**
 * Returns the ids of an account, or fails if keepalived would not run the script.
 * @param required the result of `requiredAccount`
 */
export async function findScriptUser(
  required: Account | undefined,
  probes: Pick<Probes, 'command'>,
  deadline: Deadline,
): Promise<Outcome<ScriptUser>> {
  const readEntry = async (table: 'passwd' | 'group', name: string): Promise<Outcome<string[]>> => {
    const answer = await probes.command('getent', [table, '--', name], deadline)
    if (!answer.ok) return failure('malformed', answer.text)
    const { exitCode, stdout } = answer.value
    // getent exits with 2 for a missing name. It takes a number for an id, but keepalived does not.
    if (exitCode === 0 && !/^\d+$/.test(name)) return success(stdout.split(':'))
    if (exitCode !== 0 && exitCode !== 2) return failure('malformed', `getent cannot look up ${quote(name)}`)
    const text = `the ${table === 'passwd' ? 'user' : 'group'} ${quote(name)} does not exist`
    return failure('missing', text, [inspect('Read how to fix it', 'lvs-checks explain script-user-missing')])
  }
  const { user: name = usualUser, group } = required ?? {}
  const user = await readEntry('passwd', name)
  if (!user.ok)
    return user.kind === 'missing' && required === undefined
      ? success({ name: 'root', uid: 0, gid: 0 })
      : user
  const groupEntry = group === undefined ? undefined : await readEntry('group', group)
  if (groupEntry?.ok === false) return groupEntry
  // The fields are NAME:PASSWORD:UID:GID for a user, and NAME:PASSWORD:GID for a group.
  return success({ name, uid: Number(user.value[2]), gid: Number(groupEntry?.value[2] ?? user.value[3]) })
}
