import type { TableProblem } from '../../../../lib/host/ipvs/parse/parse-table.ts'
import { formatHint } from '../../../../lib/plugin/result/action.ts'

/** Formats problems with invalid tables for a snapshot, with the text that users see. */
export function describeProblems(problems: readonly (readonly [string, TableProblem | undefined])[]): string {
  return problems
    .map(([title, problem]) => {
      const place = problem?.line === undefined ? '' : `line ${problem.line}: `
      const hint = problem?.hint === undefined ? '' : `\n  hint: ${formatHint(problem.hint)}`
      return `${title}\n  ${place}${problem?.text}${hint}\n`
    })
    .join('\n')
}
