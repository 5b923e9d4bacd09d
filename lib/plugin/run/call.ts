/** Turns a command line into a call, or into a result that runs no check: the help, the version, or a usage error. */

import type { Call, Check, Mode } from '../check.ts'
import type { GivenOption } from '../options/assign.ts'
import { commonIdle, commonOptions, validateCommon } from '../options/common.ts'
import { renderHelp } from '../options/help.ts'
import type { IneffectiveOptions } from '../options/ineffective-options.ts'
import type { OptionTable, OptionValues } from '../options/option.ts'
import { containsFlag, findName, type Parsed, parseOptions, textsOf } from '../options/parse.ts'
import type { Result } from '../output/print.ts'
import { renderLine, renderText } from '../output/render.ts'
import type { Action } from '../result/action.ts'
import { state } from '../result/finding.ts'
import { exitCodes } from '../result/state.ts'
import { advise } from '../text/nearest.ts'
import { quote } from '../text/text.ts'

/** The result of a command line that runs no check. `reason` is the usage error, and is absent for the help or the version. */
export type UsageResult = Result & { readonly reason?: string }

/** The result of a refused command line, without the key that only programs read. */
export function withoutReason({ exitCode, stdout }: UsageResult): Result {
  return { exitCode, stdout }
}

/** Reads a command line, and the files of its --extra-opts. */
export async function loadCall<C extends Check>(
  check: C,
  argv: readonly string[],
  probes: unknown,
  isTerminal?: boolean,
): Promise<Call<C> | UsageResult> {
  const mayNameFile = (word: string) =>
    word.startsWith('--e') && '--extra-opts'.startsWith(word.split('=', 1).join())
  if (!argv.some(mayNameFile) || argv[0] === 'help') return readCall(check, argv)
  try {
    const { readFileWords } = await import('../options/extra-opts/expand.ts')
    const syntaxOf = (mode: Mode) => ({ ...mode, table: tableOf(check, mode) })
    const [first, ...others] = check.modes
    const files = await check.suite?.openIniFiles?.(probes)
    const words = await readFileWords(
      check.name,
      [syntaxOf(first), ...others.map(syntaxOf)],
      argv,
      files,
      check.suite?.synonyms,
    )
    if (!words.ok) {
      if (containsFlag(commonOptions, argv, 'help')) return showHelp(check, readWords(check, argv).mode, argv)
      return containsFlag(commonOptions, argv, 'version')
        ? showVersion(check)
        : unknown(check, words.text, words.hint, isTerminal)
    }
    const call = readCall(check, prependFileWords(words.value, argv))
    return 'exitCode' in call ? call : { ...call, argv, fileWords: words.value }
  } catch (error) {
    return unknown(check, describeBug(check, error))
  }
}

/**
 * Puts the options of files before the command line. The empty --extra-opts only separates them: without it, the parser
 * could take a host at the start of the command line for the rest of a secret from the file.
 */
function prependFileWords(fileWords: readonly string[], argv: readonly string[]): readonly string[] {
  return fileWords.length === 0 ? argv : [...fileWords, '--extra-opts=', ...argv]
}

/** Reads a command line without the files of --extra-opts. Returns the result if there is nothing to check: the help, the version, or a mistake. */
export function readCall<C extends Check>(check: C, argv: readonly string[]): Call<C> | UsageResult {
  if (argv[0] === 'help') return readCall(check, ['--help', ...argv.slice(1)])
  try {
    const { mode, table, parsed } = readWords(check, argv)
    if (!parsed.ok) {
      // -h works on a command line with mistakes, too. On a correct one it may be the value of another option.
      if (containsFlag(table, argv, 'help')) return showHelp(check, mode, argv)
      if (containsFlag(table, argv, 'version')) return showVersion(check)
      return unknown(check, explainForeignOption(check, mode, argv) ?? parsed.problem)
    }
    const values = extendTimeout({ check, mode, argv, values: parsed.values as Call['values'] })
    if (values.help !== undefined) return showHelp(check, mode, argv)
    if (values.version) return showVersion(check)
    const problem =
      twoModes(check, values) ??
      unknownRule(check, values) ??
      validateCommon(values) ??
      mode.validate?.(values)
    return problem === undefined ? { check, mode, values, argv } : unknown(check, problem)
  } catch (error) {
    return unknown(check, describeBug(check, error))
  }
}

/** The maximum timeout that other options can imply. Nagios and Icinga kill a check after 60 s, and its output is lost. */
const maxImpliedSeconds = 50

/** Extends the timeout to what the other options need, unless -t is given. check_http and check_ping do the same. */
function extendTimeout(call: Call): Call['values'] {
  const { mode, values } = call
  const timeout: number = Math.min(maxImpliedSeconds, mode.neededSeconds?.(values) ?? 0)
  const isKept: boolean = timeout <= values.timeout || listGiven(call).some(({ name }) => name === 'timeout')
  return isKept ? values : { ...values, timeout }
}

/** A command line as one mode of the check reads it. */
interface ParsedCommandLine {
  readonly mode: Mode
  readonly table: OptionTable
  readonly parsed: Parsed<OptionTable>
}

/**
 * Reads a command line in the mode that it selects. Only parsing shows for certain which one that is: the flag may be
 * shortened (`--tc`), and a word that looks like it may be the value of another option.
 */
function readWords(check: Check, argv: readonly string[]): ParsedCommandLine {
  const named = check.modes.find(mode => mode.flag !== undefined && argv.includes(`--${mode.flag}`))
  const guess = readAs(check, named ?? check.modes[0], argv)
  if (!guess.parsed.ok) return guess
  const selected = modesGiven(check, guess.parsed.values)[0] ?? check.modes[0]
  return selected === guess.mode ? guess : readAs(check, selected, argv)
}

function readAs(check: Check, mode: Mode, argv: readonly string[]): ParsedCommandLine {
  const table = tableOf(check, mode)
  return { mode, table, parsed: parseOptions(table, argv, mode.positional, check.suite?.synonyms) }
}

function modesGiven(check: Check, values: Readonly<Record<string, unknown>>): Mode[] {
  return check.modes.filter(mode => mode.flag !== undefined && values[mode.flag] === true)
}

function twoModes(check: Check, values: Readonly<Record<string, unknown>>): string | undefined {
  const given = modesGiven(check, values).map(mode => `--${mode.flag}`)
  return given.length > 1 ? `use only one of ${given.join(' and ')}` : undefined
}

/** Renders the help. The word after --help selects a part of it: `--help all`, `--help tls`. */
function showHelp(check: Check, mode: Mode, argv: readonly string[]): Result {
  const [, word] = /(?:^| )(?:-h|--help)[ =](\S+)/.exec(argv.join(' ')) ?? []
  return { exitCode: exitCodes.UNKNOWN, stdout: renderHelp(check, mode, check.version, word) }
}

function showVersion(check: Check): Result {
  return { exitCode: exitCodes.UNKNOWN, stdout: `${check.name} ${check.version}\n` }
}

const tables = new WeakMap<Check, Map<Mode, OptionTable>>()

/** All options that a mode accepts. */
export function tableOf(check: Check, mode: Mode): OptionTable {
  const ofModes = tables.getOrInsertComputed(check, () => new Map())
  return ofModes.getOrInsertComputed(mode, () => ({ ...commonOptions, ...modeFlags(check), ...mode.options }))
}

/** Returns all declarations of when an option of this mode has no effect. */
export function ineffectiveOptionsOf(mode: Mode): readonly IneffectiveOptions<Call['values']>[] {
  return [...(mode.idle ?? []), ...commonIdle]
}

function modeFlags(check: Check): OptionTable {
  return Object.fromEntries(
    check.modes.flatMap(({ flag }) =>
      flag === undefined ? [] : [[flag, { type: 'flag', help: '' }] as const],
    ),
  )
}

/** Explains an option of another plugin, or of another mode of this check. */
function explainForeignOption(check: Check, mode: Mode, argv: readonly string[]): string | undefined {
  for (const word of argv) {
    const written = word.startsWith('--')
      ? word.split('=', 1)[0]
      : word.startsWith('-')
        ? word.slice(0, 2)
        : undefined
    if (written === undefined || hasOption({ ...commonOptions, ...mode.options }, written)) continue
    const [, declined] =
      Object.entries(mode.declined ?? {}).find(([names]) => names.split(' ').includes(written)) ?? []
    if (declined !== undefined) return `${written} is not supported: ${declined}`
    const others = check.modes.filter(mode => mode.flag !== undefined && hasOption(mode.options, written))
    if (others.length > 0 && !hasOption(modeFlags(check), written)) {
      return `${written} requires ${others.map(({ flag }) => `--${flag}`).join(' or ')}`
    }
  }
  return undefined
}

function hasOption(table: OptionTable, written: string): boolean {
  if (written.startsWith('--')) return findName(table, written.slice(2)) !== undefined
  return Object.values(table).some(option => option.short === written.slice(1))
}

function unknownRule(check: Check, values: OptionValues<typeof commonOptions>): string | undefined {
  const names = Object.keys(check.rules)
  const unknownEntry = values.state.find(each => !names.includes(each.rule))
  if (unknownEntry === undefined) return undefined
  const explain = check.suite?.explainCommand
  const advice = advise(unknownEntry.rule, names, explain && `${explain} ${check.name} lists them`)
  return `--state: unknown rule ${quote(unknownEntry.rule)}, ${advice}`
}

/** The options of a call as they were written: those of its files, and those on its command line. */
export function listGiven({ check, mode, argv, fileWords = [] }: Call): readonly GivenOption[] {
  const read = textsOf(tableOf(check, mode), prependFileWords(fileWords, argv), mode.positional)
  return read.ok ? read.given : []
}

/** The result of a check that has thrown an error. */
export function reportBug(check: Check, error: unknown): Result {
  return withoutReason(unknown(check, describeBug(check, error)))
}

/** The sentence about an error that a check has thrown. */
export function describeBug(check: Check, error: unknown): string {
  return `internal error: ${describeError(error)}. This is a bug in ${check.name}, not a problem of the ${check.suite?.subject ?? 'service'}`
}

function unknown(
  { service }: Check,
  text: string,
  actions?: readonly Action[],
  isTerminal?: boolean,
): UsageResult {
  const stdout =
    actions === undefined
      ? renderLine(service, 'UNKNOWN', text)
      : renderText(state('UNKNOWN', text, { actions }), { service, verbosity: 0, colour: false, isTerminal })
  return { exitCode: exitCodes.UNKNOWN, stdout, reason: text }
}

/** The message of an error and its place in our code. */
function describeError(error: unknown): string {
  if (!(error instanceof Error)) return quote(String(error))
  const place = /\(?([^()\s/]{1,100}:\d+:\d+)\)?$/m.exec(error.stack ?? '')?.[1]
  return `${error.name}: ${error.message}${place === undefined ? '' : ` at ${place}`}`
}
