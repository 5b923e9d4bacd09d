import { type Check, type CheckEnvironment, explainCommand } from '@lvs/checks/runtime'
import type { Signal } from '@lvs/plugin'
import { type Result, renderText } from '@lvs/plugin/runner'
import { makeResult } from '#load/options/command.ts'
import type { Finding } from '#rules/findings.ts'

/** What `lvs-checks objects` needs from the program around it. */
export interface ObjectsContext extends Pick<CheckEnvironment, 'probes' | 'colour'> {
  readonly checks: readonly Check[]
  /** Runs a check by name. */
  runCheck(argv: readonly string[], signal: Signal): Promise<Result>
}

/** @param more text to print after the finding */
export function show(finding: Finding, { colour }: ObjectsContext, more: string = ''): Result {
  const style = { service: 'LVS OBJECTS', isWhole: true, verbosity: 1, colour, explainCommand } as const
  const result: Result = makeResult(finding.state, renderText(finding, style))
  return { ...result, stdout: result.stdout + more }
}
