/**
 * Converts what 0.12.0 has instead of occurrences: `spells`, `onsets`, `outages` and `replicas`.
 * An occurrence records the first and the last run that has seen something.
 */

import type { Json } from '@lvs/host/state'

export function addOccurrences(snapshot: Json): void {
  const { spells = [], past, outages = [], ended } = snapshot
  const list: Json[] = [
    ...spells,
    ...readOnsets(past?.onsets ?? [], ended),
    ...outages.map((outage: Json) => readOutage(outage, ended - outage.seconds * 1000)),
  ]
  if (list.length > 0) snapshot.occurrences ??= { list, hasThisRun: true }
  delete snapshot.spells
  delete snapshot.outages
  delete past?.onsets
}

/**
 * Converts the four old files of the state directory into the content of one file. Returns undefined if they are damaged.
 * @param load returns the content of a file. With `isByVip`, the `*` in its name stands for the first VIP, not the directors.
 */
export async function joinOccurrenceFiles(
  load: (name: string, isByVip: boolean) => Promise<Json>,
): Promise<unknown> {
  const [spells = [], run, outages = [], replicas = []] = await Promise.all(
    ['spells-*', 'last-look-*', 'outages-*', 'replicas-*'].map((name, at) => load(name, at > 1)),
  )
  try {
    return {
      run: run && { began: run.began, ended: run.time, active: run.active },
      list: [
        ...spells,
        ...readOnsets(run?.onsets ?? [], run?.time),
        ...outages.map((outage: Json) => readOutage(outage, outage.time)),
        ...replicas.map(({ key, ...times }: Json) => ({ kind: 'replica', subject: key, ...times })),
      ],
    }
  } catch {
    return undefined
  }
}

function readOnsets(onsets: readonly Json[], last: number): Json[] {
  return onsets.map(({ problem, before }) => ({
    kind: 'problem',
    subject: problem.replace(/^harm /, 'impact '),
    before: before?.time,
    active: before?.active,
    first: last,
    last,
  }))
}

function readOutage({ service, pool, isOfPage }: Json, last: number): Json {
  return { kind: 'outage', subject: service, pool, isOfPage, first: last, last }
}
