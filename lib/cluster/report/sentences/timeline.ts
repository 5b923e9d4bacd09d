/**
 * Builds the timeline of `--since` from the keepalived logs of all directors and the changes of settings.
 * An event is a new role (its subject is an instance), a real server that was `removed` or `added`, or a `note` with a sentence.
 * `logNotes` are the fixed notes about a start or a stop. `clock.ahead` and `clock.error` are in milliseconds.
 */

import { describeAge, findNamed, uniqueBy } from '@lvs/host/data'
import { count, joinWords } from '@lvs/plugin/text'
import type { Cluster } from '#model/cluster.ts'
import { listAllChanges } from '#model/group/changes/recent-changes.ts'
import type { Director } from '#model/parts.ts'
import { describeEdit, formatSection } from '#model/settings/sentences.ts'
import { formatTime } from '#model/time.ts'
import type { LogEvent } from '#wire/answer.ts'
import { logNotes } from '#wire/write-answer.ts'

/** What has happened, oldest first. Times are those of this host's clock. */
export interface Timeline {
  readonly moments: readonly TimelineEntry[]
  /** What is missing or uncertain, each a sentence. */
  readonly remarks: readonly string[]
}

export interface TimelineEntry {
  /** Milliseconds since the epoch. */
  readonly time: number
  readonly text: string
}

/** Events of the same kind at the same time. */
interface Burst {
  readonly time: number
  readonly kind: LogEvent['kind']
  readonly hosts: Set<string>
  readonly subjects: Set<string>
}

/**
 * How many milliseconds may lie between the events of one burst.
 * Both directors notice a failed real server within one round of health checks.
 */
const maxBurstMs = { note: 2_000, role: 2_000, server: 10_000 }

/**
 * Puts the events of all directors within the last `seconds` in order. With `isPublic`, it quotes no log and no setting.
 * It joins events into bursts, and describes even the older ones, which show who was MASTER before.
 */
export function makeTimeline(cluster: Cluster, seconds: number, isPublic: boolean = false): Timeline {
  const { directors, index, began } = cluster
  const since = began - seconds * 1000

  const bursts: Burst[] = []
  const lastBursts = new Map<string, Burst>()
  for (const { time, kind, host, subject: text } of listEvents(directors)) {
    const isHidden: boolean = isPublic && kind === 'note' && !Object.values<string>(logNotes).includes(text)
    const subject: string = isHidden ? 'an error in the log, or an edited file' : text
    const isServer = kind === 'removed' || kind === 'added'
    // A burst joins the same note of all hosts, the changes of servers on all hosts, or the role changes of one host.
    const key = kind === 'note' ? `note ${subject}` : isServer ? 'server' : `role ${host}`
    const lastBurst = lastBursts.get(key)
    const fits =
      lastBurst?.kind === kind &&
      time - lastBurst.time <= maxBurstMs[isServer ? 'server' : kind === 'note' ? kind : 'role']
    const burst = fits ? lastBurst : { time, kind, hosts: new Set<string>(), subjects: new Set<string>() }
    if (!fits) bursts.push(burst)
    lastBursts.set(key, burst)
    burst.hosts.add(host)
    burst.subjects.add(isServer ? index.nameOf(subject) : subject)
  }
  const masters = new Map<string, string>()
  const moments = bursts.map(burst => ({
    time: burst.time,
    text: describeBurst(burst, bursts, masters, directors),
  }))
  const remarks = directors.flatMap(director => remarkOn(director, since, began, isPublic))
  if (directors.length === 0) return { moments: [], remarks: ['--since only reads the logs of directors'] }
  const all: TimelineEntry[] = [
    ...moments.filter(({ time }) => time >= since),
    ...listEdits(since, cluster, isPublic),
  ]
  return { moments: all.sort((one, other) => one.time - other.time), remarks }
}

/** The most changes that the timeline lists of those that one snapshot has found. */
const maxPerSnapshot: number = 3

/**
 * Lists the changes of settings as timeline entries.
 * A change has the time of its reload, or else that of the snapshot that found it.
 */
function listEdits(since: number, cluster: Cluster, isPublic: boolean): TimelineEntry[] {
  const changes = listAllChanges(since, cluster).map(ofSnapshot =>
    isPublic ? uniqueBy(ofSnapshot, ({ hosts, section }) => `${hosts} ${section}`) : ofSnapshot,
  )
  return changes.flatMap(ofSnapshot =>
    ofSnapshot.slice(0, maxPerSnapshot).map((each, at) => {
      const { hosts, loaded, until } = each
      const rest: number = at === maxPerSnapshot - 1 ? ofSnapshot.length - maxPerSnapshot : 0
      const edit: string = isPublic
        ? formatSection(each.section)
        : describeEdit({ ...each, loaded: undefined }, cluster.ended)
      const more: string = rest > 0 ? `, and ${count(rest, 'more change')}` : ''
      return {
        time: loaded ?? until,
        text: `${joinWords(hosts)}: ${loaded ? 'loaded' : 'found'} a change: ${edit}${more}`,
      }
    }),
  )
}

/** The events of all directors on the clock of this host, oldest first. */
export function listEvents(directors: readonly Director[]): (LogEvent & { readonly host: string })[] {
  return directors
    .flatMap(({ name: host, history, clock }) =>
      (history.or(undefined)?.events ?? []).map(event => ({
        ...event,
        host,
        time: event.time - clock.ahead,
      })),
    )
    .toSorted((one, other) => one.time - other.time)
}

/** Describes a burst of events. `masters` holds the latest MASTER of each instance, and is updated. */
function describeBurst(
  burst: Burst,
  all: readonly Burst[],
  masters: Map<string, string>,
  directors: readonly Director[],
): string {
  const { kind, time } = burst
  const [host = ''] = burst.hosts
  const [hosts, subjects] = [joinWords([...burst.hosts]), joinWords([...burst.subjects], 3)]
  if (kind === 'note') return `${hosts}: ${subjects}`
  if (kind === 'removed') return `${hosts}: keepalived removed ${subjects} from the table`
  if (kind === 'added') return `${hosts}: keepalived added ${subjects} to the table`
  const instances = findNamed(directors, host)?.instances.or([]) ?? []
  const coversAllInstances = instances.length > 0 && instances.every(({ name }) => burst.subjects.has(name))
  if (kind !== 'MASTER') {
    for (const instance of burst.subjects) if (masters.get(instance) === host) masters.delete(instance)
    return `${host}: ${coversAllInstances && instances.length > 1 ? 'all instances' : subjects} became ${kind}`
  }
  const mastersBefore = [...burst.subjects].map(instance => masters.get(instance))
  for (const instance of burst.subjects) masters.set(instance, host)
  // True if another director has given up a role at about the same time.
  const hasLeft = all.some(
    other =>
      !other.hosts.has(host) &&
      Math.abs(other.time - time) < maxBurstMs.server &&
      (other.kind === 'BACKUP' || other.kind === 'FAULT' || other.subjects.has(logNotes.stop)),
  )
  const vips = coversAllInstances ? 'the VIPs' : `the VIPs of ${subjects}`
  // Without that, both may be MASTER, so the text does not claim a move. Nor does it if this host was the last MASTER itself.
  return hasLeft && !mastersBefore.includes(host) ? `${vips} moved to ${host}` : `${host} took ${vips}`
}

/**
 * Returns the remarks about the log and the clock of a director. `begins` is set if older events are missing.
 * A log that begins up to a minute late, and an error of the clock of up to a second, get none.
 */
function remarkOn(
  { name, history: log, clock }: Director,
  since: number,
  now: number,
  isPublic: boolean,
): string[] {
  const history = log.or(undefined)
  if (history === undefined) return [`the log of ${name} is missing here: its agent has not sent it`]
  const offset = clock.ahead
  const begins = history.begins === undefined ? since : history.begins - offset
  const error = clock.error > 1_000 ? describeAge(clock.error / 1000) : undefined
  return [
    ...(history.problem === undefined
      ? []
      : [`the log of ${name} is missing here${isPublic ? '' : `: ${history.problem}`}`]),
    ...(begins > since + 60_000
      ? [`the log of ${name} is only known from ${formatTime(begins, now)} on`]
      : []),
    ...(offset === 0
      ? []
      : [
          `the clock of ${name} is ${describeAge(Math.abs(offset) / 1000)} ${offset > 0 ? 'ahead' : 'behind'}: its times are corrected here`,
        ]),
    ...(error === undefined ? [] : [`${name} answered slowly, so its times may be wrong by ${error}`]),
  ]
}

export function formatMoment({ time, text }: TimelineEntry, now: number): string {
  return `${formatTime(time, now)} ${text}`
}
