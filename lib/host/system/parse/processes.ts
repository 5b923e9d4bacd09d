/** A process, as /proc shows it to every user. Plain JSON. */
export interface Process {
  readonly pid: number
  /** 0 if the parent is in a namespace that is not visible from here. */
  readonly parent: number
  /** The first 15 characters of its name. A program can change it. */
  readonly name: string
  /** As in ps(1): R running, S sleeping, D waiting for a disk, T stopped by a signal, t traced, Z ended. */
  readonly state: string
  /** Seconds between the start of the host and that of the process. */
  readonly started: number
}

/** Ticks per second in /proc/PID/stat (USER_HZ), the same on all processors that we support. */
const ticksPerSecond = 100

/** Reads /proc/PID/stat (proc(5)); undefined for any other text. The name may contain blanks and brackets. */
export function parseProcessStat(text: string): Process | undefined {
  const end = text.lastIndexOf(')')
  const [, digits, name] = /^(\d{1,10}) \(([\s\S]*)$/.exec(text.slice(0, Math.max(0, end))) ?? []
  const fields = text
    .slice(end + 1)
    .trim()
    .split(/\s+/)
  const [state, parent] = fields
  const started = fields[19]
  if (digits === undefined || name === undefined || state === undefined) return undefined
  if (!/^[A-Za-z]$/.test(state) || !/^\d{1,10}$/.test(parent ?? '') || !/^\d{1,20}$/.test(started ?? '')) {
    return undefined
  }
  return {
    pid: Number(digits),
    parent: Number(parent),
    name,
    state,
    started: Number(started) / ticksPerSecond,
  }
}

/** False for a process that has ended, but whose parent has not noticed it yet. */
export function isAlive({ state }: Pick<Process, 'state'>): boolean {
  return !['Z', 'X', 'x'].includes(state)
}

/** True if SIGSTOP or a debugger has stopped the process. */
export function isStopped({ state }: Pick<Process, 'state'>): boolean {
  return state === 'T' || state === 't'
}

/** The additional data of /proc/PID/status. */
export interface ProcessStatus {
  /** The real user id. */
  readonly user: number | undefined
  /** The effective user id, which decides the permissions. NRPE keeps root as its real user. */
  readonly effectiveUser: number | undefined
  /** Numbers of its supplementary groups. */
  readonly groups: readonly number[]
  /** The number of its process ids, one in each namespace that is visible from here. In a container it is above 1. */
  readonly depth: number
  /** Its process id in its own namespace, as its pid file and its log lines have it. */
  readonly ownPid?: number
}

/** Reads /proc/PID/status. Kernels before 4.1 have no NSpid. */
export function parseProcessStatus(text: string): ProcessStatus {
  const [user, effectiveUser] = readNumbers(text, 'Uid')
  const pids = readNumbers(text, 'NSpid')
  return {
    user,
    effectiveUser,
    groups: readNumbers(text, 'Groups'),
    depth: Math.max(1, pids.length),
    ownPid: pids.length > 1 ? pids.at(-1) : undefined,
  }
}

function readNumbers(text: string, field: string): number[] {
  const [, numbers = ''] = new RegExp(`^${field}:([\\d\\t ]*)$`, 'm').exec(text) ?? []
  return (numbers.match(/\d+/g) ?? []).map(Number)
}

/** Splits /proc/PID/cmdline into words. There are none for a process that has ended and for a kernel thread. */
export function parseCommandLine(text: string): readonly string[] {
  const words = text.split('\0')
  if (words.at(-1) === '') words.pop()
  return words
}

/** Seconds since the start of the host, from /proc/uptime. */
export function parseUptime(text: string): number | undefined {
  const [, seconds] = /^(\d{1,20}(?:\.\d{1,9})?)(?:\s|$)/.exec(text) ?? []
  return seconds === undefined ? undefined : Number(seconds)
}

/** Returns a path without its directories. */
export function baseName(path: string): string {
  return path.slice(path.lastIndexOf('/') + 1)
}
