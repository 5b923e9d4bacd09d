/** What all commands of lvs-checks share: their option parser, and their UNKNOWN results. */

import { programService, synonyms } from '@lvs/checks/runtime'
import { exitCodes, type OptionTable, type State } from '@lvs/plugin'
import { type Parsed, parseOptions, type Result, renderLine } from '@lvs/plugin/runner'
import { advise, quote } from '@lvs/plugin/text'

/** Returns the result of a command that prints this text, and exits with the code of this state. */
export function makeResult(state: State, stdout: string): Result {
  return { exitCode: exitCodes[state], stdout }
}

/** Returns the UNKNOWN result for a name that is no check, with a suggestion. */
export function unknownCheck(name: string, names: readonly string[], noun = 'check'): Result {
  const advice: string = advise(name, names, 'lvs-checks --help lists them')
  return reportUnknown(`unknown ${noun} ${quote(name)}, ${advice}`)
}

/** The result if the program or one of its commands cannot continue, outside of any check. */
export function reportUnknown(text: string, service: string = programService): Result {
  return makeResult('UNKNOWN', renderLine(service, 'UNKNOWN', text))
}

/** Parses the options of a command. For an unknown one, it suggests the option that has this meaning. */
export function parseCommand<T extends OptionTable>(
  table: T,
  argv: readonly string[],
  positional?: string,
): Parsed<T> {
  return parseOptions(table, argv, positional, synonyms)
}

/** Joins blocks of lines, with an empty line between two blocks. */
export function joinBlocks(blocks: readonly (readonly string[])[]): string {
  return `${blocks.flatMap(lines => (lines.length === 0 ? [] : lines.join('\n'))).join('\n\n')}\n`
}
