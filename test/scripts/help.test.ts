/** Reads all help at once: that of each command and check, and the pages that are made from their options. */

import { expect, test } from 'vitest'
import { diffHelp } from '../../lib/cluster/commands/diff/options.ts'
import { showDocs } from '../../lib/cluster/commands/docs/docs.ts'
import { doorHelp } from '../../lib/cluster/commands/door/options.ts'
import { explain } from '../../lib/cluster/commands/explain/explain.ts'
import { describeProgram } from '../../lib/cluster/commands/help/program.ts'
import { initHelp } from '../../lib/cluster/commands/init/init.ts'
import { installLinks } from '../../lib/cluster/commands/install/install.ts'
import { objectsHelp } from '../../lib/cluster/commands/objects/help.ts'
import { permissionsHelp } from '../../lib/cluster/commands/permissions/options.ts'
import { serveHelp } from '../../lib/cluster/commands/serve/options.ts'
import { setupHelp } from '../../lib/cluster/commands/setup/options.ts'
import { sshCommandHelp, sshCommandOptions, sshSetupHelp } from '../../lib/cluster/commands/ssh/options.ts'
import { statusHelp } from '../../lib/cluster/commands/status/command.ts'
import { tryScriptHelp } from '../../lib/cluster/commands/try-script/options.ts'
import { whatIfHelp } from '../../lib/cluster/commands/what-if/command.ts'
import { renderHelp } from '../../lib/plugin/options/help.ts'
import type { OptionTable } from '../../lib/plugin/options/option.ts'
import { findName } from '../../lib/plugin/options/parse.ts'
import { completedOf, programWords } from '../../scripts/generate/completion.ts'
import { renderShellFiles, type ShellFiles } from '../../scripts/package/shell-files.ts'
import { checks, variants } from '../support/contract.ts'
import { files } from './example-files.ts'

const ofVerbs: Readonly<Record<string, string>> = {
  help: describeProgram(undefined, checks).stdout,
  status: statusHelp(),
  'what-if': whatIfHelp(),
  init: initHelp(),
  explain: explain(['--help'], checks).stdout,
  objects: objectsHelp(undefined),
  permissions: permissionsHelp(),
  diff: diffHelp(),
  door: doorHelp(),
  'try-script': tryScriptHelp(),
  setup: setupHelp(),
  'ssh-setup': sshSetupHelp(),
  'ssh-command': sshCommandHelp(),
  serve: serveHelp(),
  install: installLinks(['--help'], []).stdout,
  docs: showDocs(['--help']).stdout,
}
const ofChecks = checks.map(check => {
  const options = check.modes.flatMap(mode => Object.values(mode.options))
  const topics = new Set(['', 'all', ...options.map(({ section = '' }) => section)])
  const texts = check.modes.flatMap(mode => [...topics].map(topic => renderHelp(check, mode, '1.0.0', topic)))
  return [check.name, texts.join('\n')] as const
})
const helps: (readonly [command: string, text: string])[] = [...Object.entries(ofVerbs), ...ofChecks]
const { man, completion }: ShellFiles = await renderShellFiles()
const pages = [
  ...[...files].filter(([path]) => /\/(?:checks|rules)\/|commands\.c/.test(path)),
  ...man,
  ...Object.entries(completion).map(([name, text]) => [`completion/${name}`, text] as const),
].map(([path, text]) => [path, text.replaceAll('\\-', '-').replace(/\\f[A-Z]/g, '')] as const)

const commands = [...completedOf(checks), { key: 'ssh-command', table: sshCommandOptions }]
const tablesOf = (command: string): OptionTable[] =>
  commands.flatMap(({ key, table }) => (key.split(' ')[0] === command ? [table] : []))
const has = (command: string, option: string): boolean =>
  option === 'help' || tablesOf(command).some(table => findName(table, option) !== undefined)
const find = (text: string, pattern: RegExp): string[] => [...new Set(text.match(pattern))]

test('each verb has a help', () => {
  const { subcommands, names } = programWords(checks)
  expect(subcommands.filter(each => !names.includes(each) && !ofVerbs[each])).toEqual([])
  expect(helps.filter(([, text]) => / UNKNOWN - /.test(text))).toEqual([])
})

const shortHelps: (readonly [command: string, text: string])[] = [
  ...Object.entries(ofVerbs).filter(([verb]) => verb !== 'help'),
  ...variants.map(({ check, mode, title }) => [title, renderHelp(check, mode, '1.0.0')] as const),
]

test.each(shortHelps)('the short help of %s lists the options of its examples', (title, text) => {
  const [command = ''] = title.split(' ')
  const calls: string = find(text, new RegExp(`(?<=^  (?:lvs-checks )?${command} )[^|>\\n]*`, 'gm')).join(' ')
  // The flag of a mode selects the help itself, and `permissions` takes the call of a check.
  const used: string[] = find(calls.replace(/ ?check_.*/, ''), /(?<!\S)--?[a-zA-Z][\w-]*/g).filter(
    word => !title.split(' ').includes(word),
  )
  const listed: string[] = find(text, /(?<=^ +(?:-\w, )?)--?[\w-]+/gm)
  expect(used.filter(word => !listed.includes(word))).toEqual([])
})

test.each(shortHelps)('the short help of %s shows a range if an option takes one', (_, text) => {
  expect(/A RANGE .*10:20/.test(text)).toBe(/=RANGE/.test(text))
})

test.each([...helps, ...pages])('%s has no remains of a program', (name, text) => {
  const values =
    /.{0,30}(?:(?<!an )\bundefined\b(?!-def)|(?<!dev\/|[!=]= |callv\()\bnull\b(?!-check)|\bNaN\b|\[object |Infinity|Default: \.).{0,30}/g
  const repeated = /Repeatable[^.]*\.\s+Repeatable/g
  expect([...find(text, values), ...find(text, repeated)]).toEqual([])
  // Shells have such placeholders.
  if (!/completion|rules/.test(name))
    expect(find(text, /.{0,30}(?:\$\{|\{\{\w|\bTODO\b|``(?<!```)(?!`)| \(\))/g)).toEqual([])
  const emptyHeadings = /^(?:(#+) .*\n+(?=\1 |(?![\s\S]))|\.S[HS] .*\n(?=\.SH)|\.SS .*\n(?=\.SS))/gm
  if (/\.(?:md|1)$/.test(name))
    expect(find(text.replace(/^```[\s\S]*?^```/gm, 'code'), emptyHeadings)).toEqual([])
})

test.each(helps)(
  'the help of %s has no empty heading, and mentions only its own options',
  (command, text) => {
    expect(find(text, /(?<=\n\n)[A-Z][^.:\n]{0,40}\n(?!.)/g)).toEqual([])
    const own: string = text
      .replace(/\s+/g, ' ')
      .replace(/lvs-checks status --save|systemctl enable --now/g, '')
    expect(find(own, /(?<=(?<![\w-])--)[a-zA-Z][\w-]*/g).filter(option => !has(command, option))).toEqual([])
  },
)

test.each([...helps, ...pages])('%s names only commands, options and pages that exist', (_, text) => {
  const verbs: string[] = [...Object.keys(ofVerbs), ...checks.map(({ name }) => name)]
  const typed = /(?<=(?:^ *|`|: |[Rr]un |for )lvs-checks )[a-z][\w-]*/gm
  expect(find(text, typed).filter(verb => !verbs.includes(verb))).toEqual([])
  const calls = find(text, /(?:(?<=lvs-checks )[a-z-]+|(?<![\w/-])check_\w+)(?: [^\s`'|;,()]+)+/g)
  const unknown = calls.filter(call => {
    const [command = '', ...words] = call
      .split(/ (?=check_|lvs-checks)|\.(?: |$)/, 1)
      .join()
      .split(' ')
    return (
      verbs.includes(command) &&
      words[0] !== undefined &&
      /^-|^\S*[\d.]/.test(words[0]) &&
      words.some(word => /^--\w/.test(word) && !has(command, word.slice(2).replace(/[=:].*/, '')))
    )
  })
  expect(unknown).toEqual([])
  const missing = find(text, /(?<=lvs-checks docs )[a-z][\w/-]*/g).filter(
    page => showDocs([page]).exitCode !== 0,
  )
  expect(missing).toEqual([])
})
