import { ownAddressesOf } from '@lvs/host/addresses'
import { daemon, fix } from '@lvs/host/findings'
import {
  addDeletedLines,
  entryExists,
  findLogErrors,
  findLoggingFailure,
  type LastRun,
  type LogAnalysisContext,
  type LogLine,
  type LogOwner,
  type LogReadResult,
  readLogOf,
  type SeenInstance,
} from '@lvs/host/log'
import { failure, noteGap, type Outcome, type Probes, success } from '@lvs/host/probes'
import type { Deadline } from '@lvs/plugin'
import { joinWords } from '@lvs/plugin/text'
import type { ExpectedInstance, InterfaceFacts, LocalDirectorFacts } from '../facts.ts'
import { type DirectorOptions, directorDefaults } from '../options.ts'
import { locateVips, roleOf } from '../roles/vip-locations.ts'
import type { LogFacts } from './facts.ts'
import { summarizeDirectorLog } from './summarize.ts'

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
