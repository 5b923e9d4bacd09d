import type { LocalFacts } from '../../checks/lvs-director/facts.ts'
import type { InstanceLog } from '../../checks/lvs-director/log/facts.ts'
import { foreignKinds } from '../../parsers/log/role-history.ts'
import type { Past } from '../wire/answer.ts'

/** Of all instances together: the answer of an agent must stay short. */
const mostUpsets = 200

/** What the log of this director shows about an instance. undefined if the check cannot rely on the log. */
export function describePast(name: string, { log, now, keepalived }: LocalFacts): Past | undefined {
  if (log?.ok !== true || log.value.silence !== undefined || !log.value.knowsKeepalived) return undefined
  const { instances, completeSince } = log.value
  const own = instances.find(({ instance }) => instance === name)
  const { steps = [], idle } = own ?? {}
  const ago = (time: number): number => Math.max(0, Math.round((now - time) / 1000))
  const upsets = steps.flatMap(({ time, cause, isUpset }, at) => {
    const end = foreignKinds.includes(cause.kind) ? steps.slice(at + 1).find(({ to }) => to) : steps[at]
    return isUpset ? { ...cause, seconds: ago(time), ended: ago(end?.time ?? now) } : []
  })
  const isStopped = keepalived.ok && keepalived.value.running === undefined
  // The log does not show when keepalived was killed.
  const isCurrent = idle !== undefined && isStopped === (idle.last.to === 'stopped')
  return {
    upsets: upsets.slice(-Math.max(3, Math.floor(mostUpsets / Math.max(2, instances.length)))),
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

function describeTakeover(log: InstanceLog | undefined, completeSince: number | undefined): Past['master'] {
  if (log?.last === undefined)
    return completeSince === undefined ? undefined : { since: completeSince, kind: 'before the log' }
  const { to, time } = log.last
  return to === 'MASTER' ? { since: time, kind: log.isFirstMaster ? 'start' : 'failover' } : undefined
}
