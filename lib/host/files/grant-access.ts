/** Builds hints for files that the user of the check may not read. */

import { existsSync, statSync } from 'node:fs'
import { quoteWord } from '@lvs/plugin/text'
import { fix, type Hint, orElse } from '#findings/action.ts'
import { attempt } from '#probes/attempt.ts'
import { findSshUser, hasSudoRules } from '#probes/this-host.ts'

/**
 * Returns the hint to run `lvs-checks permissions`.
 * That command shows what the agent cannot read on its own host, and how to set up the privileged helper for it.
 */
export function advisePermissions(): Hint {
  const user: string | undefined = findSshUser()
  const options: string = user === undefined ? '' : ` --ssh --user ${quoteWord(user)}`
  return [fix('Run as root', `lvs-checks permissions${hasSudoRules() ? ' --no-door' : ''}${options}`)]
}

/**
 * Returns `run "COMMAND" as root` for the first line of the output, because Nagios sends no other. Only set under NRPE.
 * Nagios removes ', $ and & from that line. So `lvs-checks permissions --no-door` replaces a command that has them.
 */
export function adviseInFirstLine(command: string): string | undefined {
  if (process.env.NRPE_PROGRAMVERSION === undefined) return undefined
  return `run "${/['$&]/.test(command) ? 'lvs-checks permissions --no-door' : command}" as root`
}

/** True if the monitoring host has started this process, by ssh or NRPE. */
export function isAgent(): boolean {
  return findSshUser() !== undefined || process.env.NRPE_PROGRAMVERSION !== undefined
}

/**
 * Returns the hint to run `lvs-checks permissions`. An agent adds `grant`, the action that opens this one file, because
 * `lvs-checks permissions` may miss the file: only the monitoring host knows the options of calls by ssh.
 */
export function adviseForFile([grant]: Hint): Hint {
  return [...advisePermissions(), ...(grant === undefined || !isAgent() ? [] : [orElse(grant)])]
}

/** Returns the command that lets a user read a file, or enter a directory with `x`. Debian does not install setfacl by default. */
export function grantAccess(user: string, permission: 'r' | 'x' | 'rx', path: string): string {
  const word = quoteWord(path)
  const mode: number = attempt(() => statSync(path).mode) ?? 0
  if (existsSync('/usr/bin/setfacl'))
    return `setfacl -m ${formatAcl(user, permission, (mode >> 3) & 7)} ${word}`
  return `chgrp $(id -g ${user}) ${word} && chmod g+${permission} ${word}`
}

/**
 * Returns the argument of `setfacl -m` for a file whose mode has this digit for the group.
 * Without the mask, setfacl would revive entries that chmod has disabled. keepalived refuses a file if the mask has x.
 */
export function formatAcl(user: string, permission: 'r' | 'x' | 'rx', groupMode: number): string {
  const mask: string[] = ['r', 'w', 'x'].filter(
    (each, at) => permission.includes(each) || groupMode & (4 >> at),
  )
  return quoteWord(`u:${user}:${permission},m::${mask.join('')}`)
}
