/**
 * Finds and reads the log of one keepalived, on the host or in a container, and finds settings of systemd that drop its
 * messages. A quiet log looks the same as one whose messages are dropped.
 */

import { dirname } from 'node:path'
import type { Deadline } from '@lvs/plugin'
import { quoteWord } from '@lvs/plugin/text'
import { listNames, readTextFile } from '#files/text-file.ts'
import { type Action, daemon, fix, inspect } from '#findings/action.ts'
import type { KeepalivedManager } from '#keepalived/probe/manager.ts'
import type { Keepalived } from '#keepalived/probe/process.ts'
import { noteGap } from '#probes/gaps.ts'
import { type Failure, failure, type Outcome, success } from '#probes/outcome.ts'
import type { Probes } from '#probes/probes.ts'
import { findMount, translatePath } from '#system/parse/mounts.ts'
import { readDropIns, readSystemdFile, type SystemdFile } from '#system/probe/drop-ins.ts'
import { isSameFile, readMounts } from '#system/probe/processes.ts'
import { readUnitProperties } from '#system/probe/systemd.ts'
import { keepalivedUnit } from '#system/systems.ts'
import type { LoggingFailure, LogLine, LogReadResult } from '../parse/event.ts'
import {
  findDroppingSetting,
  type JournaldKey,
  type JournaldSetting,
  kernelCommandLine,
  nameStrictLevel,
} from '../parse/journald-config.ts'
import { readLog } from './log.ts'
import type { LogRequest } from './log-request.ts'
import { isWrittenDirectly } from './log-silence.ts'

/** The keepalived whose log is requested. */
export interface LogOwner {
  readonly running: Keepalived | undefined
  readonly manager: KeepalivedManager | undefined
  /** If other keepaliveds may log with the same tag: when this one started, in milliseconds since the epoch. */
  readonly sharedSince?: number
}

/** Reads the log of one keepalived, wherever it is. The lines of other keepaliveds of this host do not count. */
export async function readLogOf(
  { running, manager, sharedSince }: LogOwner,
  given: LogRequest,
  probes: Probes,
  deadline: Deadline,
): Promise<Outcome<LogReadResult>> {
  const processes = running === undefined ? [] : [running.parent, ...running.children]
  const pids = processes.map(({ pid }) => running?.ownPids?.[pid] ?? pid)
  const family = sharedSince === undefined ? undefined : { pids, started: sharedSince }
  const request = { ...given, family, instance: manager?.instance, unit: manager?.unit }
  if (manager?.isContainer !== true) return readOnHost(running, request, probes, deadline)
  // Only this keepalived writes to the log of its container, and its lines there have no process ids.
  const own = { ...request, family: undefined, lastRun: request.lastRun && { ...request.lastRun, pids: [] } }
  if (request.file !== undefined) return readLog(own, probes, deadline)
  const failures: Failure[] = []
  const matches = listMatches(manager)
  const files = await listFiles(manager, running, probes)
  for (const place of [...files.map(file => ({ file })), ...(matches.length === 0 ? [] : [{ matches }])]) {
    const log = await readLog({ ...own, ...place, isApart: true }, probes, deadline)
    if (log.ok && log.value.knowsKeepalived) return success({ ...log.value, isOfContainer: true })
    if (log.ok || log.kind === 'missing') continue
    // The container may log to the journal. If it does not, the advised fix leads there too.
    if ('matches' in place && log.kind === 'denied') failures.unshift(log)
    else failures.push(log.kind === 'denied' ? { ...log, hint: [toJournal] } : log)
  }
  if (running?.root !== undefined && (await sharesSyslog(running.root, running.parent.pid, probes)))
    return readLog(request, probes, deadline)
  return failures[0] ?? explainMissing(running)
}

async function readOnHost(
  running: Keepalived | undefined,
  request: LogRequest,
  probes: Probes,
  deadline: Deadline,
): Promise<Outcome<LogReadResult>> {
  const route = await findLogRoute(running, request.unit ?? keepalivedUnit, probes, deadline)
  const { namespace, journal: filter } = route
  const log = await readLog({ ...request, namespace, filter, parent: running?.parent.pid }, probes, deadline)
  if (!log.ok || log.value.file === undefined || isWrittenDirectly(log.value, running)) return log
  return route.syslog === undefined
    ? log
    : success({ ...log.value, completeSince: undefined, filter: route.syslog })
}

/**
 * The hint for a container log that this user may not read. Access is not granted instead, because whoever may enter the
 * directories of an engine can read the secrets of all its containers.
 */
const toJournal = fix('Let the container log to the journal, or mount /dev/log into it')

function explainMissing(running: Keepalived | undefined): Failure {
  if (running !== undefined && running.arguments.logsToConsole !== true)
    return failure(
      'missing',
      'keepalived runs in a container without --log-console, and without the syslog of this host',
      [fix('Start it with --log-console, or name its log with --log FILE')],
    )
  return failure('missing', 'cannot find the log of the container of keepalived', [
    fix('Name it with --log FILE, or let the container log to the journal'),
  ])
}

/**
 * Returns the alternative journalctl filters for a container.
 * Any user can send the name of a container, but journald itself sets the fields that begin with _.
 */
function listMatches({ id, unit }: KeepalivedManager): string[][] {
  return [
    ...(id === undefined ? [] : [[`CONTAINER_ID_FULL=${id}`, '_UID=0']]),
    ...(unit === undefined ? [] : [[`_SYSTEMD_UNIT=${unit}`], [`UNIT=${unit}`, '_PID=1']]),
  ]
}

/** The files that may have the output of the container, the most likely first. */
async function listFiles(
  { engine, id, pod }: KeepalivedManager,
  running: Keepalived | undefined,
  probes: Probes,
): Promise<string[]> {
  const files: string[] = []
  if (pod !== undefined) files.push(...(await listPodLogs(pod, id, probes)))
  if (id !== undefined) {
    const directory = running && (await findEngineDirectory(running.parent.pid, id, probes))
    if (engine === 'podman')
      files.push(`${directory ?? `/var/lib/containers/storage/overlay-containers/${id}/userdata`}/ctr.log`)
    if (engine === 'docker') files.push(`${directory ?? `/var/lib/docker/containers/${id}`}/${id}-json.log`)
  }
  if (running?.arguments.logsToConsole !== true || running.root === undefined) return files
  // Without an engine, the output often goes straight to a file.
  const output = `/proc/${running.parent.pid}/fd/2`
  const about = await probes.describeFile(output)
  return about.ok && about.value.type === 'file' ? [...files, output] : files
}

/**
 * Returns the directory in which the engine keeps the files of a container, including its log.
 * The engine mounts files such as /etc/hosts from there.
 */
async function findEngineDirectory(pid: number, id: string, probes: Probes): Promise<string | undefined> {
  const [own, ofHost] = await Promise.all([readMounts(pid, probes), readMounts('self', probes)])
  const files = own.filter(({ folder }) => folder.includes(`containers/${id}/`))
  const paths = files.flatMap(({ place }) => translatePath(place, own, ofHost) ?? [])
  return paths
    .map(path => dirname(path))
    .find(directory => /\/(?:[0-9a-f]{64}|userdata)$/.test(directory) && !directory.startsWith('/run/'))
}

const podDirectory = '/var/log/pods'
const linkDirectory = '/var/log/containers'
const nameLimit = 20_000

/**
 * Returns the log files of a Kubernetes pod: `/var/log/pods/NAMESPACE_POD_UID/CONTAINER/RESTARTS.log`.
 * The name of a link shows which container of the pod it is.
 */
async function listPodLogs(pod: string, id: string | undefined, probes: Probes): Promise<string[]> {
  const pods = await probes.listDirectory(podDirectory, nameLimit)
  // Reading the directory as a log reports why it is unreadable.
  if (!pods.ok) return pods.kind === 'denied' ? [podDirectory] : []
  const name = pods.value.find(each => each.endsWith(`_${pod}`))
  if (name === undefined) return []
  const link = (await listNames(linkDirectory, nameLimit, probes)).find(name => name.endsWith(`-${id}.log`))
  const containers = await probes.listDirectory(`${podDirectory}/${name}`, nameLimit)
  if (!containers.ok) return containers.kind === 'denied' ? [`${podDirectory}/${name}`] : []
  const linked = containers.value.filter(each => link?.endsWith(`_${each}-${id}.log`))
  const files: string[] = []
  for (const container of linked.length > 0 ? linked : containers.value.slice(0, 10)) {
    const directory = `${podDirectory}/${name}/${container}`
    const runs = (await listNames(directory, nameLimit, probes))
      .filter(name => /^\d+\.log$/.test(name))
      .map(name => Number.parseInt(name, 10))
    files.push(`${directory}/${Math.max(0, ...runs)}.log`)
  }
  return files
}

const syslogSocket = '/dev/log'

async function sharesSyslog(root: string, pid: number, probes: Probes): Promise<boolean> {
  if (await isSameFile(root + syslogSocket, syslogSocket, probes)) return true
  return findMount(syslogSocket, await readMounts(pid, probes))?.place === syslogSocket
}

/**
 * True if a kernel message about a crash concerns another program named keepalived.
 * Any user can give a program that name and let it crash, but the real one has logged with its process id.
 */
export function isCrashOfOtherProgram({ source, text }: LogLine, { pids }: LogReadResult): boolean {
  const pid = source === 'kernel' ? /^(?:traps: )?keepalived\[(\d+)\]/.exec(text)?.[1] : undefined
  return pid !== undefined && pids?.includes(Number(pid)) === false
}

type NeededProbes = Pick<Probes, 'command' | 'describeFile' | 'listDirectory' | 'readFile' | 'noteGap'>

/** Where journald puts the messages of keepalived, and whether it drops them. A quiet log looks the same either way. */
interface LogRoute {
  /** LogNamespace= of the unit. */
  readonly namespace?: string
  /** Why the journal does not get its messages. */
  readonly journal?: LoggingFailure
  /** Why the files of syslog do not get them. */
  readonly syslog?: LoggingFailure
}

const sockets = '/run/systemd/journal'
const namespaceName = /^[\w.:][\w.:-]{0,220}$/

/**
 * Finds out how journald handles the messages of keepalived.
 * The result is empty if journald does not receive the messages of this host.
 */
export async function findLogRoute(
  running: Keepalived | undefined,
  unit: string,
  probes: NeededProbes,
  deadline: Deadline,
): Promise<LogRoute> {
  if (!(await isSameFile('/dev/log', `${sockets}/dev-log`, probes))) return {}
  const properties: ReadonlyMap<string, string> =
    running === undefined || (await mayHavePatterns(unit, probes))
      ? await readUnitProperties(unit, ['LogNamespace', 'LogFilterPatterns'], probes, deadline)
      : new Map()
  const named = running === undefined ? properties.get('LogNamespace') : await readNamespace(running, probes)
  const namespace = named !== undefined && namespaceName.test(named) ? named : undefined
  if (running === undefined) return { namespace }
  if (properties.get('LogFilterPatterns')) notePatterns(unit, probes)
  const [ofUnit, files, forwarding] = await Promise.all([
    findUnitLimit(unit, probes, deadline),
    readJournaldFiles(namespace, probes),
    probes.describeFile(`${sockets}/syslog`),
  ])
  const find = (key: JournaldKey): LoggingFailure | undefined => {
    const setting = findDroppingSetting(key, files)
    return setting && explainSetting(setting, namespace)
  }
  const journal = ofUnit ?? find('Storage') ?? find('MaxLevelStore')
  // Without this socket, the syslog daemon reads the journal, as on Red Hat.
  return { namespace, journal, syslog: forwarding.ok ? (ofUnit ?? find('MaxLevelSyslog')) : journal }
}

/** True if the unit may have LogFilterPatterns=, judged from its files. A query to systemd costs more than reading them. */
async function mayHavePatterns(unit: string, probes: NeededProbes): Promise<boolean> {
  const main = await readSystemdFile(`system/${unit}`, probes)
  // These names have further directories for drop-ins.
  if (main === undefined || /[-@]/.test(unit)) return true
  const dropIns = await Promise.all([unit, 'service'].map(name => readDropIns(`system/${name}`, probes)))
  return [main, ...dropIns.flat()].some(({ text }) => text?.includes('LogFilterPatterns') !== false)
}

/**
 * Returns the journal namespace of a running keepalived from its mounts, because the unit may have changed since the start.
 * systemd has mounted the sockets of the namespace over the usual ones.
 */
async function readNamespace({ parent }: Keepalived, probes: NeededProbes): Promise<string | undefined> {
  const mount = findMount(sockets, await readMounts(parent.pid, probes))
  return /\/systemd\/journal\.([^/]+)$/.exec(mount?.folder ?? '')?.[1]
}

/**
 * Finds a LogLevelMax= of the unit that drops keepalived's messages. journald takes it from a link that lasts until the unit
 * stops. `systemctl show` forgets it at a daemon-reload.
 */
async function findUnitLimit(
  unit: string,
  probes: NeededProbes,
  deadline: Deadline,
): Promise<LoggingFailure | undefined> {
  const [folder, link] = ['/run/systemd/units', `log-level-max:${unit}`]
  const names = await listNames(folder, 100_000, probes)
  if (!names.includes(link)) return undefined
  const target = await probes.command('readlink', [`${folder}/${link}`], deadline)
  if (!target.ok) noteGap('the level of the log', target, probes)
  const level = target.ok ? nameStrictLevel(target.value.stdout.trim()) : undefined
  if (level === undefined) return undefined
  return {
    cause: 'filtered',
    text: `${unit} was started with LogLevelMax=${level}, but keepalived logs with the level info`,
    hint: [adviseRestart('Remove this setting from the unit', 'systemctl daemon-reload')],
  }
}

/** Records LogFilterPatterns= as a gap. Such patterns usually drop only noise, so they are not worth an alarm. */
function notePatterns(unit: string, probes: NeededProbes): void {
  const text = `${unit} has LogFilterPatterns=, which may drop errors and changes of role`
  const hint = [inspect('Find the file with this setting', `systemctl cat ${quoteWord(unit)}`)]
  noteGap('a part of the log', failure('missing', text, hint), probes)
}

async function readJournaldFiles(
  namespace: string | undefined,
  probes: NeededProbes,
): Promise<SystemdFile[]> {
  const name = namespace === undefined ? 'journald.conf' : `journald@${namespace}.conf`
  const files = [(await readSystemdFile(name, probes)) ?? [], await readDropIns(name, probes)].flat()
  const closed = files.find(({ text }) => text === undefined)?.path
  if (closed !== undefined) {
    const hint = [fix('Let every user read it', `chmod a+r ${quoteWord(closed)}`)]
    noteGap('the settings of journald', failure('denied', `cannot read ${closed}`, hint), probes)
  }
  const options = namespace === undefined ? await readTextFile(kernelCommandLine, 65_536, probes) : undefined
  return options?.ok ? [...files, { path: kernelCommandLine, text: options.value }] : files
}

function explainSetting({ text, path }: JournaldSetting, namespace: string | undefined): LoggingFailure {
  const journald = namespace === undefined ? 'systemd-journald' : `systemd-journald@${namespace}`
  const action =
    path === kernelCommandLine
      ? fix("Remove this option from the kernel's command line, and boot again")
      : adviseRestart('Remove this line', `systemctl restart ${journald}`)
  return { cause: 'filtered', text: `journald drops them because of ${text} in ${path}`, hint: [action] }
}

/**
 * Returns the hint to change a setting and restart keepalived. A reload is not enough:
 * keepalived would not log the changes of role again that the log has missed.
 */
function adviseRestart(change: string, command: string): Action {
  return fix(`${change}. Then run`, [command, daemon.restart])
}
