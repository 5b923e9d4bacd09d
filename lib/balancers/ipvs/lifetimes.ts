/**
 * Finds real servers whose connections last much longer, or end with a reset much more often, than those of the other
 * servers in the pool. Keep-alive and websockets last long too, and many clients end with a reset.
 * So only a difference between siblings counts.
 */

import { groupAlike, orderBy } from '@lvs/host/data'
import { sumBy } from 'es-toolkit/math'
import { keyOfServer } from '#traffic/keys.ts'
import { klDivergence } from '#traffic/significance.ts'
import { minFailures, roundSeconds, slowMs, type TimeBucket } from '#traffic/traffic.ts'
import { type Entry, hasEnded, type PoolEntries, type ServerEntries } from './entries.ts'

/** One reading of the connection list. Readings are about a second apart. */
export interface ConnectionListSample {
  /** Seconds since the first reading. */
  readonly seconds: number
  readonly pool: PoolEntries
}

/** How a connection has ended. `open`: it is too young to tell. */
interface ConnectionOutcome {
  readonly client: string
  readonly kind: 'quick' | 'long' | 'reset' | 'open'
  readonly seconds: number
  /** True if the first reading lacks the connection. */
  readonly isNew: boolean
}

interface ServerOutcomes {
  readonly endpoint: string
  readonly outcomes: readonly ConnectionOutcome[]
}

/** From this duration, a connection counts as long. The list is only exact to a second. */
const longSeconds: number = (2 * slowMs) / 1000
/** The kernel keeps a connection for so many seconds after its reset. */
const recentSeconds: number = 10
/** The minimum share of long or reset connections on an outlier. It must also be `outlierFactor` times that of its siblings. */
const minShares = { long: 1 / 3, reset: 0.8 } as const
const outlierFactor: number = 4
/** The minimum statistical evidence for an outlier. Chance produces that much about once in 500 times. A known fault needs less. */
const evidence = { ofNew: 7.5, ofKnown: 4 }
/** Minimum numbers of connections. With fewer, watching for some seconds could prove nothing. */
const min = { open: 3, ofSiblings: 6, newAndLong: 2, quick: 3 }

/**
 * True if one reading suggests that a server differs from its siblings.
 * By Little's law, connections last over a second if more are open than end in a second.
 * If each client stays with one server (`isPinned`), a client counts once. Resets (CLOSE) only count with NAT.
 */
export function isSuspicious({ servers, isPinned }: PoolEntries): boolean {
  const loads = selectUsed(servers).map(({ entries, isNat }) => {
    const recent: Entry[] = entries.filter(({ age }) => age < recentSeconds)
    const open: Entry[] = recent.filter(({ state }) => state === 'ESTABLISHED')
    return {
      open: open.length,
      waiting: isPinned ? new Set(open.map(({ client }) => client)).size : open.length,
      ended: recent.filter(hasEnded).length,
      reset: isNat ? recent.filter(({ state }) => state === 'CLOSE').length : 0,
    }
  })
  const sum = (key: 'open' | 'ended' | 'reset'): number => sumBy(loads, load => load[key])
  const all = { open: sum('open'), ended: sum('ended'), reset: sum('reset') }
  return loads.some(({ open, waiting, ended, reset }) => {
    const ofSiblings: number = all.ended - ended
    if (ofSiblings < min.ofSiblings) return false
    const expected: number = ((all.open - open) * ended) / ofSiblings
    const minimum: number = Math.max(ended / recentSeconds, min.open + outlierFactor * expected)
    const isSlow: boolean = waiting >= min.open && open >= minimum
    const share: number = Math.max(minShares.reset / 2, (outlierFactor * (all.reset - reset)) / ofSiblings)
    return isSlow || (reset >= minFailures && reset / ended >= share)
  })
}

/**
 * Compares the connections of the servers of a pool. Returns one bucket for each server if one is an outlier, `alike` if
 * enough connections show no difference, and undefined if it is too early to tell.
 * @param readings of one virtual server, the oldest first
 * @param isKnown the last run has found a difference
 */
export function compareLifetimes(
  readings: readonly ConnectionListSample[],
  isKnown: boolean,
): ReadonlyMap<string, TimeBucket[]> | 'alike' | undefined {
  const last: ConnectionListSample | undefined = readings.at(-1)
  if (last === undefined) return undefined
  const { key, servers, isPinned } = last.pool
  const all: ServerOutcomes[] = selectUsed(servers).map(server => {
    const outcomes: ConnectionOutcome[] = listConnectionOutcomes(server, readings)
    return { endpoint: server.endpoint, outcomes: isPinned ? keepTypicalOfEachClient(outcomes) : outcomes }
  })
  const needed: number = isKnown ? evidence.ofKnown : evidence.ofNew
  const [slow, resetting] = [
    findLifetimeOutliers(all, 'long', needed),
    findLifetimeOutliers(all, 'reset', needed),
  ]
  if (slow.size + resetting.size === 0) return all.every(isClearlyNormal) ? 'alike' : undefined
  const describe = (server: ServerOutcomes): TimeBucket => {
    const decided: ConnectionOutcome[] = selectDecided(server.outcomes)
    const failed: number = resetting.has(server) ? count(decided, 'reset') : 0
    return {
      age: 0,
      seconds: roundSeconds(last.seconds),
      requests: decided.length,
      failed,
      failure: failed > 0 ? { kind: 'broken off' } : undefined,
      ms: slow.has(server) ? measureLong(decided) : measureQuick(decided),
    }
  }
  return new Map(all.map(each => [keyOfServer(key, each.endpoint), [describe(each)]]))
}

function selectUsed(servers: readonly ServerEntries[]): ServerEntries[] {
  return servers.filter(({ isDrained }) => !isDrained)
}

/**
 * Returns the outcomes of the connections that began or ended between the readings.
 * Older ones do not count, because a server that was just added has none.
 */
function listConnectionOutcomes(
  { endpoint, isNat }: ServerEntries,
  readings: readonly ConnectionListSample[],
): ConnectionOutcome[] {
  const occurrences = readings.flatMap(({ seconds, pool }, at) => {
    const entries = pool.servers.find(server => server.endpoint === endpoint)?.entries ?? []
    return entries.map(entry => ({ entry, seconds, at }))
  })
  return groupAlike(occurrences, ({ entry }) => entry.id).flatMap((own): ConnectionOutcome | [] => {
    const open = own.filter(({ entry }) => entry.state === 'ESTABLISHED')
    const end = own.find(({ entry }) => hasEnded(entry))
    const [first] = own
    const last = end ?? open.at(-1)
    if (last === undefined) return []
    // A long list is cut at another place each time, so an old entry may appear.
    const isNew: boolean = first.at > 0 && first.entry.age <= first.seconds + 1
    if (!isNew && (end === undefined || end === first)) return []
    const who = { client: first.entry.client, isNew }
    const began: number = first.seconds - first.entry.age
    const seconds: number = open.length === 0 ? 0 : last.seconds - (end?.entry.age ?? 0) - began
    if (Math.round(seconds) >= longSeconds) return { ...who, kind: 'long', seconds }
    const kind = end === undefined ? 'open' : isNat && end.entry.state === 'CLOSE' ? 'reset' : 'quick'
    // Readings are a second apart, so the number that saw a short connection open is on average its duration in seconds.
    return { ...who, kind, seconds: open.length }
  })
}

function keepTypicalOfEachClient(outcomes: readonly ConnectionOutcome[]): ConnectionOutcome[] {
  return groupAlike(outcomes, ({ client }) => client).flatMap(outcomes => {
    const decided: ConnectionOutcome[] = selectDecided(outcomes)
    const kinds = Map.groupBy(decided.length > 0 ? decided : outcomes, ({ kind }) => kind)
    return [...kinds.values()].toSorted(orderBy(each => -each.length))[0]?.at(-1) ?? []
  })
}

function selectDecided(outcomes: readonly ConnectionOutcome[]): ConnectionOutcome[] {
  return outcomes.filter(({ kind }) => kind !== 'open')
}

function count(outcomes: readonly ConnectionOutcome[], kind: ConnectionOutcome['kind']): number {
  return outcomes.filter(outcome => outcome.kind === kind).length
}

function findLifetimeOutliers(
  all: readonly ServerOutcomes[],
  kind: 'long' | 'reset',
  needed: number,
): Set<ServerOutcomes> {
  const measure = (
    outcomes: readonly ConnectionOutcome[],
  ): { readonly size: number; readonly share: number } => {
    const size: number = selectDecided(outcomes).length
    return { size, share: count(outcomes, kind) / size }
  }
  const { suspects = [], siblings = [] } = Object.groupBy(all, ({ outcomes }) =>
    measure(outcomes).share >= minShares[kind] ? 'suspects' : 'siblings',
  )
  const ofSiblings: ConnectionOutcome[] = siblings.flatMap(({ outcomes }) => outcomes)
  const rest = measure(ofSiblings)
  const isOdd = ({ outcomes }: ServerOutcomes): boolean => {
    const own = measure(outcomes)
    if (Math.min(own.size, rest.size) < minFailures || own.share < outlierFactor * rest.share) return false
    // A restart of its application ends many old connections at once.
    if (outcomes.filter(outcome => outcome.isNew && outcome.kind === kind).length < min.newAndLong)
      return false
    const { share } = measure([...outcomes, ...ofSiblings])
    return own.size * klDivergence(own.share, share) + rest.size * klDivergence(rest.share, share) >= needed
  }
  return new Set(suspects.filter(isOdd))
}

/**
 * True if the server would be no outlier even if all its young connections turned out long.
 * Clients that wait in step may all be silent for seconds.
 */
function isClearlyNormal({ outcomes }: ServerOutcomes): boolean {
  return count(outcomes, 'quick') >= Math.max(min.quick, outcomes.length * (1 - minShares.long / 2))
}

/**
 * Returns the median duration of the long connections in milliseconds.
 * For a connection that is still open, only a lower bound is known.
 */
function measureLong(outcomes: readonly ConnectionOutcome[]): number {
  const long: ConnectionOutcome[] = outcomes.filter(({ kind }) => kind === 'long')
  const old: ConnectionOutcome[] = long.filter(({ isNew }) => !isNew)
  const times = Float64Array.from(old.length > 0 ? old : long, ({ seconds }) => seconds).sort()
  return 1000 * Math.round(times[Math.floor(times.length / 2)] ?? 0)
}

/** Returns the mean duration of the quick connections in milliseconds, or undefined unless most connections are quick. */
function measureQuick(outcomes: readonly ConnectionOutcome[]): number | undefined {
  const quick: ConnectionOutcome[] = outcomes.filter(({ kind }) => kind === 'quick')
  if (quick.length === 0 || quick.length < outcomes.length * (1 - minShares.long)) return undefined
  return Math.round((1000 * sumBy(quick, ({ seconds }) => seconds)) / quick.length)
}
