/** Finds and reads the log of one keepalived, on the host or in a container. */

import { dirname } from 'node:path'
import type { Deadline } from '@lvs/plugin'
import { listNames } from '#files/text-file.ts'
import { fix } from '#findings/action.ts'
import type { KeepalivedManager } from '#keepalived/probe/manager.ts'
import type { Keepalived } from '#keepalived/probe/process.ts'
import { type Failure, failure, type Outcome, success } from '#probes/outcome.ts'
import type { Probes } from '#probes/probes.ts'
import { findMount, translatePath } from '#system/parse/mounts.ts'
import { isSameFile, readMounts } from '#system/probe/processes.ts'
import { keepalivedUnit } from '#system/systems.ts'
import type { LogLine, LogReadResult } from '../parse/event.ts'
import { readLog } from './log.ts'
import type { LogRequest } from './log-request.ts'
import { findLogRoute } from './log-route.ts'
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
