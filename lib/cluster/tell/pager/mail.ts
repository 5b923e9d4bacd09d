import { type Action, spellAction } from '../../../core/action.ts'
import { numberCommands } from '../../../core/show-command.ts'
import { beginSentence } from '../words/first-line.ts'

/** Nagios removes or replaces these by default, its mail command misreads a backslash, and `…` shows a cut. */
const fragile = /[`~$&|'"<>;\\\u2026]/

const longestStep = 200
const mostCommands = 3

/** A text that every monitoring system passes on as it is. */
export function makeRobust(text: string): string {
  return beginSentence(text.replaceAll(';', ',').replace(/[`~$&|'"<>\\]/g, ''))
}

/**
 * An action whose commands arrive unchanged.
 * @param status the command that shows all actions in a terminal
 */
export function writeStep({ command, ...action }: Action, status: string): string {
  const words = spellAction(action)
  // Without quotes in any part, these characters can only separate commands.
  const commands = command?.split(/; | && /) ?? []
  const step = makeRobust(words) + (command === undefined ? '' : `: ${numberCommands(commands)}`)
  // Words may contain a line to write, but their apostrophes and semicolons do not matter.
  const isRobust = ![words.replace(/[';]/g, ''), ...commands].some(each => fragile.test(each))
  if (isRobust && commands.length <= mostCommands && step.length <= longestStep) return step
  if (action.isLasting) return makeRobust(words)
  const isUsable = !fragile.test(status) && status.length < longestStep - 50
  return `To see what to do, run on the monitoring host: ${isUsable ? status : 'lvs-checks status'}`
}
