/** Formats text and commands so that they arrive unchanged in a notification of Nagios, and fit into its few lines. */

import type { Action } from '@lvs/host/findings'
import { formatAction, isContinuation, numberCommands } from '@lvs/plugin/text'
import { fitLines, listTexts, makeLines, type OutputLine } from '../sentences/budget.ts'
import { beginSentence } from '../sentences/first-line.ts'
import { listStepLines, type NextStep } from '../sentences/steps.ts'

/**
 * The characters that do not survive a notification.
 * Nagios removes or replaces these by default, its mail command misreads a backslash, and `…` shows a cut.
 */
const fragile = /[`~$&|'"<>;\\\u2026]/

const maxStepLength = 200
const maxCommands = 3

/** Returns a sentence that every monitoring system passes on unchanged. */
export function sanitizeForNotification(text: string): string {
  return beginSentence(removeFragile(text))
}

function removeFragile(text: string): string {
  return text.replaceAll(';', ',').replace(/[`~$&|'"<>\\]/g, '')
}

/** The most lines in the body of a notification. The first line, `more:` and `checked at` are the other three of six. */
export const maxBodyLines: number = 3

/** Chooses and orders the lines below the first one. At most one of them comes before the step. */
export function fitNotification(lines: readonly OutputLine[]): string[] {
  const kept: OutputLine[] = fitLines(lines, maxBodyLines)
  const [first, second, step] = kept
  if (first === undefined || second === undefined || step?.kind !== 'step') return listTexts(kept)
  // Move a change before the step, which may speak of "this change". A sentence that continues the first line cannot move.
  const isSwapped: boolean =
    second.kind === 'change' && first.kind !== 'change' && !isContinuation(first.text)
  const [before, after] = isSwapped ? [second, first] : [first, second]
  // Below the step, "As a result" would seem to follow from it. So an effect gets its standalone wording, or is dropped.
  if (after.kind !== 'effect') return listTexts([before, step, after])
  const moved: OutputLine[] = makeLines(
    'evidence',
    after.standalone ? [sanitizeForNotification(after.standalone)] : [],
  )
  return fitNotification([...lines.filter(line => line !== after), ...moved])
}

export function writeStepLines(steps: readonly NextStep[], status: string): OutputLine[] {
  return listStepLines(steps, step => writeLabelledStep(step, status))
}

/** Writes an action so that its commands arrive unchanged. `status` is the command that shows all actions in a terminal. */
export function writeStep({ command, ...action }: Action, status: string): string {
  const words: string = formatAction(action)
  const step: string | undefined = joinRobustly(command === undefined ? words : `${words}: `, command)
  if (step !== undefined) return step
  return action.isLasting ? sanitizeForNotification(words) : `To see what to do, ${pointTo(status)}`
}

/** Like `writeStep`, with the label that `status` prints. */
function writeLabelledStep({ label, lead, command, action }: NextStep, status: string): string {
  const step: string | undefined = joinRobustly(lead, command)
  if (step !== undefined) return `${removeFragile(label)}: ${step}`
  const words: string | undefined = joinRobustly(
    lead.replace(/\brun: $/i, 'run a command').replace(/: $/, ''),
  )
  if (!words) return `next step: To see what to do, ${pointTo(status)}`
  return `${removeFragile(label)}: ${words}${action.isLasting ? '' : `. For the command, ${pointTo(status)}`}`
}

/** Joins the words and the command of a step. Returns undefined if a notification would change it, or if it is too long. */
function joinRobustly(words: string, command?: string): string | undefined {
  // Without quotes in any part, these characters can only separate commands.
  const commands: string[] = command?.split(/; | && /) ?? []
  const step: string = removeFragile(words) + numberCommands(commands)
  // The words may contain a line to write into a file, so they must arrive unchanged too, except for `'` and `;`.
  const isRobust: boolean = ![words.replace(/[';]/g, ''), ...commands].some(each => fragile.test(each))
  return isRobust && commands.length <= maxCommands && step.length <= maxStepLength ? step : undefined
}

function pointTo(status: string): string {
  const isUsable: boolean = !fragile.test(status) && status.length < maxStepLength - 50
  return `run on the monitoring host: ${isUsable ? status : 'lvs-checks status'}`
}
