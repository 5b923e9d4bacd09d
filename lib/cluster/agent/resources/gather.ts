/** The new errors of a program point to a resource, and its present state confirms that. So the alarm ends with the repair. */

import {
  type Complaint,
  type FoundProxy,
  formatReload,
  type ProxyNeeds,
  recentMs,
} from '@lvs/checks/balancers'
import type { LocalRealServerFacts as LocalFacts } from '@lvs/checks/facts'
import { aboutTargets, readOpenFiles } from '@lvs/checks/facts'
import { findRises, limitSight, readUnitLog } from '@lvs/checks/probe'
import {
  countSockets,
  findCrowdedPorts,
  findTightDisks,
  type GroupUse,
  readGroupUse,
  type Use,
} from '#probe/resources.ts'
import type { Context } from '../run-check.ts'
import { markDataDisks } from './data-disks.ts'
import { nearShare, type ProgramShortages, type Shortages, type UsedDisk } from './facts.ts'
import { findOverflow, readQueueCounters } from './overflow.ts'
import { findPort, findServing, listTargets, type Serving } from './programs.ts'

/** Milliseconds for which a rise of a counter counts. */
const keptMs: number = 300_000
/** The end of a log shows what lacks now. */
const logEnd = { files: 5, bytes: 32_768 }
/** A burst uses up connections or files only for a moment, so no look would see it. Errors that still come replace the state. */
const burst = { ms: { connections: 10_000, files: 3_000 }, errors: 3 }
const maxWorkers: number = 128

/** @param checks the facts of check_lvs_realserver */
export async function gatherShortages(
  checks: readonly LocalFacts[],
  proxies: Promise<FoundProxy[]> | undefined,
  context: Context,
): Promise<Shortages> {
  const { probes, deadline } = context
  const ownVips = checks.flatMap(each => each.ownVips ?? [])
  const [serving, sockets] = await Promise.all([findServing(checks, proxies, context), countSockets(probes)])
  const groups: GroupUse[] = await Promise.all(serving.map(({ pid }) => readGroupUse(pid, probes)))
  // A new limit begins a new count, so the alarm ends with its fix.
  const keyOfKills = (at: number): string => `kills ${serving[at]?.name} ${groups[at]?.memoryLimit}`
  const read = async (): Promise<Map<string, number>> =>
    new Map([
      ...groups.flatMap(({ kills }, at) => (kills === undefined ? [] : [[keyOfKills(at), kills] as const])),
      ...(await readQueueCounters(checks, probes)),
    ])
  const rises = await findRises(read, probes, deadline, {
    name: ownVips.length > 0 ? 'own' : 'served',
    keptMs,
  })
  const programs = serving.map(async (each, at): Promise<ProgramShortages> => {
    const { tasks, memoryLimit: limit } = groups[at] ?? {}
    const rise = rises.get(keyOfKills(at))
    const found = await gatherProgram(each, checks, sockets.open, context)
    return { ...found, tasks, kills: rise && { ...rise, limit } }
  })
  const targets = listTargets(checks)
  return {
    about: aboutTargets(targets),
    isStandby: ownVips.length > 0 && ownVips.every(({ role }) => role !== 'holder'),
    programs: await Promise.all(programs),
    ports: await findCrowdedPorts(nearShare, sockets.open + sockets.closed, probes, deadline),
    overflow: await findOverflow(rises, targets.map(findPort), probes, deadline),
  }
}

/** @param sockets the open ones of this host */
async function gatherProgram(
  serving: Serving,
  checks: readonly LocalFacts[],
  sockets: number,
  context: Context,
): Promise<ProgramShortages> {
  const { name, unit, pid, targets, proxy } = serving
  const needs: ProxyNeeds | undefined = proxy?.config.ok ? proxy.config.value.resources : undefined
  // The files of a proxy show what it needs. But a real server usually runs the application too.
  const isKnown: boolean = proxy !== undefined && checks.some(({ ownVips }) => ownVips !== undefined)
  const disks: UsedDisk[] = isKnown && needs === undefined ? [] : await findDisks(pid, needs, context)
  const logged = proxy ? await askProxyLog(proxy, context) : await askJournal(unit, disks, context)
  const isSeen: boolean = checks.some(({ path }) => path?.files !== undefined)
  return {
    name,
    unit,
    reload: proxy?.unit && formatReload(proxy),
    about: aboutTargets(targets),
    logged,
    disks: disks.filter(({ purpose }) => !isKnown || purpose !== 'unknown'),
    connections: proxy && needs && (await countConnections(proxy, needs.connections, sockets, context)),
    files: proxy && logged.includes('files') && !isSeen ? await findFileLimit(proxy, context) : undefined,
  }
}

async function findDisks(
  pid: number,
  needs: ProxyNeeds | undefined,
  { probes }: Context,
): Promise<UsedDisk[]> {
  const purposes = ['temporary', 'logs', 'caches'] as const
  const all: string[] = purposes.flatMap(each => needs?.[each] ?? [])
  const disks: UsedDisk[] = (await findTightDisks(pid, all, probes)).map(({ folders, ...disk }) => ({
    ...disk,
    purpose: purposes.find(each => needs?.[each].some(path => folders.includes(path))) ?? 'unknown',
  }))
  return needs === undefined ? markDataDisks(pid, disks, probes) : disks
}

async function askProxyLog(
  { reader: { parseComplaints }, config, distrust, loaded }: FoundProxy,
  { probes, deadline }: Context,
): Promise<Complaint['lacks'][]> {
  if (parseComplaints === undefined || !config.ok) return []
  const paths: readonly string[] = config.value.errorLogs?.slice(0, logEnd.files) ?? []
  const ends = await Promise.all(
    paths.map(path => limitSight(probes, distrust).readFileEnd(path, logEnd.bytes)),
  )
  const now: number = deadline.today()
  // On a director, readErrors() reports an unreadable log.
  const all: Complaint[] = ends.flatMap(end =>
    end.ok && !end.value.isOpenToAll && end.value.modified > now - recentMs
      ? parseComplaints(end.value.bytes.toString('latin1'))
      : [],
  )
  return [...Map.groupBy(all, ({ lacks }) => lacks)].flatMap(([lacks, same]) => {
    const isOfBurst = lacks === 'files' || lacks === 'connections'
    const since: number = isOfBurst ? Math.max(loaded, now - burst.ms[lacks]) : now - recentMs
    return same.filter(({ time }) => time > since).length >= (isOfBurst ? burst.errors : 1) ? lacks : []
  })
}

/** journalctl only starts if a file system is full. */
async function askJournal(
  unit: string | undefined,
  disks: readonly UsedDisk[],
  { probes, deadline }: Context,
): Promise<Complaint['lacks'][]> {
  if (unit === undefined || !disks.some(({ isFull }) => isFull)) return []
  const lines = await readUnitLog(unit, false, probes, deadline)
  const since: number = deadline.today() - recentMs
  const sign: RegExp = /No space left on device|\bENOSPC\b|\bdisk (?:is )?full/i
  return lines.some(({ time, text }) => time > since && sign.test(text)) ? ['disk'] : []
}

function listWorkers({ family: { pid, members } }: FoundProxy): number[] {
  return (members.length === 1 ? members : members.filter(each => each !== pid)).slice(0, maxWorkers)
}

/** A worker also has the logs that its first process has. The open files of a cache are not sockets. */
async function countConnections(
  proxy: FoundProxy,
  ofWorker: number,
  sockets: number,
  { probes }: Context,
): Promise<Use> {
  const workers: number[] = listWorkers(proxy)
  const limit: number = ofWorker * workers.length
  if (sockets < limit * nearShare) return { used: 0, limit }
  const [logs = 0, ...all] = await Promise.all(
    [proxy.family.pid, ...workers].map(async pid => (await readOpenFiles(pid, probes))?.open ?? 0),
  )
  return { used: all.reduce((sum, open) => sum + Math.min(ofWorker, Math.max(0, open - logs)), 0), limit }
}

async function findFileLimit(proxy: FoundProxy, { probes }: Context): Promise<ProgramShortages['files']> {
  const files = await readOpenFiles(proxy.worker, probes)
  return files && { limit: files.most, pids: listWorkers(proxy) }
}
