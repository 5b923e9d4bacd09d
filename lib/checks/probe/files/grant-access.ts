import { existsSync } from 'node:fs'
import { quoteWord } from '@lvs/plugin/text'
import { fix, type Hint, orElse } from '#core/action.ts'
import { findSshUser } from '../this-host.ts'

/** This command shows what the agent cannot read on its own host, and how to open the door for it. */
export function advisePermissions(): Hint {
  const user: string | undefined = findSshUser()
  return [
    fix(
      'Run as root',
      `lvs-checks permissions${user === undefined ? '' : ` --ssh --user ${quoteWord(user)}`}`,
    ),
  ]
}

/** The monitoring host has started this process, by ssh or NRPE. */
export function isAgent(): boolean {
  return findSshUser() !== undefined || process.env.NRPE_PROGRAMVERSION !== undefined
}

/** Only the monitoring host knows the options of calls by ssh, so `lvs-checks permissions` may miss this file. */
export function adviseForFile([grant]: Hint): Hint {
  return [...advisePermissions(), ...(grant === undefined || !isAgent() ? [] : [orElse(grant)])]
}

/** The command that lets a user read a file, or enter a folder with `x`. Debian does not install setfacl by default. */
export function grantAccess(user: string, permission: 'r' | 'x', path: string): string {
  const word = quoteWord(path)
  if (existsSync('/usr/bin/setfacl')) return `setfacl -m u:${user}:${permission} ${word}`
  return `chgrp $(id -g ${user}) ${word} && chmod g+${permission} ${word}`
}
