import { basename } from 'node:path'
import { type Source, sources } from '../../core/permissions.ts'
import { lacksPermission } from '../../parsers/arp/trouble.ts'
import type { Deadline } from '../../probe/deadline.ts'
import { readJournal } from '../../probe/host/journal.ts'
import { readLog } from '../../probe/host/log.ts'
import { runPrivileged } from '../../probe/host/privileged.ts'
import { explainHiding } from '../../probe/host/processes.ts'
import type { Probes } from '../../probe/probes.ts'
import type { CommandResult } from '../../probe/programs/command.ts'
import { startDeadline } from '../../runtime/clock.ts'
import { type Barrier, hasAccess, needed } from './barrier.ts'
import { type Asked, nothingAsked, recordProbes, type Use } from './record.ts'

/** A file or folder that the user cannot use, and what keeps it out. */
export interface Closed {
  readonly path: string
  readonly use: Use
  readonly barriers: readonly Barrier[]
}

/** What the user of the agent lacks on this host. Plain data. */
export interface Lacks {
  /** Programs that are not installed. */
  readonly programs: readonly string[]
  readonly closed: readonly Closed[]
  /** Files of the container of keepalived. A permission would end with the container, or open all others too. */
  readonly ofContainer?: readonly ('config' | 'log')[]
  readonly journal: boolean
  /** This host has no log of keepalived, or none of the kernel, for any user. */
  readonly noLog: boolean
  readonly processes: boolean
  /** Commands that it may run neither directly nor with sudo, each with the path of the program. */
  readonly refused: readonly (readonly string[])[]
  /** Commands that it may run only with sudo. */
  readonly bySudo: readonly (readonly string[])[]
}

/** Programs that the checks run with sudo. The log has an easier way: a group. */
const privileged = Object.entries<Source>(sources)
  .filter(([id]) => id !== 'journal' && id !== 'kernel log')
  .flatMap(([, { sudo = [] }]) => sudo.map(line => basename(line.split(' ')[0] ?? '')))

const hour = 3_600_000

/** Asks this host again what checks have asked as root, this time as the user that this process runs as. */
export async function findLacks(
  asked: Asked,
  barriers: ReadonlyMap<string, readonly Barrier[]>,
  probes: Probes,
  deadline: Deadline,
): Promise<Lacks> {
  const commands = [...asked.commands.values()]
  const ran = (name: string) => commands.some(({ program }) => basename(program) === name)
  const [log, hiding, ping, sudo] = await Promise.all([
    ran('journalctl') ? findLogLacks(findNamespace(commands), probes, deadline) : undefined,
    [...asked.paths.keys()].some(path => /^\/proc\/\d/.test(path)) ? explainHiding(probes) : undefined,
    ran('ping') ? findRefusedPing(probes, deadline) : [],
    findRefused(
      commands.filter(({ program }) => privileged.includes(basename(program))),
      probes,
      deadline,
    ),
  ])
  const paths = [...asked.paths].filter(
    ([path, use]) =>
      !/^\/(?:proc|sys)\//.test(path) && !isOfContainer(path) && (use !== 'log' || log === undefined),
  )
  const closed = [...paths, ...(log?.files ?? []).map(path => [path, 'log'] as const)].flatMap(
    ([path, use]) =>
      hasAccess(path, needed[use]) ? [] : [{ path, use, barriers: findClosed(barriers.get(path) ?? []) }],
  )
  return {
    programs: [...asked.missing],
    closed,
    ofContainer: (['config', 'log'] as const).filter(kind =>
      [...asked.paths].some(([path, use]) => use === kind && isOfContainer(path) && !hasAccess(path, 'r')),
    ),
    journal: log?.journal === true,
    noLog: log?.none === true && !commands.some(({ argv }) => argv.some(isMatchOfContainer)),
    processes: hiding?.kind === 'denied',
    refused: [...ping, ...sudo.refused],
    bySudo: sudo.bySudo,
  }
}

function isOfContainer(path: string): boolean {
  return /^\/proc\/\d+\/(?:root|fd)\/|^\/var\/log\/(?:pods|containers)\b|containers\/[0-9a-f]{64}/.test(path)
}

/** The lines of a container have none of the usual tags in the journal. */
function isMatchOfContainer(word: string): boolean {
  return word.startsWith('CONTAINER_ID_FULL=')
}

/** The namespace of the journal that a check has read. */
function findNamespace(commands: readonly { readonly argv: readonly string[] }[]): string | undefined {
  const words = commands.flatMap(({ argv }) => argv)
  return words.flatMap(word => /^--namespace=\+(.+)/.exec(word)?.[1] ?? [])[0]
}

function findClosed(barriers: readonly Barrier[]): Barrier[] {
  return barriers.filter(({ path, lacks }) => !hasAccess(path, lacks))
}

interface LogLacks {
  readonly journal: boolean
  /** This host has no log that anybody could read. */
  readonly none: boolean
  /** Closed log files of which one has the messages. */
  readonly files: readonly string[]
}

/** Reads the log as check_lvs_director does: a closed file does not matter if another one has the messages. */
async function findLogLacks(
  namespace: string | undefined,
  probes: Probes,
  deadline: Deadline,
): Promise<LogLacks> {
  const asked = nothingAsked()
  const request = { since: deadline.today() - hour, kernel: true, namespace }
  const log = await readLog(request, recordProbes(probes, asked), deadline)
  const problem = log.ok ? log.value.unread[0] : log
  const isFileRead = log.ok && log.value.file !== undefined
  const direct =
    problem === undefined || isFileRead ? undefined : await readJournal(request, probes, deadline)
  const journal = direct?.ok === false && direct.kind === 'denied'
  const isClosed = (path: string) => !hasAccess(path, 'r')
  const files = problem === undefined || journal ? [] : [...asked.paths.keys()].filter(isClosed)
  return { journal, files, none: problem !== undefined && !journal && files.length === 0 }
}

async function findRefusedPing(probes: Probes, deadline: Deadline): Promise<Lacks['refused']> {
  const request = { target: '127.0.0.1', packets: 1, interval: 1, seconds: 1, size: 56 }
  const answer = await probes.ping(request, deadline)
  const path = await probes.findProgram('ping')
  return !answer.ok && answer.kind === 'denied' && path.ok ? [[path.value]] : []
}

/**
 * Runs each command as the checks do: directly, then with sudo. A refusal comes at once, so a command that is still running
 * after two seconds is allowed.
 */
async function findRefused(
  commands: readonly { readonly program: string; readonly argv: readonly string[] }[],
  probes: Probes,
  deadline: Deadline,
): Promise<Pick<Lacks, 'refused' | 'bySudo'>> {
  const soon = startDeadline(2, deadline.signal)
  const isRefusal = ({ stderr }: CommandResult) => lacksPermission(stderr)
  const answers = await Promise.all(
    commands.map(async ({ program, argv }) => {
      const asked = nothingAsked()
      const answer = await runPrivileged(program, argv, recordProbes(probes, asked), soon, isRefusal)
      const needsSudo = [...asked.commands.values()].some(each => each.program === 'sudo')
      const path = await probes.findProgram(program)
      return {
        words: needsSudo && path.ok ? [path.value, ...argv] : undefined,
        isRefused: !answer.ok && answer.kind === 'denied',
      }
    }),
  )
  soon.stop()
  const wordsOf = (isRefused: boolean) =>
    answers.flatMap(each => (each.isRefused === isRefused && each.words !== undefined ? [each.words] : []))
  return { refused: wordsOf(true), bySudo: wordsOf(false) }
}
