import type { FileFacts, NonRootWritablePath } from '@lvs/host/files'
import { type Action, fix, inspect, runCommand } from '@lvs/host/findings'
import { type DescribeFile, searchProgram } from '@lvs/host/keepalived'
import { changesOf, type GlobalModel, type Model, type Script } from '@lvs/host/keepalived-conf'
import type { Failure } from '@lvs/host/probes'
import { quote, quoteWord } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import type { HostDiagnostic } from '../rules.ts'

/** Reports the scripts that keepalived cannot run. Each program is reported once, at its first place. */
export async function lintScripts(
  { scripts: all, global }: Model,
  describeFile: DescribeFile,
  runsAsRoot: (script: Script) => Promise<boolean>,
): Promise<HostDiagnostic[]> {
  const diagnostics: HostDiagnostic[] = []
  for (const [program, scripts] of Map.groupBy(all, ({ words }) => words[0] ?? '')) {
    if (program === '') continue
    if (program.includes('/')) {
      const problems = await lintProgram(program, global, describeFile, async () => {
        const asRoot = await Promise.all(scripts.map(runsAsRoot))
        return (
          asRoot.includes(true) ||
          scripts.some(({ account = global.scriptUser }) => account?.group === 'root')
        )
      })
      diagnostics.push(...problems.map(problem => atScripts(problem, scripts)))
      continue
    }
    const { path, found } = (await searchProgram(program, describeFile)) ?? {}
    if (!found?.ok) diagnostics.push(atScripts(explainSearch(program, found), scripts))
    else if (changesOf(global.version).has('searchesOnlyAsRoot')) {
      const asRoot = await Promise.all(scripts.map(runsAsRoot))
      const refused = scripts.filter((_, index) => !asRoot[index])
      const text = `keepalived does not run the script ${quote(program)}: it needs a full path, because its user is not root`
      const hint = [fix(`Write its full path: ${found.value.direct ?? path}`)]
      if (refused.length > 0) diagnostics.push(atScripts({ rule: 'script-needs-path', text, hint }, refused))
    }
  }
  return diagnostics
}

/**
 * Adds the positions of the scripts to a problem.
 * @param scripts the uses of one program
 */
export function atScripts(problem: HostDiagnostic, scripts: readonly Script[]): HostDiagnostic {
  const [first, ...others] = scripts
  return {
    ...problem,
    mark: first?.mark,
    related: others.slice(0, 5).map(({ mark }) => ({ mark, text: 'the same script' })),
    affected: scripts.map(({ mark }) => mark),
    values: { ...problem.values, script: first?.words[0] ?? '', keywords: listKeywords(scripts) },
  }
}

/**
 * Lists the keywords that name these scripts.
 * A prediction needs them, because the monitoring host does not know the programs of health checks.
 */
export function listKeywords(scripts: readonly Script[]): string {
  return uniq(scripts.map(({ keyword }) => keyword)).join(' ')
}

/**
 * Checks whether keepalived can run a program that is given by its path.
 * @param usesRoot whether keepalived runs it with the user or the group root
 */
async function lintProgram(
  program: string,
  { scriptSecurity, version }: GlobalModel,
  describeFile: DescribeFile,
  usesRoot: () => Promise<boolean>,
): Promise<HostDiagnostic[]> {
  // keepalived takes these relative to a directory that is unknown here.
  if (!program.startsWith('/')) return []
  const script = `script ${quote(program)}`
  const found = await describeFile(program)
  const hint = [inspect('Check the path', `ls -l ${quoteWord(program)}`)]
  const missing = (problem: string): HostDiagnostic[] => [
    { rule: 'script-missing', text: `${script} ${problem}`, hint },
  ]
  if (!found.ok) {
    if (found.kind === 'missing') return missing('does not exist')
    return [{ rule: 'script-unseen', text: `${script} was not tested: ${found.text}` }]
  }
  // `changeable`: the parts of the path that other users than root may change. `direct`: the path without linked directories.
  const { type, mode, changeable, direct } = found.value
  if (type === 'directory') return missing('is a directory')
  if (type === 'other') return missing('is not a regular file')
  if ((mode & 0o111) === 0) {
    const text = `${script} is not executable (mode ${mode.toString(8).padStart(4, '0')})`
    return [{ rule: 'script-not-executable', text, hint: [runCommand(`chmod a+x ${quoteWord(program)}`)] }]
  }
  // keepalived only examines the path of a program that gets the rights of root (check_script_secure() in notify.c).
  const isExamined = async () => (mode & 0o6000) !== 0 || usesRoot()
  if (direct !== undefined && changesOf(version).has('refusesLinkedFolders') && (await isExamined())) {
    const text = `keepalived does not run the ${script}: a directory in its path is a symbolic link`
    return [{ rule: 'script-linked-folder', text, hint: [fix(`Write its direct path: ${direct}`)] }]
  }
  const problems = await lintInterpreter(program, found.value, describeFile)
  const [first] = changeable
  if (!scriptSecurity || first === undefined || !(await isExamined())) return problems
  const text = `keepalived does not run the ${script} as root: another user may change ${quote(first.path)}`
  return [...problems, { rule: 'script-insecure', text, hint: [restrictToRoot(program, first)] }]
}

/** Returns the fix that lets only root change a program. Directories such as /home/alice must keep their owner. */
export function restrictToRoot(program: string, { path }: NonRootWritablePath): Action {
  const mayBelongToRoot = path === program || /^\/(?:etc|opt|usr)\//.test(path)
  return mayBelongToRoot
    ? runCommand(`chown root:root ${quoteWord(path)} && chmod go-w ${quoteWord(path)}`)
    : fix('Move it to a directory that only root can change, such as /usr/local/sbin, and write its new path')
}

function explainSearch(program: string, problem: Failure | undefined): HostDiagnostic {
  if (problem !== undefined)
    return { rule: 'script-unseen', text: `script ${quote(program)} was not tested: ${problem.text}` }
  const text = `keepalived does not find the script ${quote(program)}`
  const hint = [fix(`Install ${program}. If it is in another directory, write its full path`)]
  return { rule: 'script-missing', text, hint }
}

async function lintInterpreter(
  program: string,
  { firstLine = '' }: FileFacts,
  describeFile: DescribeFile,
): Promise<HostDiagnostic[]> {
  const [, interpreter = ''] = /^#![ \t]*([^ \t\n]+)/.exec(firstLine) ?? []
  if (interpreter === '') return []
  const subject = `script ${quote(program)} cannot run`
  const rule = 'script-interpreter'
  if (interpreter.endsWith('\r') || /\r\n?$/.test(firstLine)) {
    const text = `${subject}: its first line ends in CR LF`
    return [{ rule, text, hint: [runCommand(`sed -i 's/\\r$//' ${quoteWord(program)}`)] }]
  }
  if (!interpreter.startsWith('/')) return []
  const found = await describeFile(interpreter)
  if (found.ok || found.kind !== 'missing') return []
  const text = `${subject}: its first line names ${quote(interpreter)}, which does not exist`
  return [{ rule, text, hint: [fix(`Install ${interpreter}, or correct the first line of ${program}`)] }]
}
