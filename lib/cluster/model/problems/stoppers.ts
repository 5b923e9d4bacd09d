import { fix } from '../../../core/action.ts'
import type { Report } from '../../wire/answer.ts'
import type { Statement } from '../problem.ts'

/** A tracked script that can stop keepalived is only advice, until keepalived has ended. */
export function addStoppers(statements: readonly Statement[], reports: readonly Report[]): Statement[] {
  return statements.map(statement => {
    const { rule, host, values, actions } = statement
    if (rule !== 'keepalived-not-running') return statement
    const [stopper] = reports.flatMap(report => (report.host === host ? (report.stoppers ?? []) : []))
    if (stopper === undefined) return statement
    const script: string = `${stopper.values?.script ?? ''}`
    const change = fix(
      'Let the tracked script end with exit 1 instead of stopping keepalived, and remove its weight',
    )
    return {
      ...statement,
      values: { ...values, stopper: /\/(?:ba|da)?sh$/.test(script) ? '' : script },
      actions: actions.toSpliced(1, 0, change),
    }
  })
}
