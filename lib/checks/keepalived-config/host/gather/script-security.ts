/** Finds the scripts of keepalived.conf through which another user can become root. */

import { groupAlike } from '@lvs/host/data'
import type { NonRootWritablePath } from '@lvs/host/files'
import { type DescribeFile, searchProgram } from '@lvs/host/keepalived'
import type { Model, Script } from '@lvs/host/keepalived-conf'
import { quote } from '@lvs/plugin/text'
import type { HostDiagnostic } from '../rules.ts'
import { restrictToRoot } from './scripts.ts'

/** What decides who can become root through a script. */
interface PrivilegeQueries {
  readonly runsAsRoot: (script: Script) => Promise<boolean>
  /** Whether a user other than root is in a group. */
  readonly hasMembers: (group: number) => Promise<boolean>
}

/**
 * Reports programs that keepalived runs as root, although another user can change them.
 * With enable_script_security, it refuses them itself.
 */
export async function lintSecurity(
  model: Model,
  describeFile: DescribeFile,
  powers: PrivilegeQueries,
): Promise<HostDiagnostic[]> {
  if (model.global.scriptSecurity) return []
  const uses: { path: string; script: Script; changeable: NonRootWritablePath }[] = []
  for (const script of model.scripts) {
    for (const path of await findPrograms(script, describeFile)) {
      const changeable = await findReallyChangeable(path, describeFile, powers)
      if (changeable !== undefined && (await powers.runsAsRoot(script)))
        uses.push({ path, script, changeable })
    }
  }
  return groupAlike(uses, ({ path }) => path).map(([first, ...others]) => {
    const { path, script, changeable } = first
    const what = changeable.path === path ? 'it' : quote(changeable.path)
    const isOfStart = ['startup_script', 'shutdown_script'].includes(script.keyword)
    return {
      rule: isOfStart ? 'start-script-security' : 'script-security',
      text: `keepalived runs ${quote(path)} as root, but another user can change ${what}`,
      mark: script.mark,
      hint: [restrictToRoot(path, changeable)],
      affected: [first, ...others].map(each => each.script.mark),
      values: { script: path },
      related: others.slice(0, 5).map(other => ({ mark: other.script.mark, text: 'the same program' })),
    }
  })
}

/** Returns the first part of a path that another user than root can change. A writable group only counts if it has members. */
async function findReallyChangeable(
  path: string,
  describeFile: DescribeFile,
  { hasMembers }: PrivilegeQueries,
): Promise<NonRootWritablePath | undefined> {
  const found = await describeFile(path)
  for (const path of found.ok ? found.value.changeable : []) {
    if (path.group === undefined || (await hasMembers(path.group))) return path
  }
  return undefined
}

/** Programs whose first argument is a script, which need not be executable. */
const interpreters = /^(?:env|sudo|(?:ba|da|k|z)?sh|(?:python|perl|php|ruby|lua|node)[\d.]*)$/

/**
 * Returns the files that a script line runs:
 * `killall -0 haproxy` is /usr/bin/killall, and `sh -c '/opt/check web'` runs /opt/check too.
 * An executable file in an argument counts as a program.
 */
async function findPrograms(
  { words: [program = '', ...rest] }: Script,
  describeFile: DescribeFile,
): Promise<string[]> {
  const first = program.includes('/') ? program : (await searchProgram(program, describeFile))?.path
  const isInterpreter = interpreters.test(program.slice(program.lastIndexOf('/') + 1))
  const paths = rest.flatMap(word => word.split(/[\s;&|()<>'"`$=]+/)).filter(each => each.startsWith('/'))
  const others: string[] = []
  for (const path of new Set(paths)) {
    const found = await describeFile(path)
    if (!found.ok || found.value.type !== 'file') continue
    const isScript = isInterpreter && !rest.includes('-c') && others.length === 0
    if (isScript || (found.value.mode & 0o111) !== 0) others.push(path)
  }
  return first?.startsWith('/') ? [first, ...others] : others
}
