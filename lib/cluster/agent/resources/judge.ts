/**
 * Turns the resource shortages of a host (disk, connections, files, tasks, memory, ports, listen queues) into findings.
 * `logged` of a program lists the resources about which it has just logged errors.
 */
import { raiseFileLimit, setSysctls } from '@lvs/checks/rules'
import { orderBy } from '@lvs/host/data'
import {
  type Action,
  fix,
  inspect,
  orElse,
  type ProblemSubjects,
  repeatFor,
  runCommand,
  thisHost,
  untilReboot,
} from '@lvs/host/findings'
import { presentSeconds } from '@lvs/host/network'
import { state } from '@lvs/plugin'
import { count, formatCount, quoteWord, say, shorten } from '@lvs/plugin/text'
import { report } from '#rules/cluster.ts'
import type { Finding } from '#rules/findings.ts'
import { describeWindow } from '#rules/traffic-sentences.ts'
import { nearShare, type ProgramShortages, type Shortages, type UsedDisk } from './facts.ts'

/**
 * Returns the fields that the findings of all these rules share. `isReached`: the limit is reached, not only near.
 * Otherwise, and on a standby, no client is affected yet: the case `until clients meet it` makes the finding a WARNING.
 */
type Describe = (
  isReached: boolean,
  about: ProblemSubjects,
) => { about: ProblemSubjects; case?: 'until clients meet it'; clients?: 'nothing yet' }

export function judgeShortages(shortages: Shortages): Finding[] {
  const describe: Describe = (isReached, about) =>
    isReached && !shortages.isStandby
      ? { about }
      : { about, case: 'until clients meet it', clients: 'nothing yet' }
  const judges = [judgeDisks, judgeConnections, judgeFiles, judgeTasks, judgeKills]
  return [
    ...shortages.programs.flatMap(program => judges.flatMap(judge => judge(program, describe))),
    ...judgePorts(shortages, describe),
    ...judgeOverflow(shortages),
  ]
}

/** Formats a size, such as `3 MB`. */
function describeBytes(bytes: number): string {
  const power: number = Math.min(4, Math.floor(Math.log10(Math.max(1, bytes)) / 3))
  return `${Math.round(bytes / 1000 ** power)} ${['bytes', 'kB', 'MB', 'GB', 'TB'][power]}`
}

function describeDisk({ place, lacks, left }: UsedDisk): string {
  const subject: string = `the file system ${shorten(place, 100)}`
  if (lacks === 'inodes') return `${subject} is full of files: it has ${count(left, 'inode')} left`
  return left === 0 ? `${subject} is full` : `${subject} is nearly full: it has ${describeBytes(left)} left`
}

/** A full disk with one of these purposes is a problem even before the program logs an error. */
const purposeWords: Readonly<Partial<Record<UsedDisk['purpose'], string>>> = {
  temporary: 'uploads and large answers',
  logs: 'its logs',
  data: 'new data',
  replica: 'the data of its primary',
}
/** The free space that a database table needs to grow. Some file systems never reach 0 bytes. */
const minForData = { space: 1_000_000, inodes: 1 } as const

/**
 * Reports the disk that explains a logged write error (`culprit`), and each full disk with a purpose in `purposeWords`.
 * A full disk with an unknown purpose only gets an OK finding that records it. `disks` also has those that are only nearly full.
 */
function judgeDisks({ name, about, logged, disks }: ProgramShortages, describe: Describe): Finding[] {
  const isForData = ({ purpose }: UsedDisk): boolean => purpose !== 'logs' && purpose !== 'unknown'
  const suspects: UsedDisk[] = disks.some(isForData)
    ? disks.filter(isForData)
    : disks.filter(disk => disk.isFull)
  // If the program has logged a full disk, the fullest suspect is the cause. Disks for its data come before those for logs.
  const [culprit] = logged.includes('disk') ? suspects.toSorted(orderBy(each => each.left)) : []
  return disks.flatMap(disk => {
    const { place, lacks, left, total, isFull, purpose } = disk
    if (disk !== culprit && !(isFull && purpose in purposeWords))
      return isFull && purpose === 'unknown'
        ? state('OK', describeDisk(disk), { observed: { fullDisks: [describeDisk(disk)] } })
        : []
    const text =
      disk === culprit
        ? say`${name} on ${thisHost} cannot write: ${describeDisk(disk)}`
        : say`on ${thisHost}, ${describeDisk(disk)}. ${name} needs it for ${purposeWords[purpose] ?? ''}`
    const options: string = lacks === 'inodes' ? '-x --inodes' : '-xah'
    // Clients are affected if the program has logged errors, or if a database has no room for new data.
    const isReached: boolean = disk === culprit || (purpose === 'data' && left < minForData[lacks])
    const advice: string =
      purpose === 'data' || purpose === 'replica'
        ? 'Enlarge it, or delete dumps and other such files. Never delete files of the database, such as pg_wal or binary logs'
        : `Delete the files that nobody needs, or enlarge it. ${name} needs no restart`
    return report('disk-full', text, {
      ...describe(isReached, about),
      values: { program: name, place, lacks, left },
      actions: [
        inspect(
          'Find out what fills it',
          // List what takes at least 5 % of the disk.
          `du ${options} --threshold=${Math.ceil(total / 20)} ${quoteWord(place)}`,
        ),
        fix(advice),
      ],
    })
  })
}

function formatReloadCommand({ name, reload }: ProgramShortages): string {
  return reload ?? `${name} -t && ${name} -s reload`
}

function judgeConnections(program: ProgramShortages, describe: Describe): Finding[] {
  const { name, about, logged, connections } = program
  // `used` is only an estimate, so only the log proves that the limit was reached.
  const isReached: boolean = logged.includes('connections')
  if (connections === undefined || (!isReached && connections.used < connections.limit * nearShare)) return []
  const { used, limit } = connections
  const text = isReached
    ? say`${name} on ${thisHost} has reached its limit of ${count(limit, 'connection')} (worker_connections)`
    : say`${name} on ${thisHost} uses ${used} of ${count(limit, 'connection')} (worker_connections). At the limit, it drops clients`
  const actions = [
    fix(
      'Raise worker_connections, set worker_rlimit_nofile to twice that, then run',
      formatReloadCommand(program),
    ),
    inspect('See who has the connections', 'ss -Htn state established'),
  ]
  return [report('no-connections', text, { ...describe(isReached, about), values: { used, limit }, actions })]
}

function judgeFiles({ name, about, files }: ProgramShortages, describe: Describe): Finding[] {
  if (files === undefined) return []
  const { limit, pids } = files
  const text = say`${name} on ${thisHost} has reached its limit of ${count(limit, 'open file')}`
  const raise: string = repeatFor(pids.map(String), pid => raiseFileLimit(pid, limit))
  const actions = [untilReboot(runCommand(raise), fix('Raise worker_rlimit_nofile, for its next reload'))]
  return [report('no-files', text, { ...describe(true, about), values: { program: name, limit }, actions })]
}

function raiseProperty(unit: string | undefined, property: string, value: string): Action {
  return unit === undefined
    ? fix('Raise this limit of its unit or its container')
    : fix('Raise the limit', `systemctl set-property ${quoteWord(unit)} ${property}=${value}`)
}

function judgeTasks({ name, unit, about, tasks }: ProgramShortages, describe: Describe): Finding[] {
  if (tasks === undefined || tasks.used < tasks.limit * nearShare) return []
  const { used, limit } = tasks
  const effect: string = used >= limit ? 'It cannot start another one' : 'At the limit, it cannot start more'
  const text = say`${name} on ${thisHost} uses ${used} of ${limit} processes and threads (TasksMax). ${effect}`
  const actions = [
    raiseProperty(unit, 'TasksMax', `${limit * 2}`),
    inspect(
      'Check whether old processes or threads never end',
      unit && `systemctl status ${quoteWord(unit)}`,
    ),
  ]
  return [report('no-tasks', text, { ...describe(used >= limit, about), values: { used, limit }, actions })]
}

function judgeKills({ name, unit, about, kills }: ProgramShortages, describe: Describe): Finding[] {
  if (kills === undefined) return []
  const { by, seconds, ago = 0, limit } = kills
  const reason: string = limit === undefined ? '' : `. Its limit is ${describeBytes(limit)}`
  const text = say`${name} on ${thisHost} has run out of memory: the kernel has killed ${by} of its processes ${describeWindow(seconds)}${reason}`
  const actions = [
    // Twice the limit, in MiB.
    ...(limit === undefined ? [] : [raiseProperty(unit, 'MemoryMax', `${Math.ceil(limit / 2 ** 19)}M`)]),
    inspect('See which processes have used the memory', 'journalctl -k -n 30 -g oom'),
  ]
  // Only a kill within about the last minute affects clients at present. The state of the rule stays the same.
  const { clients } = describe(ago < presentSeconds, about)
  return [report('out-of-memory', text, { about, clients, values: { killed: by, seconds, limit }, actions })]
}

function judgePorts({ about, ports, programs }: Shortages, describe: Describe): Finding[] {
  if (ports === undefined) return []
  const { peer, used, limit, range, areClosed } = ports
  const isReached: boolean = used >= limit * 0.99 || programs.some(({ logged }) => logged.includes('ports'))
  const text = isReached
    ? say`${thisHost} has no local port left for connections to ${peer}: its ${formatCount(limit)} ports are in use`
    : say`${thisHost} uses ${Math.round((100 * used) / limit)} % of its ${formatCount(limit)} local ports for connections to ${peer}. At the limit, new ones fail`
  const wider: string = `${Math.min(range[0], 10_240)} 65535`
  // `areClosed`: most of the ports are in TIME-WAIT. A range of 50,000 ports or more can hardly be widened.
  const first: Action = areClosed
    ? setSysctls([['net.ipv4.tcp_tw_reuse', 1]], 'Reuse the ports of closed connections')
    : limit < 50_000
      ? setSysctls([['net.ipv4.ip_local_port_range', wider]], 'Allow more ports')
      : inspect('Find the program that has them', `ss -Htnp dst ${quoteWord(peer)}`)
  const other: Action = areClosed
    ? fix('Let the program keep its connections open for further requests (keep-alive)')
    : fix('Give that server a second address or port')
  const actions = [first, orElse(other)]
  return [report('no-ports', text, { ...describe(isReached, about), values: { peer, used, limit }, actions })]
}

function judgeOverflow({ about, overflow, isStandby }: Shortages): Finding[] {
  if (overflow === undefined || isStandby) return []
  const { by, seconds, lasted, port, backlog } = overflow
  const text = say`${thisHost} has dropped ${formatCount(by)} attempts to connect ${describeWindow(seconds)}: the listen queue of port ${port} was full`
  const own = about.services?.filter(key => key.endsWith(`:${port}`))
  return [
    report('listen-overflows', text, {
      about: own?.length ? { ...about, services: own } : about,
      values: { port, dropped: by, seconds, lasted },
      actions: [
        inspect(
          'Find the program, and check why it accepts connections too slowly',
          `ss -lntp sport = :${port}`,
        ),
        fix(`If they come in bursts, raise its backlog of ${backlog}. net.core.somaxconn must not be lower`),
      ],
    }),
  ]
}
