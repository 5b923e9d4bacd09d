/** Builds hints for files that the user of the check may not read. */

import { existsSync } from 'node:fs'
import { quoteWord } from '@lvs/plugin/text'
import { fix, type Hint, orElse } from '#core/action.ts'
import { findSshUser } from '../this-host.ts'

/**
 * Returns the hint to run `lvs-checks permissions`.
 * That command shows what the agent cannot read on its own host, and how to set up the privileged helper for it.
 */
export function advisePermissions(): Hint {
  const user: string | undefined = findSshUser()
  return [
    fix(
      'Run as root',
      `lvs-checks permissions${user === undefined ? '' : ` --ssh --user ${quoteWord(user)}`}`,
    ),
  ]
}

/** True if the monitoring host has started this process, by ssh or NRPE. */
export function isAgent(): boolean {
  return findSshUser() !== undefined || process.env.NRPE_PROGRAMVERSION !== undefined
}

/**
 * Returns the hint to run `lvs-checks permissions`, and for an agent also the direct grant.
 * Only the monitoring host knows the options of calls by ssh, so that command may miss this file.
 */
export function adviseForFile([grant]: Hint): Hint {
  return [...advisePermissions(), ...(grant === undefined || !isAgent() ? [] : [orElse(grant)])]
}

/** Returns the command that lets a user read a file, or enter a directory with `x`. Debian does not install setfacl by default. */
export function grantAccess(user: string, permission: 'r' | 'x' | 'rx', path: string): string {
  const word = quoteWord(path)
  if (existsSync('/usr/bin/setfacl')) return `setfacl -m u:${user}:${permission} ${word}`
  return `chgrp $(id -g ${user}) ${word} && chmod g+${permission} ${word}`
}
