import type { Deadline } from '../../../probe/deadline.ts'
import { runCommand } from '../../../probe/programs/command.ts'

/**
 * The number of a user or a group, given by name or number; undefined if it does not exist. getent(1) knows those of a
 * directory server too.
 */
export async function findId(
  table: 'passwd' | 'group',
  name: string | undefined,
  deadline: Deadline,
): Promise<number | undefined> {
  if (name === undefined || !/^[\w.][\w.@-]*\$?$/.test(name)) return undefined
  const result = await runCommand('getent', [table, name], deadline)
  const [, id] = (result.ok && /^[^:]*:[^:]*:(\d+)/.exec(result.value.stdout)) || []
  return id === undefined ? undefined : Number(id)
}
