/** Reduces the lines of a director's log to facts of limited size, without I/O. */

import {
  buildRoleHistories,
  findLogErrors,
  findReloads,
  findRepeatedLines,
  findServerChanges,
  findTransitions,
  followTracking,
  isCrashOfOtherProgram,
  type LogAnalysisContext,
  type LogLine,
  type LogReadResult,
  type RoleChange,
  type RoleHistory,
  readRoleEvent,
  type ServerChange,
  withoutAbortedStarts,
} from '@lvs/host/log'
import { countCauses, describeCause } from '#advice/role-changes.ts'
import type { FlappingServer, IdleTime, InstanceLog, LogFacts } from './facts.ts'

// The maximum lengths of lists, so that a huge log gives small facts.
const keptLogErrors = 50

const keptReloads = 20

const keptCauses = 4

const keptOutages = 200

/** The maximum number of flapping servers. A finding names all of them, and only a forged log has more. */
const keptServers = 1_000

/**
 * Reduces the lines of a log to facts of limited size: errors, changes of role, reloads and flapping servers.
 * `from` is the beginning of --since and `started` the start of keepalived, both in milliseconds since the epoch.
 */
export function summarizeDirectorLog(
  reading: LogReadResult,
  from: number,
  started: number,
  context: LogAnalysisContext,
  harmless: ReadonlySet<LogLine> = new Set(),
): LogFacts {
  const lines = withoutAbortedStarts(reading.lines.filter(line => !isCrashOfOtherProgram(line, reading)))
  // A line without a time belongs to the line before it.
  const first = lines.findIndex(({ time }) => time !== undefined && time >= from)
  const recent = first < 0 ? lines.filter(({ time }) => time === undefined) : lines.slice(first)
  const logErrors = findLogErrors(lines, context, new Set(recent).difference(harmless))
  const repeated = findRepeatedLines(recent)
  return {
    from: reading.from,
    namespace: reading.namespace,
    lines: lines.length,
    completeSince: reading.completeSince,
    cutAt: reading.cutAt,
    gap: reading.gap,
    hasStart: reading.started === undefined ? undefined : true,
    isFile: reading.isOfContainer ? undefined : reading.file && true,
    knowsKeepalived: reading.knowsKeepalived,
    unread: reading.unread,
    troubles: logErrors.filter(({ lasts }) => lasts !== true).slice(0, keptLogErrors),
    lasting: logErrors.filter(({ lasts }) => lasts === true).slice(0, keptLogErrors),
    repeated: repeated.length === 0 ? undefined : repeated,
    instances: digestRoles(lines, from, started, context),
    tracking: followTracking(lines, started),
    reloads: findReloads(lines).slice(-keptReloads),
    restless: findFlappingServers(findServerChanges(recent), lines),
  }
}

/** Milliseconds after the loss of a link in which even slow health checks have failed. */
const afterLinkLoss = 300_000

/** Milliseconds in which a health check may still fail after the link is back, or keepalived empties its table after a stop. */
const afterOutage = 15_000

/** Lists the periods in which this director itself causes removals: it has lost a link, or keepalived stops. */
function listOwnOutages(lines: readonly LogLine[]): { from: number; until: number }[] {
  const outages: { from: number; until: number; name?: string | undefined }[] = []
  for (const line of lines) {
    const { kind, name } = readRoleEvent(line)?.cause ?? {}
    const { time = 0 } = line
    if (kind === 'link') outages.push({ from: time, until: time + afterLinkLoss, name })
    if (kind === 'stop') outages.push({ from: time, until: time + afterOutage })
    if (outages.length > keptOutages) outages.shift()
    if (kind !== 'recovery') continue
    for (const outage of outages)
      if (outage.name === name) outage.until = Math.min(outage.until, time + afterOutage)
  }
  return outages
}

/**
 * Finds hosts that come and go.
 * A removal only counts if the server was added again since the last one, and no outage of this director explains it.
 */
function findFlappingServers(changes: readonly ServerChange[], lines: readonly LogLine[]): FlappingServer[] {
  const outages = changes.some(({ isRemoval }) => isRemoval) ? listOwnOutages(lines) : []
  const isExplained = ({ time }: ServerChange): boolean =>
    outages.some(({ from, until }) => from <= time && time <= until)
  const removals = new Map<string, ServerChange[]>()
  const removed = new Set<string>()
  for (const change of changes) {
    const key = `${change.virtualServer} ${change.server}`
    if (change.isRemoval && !removed.has(key) && !isExplained(change))
      removals.getOrInsert(key, []).push(change)
    if (change.isRemoval) removed.add(key)
    else removed.delete(key)
  }
  const restless = [...removals.values()].filter(({ length }) => length > 1)
  const addressOf = ([first]: readonly ServerChange[]): string =>
    /^\[([^\]]+)\]/.exec(first?.server ?? '')?.[1] ?? first?.server ?? ''
  const hosts = [...Map.groupBy(restless, addressOf)].map(([address, services]) => {
    const [max = []] = services.toSorted((one, other) => other.length - one.length)
    const failures = max.flatMap(({ cause }) => cause ?? [])
    const causes = countCauses(failures, describeCause).slice(0, keptCauses)
    return {
      address,
      removals: max.length,
      virtualServers: services.flatMap(([first]) => first?.virtualServer ?? []).slice(0, keptServers),
      ...(causes.length > 0 && { causes }),
    }
  })
  return hosts.toSorted((one, other) => other.removals - one.removals).slice(0, keptServers)
}

/** The maximum number of role changes to keep, for all instances together. */
const keptSteps = 2_000

/** The tolerance for times, in milliseconds. The log is exact to a second. */
const slack = 2_000

/**
 * Returns the last role of each instance, and its changes of role since `from`, the beginning of --since.
 * It needs the whole log to recognize the first role after a start, which is not a change. Changes without a time do not count.
 */
function digestRoles(
  lines: readonly LogLine[],
  from: number,
  started: number,
  { intervals }: LogAnalysisContext,
): InstanceLog[] {
  const found = new Map<string, InstanceLog>()
  for (const { instance, to, time = 0, initial } of findTransitions(lines)) {
    if (time < Math.min(from, started - slack)) continue
    const known = found.get(instance)
    found.set(instance, {
      instance,
      last: time >= started - slack ? { to, time } : known?.last,
      changes: (known?.changes ?? 0) + (initial || time < from ? 0 : 1),
    })
  }
  const histories = buildRoleHistories(lines, intervals)
  const max = Math.max(10, Math.floor(keptSteps / histories.size))
  for (const [instance, { steps }] of histories)
    if (steps.at(-1)?.to === 'stopped') found.getOrInsert(instance, { instance, last: undefined, changes: 0 })
  return [...found.values()].map(log => {
    const { steps = [], priority }: Partial<RoleHistory> = histories.get(log.instance) ?? {}
    const recent = steps.filter(
      ({ time, isInitial, isUpset: isDisruption }) => time >= from && (isDisruption || !isInitial),
    )
    const last = steps.findLast(({ to }) => to !== undefined)
    return {
      ...log,
      steps: recent.slice(-max),
      ...(last?.to === 'MASTER' && last.cause.kind === 'start' && { isFirstMaster: true as const }),
      idle: findIdle(steps),
      priority: priority !== undefined && priority.time >= started - slack ? priority : undefined,
    }
  })
}

/** Returns since when an instance has not been MASTER; undefined if it is MASTER, or has logged no role. */
function findIdle(steps: readonly RoleChange[]): IdleTime | undefined {
  const roles = steps.filter(({ to }) => to !== undefined)
  const at = roles.findLastIndex(({ to }) => to === 'MASTER')
  const [first, last] = [roles[at + 1], roles.at(-1)]
  if (first === undefined || last === undefined) return undefined
  // A keepalived that was killed has logged nothing at its end.
  return { since: first.time, isExact: at >= 0 && first.cause.kind !== 'crash', last }
}
