import { daemon, fix, inspect } from '@lvs/host/findings'
import type { Tracker } from '@lvs/host/keepalived-conf'
import type { LogError, LoggedCause, RoleChange } from '@lvs/host/log'
import type { Probes } from '@lvs/host/probes'
import { quoteWord } from '@lvs/plugin/text'
import type { ExpectedInstance } from '../facts.ts'
import type { InstanceLog, LogFacts, TrackedFile } from './facts.ts'

type NeededProbes = Pick<Probes, 'readFileStart' | 'describeFile'>

const maxFiles = 50
/** The maximum number of bytes that keepalived reads of a tracked file. */
const maxBytes = 128
/** A file that lowers the priority by so much causes the FAULT state. */
const faultOffset = -254
/** The tolerance for times, in milliseconds. The log is exact to a second. */
const slack = 2_000

/**
 * Reads the tracked files, and names them as causes in the log facts.
 * Without --log-detail, keepalived logs what a tracked file does, but not its name.
 */
export async function addTrackedFiles(
  log: LogFacts,
  instances: readonly ExpectedInstance[],
  probes: NeededProbes,
): Promise<LogFacts> {
  const trackersOf = new Map(instances.map(({ name, candidate }) => [name, candidate?.trackers ?? []]))
  const lasting = [...(log.lasting ?? [])]
  const completed: InstanceLog[] = []
  let left = maxFiles
  for (const instance of log.instances) {
    const isTouched =
      instance.last?.to === 'FAULT' ||
      instance.priority !== undefined ||
      instance.steps?.some(hasUnnamedCause)
    const trackers = (isTouched ? (trackersOf.get(instance.instance) ?? []) : [])
      .filter(({ kind, ignoredFor }) => kind === 'file' && ignoredFor === undefined)
      .slice(0, left)
    left -= trackers.length
    const files = (await Promise.all(trackers.map(tracker => readTracked(tracker, probes)))).flat()
    const faulty =
      instance.last?.to === 'FAULT' ? files.find(({ offset }) => offset <= faultOffset) : undefined
    // It comes first, because it shows more than the line of --log-detail.
    if (faulty !== undefined) lasting.unshift(describeFault(instance, faulty))
    completed.push(files.length === 0 ? instance : nameFiles(instance, files, faulty))
  }
  return { ...log, lasting, instances: completed }
}

async function readTracked(
  { name, path, weight, isReversed }: Tracker,
  probes: NeededProbes,
): Promise<TrackedFile[]> {
  if (path?.startsWith('/') !== true) return []
  const [content, about] = await Promise.all([
    probes.readFileStart(path, maxBytes),
    probes.describeFile(path),
  ])
  if (!content.ok || !about.ok) return []
  const text = content.value.toString('latin1')
  // keepalived reads 010 and 0x10 as octal and hex; the check skips such a file. Text that is not a number counts as 0.
  if (/^\s*[+-]?0[\dx]/i.test(text)) return []
  const value = Number.parseInt(text, 10) || 0
  const isFault = (value !== 0) !== (isReversed === true)
  const offset = weight === 0 ? (isFault ? faultOffset : 0) : value * weight
  return [{ name, path, value, offset, modified: about.value.modified }]
}

/** True for a disruption whose log lines name no tracker: a lower priority, or the FAULT state without a logged cause. */
function hasUnnamedCause({ to, cause, isUpset: isDisruption }: RoleChange): boolean {
  return isDisruption && (cause.kind === 'priority' || (cause.kind === 'unlogged' && to === 'FAULT'))
}

/** Blames such disruptions on a file if no other has changed since the first one. `faulty` causes the present FAULT state. */
function nameFiles(
  log: InstanceLog,
  files: readonly TrackedFile[],
  faulty: TrackedFile | undefined,
): InstanceLog {
  const { steps, idle } = log
  const began = steps?.find(hasUnnamedCause)?.time ?? Infinity
  const [changed, ...others] = files.filter(({ modified }) => modified >= began - slack)
  const explain = (step: RoleChange): RoleChange => {
    if (!hasUnnamedCause(step) || changed === undefined || others.length > 0) return step
    // Every other tracker logs its change. But a lost address also causes the FAULT state.
    const text = step.to === 'FAULT' ? 'probably reported a fault' : 'lowered the priority'
    return { ...step, cause: { ...blame(changed, text), detail: step.cause.detail } }
  }
  const isFaulty = faulty !== undefined && idle !== undefined && hasUnnamedCause(idle.last)
  return {
    ...log,
    files,
    steps: steps?.map(explain),
    idle: isFaulty ? { ...idle, last: { ...idle.last, cause: blame(faulty, 'reported a fault') } } : idle,
  }
}

function blame({ name }: TrackedFile, what: string): LoggedCause {
  return { kind: 'file', name, text: `the tracked file ${name} ${what}` }
}

function describeFault({ instance, last }: InstanceLog, { name, path, value }: TrackedFile): LogError {
  const reset = fix(`If that is over, write ${value === 0 ? 1 : 0} into the file`)
  return {
    id: 'fault-cause',
    subject: instance,
    state: 'critical',
    text: `the tracked file ${name} (${path}) contains ${value}`,
    logged: ['tracked file', name],
    hint: [inspect('Find out who wrote it, and why', daemon.inFiles(`ls -l ${quoteWord(path)}`)), reset],
    count: 1,
    lasts: true,
    since: last?.time,
    time: last?.time,
  }
}
