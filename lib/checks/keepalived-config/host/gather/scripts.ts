import { quoteWord } from '../../../../core/shell-word.ts'
import { quote } from '../../../../core/text.ts'
import type { Diagnostic } from '../../../../parsers/keepalived/diagnostic.ts'
import type { GlobalModel, Model } from '../../../../parsers/keepalived/model.ts'
import { changesOf } from '../../../../parsers/keepalived/version.ts'
import type { Changeable, FileFacts } from '../../../../probe/files/file-facts.ts'
import type { Outcome } from '../../../../probe/outcome.ts'
import type { hostRules } from '../../rules.ts'

type Rule = keyof typeof hostRules

/** Reads the attributes of a file. */
export type Look = (path: string) => Promise<Outcome<FileFacts>>

/** Folders in which keepalived's child processes look for a program without a path. */
export const folders = [
  '/usr/local/sbin',
  '/usr/local/bin',
  '/usr/sbin',
  '/usr/bin',
  '/sbin',
  '/bin',
] as const

/** Scripts that keepalived cannot run. Each program is reported once, at its first place. */
export async function lintScripts(model: Model, look: Look): Promise<Diagnostic[]> {
  const uses = Map.groupBy(model.scripts, ({ words }) => words[0] ?? '')
  const diagnostics: Diagnostic[] = []
  for (const [program, [first, ...others]] of uses) {
    if (program === '') continue
    const problems = await lintProgram(program, model.global, look)
    const related = others.slice(0, 5).map(({ mark }) => ({ mark, text: 'the same script' }))
    diagnostics.push(...problems.map(each => ({ ...each, mark: first?.mark, related })))
  }
  return diagnostics
}

type Problem = Pick<Diagnostic, 'text' | 'hint'> & { readonly rule: Rule }

async function lintProgram(
  program: string,
  { scriptSecurity, version }: GlobalModel,
  look: Look,
): Promise<Problem[]> {
  if (!program.includes('/')) return findInFolders(program, look)
  // keepalived takes these relative to a folder that is unknown here.
  if (!program.startsWith('/')) return []
  const script = `script ${quote(program)}`
  const found = await look(program)
  const missing = (problem: string): Problem[] => [
    {
      rule: 'script-missing',
      text: `${script} ${problem}`,
      hint: `Check the path: ls -l ${quoteWord(program)}`,
    },
  ]
  if (!found.ok) {
    if (found.kind === 'missing') return missing('does not exist')
    return [{ rule: 'script-unseen', text: `${script} was not tested: ${found.text}` }]
  }
  const { type, mode, changeable, direct } = found.value
  if (type === 'directory') return missing('is a folder')
  if (type === 'other') return missing('is not a regular file')
  if ((mode & 0o111) === 0) {
    const text = `${script} is not executable (mode ${mode.toString(8).padStart(4, '0')})`
    return [{ rule: 'script-not-executable', text, hint: `chmod a+x ${quoteWord(program)}` }]
  }
  if (direct !== undefined && changesOf(version).has('refusesLinkedFolders')) {
    const text = `keepalived does not run the ${script}: a folder in its path is a symbolic link`
    return [{ rule: 'script-linked-folder', text, hint: `Write its direct path: ${direct}` }]
  }
  const problems = await lintInterpreter(program, found.value, look)
  const [first] = changeable
  if (!scriptSecurity || first === undefined) return problems
  const text = `keepalived does not run the ${script} as root: another user may change ${quote(first.path)}`
  return [...problems, { rule: 'script-insecure', text, hint: hintFor(program, first) }]
}

/** How to let only root change a program. Folders such as /home/alice must keep their owner. */
export function hintFor(program: string, { path }: Changeable): string {
  const mayBelongToRoot = path === program || /^\/(?:etc|opt|usr)\//.test(path)
  return mayBelongToRoot
    ? `chown root:root ${quoteWord(path)} && chmod go-w ${quoteWord(path)}`
    : 'Move it to a folder that only root can change, such as /usr/local/sbin, and write its new path'
}

async function findInFolders(program: string, look: Look): Promise<Problem[]> {
  for (const folder of folders) {
    const found = await look(`${folder}/${program}`)
    if (found.ok || found.kind !== 'missing') return []
  }
  const text = `keepalived does not find the script ${quote(program)}`
  return [{ rule: 'script-missing', text, hint: `Write its full path, such as ${folders[1]}/${program}` }]
}

async function lintInterpreter(
  program: string,
  { firstLine = '' }: FileFacts,
  look: Look,
): Promise<Problem[]> {
  const [, interpreter = ''] = /^#![ \t]*([^ \t\n]+)/.exec(firstLine) ?? []
  if (interpreter === '') return []
  const subject = `script ${quote(program)} cannot run`
  const rule = 'script-interpreter'
  if (interpreter.endsWith('\r') || /\r\n?$/.test(firstLine)) {
    const text = `${subject}: its first line ends in CR LF`
    return [{ rule, text, hint: `sed -i 's/\\r$//' ${quoteWord(program)}` }]
  }
  if (!interpreter.startsWith('/')) return []
  const found = await look(interpreter)
  if (found.ok || found.kind !== 'missing') return []
  const text = `${subject}: its first line names ${quote(interpreter)}, which does not exist`
  return [{ rule, text, hint: `Install ${interpreter}, or correct the first line of ${program}` }]
}
