/** Finds the running proxies, and reads their files. */
import { fix } from '../../core/action.ts'
import { limits } from '../../core/limits.ts'
import { parseContainerName, parseStarter } from '../../parsers/host/cgroup.ts'
import { isAlive, type Process } from '../../parsers/host/processes.ts'
import type { Deadline } from '../../probe/deadline.ts'
import { refuseSight } from '../../probe/distrust.ts'
import {
  isStartedByRoot,
  listProcesses,
  readCommandLine,
  readNetwork,
  readUptime,
} from '../../probe/host/processes.ts'
import { readUnitProperties } from '../../probe/host/systemd.ts'
import { readTextFile } from '../../probe/host/text-file.ts'
import { failure, type Outcome, success } from '../../probe/outcome.ts'
import type { Probes } from '../../probe/probes.ts'
import { readShared } from '../../probe/share.ts'
import type { Balancer } from '../balancer.ts'
import { balancers } from '../balancers.ts'
import { listPoolNames } from '../tree.ts'
import { ProxyFiles } from './files.ts'
import type { ProxyConfig, ProxyReader, RunningProxy } from './proxy.ts'

export interface FoundProxy extends RunningProxy {
  readonly config: Outcome<ProxyConfig & { readonly files: readonly string[] }>
}

const mostProxies: number = 10
const startsOthers = /^(?:crond?|sshd?|rc-local|keepalived.*|supervisord?|pacemaker)\.service$/

/** Those of this network namespace. Checks that run together share the result. */
export function findProxies(probes: Probes, deadline: Deadline): Promise<FoundProxy[]> {
  return readShared('proxies', () => readProxies(probes, deadline), probes)
}

/** The ports on each address that lead to pools. */
export async function listProxiedPorts(probes: Probes, deadline: Deadline): Promise<number[]> {
  const all = (await findProxies(probes, deadline)).flatMap(({ config }) =>
    config.ok ? config.value.entrances : [],
  )
  const ports = all.flatMap(({ address, websites, ports: [port] }) =>
    address || listPoolNames(websites).length === 0 || port > 65_535 ? [] : port,
  )
  return [...new Set(ports)]
}

async function readProxies(probes: Probes, deadline: Deadline): Promise<FoundProxy[]> {
  const known = new Map(balancers.flatMap(each => (each.proxy ? [[each.proxy.process, each] as const] : [])))
  const all = await listProcesses(probes)
  const own: Process[] = (all.ok ? all.value : [])
    .filter(each => known.has(each.name) && isAlive(each))
    .toSorted((one, other) => other.started - one.started)
  const uptime = own.length === 0 ? undefined : await readUptime(probes)
  if (!uptime?.ok) return []
  const boot: number = deadline.today() - uptime.value * 1000
  const pids = new Set(own.map(({ pid }) => pid))
  const masters: Master[] = []
  for (const each of own.filter(({ parent }) => !pids.has(parent)))
    masters.push(await describeMaster(each, probes, deadline))
  // Processes that only have the name of a proxy must not displace the real one.
  masters.sort((one, other) => Number(other.isGenuine) - Number(one.isGenuine))
  const found = new Map<string, FoundProxy>()
  for (const master of masters.slice(0, mostProxies)) {
    const children: Process[] = own.filter(({ parent }) => parent === master.pid)
    const proxy = await readProxy(known.get(master.name), master, children, boot, probes)
    // After a reload, an older HAProxy finishes its connections.
    if (proxy !== undefined) found.getOrInsert(proxy.paths.join(), proxy)
  }
  return [...found.values()]
}

/** The first process of a proxy. */
interface Master extends Process, Pick<RunningProxy, 'unit' | 'isGenuine'> {
  readonly isContained: boolean
}

async function describeMaster(process: Process, probes: Probes, deadline: Deadline): Promise<Master> {
  const groups = await readTextFile(`/proc/${process.pid}/cgroup`, 65_536, probes)
  const starter: string | undefined = groups.ok ? parseStarter(groups.value) : undefined
  const unit = starter?.endsWith('.service') && !startsOthers.test(starter) ? starter : undefined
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

/** @param children the newest first */
async function readProxy(
  balancer: Balancer | undefined,
  master: Master,
  children: readonly Process[],
  boot: number,
  probes: Probes,
): Promise<FoundProxy | undefined> {
  const { pid, unit, isGenuine } = master
  const reader: ProxyReader | undefined = await balancer?.proxy?.loadReader()
  const command = reader?.readCommand(await readCommandLine(pid, probes))
  if (balancer === undefined || reader === undefined || command === undefined) return undefined
  const { words, paths } = command
  if ((await readNetwork(pid, probes)) === 'other' || !(isGenuine || (await belongToRoot(paths, probes))))
    return undefined
  const worker: Process = (await reader.findWorker(children, probes)) ?? master
  const reason: string = `process ${pid} is neither root nor the main process of ${master.name}.service`
  const files = new ProxyFiles(probes, isGenuine ? undefined : refuseSight(reason))
  const config = master.isContained
    ? failure('missing', 'it runs in a container')
    : await readConfig(reader, paths, files)
  return {
    name: balancer.name,
    process: master.name,
    reader,
    unit,
    words,
    isGenuine,
    distrust: files.distrust,
    runsCode: files.runsCode,
    worker: worker.pid,
    loaded: boot + worker.started * 1000,
    paths,
    config,
  }
}

/** A daemon gives up root. But every user can start a process with its name, and with a file of their own. */
async function belongToRoot(paths: readonly string[], probes: Probes): Promise<boolean> {
  if (!areAbsolute(paths)) return false
  const files = await Promise.all(paths.slice(0, limits.proxyFiles).map(each => probes.describeFile(each)))
  return files.every(each => each.ok && each.value.changeable.length === 0)
}

function areAbsolute(paths: readonly string[]): boolean {
  return paths.length > 0 && paths.every(each => each.startsWith('/'))
}

async function readConfig(
  reader: ProxyReader,
  paths: readonly string[],
  files: ProxyFiles,
): Promise<FoundProxy['config']> {
  if (!areAbsolute(paths))
    return failure('missing', 'it was started with a relative path', [
      fix('Start it with the whole path of its file'),
    ])
  const config: ProxyConfig = await reader.readConfig(paths, files)
  return files.problem ?? success({ ...config, files: files.paths })
}
