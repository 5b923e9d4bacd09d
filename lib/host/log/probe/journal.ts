/** Reads the messages of keepalived and the kernel from the systemd journal, with journalctl. */

import { type Deadline, remaining, withinSeconds } from '@lvs/plugin'
import { limits } from '#data/limits.ts'
import { advisePermissions } from '#files/grant-access.ts'
import { type Failure, failure, type Outcome, success } from '#probes/outcome.ts'
import { runCommandWithSudo } from '#probes/privileged.ts'
import type { Probes } from '#probes/probes.ts'
import { explainExit } from '#probes/program-output.ts'
import { type CommandResult, explainTimeout } from '#probes/programs/command.ts'
import { withTimeout } from '#system/sudoers-word.ts'
import { keepalivedUnit } from '#system/systems.ts'
import type { LogLine, LogReadResult } from '../parse/event.ts'
import { selectOwnLines } from '../parse/own-lines.ts'
import {
  findOldest,
  isJournalOutput,
  type JournalPosition,
  journalFields,
  parseJournal,
} from '../parse/parse-journal.ts'
import { findLastStart } from '../parse/reloads.ts'
import { stateLine } from '../parse/state-lines.ts'
import { hasKeepalivedLines, type LogRequest } from './log-request.ts'

/** The messages of keepalived and the kernel, oldest first. Some may be older than requested. */
export interface JournalEnd {
  readonly keepalived: readonly LogLine[]
  /** The lines of the kernel. Empty if they were not requested. */
  readonly kernel: Outcome<readonly LogLine[]>
  readonly completeSince: number | undefined
  readonly knowsKeepalived: boolean
  readonly cutAt: LogReadResult['cutAt']
}

type NeededProbes = Pick<Probes, 'command' | 'findProgram'>

const identifiers = [
  'Keepalived',
  'Keepalived_vrrp',
  'Keepalived_healthcheckers',
  'Keepalived_bfd',
  'keepalived',
]

const journalDenied = 'cannot read the journal: permission denied'
const emptyJournal: Failure = failure(
  'missing',
  'the journal shows this user no lines from keepalived or the kernel',
)

/**
 * Reads the end of the journal with journalctl. The arguments do not depend on the time, so that sudoers can contain them.
 * `missing` if this host has no journalctl, or if the journal contains nothing since the boot.
 */
export async function readJournal(
  request: LogRequest,
  probes: NeededProbes,
  deadline: Deadline,
  withSudo = false,
): Promise<Outcome<JournalEnd>> {
  const call = (argv: readonly string[]) =>
    withSudo
      ? runJournalctlWithSudo(argv, probes, deadline)
      : readBack(argv, request.needed, probes, deadline)
  const nothing: Outcome<Lines> = success({ lines: [] })
  const [keepalived, kernel] = await Promise.all([
    // The rule for sudo allows only the usual arguments.
    call(withSudo ? keepalivedArguments({ ...request, instance: undefined }) : withLossNotices(request)),
    request.kernel ? call(kernelArguments(request)) : nothing,
  ])
  if (!keepalived.ok) return keepalived
  const isSearched = request.lastRun?.isSearched === true && !withSudo
  const older = isSearched ? await readOlderStates(keepalived.value, request, probes, deadline) : []
  const all = [...older, ...keepalived.value.lines]
  const lines = request.matches === undefined ? selectOwnLines(all, request) : all
  const others = kernel.ok ? kernel.value.lines : []
  const isCut = keepalived.value.cut !== undefined
  const isEmpty = lines.length === 0 && others.length === 0 && !isCut
  const lacksStart = request.parent !== undefined && findLastStart(lines)?.pid !== request.parent
  // The oldest entry of the journal shows whether missing lines were deleted. With sudo, it is only requested for an empty
  // result: the rules may lack this query, and sudo sends an e-mail for each refusal.
  const isAsked = request.matches === undefined && (isEmpty || (lacksStart && !isCut && !withSudo))
  const first = isAsked ? await readFirstTime(request, withSudo, probes, deadline) : undefined
  if (isEmpty && first?.ok !== true) return first ?? emptyJournal
  return success({
    keepalived: lines,
    kernel: kernel.ok ? success(others) : kernel,
    completeSince: first?.ok
      ? Math.max(request.since, first.value)
      : findBeginning(keepalived.value, others, request.since),
    cutAt: { keepalived: keepalived.value.cut?.time, kernel: kernel.ok ? kernel.value.cut?.time : undefined },
    knowsKeepalived: hasKeepalivedLines(lines),
  })
}

/** The arguments that show the lines of keepalived, newest first. */
export function keepalivedArguments({
  unit = keepalivedUnit,
  instance,
  matches,
  journal,
  namespace,
}: LogRequest): readonly string[] {
  // `matches` selects the entries of a container. For journalctl, `+` means "or".
  if (matches !== undefined) return argumentsFor(matches.flatMap(match => ['+', ...match]).slice(1), journal)
  // Every keepalived starts with the plain tag.
  const tags =
    instance === undefined
      ? identifiers
      : ['Keepalived', ...identifiers.map(identifier => `${identifier}_${instance}`)]
  const own = tags.map(identifier => `SYSLOG_IDENTIFIER=${identifier}`)
  // Any user can choose an identifier, but journald itself sets the fields that begin with _. The last part selects the
  // messages of systemd about the unit.
  const filters = [...own, '_UID=0', '+', `_SYSTEMD_UNIT=${unit}`, '+', `UNIT=${unit}`, '_PID=1']
  // The messages of systemd stay in the default namespace, which the + before the name includes.
  return [
    ...argumentsFor(filters, journal),
    ...(namespace === undefined ? [] : [`--namespace=+${namespace}`]),
  ]
}

/** Returns the arguments for keepalived's lines, and for what journald reports about the unit, such as dropped messages. */
function withLossNotices(request: LogRequest): readonly string[] {
  const { matches, unit = matches === undefined ? keepalivedUnit : undefined } = request
  const argv = keepalivedArguments(request)
  return unit === undefined
    ? argv
    : argv.toSpliced(1, 0, `OBJECT_SYSTEMD_UNIT=${unit}`, '_TRANSPORT=driver', '+')
}

export function kernelArguments({ journal }: LogRequest): readonly string[] {
  return argumentsFor(['_TRANSPORT=kernel'], journal)
}

/**
 * The arguments that show the oldest entry. The journals of users and of earlier boots may outlast it, so they do not count.
 * --since with --lines would show the newest entry in some versions. --cursor accepts any words after its value, so through sudo
 * it could swallow the limits: it comes after them.
 */
export function firstEntryArguments({ journal, namespace }: LogRequest): readonly string[] {
  return [
    ...['--no-pager', '--system', '--boot'],
    ...['--output=json', '--lines=1', '--output-fields=PRIORITY', '--cursor=t=0'],
    ...(journal === undefined ? [] : [`--directory=${journal}`]),
    ...(namespace === undefined ? [] : [`--namespace=${namespace}`]),
  ]
}

/**
 * sudo lets a user join words, so a word with a value can swallow those after it. Therefore the filters come before such options,
 * and --no-pager comes first: a pager of root has a shell.
 */
function argumentsFor(filters: readonly string[], journal: string | undefined): string[] {
  const where = journal === undefined ? [] : [`--directory=${journal}`]
  const format = [
    '--output=json',
    '--reverse',
    `--lines=${limits.journalLines}`,
    `--output-fields=${journalFields}`,
  ]
  return ['--no-pager', ...filters, ...where, ...format]
}

interface Lines {
  readonly lines: readonly LogLine[]
  /** The oldest entry that was read, if the journal contains older ones. */
  readonly cut?: JournalPosition
  /** The last entry that journalctl has printed, of any program. */
  readonly last?: JournalPosition
}

/** Runs journalctl, and repeats it for older lines until they reach the time `needed`, or half of the deadline is used. */
async function readBack(
  argv: readonly string[],
  needed: number | undefined,
  probes: NeededProbes,
  deadline: Deadline,
): Promise<Outcome<Lines>> {
  let read = await runJournalctl(argv, probes, deadline)
  for (let calls = 1; calls < limits.journalCalls && read.ok && needed !== undefined; calls++) {
    const { lines, cut } = read.value
    if (cut === undefined || cut.time <= needed || remaining(deadline) < deadline.elapsed()) break
    const older = await runJournalctl([...argv, `--after-cursor=${cut.cursor}`], probes, deadline)
    if (!older.ok) break
    read = success({ lines: [...older.value.lines, ...lines], cut: older.value.cut })
  }
  return read
}

/** Seconds for the search in the older part of the journal. */
const searchTime = 2

/** The older lines that begin or end a state. There are none if journalctl has no --grep, or is too slow. */
async function readOlderStates(
  { lines, cut }: Lines,
  request: LogRequest,
  probes: NeededProbes,
  deadline: Deadline,
): Promise<readonly LogLine[]> {
  if (cut === undefined || findLastStart(lines) !== undefined) return []
  const argv = [...keepalivedArguments(request), `--after-cursor=${cut.cursor}`, `--grep=${stateLine.source}`]
  const seconds = Math.min(searchTime, remaining(deadline) / 4_000)
  const older = await runJournalctl(argv, probes, withinSeconds(seconds, deadline))
  return older.ok ? older.value.lines : []
}

/**
 * Returns the time of the oldest entry in the journal. journald deletes its oldest files, so a quiet keepalived may have no
 * line in a healthy journal.
 */
async function readFirstTime(
  request: LogRequest,
  withSudo: boolean,
  probes: NeededProbes,
  deadline: Deadline,
): Promise<Outcome<number>> {
  const read = await (withSudo ? runJournalctlWithSudo : runJournalctl)(
    firstEntryArguments(request),
    probes,
    deadline,
  )
  if (!read.ok) return read
  return read.value.last === undefined ? emptyJournal : success(read.value.last.time)
}

/**
 * Returns the time since which the lines are known to be complete.
 * The journal may have contained older lines, which were deleted.
 */
function findBeginning(own: Lines, others: readonly LogLine[], since: number): number | undefined {
  const times = (own.cut !== undefined ? own.lines : [...own.lines, ...others]).flatMap(
    ({ time }) => time ?? [],
  )
  return times.length === 0 ? undefined : Math.max(since, Math.min(...times))
}

async function runJournalctl(
  argv: readonly string[],
  probes: NeededProbes,
  deadline: Deadline,
): Promise<Outcome<Lines>> {
  const answer = await probes.command('journalctl', argv, deadline)
  if (!answer.ok) return answer
  // systemd before 236 does not know --output-fields, and prints all fields.
  const isOld = answer.value.exitCode !== 0 && /unrecognized option/.test(answer.value.stderr)
  const isField = (word: string) => word.startsWith('--output-fields')
  if (isOld && argv.some(isField))
    return runJournalctl(
      argv.filter(word => !isField(word)),
      probes,
      deadline,
    )
  return readAnswer(answer.value)
}

async function runJournalctlWithSudo(
  argv: readonly string[],
  probes: NeededProbes,
  deadline: Deadline,
): Promise<Outcome<Lines>> {
  const found = await probes.findProgram('journalctl')
  const path = found.ok ? found.value : '/usr/bin/journalctl'
  const answer = await runCommandWithSudo(['-n', ...withTimeout(path, argv)], probes, deadline)
  if (answer.ok && answer.value.exitCode === 0) return readAnswer(answer.value)
  if (!answer.ok && answer.kind === 'timeout')
    return { ...answer, ...explainTimeout('journalctl', { seconds: answer.seconds ?? deadline.seconds }) }
  return failure('denied', journalDenied, advisePermissions())
}

function readAnswer(result: CommandResult): Outcome<Lines> {
  const { exitCode, stdout, stderr, cut } = result
  // If only some files of the journal can be read, journalctl succeeds and prints a hint.
  if (/insufficient permissions|not seeing messages from other users|[Pp]ermission denied/.test(stderr))
    return failure('denied', journalDenied, advisePermissions())
  if (exitCode !== 0) return explainExit('journalctl', result)
  if (!isJournalOutput(cut ? stdout.slice(0, stdout.lastIndexOf('\n') + 1) : stdout))
    return failure('malformed', 'the check does not understand the output of journalctl')
  const isPart = cut || stdout.split('\n').length > limits.journalLines
  const last = findOldest(stdout)
  return success({ lines: parseJournal(stdout), cut: isPart ? last : undefined, last })
}
