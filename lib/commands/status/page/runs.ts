import type { Verdict } from '../../../cluster/tell/pager/verdicts.ts'
import type { Board } from './board.ts'

/** What the charts remember of one run. */
export interface Run extends Pick<Board, 'seconds' | 'connections'> {
  readonly time: number
  readonly clients: Omit<Verdict, 'text'>
  readonly reserve: Omit<Verdict, 'text'>
  /** The response time of each service on the page, by its key. */
  readonly services: ReadonlyMap<string, number | undefined>
}

/** By the name of a cluster, oldest first. */
export type Runs = ReadonlyMap<string, readonly Run[]>

export const mostRuns = 60

/** Forgets old runs, and clusters that are gone. */
export function addRuns(earlier: Runs, boards: readonly Board[]): Runs {
  return new Map(
    boards.map(board => {
      const { name } = board.status.cluster
      return [name, [...(earlier.get(name) ?? []), summarizeRun(board)].slice(-mostRuns)]
    }),
  )
}

function summarizeRun({ status, verdicts, measured, services, seconds, connections }: Board): Run {
  const summarize = ({ text: _, ...rest }: Verdict) => rest
  return {
    time: status.cluster.ended,
    clients: summarize(verdicts.clients),
    reserve: summarize(verdicts.reserve),
    seconds,
    connections,
    services: new Map(services.map(({ key }) => [key, measured.get(key)?.responseSeconds])),
  }
}
