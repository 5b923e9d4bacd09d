import type { Action } from '@lvs/checks/core'
import { formatAction, isContinuation, numberCommands } from '@lvs/plugin/text'
import { fitLines, type Line, listTexts, makeLines } from '../words/budget.ts'
import { beginSentence } from '../words/first-line.ts'
import { listStepLines, type NextStep } from '../words/steps.ts'

/** Nagios removes or replaces these by default, its mail command misreads a backslash, and `…` shows a cut. */
const fragile = /[`~$&|'"<>;\\\u2026]/

const maxStepLength = 200
const maxCommands = 3

/** A text that every monitoring system passes on as it is. */
export function makeRobust(text: string): string {
  return beginSentence(removeFragile(text))
}

function removeFragile(text: string): string {
  return text.replaceAll(';', ',').replace(/[`~$&|'"<>\\]/g, '')
}

/** The first line, `more:` and `checked at` are the other three of six lines. */
export const maxBodyLines: number = 3

/** The lines below the first one. At most one of them comes before the step. */
export function fitMail(lines: readonly Line[]): string[] {
  const kept: Line[] = fitLines(lines, maxBodyLines)
  const [first, second, step] = kept
  if (first === undefined || second === undefined || step?.kind !== 'step') return listTexts(kept)
  // The step may speak of "this change", but a sentence that continues the first line cannot move.
  const isSwapped: boolean =
    second.kind === 'change' && first.kind !== 'change' && !isContinuation(first.text)
  const [before, after] = isSwapped ? [second, first] : [first, second]
  // Below the step, "As a result" would seem to follow from it.
  if (after.kind !== 'effect') return listTexts([before, step, after])
  const moved: Line[] = makeLines('evidence', after.standalone ? [makeRobust(after.standalone)] : [])
  return fitMail([...lines.filter(each => each !== after), ...moved])
}

export function writeStepLines(steps: readonly NextStep[], status: string): Line[] {
  return listStepLines(steps, each => writeLabelledStep(each, status))
}

/**
 * An action whose commands arrive unchanged.
 * @param status the command that shows all actions in a terminal
 */
export function writeStep({ command, ...action }: Action, status: string): string {
  const words: string = formatAction(action)
  const step: string | undefined = joinRobustly(command === undefined ? words : `${words}: `, command)
  if (step !== undefined) return step
  return action.isLasting ? makeRobust(words) : `To see what to do, ${pointTo(status)}`
}

/** The same with the label that `status` prints. */
function writeLabelledStep({ label, lead, command, action }: NextStep, status: string): string {
  const step: string | undefined = joinRobustly(lead, command)
  if (step !== undefined) return `${removeFragile(label)}: ${step}`
  const words: string | undefined = joinRobustly(
    lead.replace(/\brun: $/i, 'run a command').replace(/: $/, ''),
  )
  if (!words) return `next step: To see what to do, ${pointTo(status)}`
  return `${removeFragile(label)}: ${words}${action.isLasting ? '' : `. For the command, ${pointTo(status)}`}`
}

/** undefined if a mail would change the step, or if it is too long. */
function joinRobustly(words: string, command?: string): string | undefined {
  // Without quotes in any part, these characters can only separate commands.
  const commands: string[] = command?.split(/; | && /) ?? []
  const step: string = removeFragile(words) + numberCommands(commands)
  // Words may contain a line to write, but their apostrophes and semicolons do not matter.
  const isRobust: boolean = ![words.replace(/[';]/g, ''), ...commands].some(each => fragile.test(each))
  return isRobust && commands.length <= maxCommands && step.length <= maxStepLength ? step : undefined
}

function pointTo(status: string): string {
  const isUsable: boolean = !fragile.test(status) && status.length < maxStepLength - 50
  return `run on the monitoring host: ${isUsable ? status : 'lvs-checks status'}`
}
