/** Finds the user whose permissions `lvs-checks permissions` tests, and switches the process to that user. */

import { userInfo } from 'node:os'
import type { Probes } from '@lvs/host/probes'
import { systems } from '@lvs/host/system'
import type { Deadline } from '@lvs/plugin'
import { joinWords, quote } from '@lvs/plugin/text'
import { chooseNrpeUser, type NrpeLine } from '#agent/nrpe-lines.ts'
import { askProgram } from '../ask-program.ts'
import { runsAsRoot } from '../user.ts'

/** The user that runs the checks. */
export interface AgentAccount {
  readonly name: string
  readonly uid: number
  readonly gid: number
  /** The name of its primary group. */
  readonly group: string
  /** The ids of all its groups, according to the user database of this host. */
  readonly groups: readonly number[]
}

/** Looks up a user with id(1), which also knows the users of a directory server. Returns undefined if the user does not exist. */
export async function findAccount(
  name: string,
  probes: Probes,
  deadline: Deadline,
): Promise<AgentAccount | undefined> {
  const [user, uid, gid, group, groups = ''] = await Promise.all(
    ['-un', '-u', '-g', '-gn', '-G'].map(option => askProgram('id', [option, '--', name], probes, deadline)),
  )
  if (user === undefined || group === undefined) return undefined
  return { name: user, uid: Number(uid), gid: Number(gid), group, groups: groups.split(' ').map(Number) }
}

/** Returns the user of NRPE, or undefined if this host has no NRPE. */
export async function findNrpeUser(
  lines: readonly NrpeLine[],
  probes: Probes,
  deadline: Deadline,
): Promise<string | undefined> {
  if (lines.length === 0) return undefined
  const { nrpe } = systems[(await probes.thisHost()).family ?? 'debian']
  const ofUnit = await askProgram('systemctl', ['show', '--value', '-p', 'User', nrpe.unit], probes, deadline)
  return chooseNrpeUser(lines, ofUnit) ?? nrpe.user
}

/** Users of Icinga 2 and NRPE, on Debian and on Red Hat. */
const usualUsers = ['icinga', 'nagios', 'nrpe']

/** Returns the user to test, or the reason why that is impossible. Only root can test another user than itself. */
export async function chooseAccount(
  given: string | undefined,
  ofNrpe: string | undefined,
  probes: Probes,
  deadline: Deadline,
): Promise<AgentAccount | string> {
  const own = userInfo().username
  const isRoot = runsAsRoot()
  if (!isRoot && given !== undefined && given !== own)
    return `only root can test what ${quote(given)} may read`
  const names = isRoot ? [given ?? [ofNrpe ?? [], usualUsers]].flat(2) : [own]
  for (const name of names) {
    const account = await findAccount(name, probes, deadline)
    if (account !== undefined) return account
  }
  return `this host has no user ${joinWords(names)}: install the agent first, or use --user NAME`
}

/** Drops root privileges permanently: the process gets the uid and all groups of the user. */
export function becomeUser({ uid, gid, groups }: AgentAccount): void {
  process.setgroups?.(groups)
  process.setgid?.(gid)
  process.setuid?.(uid)
}
