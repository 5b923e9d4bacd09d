/**
 * Explains a keepalived that a script has stopped on purpose: a tracked script with a stop command, or a notify_down.
 * While keepalived runs, the agent sends such a tracked script only as advice (`stoppers`).
 */

import { inspect } from '@lvs/host/findings'
import { hasTrait } from '#rules/rule-index.ts'
import type { Facts } from '../facts.ts'
import type { Fault } from '../fault.ts'
import type { RuleHandlers } from '../handlers.ts'
import type { PlacedAction, Problem } from '../problem.ts'

export const stopHandlers: RuleHandlers = { 'keepalived-not-running': { interpret: addStoppingScript } }

function addStoppingScript(finding: Problem, { snapshot }: Facts): Problem {
  const { host, values, actions } = finding
  const [stopper] = snapshot.reports.flatMap(report => (report.host === host ? (report.stoppers ?? []) : []))
  if (stopper === undefined) return finding
  const script: string = `${stopper.values?.script ?? ''}`
  const check = inspect(
    'If the tracked script has stopped it, let the script end with exit 1 instead, and remove its weight',
  )
  return {
    ...finding,
    // The path of a shell says nothing. An empty `stopper` means a script without a name.
    values: { ...values, stopper: /\/(?:ba|da)?sh$/.test(script) ? '' : script },
    actions: actions.toSpliced(1, 0, check),
  }
}

/** Returns the step that starts keepalived again where a dead service has stopped it. Starting the service is not enough. */
export function adviseOnStepDown({ cause, consequences }: Fault): PlacedAction[] {
  if (!hasTrait(cause.rule, 'no socket')) return []
  return consequences.flatMap(({ rule, shows, host, actions: [start] }) =>
    shows === 'keepalived' && hasTrait(rule, 'absence') && start !== undefined
      ? [[`then on ${host}`, start] as const]
      : [],
  )
}
