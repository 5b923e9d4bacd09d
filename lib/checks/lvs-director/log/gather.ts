import { ownAddressesOf } from '@lvs/host/addresses'
import { daemon, fix } from '@lvs/host/findings'
import {
  addDeletedLines,
  buildRoleHistories,
  entryExists,
  findLogErrors,
  findLoggingFailure,
  findReloads,
  findRepeatedLines,
  findServerChanges,
  findTransitions,
  followTracking,
  isCrashOfOtherProgram,
  type LastRun,
  type LogAnalysisContext,
  type LogLine,
  type LogOwner,
  type LogReadResult,
  type RoleChange,
  type RoleHistory,
  readLogOf,
  readRoleEvent,
  type SeenInstance,
  type ServerChange,
  withoutAbortedStarts,
} from '@lvs/host/log'
import { failure, noteGap, type Outcome, type Probes, success } from '@lvs/host/probes'
import type { Deadline } from '@lvs/plugin'
import { joinWords } from '@lvs/plugin/text'
import { countCauses, describeCause } from '#advice/role-changes.ts'
import type { ExpectedInstance, InterfaceFacts, LocalDirectorFacts } from '../facts.ts'
import { type DirectorOptions, directorDefaults } from '../options.ts'
import { locateVips, roleOf } from '../roles/vip-locations.ts'
import type { FlappingServer, IdleTime, InstanceLog, LogFacts } from './facts.ts'

// The maximum lengths of lists, so that a huge log gives small facts.
const keptLogErrors = 50
const keptReloads = 20
const keptCauses = 4
const keptOutages = 200
/** The maximum number of flapping servers. A finding names all of them, and only a forged log has more. */
const keptServers = 1_000

/**
 * Reads the log since the start of keepalived, to find the last role of each instance and the log errors that last. Other
 * errors and changes of role only count within --since.
 * @param context the current time, and the adverts and interfaces of the instances
 * @param started start of keepalived, in milliseconds since the epoch
 * @param selectAdopted selects the harmless ones among the lines about existing IPVS entries
 */
export async function gatherLog(
  options: DirectorOptions,
  context: LogAnalysisContext,
  started: number | undefined,
  owner: LogOwner & { readonly instances?: readonly SeenInstance[] },
  lastRun: LastRun | undefined,
  selectAdopted: (lines: readonly LogLine[]) => Promise<readonly LogLine[]>,
  probes: Probes,
  deadline: Deadline,
): Promise<Outcome<LogFacts>> {
  const from = context.now - (options.since ?? directorDefaults.since) * 1000
  // `from` is the beginning of --since. The reading begins there, or 5 s before the start of keepalived if that is earlier.
  const since = Math.min(from, (started ?? from) - 5_000)
  const { log: file } = options
  const { running, instances = [] } = owner
  const request = { since, needed: from, kernel: true, file, lastRun }
  const reading = await readLogOf(owner, request, probes, deadline)
  if (!reading.ok) return reading
  // Set if nobody writes the log any more, for example because its disk is full.
  const silence = await findLoggingFailure(reading.value, running, started, probes, deadline)
  const log =
    silence === undefined && running !== undefined && started !== undefined
      ? await addDeletedLines(reading.value, { running, started, now: context.now, instances, file }, probes)
      : reading.value
  if (file !== undefined) noteShortLogFile(log, Math.max(from, started ?? context.now), probes)
  const existing = log.lines.filter(({ text, time = from }) => time >= from && entryExists.test(text))
  const harmless = new Set(existing.length === 0 ? [] : await selectAdopted(existing))
  const begun = Math.min(started ?? since, log.started ?? Number.POSITIVE_INFINITY)
  const digested = summarizeDirectorLog(log, from, begun, context, harmless)
  if (silence === undefined && lastRun?.isSearched && running) noteUnknownRoles(digested, instances, probes)
  const facts = running === undefined ? keepFatalErrors(digested, log.lines, from, context) : digested
  return success(silence === undefined ? facts : { ...forgetStates(facts), silence })
}

/**
 * Notes a gap for a log file that has no lines of keepalived and begins too late.
 * It may be a new one after a rotation, or the wrong one.
 */
function noteShortLogFile(log: LogReadResult, expected: number, probes: Probes): void {
  if (log.knowsKeepalived || log.gap !== undefined || (log.completeSince ?? 0) <= expected) return
  const text = `${log.from} has no line of keepalived, and covers only a part of --since`
  const hint = [fix('If keepalived writes to another log, name that with --log FILE')]
  noteGap('the earlier log', failure('missing', text, hint), probes)
}

/** Notes a gap for instances without their VIPs whose role the log has lost. Their trackers may keep them in FAULT state. */
function noteUnknownRoles(log: LogFacts, instances: readonly SeenInstance[], probes: Probes): void {
  const hasRole = (name: string): boolean => log.instances.some(each => each.instance === name && each.last)
  const names: string[] = instances.flatMap(({ name, hasVip }) => (hasVip || hasRole(name) ? [] : name))
  if (names.length === 0 || log.hasStart || log.reloads.length > 0) return
  const text = `${log.from} no longer shows the role of ${joinWords(names, 3)}`
  const hint = [fix('Make keepalived log the state of its trackers again', daemon.reload)]
  noteGap('the FAULT state', failure('missing', text, hint), probes)
}

/** Lists the instances with VIPs, and whether this host has one of them. */
export function listSeenInstances(
  instances: readonly ExpectedInstance[],
  network: LocalDirectorFacts['network'],
): SeenInstance[] {
  return instances.flatMap(instance => {
    const { name, scripts = [], candidate } = instance
    const role = network.ok ? roleOf(locateVips(instance, network.value.holdings)) : 'unknown'
    const trackers: string[] = [...scripts, ...(candidate?.trackers ?? []).map(each => each.name)]
    return role === 'unknown' ? [] : { name, hasVip: role !== 'BACKUP', trackers }
  })
}

const fatalErrorIds = ['gave-up', 'service-failed']

/**
 * For a keepalived that is not running, keeps the errors that ended it.
 * Its other faults end with it, but the reason why it has failed counts until it starts again.
 */
function keepFatalErrors(
  facts: LogFacts,
  lines: readonly LogLine[],
  from: number,
  context: LogAnalysisContext,
): LogFacts {
  const reasons = findLogErrors(lines, context).filter(({ id }) => fatalErrorIds.includes(id))
  const old = reasons.filter(({ id }) => !facts.troubles.some(trouble => trouble.id === id))
  const lasting = facts.lasting?.filter(
    ({ id, time = from }) => time >= from || (reasons.length > 0 && id.startsWith('config-')),
  )
  return {
    ...facts,
    lasting: [...old.map(error => ({ ...error, lasts: true as const })), ...(lasting ?? [])],
  }
}

/** Removes the current states from the facts. A log that nobody writes shows events of the past, but not the present state. */
function forgetStates(facts: LogFacts): LogFacts {
  const instances = facts.instances.map(instance => ({
    ...instance,
    last: undefined,
    idle: undefined,
    priority: undefined,
  }))
  return { ...facts, instances, tracking: undefined, lasting: [], completeSince: undefined }
}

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

/** Describes the run whose old log lines matter: that of the running keepalived, or else the last one since the boot. */
export function describeLastRun(
  { now, uptime, keepalived }: Pick<LocalDirectorFacts, 'now' | 'uptime' | 'keepalived'>,
  instances: readonly ExpectedInstance[],
): LastRun | undefined {
  if (!keepalived.ok) return undefined
  const { running } = keepalived.value
  if (running === undefined)
    return uptime.ok ? { pids: [], since: now - uptime.value * 1000, isSearched: true } : undefined
  const processes = [running.parent, ...running.children.filter(({ role }) => role === 'vrrp')]
  return {
    pids: processes.map(({ pid }) => running.ownPids?.[pid] ?? pid),
    since: 0,
    // Only the log shows the state of a tracker. Without one, the search is not worth its time.
    isSearched: instances.some(
      ({ scripts = [], candidate }) => scripts.length > 0 || (candidate?.trackers.length ?? 0) > 0,
    ),
  }
}

/**
 * Returns the names of the instances that send adverts to other directors and to themselves.
 * Templates often write all directors into unicast_peer. keepalived logs each of its own adverts, and ignores it.
 */
export function listSelfAddressed(
  instances: readonly Pick<ExpectedInstance, 'name' | 'peers' | 'source'>[],
  interfaces: readonly Pick<InterfaceFacts, 'addresses'>[],
): ReadonlySet<string> {
  const own = new Set(ownAddressesOf(interfaces))
  const found = instances.filter(({ peers = [], source }) => {
    const isOwn = (peer: string): boolean => peer === source || own.has(peer)
    return peers.some(isOwn) && !peers.every(isOwn)
  })
  return new Set(found.map(({ name }) => name))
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
