/**
 * Finds the resources (disk, connections, files, tasks, memory, ports) that the programs of this host run out of.
 * New errors in a log point to a resource, and its present state confirms that, so the alarm ends with the repair.
 */

import { balancers } from '@lvs/balancers/pools'
import {
  type FoundProxy,
  findProxies,
  formatReload,
  type ProxyResources,
  type ResourceError,
  recentMs,
} from '@lvs/balancers/proxy'
import {
  aboutTargets,
  type ForwardedService,
  isOfDirector,
  type LocalServerFacts as LocalFacts,
  readOpenFiles,
} from '@lvs/checks/facts'
import { readUnitLog } from '@lvs/host/log'
import { findRises } from '@lvs/host/network'
import { restrictProbes } from '@lvs/host/probes'
import { sumBy } from 'es-toolkit/math'
import type { Context } from '../run-check.ts'
import { markDataDisks } from './data-disks.ts'
import { nearShare, type ProgramShortages, type Shortages, type UsedDisk } from './facts.ts'
import { findOverflow, readQueueCounters } from './listen-queues.ts'
import {
  type ControlGroupUse,
  countSockets,
  findCrowdedPorts,
  findTightDisks,
  type ResourceUse,
  readGroupUse,
} from './measure.ts'

/** Milliseconds for which a rise of a counter (OOM kills, listen queue overflows) counts. */
const keptMs: number = 300_000
/** How much of the end of the logs is read. It shows what is lacking at present. */
const logEnd = { files: 5, bytes: 32_768 }
/**
 * How many errors within how many milliseconds prove a shortage by themselves.
 * A burst uses up connections or files only for a moment, so no snapshot would see it.
 */
const burst = { ms: { connections: 10_000, files: 3_000 }, errors: 3 }
const maxWorkers: number = 128

/**
 * Collects the resource shortages of this host: for each program behind a checked port, and for its ports and listen queues.
 * @param checks the facts of check_lvs_realserver. Only those of a director have `ownVips`; the role `holder` has the VIP
 * @param proxies the proxies of this host, if they have been read already
 */
export async function gatherShortages(
  checks: readonly LocalFacts[],
  proxies: Promise<FoundProxy[]> | undefined,
  context: Context,
): Promise<Shortages> {
  const { probes, deadline } = context
  const ownVips = checks.flatMap(check => check.ownVips ?? [])
  const [serving, sockets] = await Promise.all([findServing(checks, proxies, context), countSockets(probes)])
  const groups: ControlGroupUse[] = await Promise.all(serving.map(({ pid }) => readGroupUse(pid, probes)))
  // A new limit begins a new count, so the alarm ends with its fix.
  const keyOfKills = (at: number): string => `kills ${serving[at]?.name} ${groups[at]?.memoryLimit}`
  const read = async (): Promise<Map<string, number>> =>
    new Map([
      ...groups.flatMap(({ kills }, at) => (kills === undefined ? [] : [[keyOfKills(at), kills] as const])),
      ...(await readQueueCounters(checks, probes)),
    ])
  // The counters are compared with those of earlier runs. A director and a real server save them under different names.
  const rises = await findRises(read, probes, deadline, {
    name: ownVips.length > 0 ? 'own' : 'served',
    keptMs,
  })
  const programs = serving.map(async (program, at): Promise<ProgramShortages> => {
    const { tasks, memoryLimit: limit } = groups[at] ?? {}
    const rise = rises.get(keyOfKills(at))
    const found = await gatherProgram(program, checks, sockets.open, context)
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

/**
 * Collects the resource shortages of one program.
 * @param sockets the number of open sockets on this host
 */
async function gatherProgram(
  serving: ServingProgram,
  checks: readonly LocalFacts[],
  sockets: number,
  context: Context,
): Promise<ProgramShortages> {
  const { name, unit, pid, targets, proxy } = serving
  // The files of a proxy show what it needs: its directories by purpose, and the connections of each worker.
  const needs: ProxyResources | undefined = proxy?.config.ok ? proxy.config.value.resources : undefined
  // On a director, only the disks in these files count. A real server usually runs the application too, which may use any disk.
  const isProxyOfDirector: boolean = proxy !== undefined && checks.some(isOfDirector)
  const disks: UsedDisk[] =
    isProxyOfDirector && needs === undefined ? [] : await findDisks(pid, needs, context)
  const logged = proxy ? await findLoggedShortages(proxy, context) : await askJournal(unit, disks, context)
  // `path.files`: the check itself has found processes that lack file descriptors.
  const areFilesReported: boolean = checks.some(({ path }) => path?.files !== undefined)
  return {
    name,
    unit,
    reload: proxy?.unit && formatReload(proxy),
    about: aboutTargets(targets),
    logged,
    disks: disks.filter(({ purpose }) => !isProxyOfDirector || purpose !== 'unknown'),
    connections: proxy && needs && (await countConnections(proxy, needs.connections, sockets, context)),
    files:
      proxy && logged.includes('files') && !areFilesReported
        ? await findFileLimit(proxy, context)
        : undefined,
  }
}

/**
 * Returns the nearly full disks of a process, each with its purpose: from the files of a proxy, or else as a database uses it.
 */
async function findDisks(
  pid: number,
  needs: ProxyResources | undefined,
  { probes }: Context,
): Promise<UsedDisk[]> {
  const purposes = ['temporary', 'logs', 'caches'] as const
  const all: string[] = purposes.flatMap(purpose => needs?.[purpose] ?? [])
  const disks: UsedDisk[] = (await findTightDisks(pid, all, probes)).map(({ folders, ...disk }) => ({
    ...disk,
    purpose: purposes.find(purpose => needs?.[purpose].some(path => folders.includes(path))) ?? 'unknown',
  }))
  return needs === undefined ? markDataDisks(pid, disks, probes) : disks
}

/**
 * Returns the resources that the error logs of a proxy have just reported as exhausted.
 * Files and connections need a `burst` of errors since the start of the worker (`loaded`). For the others, a recent one will do.
 * With `distrust`, a user other than root may have chosen the paths, so the privileged helper does not open them.
 */
async function findLoggedShortages(
  { reader: { parseComplaints }, config, distrust, loaded }: FoundProxy,
  { probes, deadline }: Context,
): Promise<ResourceError['lacks'][]> {
  if (parseComplaints === undefined || !config.ok) return []
  const paths: readonly string[] = config.value.errorLogs?.slice(0, logEnd.files) ?? []
  const ends = await Promise.all(
    paths.map(path => restrictProbes(probes, distrust).readFileEnd(path, logEnd.bytes)),
  )
  const now: number = deadline.today()
  // Every user could forge a log that `isOpenToAll`. An unreadable one is skipped: on a director, readErrors() reports it.
  const all: ResourceError[] = ends.flatMap(end =>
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

/** Searches the journal of a unit for errors about a full disk. journalctl only runs if a file system is full. */
async function askJournal(
  unit: string | undefined,
  disks: readonly UsedDisk[],
  { probes, deadline }: Context,
): Promise<ResourceError['lacks'][]> {
  if (unit === undefined || !disks.some(({ isFull }) => isFull)) return []
  // `false`: all lines of the unit, not only its standard output.
  const lines = await readUnitLog(unit, false, probes, deadline)
  const since: number = deadline.today() - recentMs
  const sign: RegExp = /No space left on device|\bENOSPC\b|\bdisk (?:is )?full/i
  return lines.some(({ time, text }) => time > since && sign.test(text)) ? ['disk'] : []
}

/** Returns the pids of a proxy without its main process, unless that is the only one. */
function listWorkers({ family: { pid, members } }: FoundProxy): number[] {
  return (members.length === 1 ? members : members.filter(member => member !== pid)).slice(0, maxWorkers)
}

/**
 * Estimates the connections of a proxy from the open files of its workers.
 * A worker also has the logs of the main process open, so these are subtracted. The open files of a cache are not sockets.
 */
async function countConnections(
  proxy: FoundProxy,
  maxOfWorker: number,
  sockets: number,
  { probes }: Context,
): Promise<ResourceUse> {
  const workers: number[] = listWorkers(proxy)
  const limit: number = maxOfWorker * workers.length
  // If the whole host has too few sockets to come near the limit, no process needs to be read.
  if (sockets < limit * nearShare) return { used: 0, limit }
  const [logs = 0, ...all] = await Promise.all(
    [proxy.family.pid, ...workers].map(async pid => (await readOpenFiles(pid, probes))?.open ?? 0),
  )
  return { used: sumBy(all, open => Math.min(maxOfWorker, Math.max(0, open - logs))), limit }
}

async function findFileLimit(proxy: FoundProxy, { probes }: Context): Promise<ProgramShortages['files']> {
  const files = await readOpenFiles(proxy.worker, probes)
  return files && { limit: files.most, pids: listWorkers(proxy) }
}

/** A program behind the ports that a check has examined. */
interface ServingProgram {
  readonly name: string
  readonly unit: string | undefined
  readonly pid: number
  readonly targets: readonly ForwardedService[]
  readonly proxy?: FoundProxy | undefined
}

const maxPrograms: number = 5

function listTargets(checks: readonly LocalFacts[]): ForwardedService[] {
  return checks.flatMap(({ expected }) => (expected.ok ? expected.value.targets : []))
}

/** The port on which the program of a target listens. */
function findPort({ service, redirect }: ForwardedService): number | undefined {
  return service?.protocol === 'TCP' ? (redirect?.port ?? service.port) : undefined
}

/**
 * Finds the programs behind the checked ports.
 * @param known the proxies of this host, if they have been read already
 */
async function findServing(
  checks: readonly LocalFacts[],
  known: Promise<FoundProxy[]> | undefined,
  { probes, deadline }: Context,
): Promise<ServingProgram[]> {
  const listeners = checks.flatMap(({ path }) => path?.listeners ?? [])
  const programs = checks.flatMap(check => check.programs ?? [])
  const hasProxy: boolean =
    programs.length > 0 ||
    listeners.some(({ name }) => balancers.some(({ proxy }) => proxy?.process === name))
  const proxies: FoundProxy[] = await (known ?? (hasProxy ? findProxies(probes, deadline) : []))
  const select = (ports: readonly number[]): ForwardedService[] =>
    listTargets(checks).filter(target => ports.includes(findPort(target) ?? 0))
  const ofProxies = proxies.flatMap((proxy): ServingProgram | [] => {
    const { name, unit, worker, family } = proxy
    const keys: string[] = programs.flatMap(program =>
      program.name === name && program.unit === unit ? program.services : [],
    )
    const targets: ForwardedService[] = select([
      ...keys.map(key => Number(key.split(':').at(-1))),
      ...listeners.flatMap(({ pid, port }) => (family.members.includes(pid) ? port : [])),
    ])
    return targets.length === 0 ? [] : { name, unit, pid: worker, targets, proxy }
  })
  const others = listeners.filter(({ pid }) => proxies.every(({ family }) => !family.members.includes(pid)))
  const ofOthers = [...Map.groupBy(others, ({ unit, name }) => unit ?? name)].flatMap(
    ([name, [first, ...rest]]): ServingProgram | [] =>
      first
        ? {
            name,
            unit: first.unit,
            pid: first.pid,
            targets: select([first, ...rest].map(({ port }) => port)),
          }
        : [],
  )
  return [...ofProxies, ...ofOthers].slice(0, maxPrograms)
}
