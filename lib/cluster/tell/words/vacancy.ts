import { joinClauses } from '../../../checks/lvs-director/log/causes.ts'
import { describeAge } from '../../../core/days.ts'
import { joinWords } from '../../../core/text.ts'
import type { Incident } from '../../diagnose/incidents.ts'
import type { Cluster } from '../../model/cluster.ts'

/** If an incident leaves a VIP without a MASTER: a sentence about since when, and after what on each director. */
export function describeVacancy(
  { alike, consequences }: Incident,
  { directors: all, findVip }: Cluster,
): string {
  const vip = [...alike, ...consequences]
    .flatMap(({ rule, vips = [] }) => (rule === 'vip-unanswered' ? [...vips] : []))
    .find(each => !findVip(each).hasMaster.or(true))
  if (vip === undefined) return ''
  const directors = all.map(({ name }) => ({
    name,
    idle: findVip(vip).instances.get(name)?.past?.idle,
  }))
  const lasts = directors
    .flatMap(({ name, idle }) => (idle?.last === undefined ? [] : { ...idle.last, name }))
    .toSorted((one, other) => other.seconds - one.seconds)
    .map(({ name, text, seconds }) => ({ name, text, age: describeAge(seconds) }))
  const events = [...Map.groupBy(lasts, ({ text, age }) => `${text} ${age}`).values()].map(
    same => `${same[0]?.text} on ${joinWords(same.map(({ name }) => name))} ${same[0]?.age} ago`,
  )
  if (events.length === 0) return ''
  const known = directors.flatMap(({ idle }) => idle ?? [])
  const [latest] = known.toSorted((one, other) => one.seconds - other.seconds)
  // A director without a log may have been MASTER until a moment ago.
  if (latest === undefined || known.length < directors.length)
    return `. According to the log, ${joinClauses(events)}`
  const age = `${latest.isExact ? '' : 'at least '}${describeAge(latest.seconds)}`
  return `. No director has been MASTER for ${age}: ${joinClauses(events)}`
}
