/** Summarizes from the log what has happened to one VRRP instance, for the response of a director's agent. */

import type { InstanceLog, LocalDirectorFacts } from '@lvs/checks/facts'
import { externalCauseKinds } from '#rules/cluster.ts'
import type { InstanceHistory } from '#wire/answer.ts'

/** The maximum number of disruptions for all instances together. The response of an agent must stay short. */
const maxDisruptions = 200

/**
 * Summarizes what the log of this director shows about an instance. Returns undefined if the check cannot rely on the log:
 * nobody writes it any more (`silence`), or it has no line of keepalived.
 * `upsets` are the disruptions, `idle` is the time since the instance was last MASTER, and `master` is how it became that.
 */
export function describePast(
  name: string,
  { log, now, keepalived }: LocalDirectorFacts,
): InstanceHistory | undefined {
  if (log?.ok !== true || log.value.silence !== undefined || !log.value.knowsKeepalived) return undefined
  const { instances, completeSince } = log.value
  const own = instances.find(({ instance }) => instance === name)
  const { steps = [], idle } = own ?? {}
  const ago = (time: number): number => Math.max(0, Math.round((now - time) / 1000))
  const disruptions = steps.flatMap(({ time, cause, isUpset: isDisruption }, at) => {
    // A disruption with a cause on another host, such as missing adverts, lasts until the next change of the state.
    const end = externalCauseKinds.includes(cause.kind) ? steps.slice(at + 1).find(({ to }) => to) : steps[at]
    return isDisruption ? { ...cause, seconds: ago(time), ended: ago(end?.time ?? now) } : []
  })
  const isStopped = keepalived.ok && keepalived.value.running === undefined
  // The idle time only counts if the log and the process agree on whether keepalived runs: the log does not show a kill.
  const isCurrent = idle !== undefined && isStopped === (idle.last.to === 'stopped')
  return {
    // The instances share `maxDisruptions`. Each gets at least three, and at most half.
    upsets: disruptions.slice(-Math.max(3, Math.floor(maxDisruptions / Math.max(2, instances.length)))),
    idle: isCurrent
      ? {
          seconds: ago(idle.since),
          isExact: idle.isExact,
          last: idle.last.to === 'BACKUP' ? undefined : { ...idle.last.cause, seconds: ago(idle.last.time) },
        }
      : undefined,
    master: isStopped ? undefined : describeTakeover(own, completeSince),
  }
}

/**
 * Returns when and how the instance became MASTER, or undefined if its last logged role is another one.
 * Without any logged role, it has had its present one since before the log. `isFirstMaster`: it won the first election.
 */
function describeTakeover(
  log: InstanceLog | undefined,
  completeSince: number | undefined,
): InstanceHistory['master'] {
  if (log?.last === undefined)
    return completeSince === undefined ? undefined : { since: completeSince, kind: 'before the log' }
  const { to, time } = log.last
  return to === 'MASTER' ? { since: time, kind: log.isFirstMaster ? 'start' : 'failover' } : undefined
}
