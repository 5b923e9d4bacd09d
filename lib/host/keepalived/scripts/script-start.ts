/** Imitates how keepalived finds and starts a script. */

import type { FileFacts } from '#files/file-facts.ts'
import { requiredAccount, usualUser } from '#keepalived-conf/global/account.ts'
import type { Account, Model, Script } from '#keepalived-conf/model.ts'
import { changesOf } from '#keepalived-conf/version.ts'
import type { Outcome } from '#probes/outcome.ts'
import { baseName } from '#system/parse/processes.ts'

/** Returns the type and the permissions of a file. */
export type DescribeFile = (path: string) => Promise<Outcome<FileFacts>>

/** The directories in which keepalived searches for a program without a path, in its order. */
export const scriptSearchPath = [
  '/usr/local/sbin',
  '/usr/local/bin',
  '/usr/sbin',
  '/usr/bin',
  '/sbin',
  '/bin',
] as const

/** Returns the first path in `scriptSearchPath` that has this program, or that this user cannot see. */
export async function searchProgram(
  program: string,
  describeFile: DescribeFile,
): Promise<{ readonly path: string; readonly found: Outcome<FileFacts> } | undefined> {
  for (const path of scriptSearchPath.map(directory => `${directory}/${program}`)) {
    const found = await describeFile(path)
    if (found.ok || found.kind !== 'missing') return { path, found }
  }
  return undefined
}

/** The account that keepalived tries first for a script. */
export function accountOf(script: Script, { global }: Model): Account {
  return requiredAccount(script, global) ?? { user: usualUser }
}

/** The maximum number of bytes that are read of a script. */
export const textLimit = 65_536

/**
 * Returns the path under which keepalived starts a program: check_script_secure() of its notify.c. Before 2.3.0 it resolves
 * symbolic links. `direct` is the path without linked directories, and `target` the file with another name that it links to.
 */
export async function findStartedPath(
  path: string,
  version: string,
  describe: DescribeFile,
): Promise<string> {
  const found = await describe(path)
  if (!found.ok || changesOf(version).has('keepsProgramName')) return path
  const { target, direct = path, inode } = found.value
  if (target === undefined) return direct
  // The name survives if the directory of the target has it too, as with pkill and pgrep.
  const beside: string = target.replace(/[^/]*$/, () => baseName(path))
  const twin = await describe(beside)
  return twin.ok && twin.value.inode === inode ? beside : target
}

/** True if a script does not begin with `#!`, also because of a byte order mark. */
export function lacksInterpreter({ firstLine = '' }: FileFacts): boolean {
  return /^(?!#!)[\t\n -~]/.test(firstLine) || firstLine.startsWith('\xef\xbb\xbf')
}
