import { existsSync } from 'node:fs'
import { fix } from '../../core/action.ts'
import { quoteWord } from '../../core/shell-word.ts'

/** What the agent cannot read on its own host often takes several steps to grant. This command shows them. */
export const permissionsHint = [fix('Run as root', 'lvs-checks permissions')]

/** The command that lets a user read a file, or enter a folder with `x`. Debian does not install setfacl by default. */
export function grantAccess(user: string, permission: 'r' | 'x', path: string): string {
  const word = quoteWord(path)
  if (existsSync('/usr/bin/setfacl')) return `setfacl -m u:${user}:${permission} ${word}`
  return `chgrp $(id -g ${user}) ${word} && chmod g+${permission} ${word}`
}
