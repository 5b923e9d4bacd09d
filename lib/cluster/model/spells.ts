/** When troubles began and ended. Mails need that to wait, and to tell an incident from its traces in the log. */
import { limits } from '../../core/limits.ts'
import { hasTrait } from '../rules/rule-index.ts'
import type { Spell } from '../wire/spell.ts'
import type { Cluster } from './cluster.ts'
import type { Problem } from './problem.ts'

type Trouble = Pick<Spell, 'kind' | 'subject'>

const keptMs: number = 3_600_000
/** A server that fails again and again uses up its grace period within so many of them. */
const gracePeriods: number = 3

/** It only shows that something has happened, not that it lasts. */
export function isTrace({ rule, values }: Problem): boolean {
  return rule === 'flapping' || (rule === 'log-errors' && values.lasts === undefined)
}

/** The real servers or back ends that are out of service. Whoever notices that first, the fault is theirs. */
export function listLostServers({ rule, host, place, shows, servers, values }: Problem): string[] {
  const isDrained: boolean = rule === 'weight-differs' && Number(values.weightless) > 0
  if (servers !== undefined && (isDrained || shows === 'member' || shows === 'program')) return [...servers]
  return place === 'real server' && hasTrait(rule, 'absence') ? [host] : []
}

function listTroubles(problem: Problem): Trouble[] {
  const { rule, host, place, state } = problem
  const lost: string[] = listLostServers(problem)
  if (lost.length > 0) return lost.map(subject => ({ kind: 'lost server', subject }))
  if (isTrace(problem) || state === 'UNKNOWN') return []
  if (place === 'director' && hasTrait(rule, 'absence')) return [{ kind: 'absence', subject: host }]
  return place === 'director' || place === 'service' ? [{ kind: 'fault', subject: `${host} ${rule}` }] : []
}

/** @param before the time of the look that has left these spells */
export function continueSpells(spells: readonly Spell[], before: number, cluster: Cluster): Spell[] {
  const { problems, planned, findDirector, grace, ended: now } = cluster
  const identify = ({ kind, subject }: Trouble): string => `${kind} ${subject}`
  const downtimes = planned.filter(findDirector).map((subject): Trouble => ({ kind: 'downtime', subject }))
  const present = new Map(
    [...downtimes, ...problems.flatMap(listTroubles)].map(each => [identify(each), each]),
  )
  const kept: number = Math.max(keptMs, gracePeriods * grace * 1000)
  const known: Spell[] = spells
    // Two looks may end in the wrong order, and a clock may jump.
    .filter(({ first, after = now }) => first < now + 60_000 && after > now - kept)
    .map(each => {
      if (each.after !== undefined) return each
      return present.delete(identify(each)) ? { ...each, last: now } : { ...each, after: now }
    })
  const begun: Spell[] = [...present.values()].map(each => ({ ...each, before, first: now, last: now }))
  // A spell that began again in each look would never notify.
  return [...known, ...begun].slice(0, limits.spells)
}

/** False if nobody knows since when the server is lost. */
export function isInGrace(server: string, { spells, grace, ended }: Cluster): boolean {
  const oldest: number = ended - gracePeriods * grace * 1000
  const own: Spell[] = spells.filter(({ kind, subject }) => kind === 'lost server' && subject === server)
  const lostMs: number = own.reduce(
    (sum, { first, last, after = last }) => sum + Math.max(0, (last + after) / 2 - Math.max(first, oldest)),
    0,
  )
  return own.some(({ after }) => after === undefined) && lostMs < grace * 1000
}

/** A look takes its time, and keepalived needs a moment after a repair. */
const slackMs: number = 30_000

/** Whether an incident or a downtime explains an event in the log of a director. */
export function isExplained(host: string, secondsAgo: number, { spells, ended }: Cluster): boolean {
  const time: number = ended - secondsAgo * 1000
  const isBetween = (from: number, until: number): boolean =>
    time >= from - slackMs && time <= until + slackMs
  return spells.some(({ kind, subject, before, first, last, after }) => {
    // Nobody has got a mail about these.
    if (kind === 'lost server' || (first === last && kind !== 'downtime')) return false
    if (subject === host) return isBetween(before, after ?? last)
    return isBetween(before, first) || (after !== undefined && isBetween(last, after))
  })
}
