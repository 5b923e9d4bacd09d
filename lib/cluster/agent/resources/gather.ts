/**
 * Finds the resources (disk, connections, files, tasks, memory, ports) that the programs of this host run out of.
 * New errors in a log point to a resource, and its present state confirms that, so the alarm ends with the repair.
 */

import { basename } from 'node:path'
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
import { orderBy } from '@lvs/host/data'
import { readTextOrEmpty } from '@lvs/host/files'
import { readUnitLog } from '@lvs/host/log'
import { type CounterRise, findRises, presentSeconds, readKernelCounters } from '@lvs/host/network'
import { formats, type Probes, readProgramOutput, restrictProbes, valueIfOk } from '@lvs/host/probes'
import type { Deadline } from '@lvs/plugin'
import { sumBy } from 'es-toolkit/math'
import type { Context } from '../run-check.ts'
import { nearShare, type ProgramShortages, type Shortages, type UsedDisk } from './facts.ts'
import {
  type ControlGroupUse,
  countSockets,
  findCrowdedPorts,
  findLack,
  findTightDisks,
  type ResourceUse,
  readGroupUse,
} from './measure.ts'
import { parseListenQueues } from './parse.ts'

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

/**
 * The default data directories of database servers.
 * A database with a full disk still responds, and its log is often on that disk too. So only the free space shows the fault.
 */
const usualDirectories: ReadonlyMap<string, string> = new Map([
  ['postgres', '/var/lib/postgresql/data'],
  ['postmaster', '/var/lib/pgsql/data'],
  ['mariadbd', '/var/lib/mysql'],
  ['mysqld', '/var/lib/mysql'],
])

/** Sets the purpose of the full disks on which this process keeps a database. */
async function markDataDisks(pid: number, disks: UsedDisk[], probes: Probes): Promise<UsedDisk[]> {
  const directory: string | undefined = disks.some(({ isFull }) => isFull)
    ? await findDataDirectory(pid, probes)
    : undefined
  if (directory === undefined) return disks
  // Each directory may be a link to another file system, so its path does not identify the disk.
  const spaces = await Promise.all([directory, `${directory}/pg_wal`].map(path => probes.describeSpace(path)))
  const sizes: number[] = spaces.flatMap(space => {
    const lack = space.ok ? findLack(space.value) : undefined
    return lack?.isFull ? lack.total : []
  })
  const isReplica: boolean = (await probes.describeSpace(`${directory}/standby.signal`)).ok
  const purpose = isReplica ? 'replica' : 'data'
  return disks.map(disk => (disk.isFull && sizes.includes(disk.total) ? { ...disk, purpose } : disk))
}

/**
 * Returns the data directory of a database process, which is its working directory.
 * Only root may follow that link, so the privileged helper relies on the command line.
 */
async function findDataDirectory(pid: number, probes: Probes): Promise<string | undefined> {
  const line: string = await readTextOrEmpty(`/proc/${pid}/cmdline`, 65_536, probes)
  const usual: string | undefined = usualDirectories.get(basename(line.split('\0', 1)[0] ?? ''))
  if (usual === undefined) return undefined
  if ((await probes.describeSpace(`/proc/${pid}/cwd`)).ok) return `/proc/${pid}/cwd`
  const directory: string = /\0(?:-D\0?|--datadir[=\0])([^\0]+)/.exec(line)?.[1] ?? usual
  return directory.startsWith('/') ? `/proc/${pid}/root${directory}` : undefined
}

/**
 * A full listen queue drops new connections. So many drops, and this share of the accepted connections, are reported.
 * A client repeats a dropped packet after a second, so a few drops have little impact.
 */
const minListenDrops = { drops: 20, share: 0.02 }
/** After a longer pause between two runs, the burst may be old and is ignored. */
const maxRiseSeconds: number = 660

/**
 * Reads the kernel's counters of listen queue overflows.
 * Returns none while another rule reports why connections wait, so that those drops do not count after the repair.
 */
async function readQueueCounters(
  checks: readonly LocalFacts[],
  probes: Probes,
): Promise<[name: string, value: number][]> {
  // The other reasons: a program does not accept its connections, lacks file descriptors, or has reached its connection limit.
  const isReported: boolean = checks.some(
    ({ sockets, path, programs = [] }) =>
      (sockets?.ok && sockets.value.sockets.some(({ waiting }) => waiting !== undefined)) ||
      path?.files !== undefined ||
      programs.some(({ full }) => full?.length),
  )
  const read = async (file: 'snmp' | 'netstat', name: string): Promise<[string, number][]> => {
    const value: number | undefined = (await readKernelCounters([file], probes)).get(name)
    return value === undefined ? [] : [[name, value]]
  }
  const overflows = isReported ? [] : await read('netstat', 'ListenOverflows')
  // PassiveOpens is only read after an overflow. It always rises, so each run would have to write the state file.
  return overflows[0]?.[1] ? [...overflows, ...(await read('snmp', 'PassiveOpens'))] : overflows
}

/**
 * Finds the port whose listen queue has overflowed.
 * The kernel's counter covers the whole host; only ss shows which port has dropped connections.
 */
async function findOverflow(
  rises: ReadonlyMap<string, CounterRise>,
  ports: readonly (number | undefined)[],
  probes: Probes,
  deadline: Deadline,
): Promise<Shortages['overflow']> {
  const [rise, accepted] = [rises.get('ListenOverflows'), rises.get('PassiveOpens')]
  // The counter has risen `by` so much within `seconds`, last `ago` seconds ago. Only a rise of about the last minute counts.
  if (rise === undefined || (rise.ago ?? 0) > presentSeconds || rise.seconds > maxRiseSeconds)
    return undefined
  const acceptedMeanwhile: number =
    accepted === undefined ? 0 : (accepted.by / accepted.seconds) * rise.seconds
  if (rise.by < Math.max(minListenDrops.drops, acceptedMeanwhile * minListenDrops.share)) return undefined
  const output = await readProgramOutput(['ss', '-Hlntm'], formats.listenQueues, probes, deadline)
  const { own = [], others = [] } = Object.groupBy(parseListenQueues(valueIfOk(output) ?? ''), queue =>
    ports.includes(queue.port) ? 'own' : 'others',
  )
  const dropped: number = sumBy(own, each => each.dropped)
  const [worst] = own.toSorted(orderBy(each => -each.dropped))
  // The overflow only counts if our ports explain at least half of it, and no other port has a full queue.
  if (worst === undefined || dropped < rise.by / 2 || others.some(other => other.waiting > other.backlog))
    return undefined
  return { ...rise, by: Math.min(rise.by, dropped), port: worst.port, backlog: worst.backlog }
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
