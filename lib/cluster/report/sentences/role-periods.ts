/** Reconstructs from the keepalived logs when each director was MASTER, and when it was not. */

import type { Cluster } from '#model/cluster.ts'
import type { Instance } from '#wire/answer.ts'
import { logNotes } from '#wire/write-answer.ts'
import { failoverMs } from '../measurements.ts'
import { listEvents } from './timeline.ts'

/** A period in which the log shows the role of a director in one instance. Times are milliseconds on the clock of this host. */
export interface RolePeriod {
  readonly host: string
  readonly from: number
  readonly to: number
  readonly isMaster: boolean
}

type Event = ReturnType<typeof listEvents>[number]
type Change = 'MASTER' | 'leaves' | 'starts'

/** Lists the known roles of each director since `start`. The role at a time without a period is unknown. */
export function listRolePeriods({ directors, ended }: Cluster, start: number): RolePeriod[] {
  const events = listEvents(directors)
  return directors.flatMap(({ name: host, clock, instances, history: log }) => {
    const history = log.or(undefined)
    if (history === undefined || history.problem !== undefined) return []
    const from = history.begins === undefined ? start : Math.max(start, history.begins - clock.ahead)
    return instances
      .or([])
      .flatMap(instance => followInstance(instance, host, events, ended))
      .flatMap(period => (period.to > from ? { ...period, from: Math.max(from, period.from) } : []))
  })
}

/** Returns the periods between the role changes of one instance on one director. It omits those that the logs do not prove. */
function followInstance(
  { name, role }: Instance,
  host: string,
  all: readonly Event[],
  now: number,
): RolePeriod[] {
  const changes = all.flatMap(event => {
    const change = event.host === host ? findChange(event, name) : undefined
    return change === undefined ? [] : { time: event.time, change }
  })
  const hasSuccessor = (time: number): boolean =>
    all.some(
      each =>
        each.host !== host && findChange(each, name) === 'MASTER' && Math.abs(each.time - time) < failoverMs,
    )
  const isMasterNow = role === 'unknown' ? undefined : role === 'MASTER'
  return [...changes, undefined].flatMap((next, at): RolePeriod[] => {
    const last = changes[at - 1]
    const isMaster = last === undefined ? findFirstRole() : last.change === 'MASTER'
    // After a crash, no log shows when the role has ended.
    const isProven = next === undefined ? isMaster === isMasterNow : !isMaster || next.change === 'leaves'
    if (isMaster === undefined || !isProven) return []
    return [{ host, from: last?.time ?? 0, to: next?.time ?? now, isMaster }]
  })

  function findFirstRole(): boolean | undefined {
    const [first] = changes
    if (first === undefined) return role === 'stopped' ? undefined : isMasterNow
    if (first.change === 'MASTER') return false
    return (first.change === 'leaves' && hasSuccessor(first.time)) || undefined
  }
}

function findChange({ kind, subject }: Event, instance: string): Change | undefined {
  if (kind === 'note') {
    if (subject === logNotes.stop) return 'leaves'
    return subject === logNotes.start || subject === logNotes.boot ? 'starts' : undefined
  }
  if (subject !== instance) return undefined
  return kind === 'MASTER' ? kind : 'leaves'
}
