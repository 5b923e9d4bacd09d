import { quote } from '@lvs/plugin/text'
import { groupAlike } from '#core/group-alike.ts'
import type { Model, Script } from '#parsers/keepalived/model.ts'
import type { Changeable } from '#probe/files/file-facts.ts'
import { type DescribeFile, searchProgram } from '#probe/host/script-start.ts'
import type { HostDiagnostic } from '../rules.ts'
import { restrictToRoot } from './scripts.ts'

/** What decides who can become root through a script. */
interface Powers {
  readonly runsAsRoot: (script: Script) => Promise<boolean>
  /** Whether a user other than root is in a group. */
  readonly hasMembers: (group: number) => Promise<boolean>
}

/**
 * Programs that keepalived runs as root, although another user can change them. With enable_script_security it refuses
 * them itself.
 */
export async function lintSecurity(
  model: Model,
  describeFile: DescribeFile,
  powers: Powers,
): Promise<HostDiagnostic[]> {
  if (model.global.scriptSecurity) return []
  const uses: { path: string; script: Script; changeable: Changeable }[] = []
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
      related: others.slice(0, 5).map(each => ({ mark: each.script.mark, text: 'the same program' })),
    }
  })
}

async function findReallyChangeable(
  path: string,
  describeFile: DescribeFile,
  { hasMembers }: Powers,
): Promise<Changeable | undefined> {
  const found = await describeFile(path)
  for (const each of found.ok ? found.value.changeable : []) {
    if (each.group === undefined || (await hasMembers(each.group))) return each
  }
  return undefined
}

/** Programs whose first argument is a script, which need not be executable. */
const interpreters = /^(?:env|sudo|(?:ba|da|k|z)?sh|(?:python|perl|php|ruby|lua|node)[\d.]*)$/

/**
 * The files that a script line runs: `killall -0 haproxy` is /usr/bin/killall, and `sh -c '/opt/check web'` runs
 * /opt/check too. An executable file in an argument counts as a program.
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
