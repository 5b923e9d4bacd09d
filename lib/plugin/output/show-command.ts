/**
 * Formats the commands in hints. A terminal can show any command.
 * A notification of Nagios loses some characters, and what remains would be another command.
 */

import { type Action, formatAction } from '../result/action.ts'
import { clean } from '../text/text.ts'

/**
 * The characters that Nagios removes by default (illegal_macro_output_chars).
 * `$(` is allowed: without its `$`, such an argument is a syntax error, so nothing runs.
 */
const removedByNagios: RegExp = /[`~&|'"<>]|\$(?!\()/

/** Cleans a command for output, but keeps pipes and redirections. A name from outside is in quotes, so it stays escaped. */
export function cleanCommand(command: string): string {
  return command.replace(/'[^']*'|\\.|(?<= )([|>])(?= )|[^'\\|>]+|./gsu, (part, kept) => kept ?? clean(part))
}

/** Cleans a line for a terminal that ends with this command. */
export function cleanStep(line: string, command: string = ''): string {
  return clean(line.slice(0, line.length - command.length)) + cleanCommand(command)
}

/**
 * True if the command of an action survives in the first line of a result.
 * There, Nagios also replaces a semicolon, and its mail command misreads a backslash.
 */
export function fitsFirstLine({ command = '' }: Action): boolean {
  return !removedByNagios.test(command) && !/[;\\]/.test(command)
}

/** Numbers several commands: `(1) modprobe ipip (2) ip link set tunl0 up`. */
export function numberCommands(commands: readonly string[]): string {
  return commands.map((command, at) => (commands.length === 1 ? command : `(${at + 1}) ${command}`)).join(' ')
}

/**
 * Formats an action for the lines below the first line. Outside a terminal, a command that Nagios would damage is split into
 * numbered commands, or else left out. A `|` is always replaced, because it would begin the perfdata.
 */
export function showAction(action: Action, isTerminal: boolean): string {
  const { command = '' } = action
  if (isTerminal || !removedByNagios.test(command))
    return command.includes('|') ? clean(formatAction(action)) : cleanStep(formatAction(action), command)
  const commands: string[] = command.split(/; | && /)
  if (!commands.some(command => removedByNagios.test(command)))
    return clean(formatAction({ ...action, command: numberCommands(commands) }))
  const words: string = clean(formatAction({ ...action, command: undefined }))
  return /\brun$/i.test(words)
    ? `${words} the command that this check shows in a terminal`
    : `${words}. To see the command, run this check in a terminal`
}
