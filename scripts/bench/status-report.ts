import { renderTable } from './report.ts'

/** What `lvs-checks status` costs on the monitoring host in one case. */
export interface Timing {
  readonly title: string
  readonly target?: Partial<Pick<Timing, 'seconds' | 'megabytes' | 'share'>>
  readonly seconds: number
  readonly cpuSeconds: number
  readonly megabytes: number
  /** Its CPU time, divided by that of the last release. */
  readonly share?: number
}

export function renderStatus(timings: readonly Timing[]): string[] {
  const rows: string[][] = timings.map(({ title, seconds, cpuSeconds, megabytes }) => [
    title,
    seconds.toFixed(1),
    cpuSeconds.toFixed(1),
    megabytes.toFixed(0),
  ])
  return renderTable(['case', 'seconds', 'CPU seconds', 'peak MB'], rows)
}

/** Rows for the table "Reached?". */
export function judgeStatus(timings: readonly Timing[]): string[] {
  const judge = (title: string, limit: number | undefined, measured: number, digits: number): string[] =>
    limit === undefined
      ? []
      : [
          `| status, ${title} | ≤ ${limit} | ${measured.toFixed(digits)} | ${measured <= limit ? 'yes' : 'no'} |`,
        ]
  return timings.flatMap(({ title, target, seconds, megabytes, share = Number.NaN }) => [
    ...judge(`${title}, seconds`, target?.seconds, seconds, 2),
    ...judge(`${title}, peak MB`, target?.megabytes, megabytes, 0),
    ...judge(`${title}, CPU / last release`, target?.share, share, 2),
  ])
}
