/** Renders the text of `--help` from the option tables and the examples of a check. */

import type { Check, Mode } from '../check.ts'
import { quoteWord } from '../text/shell-word.ts'
import { commonOptionsBeside } from './common.ts'
import { type Option, type OptionTable, takesValue } from './option.ts'

const width = 79

type ManualMode = Pick<Mode, 'flag' | 'options' | 'examples'>

/** The parts of a check that its help shows. */
export interface Manual extends Pick<Check, 'name' | 'summary' | 'rules'> {
  readonly modes: readonly ManualMode[]
}

/**
 * Renders the help that a word after `--help` asks for: everything with `all`, the options about a subject, or else the
 * main options of this mode.
 */
export function renderHelp(check: Manual, mode: ManualMode, version: string, word = ''): string {
  const title = wrap(`${check.name} ${version} - ${check.summary}`, width)
  const found = word === 'all' ? renderAll(check) : renderSubject(check, word.toLowerCase())
  return `${[...title, '', ...(found.length > 0 ? found : renderMain(check, mode))].join('\n')}\n`
}

/** The examples of the short help: three, or two if the lines that name the other modes need the space. */
function listMainExamples(check: Manual, mode: ManualMode): ManualMode['examples'] {
  return mode.examples.slice(0, check.modes.length > 1 ? 2 : 3)
}

/** The options of the short help: the main ones, and those that its examples use. */
export function listMainOptions(check: Manual, mode: ManualMode): [name: string, option: Option][] {
  const words: string[] = listMainExamples(check, mode).flatMap(({ argv }) => argv)
  return Object.entries({ ...mode.options, ...commonOptionsBeside([mode]) }).filter(
    ([name, { main, short }]) => main || words.includes(`--${name}`) || words.includes(`-${short}`),
  )
}

/** A few examples and the main options, on one screen. */
function renderMain(check: Manual, mode: ManualMode): string[] {
  const others = check.modes.filter(manualMode => manualMode !== mode)
  const options: string[] = listMainOptions(check, mode).flatMap(([name, option]) =>
    columns(`  ${usageOf(name, option)}`, shorten(helpOf(option))),
  )
  return [
    ...renderExamples(check, listMainExamples(check, mode)),
    '',
    ...options,
    ...(hasRange(options)
      ? ["  A RANGE of '10' alarms above 10, '10:' below 10, '10:20' outside of 10 to 20."]
      : []),
    '',
    ...columns('  --help all, --help WORD', 'Show everything, or the options about a subject.'),
    ...others.flatMap(({ flag }) =>
      flag === undefined ? [] : columns(`  --${flag} --help`, `Show the options for --${flag}.`),
    ),
  ]
}

/** Shortens a help text to its first sentence and the default. */
function shorten(help: string): string {
  const [first, ...others] = help.split(/(?<=\.) (?=[A-Z-])/)
  return [first, ...others.filter(other => other.startsWith('Default: '))].join(' ')
}

/** Renders the options whose name or heading contains a word. */
function renderSubject(check: Manual, word: string): string[] {
  const isAbout = ([name, { section = '' }]: [string, Option]) =>
    `${section} --${name}`.toLowerCase().includes(word)
  const select = (table: OptionTable) => Object.fromEntries(Object.entries(table).filter(isAbout))
  return word === '' ? [] : renderOptions(check, select).slice(1)
}

function renderAll(check: Manual): string[] {
  const examples = check.modes.flatMap(mode => mode.examples)
  const options: string[] = renderOptions(check, table => table)
  return [
    'Usage',
    ...renderExamples(check, examples),
    ...options,
    '',
    'Problems that it reports, with their states',
    ...Object.entries(check.rules).flatMap(([id, rule]) => {
      const state = rule.state === 'range' ? 'by thresholds' : rule.state.toLowerCase()
      return columns(`  ${id}`, `${state}: ${rule.when}`)
    }),
    '',
    ...wrap((hasRange(options) ? rangeHelp : '') + exitHelp, width),
  ]
}

function hasRange(lines: readonly string[]): boolean {
  return lines.some(line => line.includes('RANGE'))
}

function renderExamples({ name }: Manual, examples: ManualMode['examples']): string[] {
  return examples.flatMap(({ argv, about }) => [
    `  ${[name, ...argv.map(quoteWord)].join(' ')}`,
    `      ${about}`,
  ])
}

function renderOptions({ modes }: Manual, select: (table: OptionTable) => OptionTable): string[] {
  return [
    ...modes.flatMap(mode => renderSections(select(mode.options), labelMode(modes, mode))),
    ...renderSections(select(commonOptionsBeside(modes)), ''),
  ]
}

/** Returns the suffix that names a mode after a heading, such as ` (--tcp)`. The first mode may have no flag. */
export function labelMode(modes: readonly ManualMode[], mode: ManualMode): string {
  if (modes.length === 1) return ''
  if (mode.flag !== undefined) return ` (--${mode.flag}${mode === modes[0] ? ', the default' : ''})`
  return ` (without ${modes.flatMap(({ flag }) => (flag === undefined ? [] : `--${flag}`)).join(' and ')})`
}

const rangeHelp =
  'A RANGE is 10 (alert below 0 or above 10), 10: (below 10), ~:10 (above 10), 10:20 (outside) or @10:20 (inside). '
const exitHelp =
  'Exit codes: 0 OK, 1 WARNING, 2 CRITICAL, 3 UNKNOWN. --help and --version exit with 3, so that a wrong command definition is noticed.'

/** Renders options under their headings. */
export function renderSections(table: OptionTable, suffix: string): string[] {
  const sections = Map.groupBy(Object.entries(table), ([, option]) => option.section ?? 'Options')
  return [...sections].flatMap(([section, options]) => [
    '',
    section + suffix,
    ...options.flatMap(([name, option]) => columns(`  ${usageOf(name, option)}`, helpOf(option))),
  ])
}

/** Formats the usage of an option, such as `-w, --warning=RTA,PL%`. */
export function usageOf(name: string, option: Option): string {
  const short = option.short === undefined ? '    ' : `-${option.short}, `
  if (!takesValue(option)) return `${short}--${name}`
  const value = option.kind.placeholder
  const isOptional = option.type === 'maybe' || (option.type === 'many' && option.valueIsOptional)
  return isOptional ? `${short}--${name}[=${value}]` : `${short}--${name}=${value}`
}

/** Describes an option, with its default. */
export function helpOf(option: Option): string {
  const many = option.type === 'many' ? ' Repeatable.' : ''
  const fallback =
    option.type === 'single' && option.fallbackText !== undefined ? ` Default: ${option.fallbackText}.` : ''
  const aliases = option.aliases === undefined ? '' : ` Also: --${option.aliases.join(', --')}.`
  return option.help.replace(/ Repeatable\.$/, '') + many + fallback + aliases
}

/** Renders a term with its description beside it, or below a long term. */
export function columns(left: string, right: string, gutter = 30): string[] {
  const lines = wrap(right, width - gutter)
  const fits = left.length < gutter - 1
  const first = fits ? left.padEnd(gutter) + (lines.shift() ?? '') : left
  return [first, ...lines.map(line => ' '.repeat(gutter) + line)]
}

/** Breaks a text into lines of at most `limit` characters, between words. */
export function wrap(text: string, limit: number): string[] {
  const lines: string[] = []
  let line = ''
  for (const word of text.split(' ')) {
    if (line !== '' && line.length + 1 + word.length > limit) {
      lines.push(line)
      line = ''
    }
    line = line === '' ? word : `${line} ${word}`
  }
  return line === '' ? lines : [...lines, line]
}
