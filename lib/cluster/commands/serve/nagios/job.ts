/** Parses and formats the messages between Nagios or Naemon and a worker: `key=value` pairs, each ended by NUL. */

/** The bytes that end a message. */
export const messageEnd = '\x01\0\0\0'

/** A command that Nagios wants to have run. */
export interface Job {
  readonly id: number
  /** Whether the job is a check, a notification or an event handler. Nagios expects this value back in the response. */
  readonly type: string
  readonly command: string
  readonly seconds: number
  /** Lines with `NAME=value`: the macros, with enable_environment_macros. */
  readonly environment: string
}

/** How a job has ended. */
export interface JobResult {
  /** The status as wait(2) returns it. undefined if the job exceeded its time limit. */
  readonly waitStatus: number | undefined
  readonly stdout: string
  readonly stderr?: string
}

/** Reads one message without its end. Returns undefined if it is not a whole job. */
export function parseJob(message: string): Job | undefined {
  const id = /^job_id=(\d{1,10})\0/.exec(message)?.[1]
  const read = (key: string) => {
    const at = message.indexOf(`\0${key}=`)
    return at < 0 ? undefined : message.slice(at + key.length + 2).split('\0', 1)[0]
  }
  const command = read('command')
  if (id === undefined || command === undefined) return undefined
  // 0 means no limit, but timers need one.
  const seconds = Math.min(Number(read('timeout')) || 86_400, 86_400)
  return { id: Number(id), type: read('type') ?? '0', command, seconds, environment: read('env') ?? '' }
}

export function parseEnvironment(lines: string): Record<string, string> {
  return Object.fromEntries(lines.matchAll(/^(\w+)=(.*)$/gm).map(([, name, value]) => [name, value]))
}

/** Formats the result of a job for Nagios. `start` and `stop` are milliseconds since 1970. */
export function formatAnswer(
  job: Pick<Job, 'id' | 'type'>,
  result: JobResult,
  start: number,
  stop: number,
): string {
  const { waitStatus, stdout, stderr = '' } = result
  // 62 is ETIME, with which a worker reports a timeout.
  const end =
    waitStatus === undefined ? 'exited_ok=0\0error_code=62' : `exited_ok=1\0wait_status=${waitStatus}`
  const times = `start=${inSeconds(start)}\0stop=${inSeconds(stop)}\0runtime=${inSeconds(stop - start)}`
  const texts = `outstd=${stdout.split('\0', 1)[0]}\0outerr=${stderr.split('\0', 1)[0]}`
  return `job_id=${job.id}\0type=${job.type}\0${times}\0${end}\0${texts}\0${messageEnd}`
}

/**
 * Formats milliseconds as seconds with six decimals.
 * Nagios reads the digits after the point as microseconds, however many there are.
 */
function inSeconds(ms: number): string {
  return `${Math.floor(ms / 1000)}.${String(1000 + (ms % 1000)).slice(1)}000`
}
