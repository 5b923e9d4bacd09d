/** Protects commands with a shell redirection from older monitoring hosts. */

import type { Action } from '@lvs/checks/core'
import { formatHint } from '@lvs/plugin/text'

/**
 * An action as an agent sends it.
 * Monitoring hosts before 0.12.0 print `>` as `›`, and `echo ip_vs › FILE` succeeds without writing the file.
 * So such a command goes into `terminalCommand`, which they ignore, and they show only the words. fields.ts reads it.
 */
export type SentAction = Action & { readonly terminalCommand?: string }

export function moveRedirections<Problem extends { readonly actions?: readonly Action[] }>(
  problem: Problem,
): Problem {
  if (!problem.actions?.some(hasRedirection)) return problem
  const actions: SentAction[] = problem.actions.map(action =>
    hasRedirection(action) ? { ...action, command: undefined, terminalCommand: action.command } : action,
  )
  return { ...problem, actions, hint: formatHint(actions) }
}

function hasRedirection({ command = '' }: Action): boolean {
  return command.includes(' > ')
}
