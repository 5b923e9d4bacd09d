/** Finds the running proxies, and reads their files. */

import { limits } from '@lvs/host/data'
import { readTextFile } from '@lvs/host/files'
import { fix } from '@lvs/host/findings'
import {
  denyPrivilegedAccess,
  failure,
  noteGap,
  type Outcome,
  type Probes,
  readShared,
  success,
} from '@lvs/host/probes'
import {
  compareNetworkNamespace,
  isAlive,
  isStartedByRoot,
  listProcesses,
  type Process,
  parseContainerName,
  parseStarter,
  readCommandLine,
  readUnitProperties,
  readUptime,
} from '@lvs/host/system'
import type { Deadline } from '@lvs/plugin'
import type { Balancer } from '#pools/balancer.ts'
import { balancers } from '#registry.ts'
import type { ProxyProcessGroup } from './duplicate-proxies.ts'
import { ProxyFiles } from './files.ts'
import type { LocatedConfig, ProxyConfig, ProxyReader, RunningProxy } from './proxy.ts'

/** A running proxy, with its configuration and its processes. */
export interface FoundProxy extends RunningProxy {
  readonly config: Outcome<LocatedConfig>
  /** The name of the process, if that is not the usual one. */
  readonly alias: string | undefined
  readonly family: ProxyProcessGroup
  /** All other proxies of this host, also older ones with the same files. */
  readonly others: readonly ProxyProcessGroup[]
}

const maxProxies: number = 10
const maxFamilies: number = 20
/** Programs that are no proxy, although their children have their name. */
const otherForkingPrograms = /^(?:keepalived|sshd.*|cron|sudo|(?:ba|da)?sh|nrpe)$/
/** The units that start other programs. A proxy that runs in one of them has no unit of its own. */
const unitsOfOtherPrograms = /^(?:crond?|sshd?|rc-local|keepalived.*|supervisord?|pacemaker)\.service$/

/** Returns the proxies of this network namespace. Checks that run together share the result. */
export async function findProxies(probes: Probes, deadline: Deadline): Promise<FoundProxy[]> {
  const found = await readShared('proxies', () => readProxies(probes, deadline), probes)
  if (found.ok) return found.value
  // Without /proc, the checks of the sockets already fail.
  if (found.kind !== 'missing') noteGap('the proxies', found, probes)
  return []
}

async function readProxies(probes: Probes, deadline: Deadline): Promise<Outcome<FoundProxy[]>> {
  const read = await listProcesses(probes)
  if (!read.ok) return read
  const all: Process[] = read.value.filter(isAlive)
  const known = new Map<number, Balancer>(await findRenamed(all, probes))
  for (const { pid, name } of all) {
    const balancer: Balancer | undefined = balancers.find(({ proxy }) => proxy?.process === name)
    if (balancer !== undefined) known.set(pid, balancer)
  }
  const processes: Process[] = all
    .filter(({ pid }) => known.has(pid))
    .toSorted((one, other) => other.started - one.started)
  if (processes.length === 0) return success([])
  const uptime = await readUptime(probes)
  if (!uptime.ok) return uptime
  const boot: number = deadline.today() - uptime.value * 1000
  const pids = new Set(processes.map(({ pid }) => pid))
  const masters: Master[] = []
  for (const each of processes.filter(({ parent }) => !pids.has(parent)))
    masters.push(await describeMaster(each, probes, deadline))
  // Processes that only have the name of a proxy must not displace the real one.
  masters.sort((one, other) => Number(other.isGenuine) - Number(one.isGenuine))
  const found = new Map<string, FoundProxy>()
  const listChildren = (master: Process): Process[] => processes.filter(({ parent }) => parent === master.pid)
  const toFamily = (master: Process): ProxyProcessGroup => ({
    pid: master.pid,
    members: [master, ...listChildren(master)].map(({ pid }) => pid),
    started: boot + master.started * 1000,
  })
  const chosen: Master[] = masters.slice(0, maxProxies)
  for (const master of chosen) {
    const proxy = await readProxy(known.get(master.pid), master, listChildren(master), boot, probes)
    const others: ProxyProcessGroup[] = chosen.filter(each => each !== master).map(toFamily)
    // The first proxy with these files wins, the newest genuine one. After a reload, an older HAProxy finishes its connections.
    if (proxy !== undefined)
      found.getOrInsert(proxy.paths.join(), { ...proxy, family: toFamily(master), others })
  }
  return success([...found.values()])
}

/**
 * Finds the processes of a proxy that runs under another name, such as OpenResty.
 * Only those started by root count, because each user can choose a process title.
 */
async function findRenamed(all: readonly Process[], probes: Probes): Promise<[pid: number, Balancer][]> {
  const byPid = new Map(all.map(each => [each.pid, each]))
  const isWorker = ({ name, parent }: Process): boolean =>
    byPid.get(parent)?.name === name &&
    !otherForkingPrograms.test(name) &&
    !balancers.some(({ proxy }) => proxy?.process === name)
  const found: [number, Balancer][] = []
  for (const [master, workers] of [...Map.groupBy(all.filter(isWorker), ({ parent }) => parent)].slice(
    0,
    maxFamilies,
  )) {
    const [title = ''] = await readCommandLine(master, probes)
    const balancer = balancers.find(
      ({ proxy }) => proxy?.title !== undefined && title.startsWith(proxy.title),
    )
    if (balancer !== undefined && (await isStartedByRoot(master, probes)))
      for (const pid of [master, ...workers.map(worker => worker.pid)]) found.push([pid, balancer])
  }
  return found
}

/** The master process of a proxy. `isGenuine`: root has started it, or it is the main process of the unit with its name. */
interface Master extends Process, Pick<RunningProxy, 'unit' | 'isGenuine'> {
  readonly isContained: boolean
}

async function describeMaster(process: Process, probes: Probes, deadline: Deadline): Promise<Master> {
  const groups = await readTextFile(`/proc/${process.pid}/cgroup`, 65_536, probes)
  const starter: string | undefined = groups.ok ? parseStarter(groups.value) : undefined
  const unit = starter?.endsWith('.service') && !unitsOfOtherPrograms.test(starter) ? starter : undefined
  const isMain = async (name: string): Promise<boolean> =>
    name.replace(/(?:@.*)?\.service$/, '') === process.name &&
    (await readUnitProperties(name, ['MainPID'], probes, deadline)).get('MainPID') === `${process.pid}`
  return {
    ...process,
    unit,
    isGenuine: (await isStartedByRoot(process.pid, probes)) || (unit !== undefined && (await isMain(unit))),
    isContained: Boolean(groups.ok && parseContainerName(groups.value) && starter?.endsWith('.scope')),
  }
}

/**
 * Reads the command line and the files of one proxy. `children` have the newest first.
 * undefined if it serves no clients, runs in another network namespace, or may be an imitation by another user.
 */
async function readProxy(
  balancer: Balancer | undefined,
  master: Master,
  children: readonly Process[],
  boot: number,
  probes: Probes,
): Promise<Omit<FoundProxy, 'family' | 'others'> | undefined> {
  const { pid, unit, isGenuine } = master
  const reader: ProxyReader | undefined = await balancer?.proxy?.loadReader()
  const command = reader?.readCommand(await readCommandLine(pid, probes))
  if (balancer === undefined || reader === undefined || command === undefined) return undefined
  const { words, paths } = command
  if (
    (await compareNetworkNamespace(pid, probes)) === 'other' ||
    !(isGenuine || (await belongToRoot(paths, probes)))
  )
    return undefined
  const worker: Process = (await reader.findWorker(children, probes)) ?? master
  const reason: string = `process ${pid} is neither root nor the main process of ${master.name}.service`
  const files = new ProxyFiles(probes, isGenuine ? undefined : denyPrivilegedAccess(reason))
  const config = master.isContained
    ? failure('missing', 'it runs in a container')
    : await readConfig(reader, paths, files)
  return {
    name: balancer.name,
    process: balancer.proxy?.process ?? '',
    alias: master.name === balancer.proxy?.process ? undefined : master.name,
    reader,
    unit,
    words,
    isGenuine,
    distrust: files.distrust,
    runsCode: files.runsCode,
    worker: worker.pid,
    loaded: boot + worker.started * 1000,
    started: worker.started,
    paths,
    config,
  }
}

/**
 * True if only root can change these files. A daemon drops root, so its user proves nothing.
 * But every user can start a process with its name, and with a file of their own.
 */
async function belongToRoot(paths: readonly string[], probes: Probes): Promise<boolean> {
  if (!areAbsolute(paths)) return false
  const files = await Promise.all(paths.slice(0, limits.proxyFiles).map(path => probes.describeFile(path)))
  return files.every(file => file.ok && file.value.changeable.length === 0)
}

function areAbsolute(paths: readonly string[]): boolean {
  return paths.length > 0 && paths.every(path => path.startsWith('/'))
}

/** Reads and parses the configuration files of a proxy. */
export async function readConfig(
  reader: ProxyReader,
  paths: readonly string[],
  files: ProxyFiles,
): Promise<FoundProxy['config']> {
  if (!areAbsolute(paths))
    return failure('missing', 'it was started with a relative path', [
      fix('Start it with the whole path of its file'),
    ])
  const config: ProxyConfig = await reader.readConfig(paths, files)
  return (
    files.problem ??
    success({ ...config, files: [...files.paths], listed: [...files.listed], pasted: files.pasted })
  )
}
