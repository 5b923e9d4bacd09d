/** Finds the last messages of the running HAProxy: in a file of syslog, or in the journal. */

import { type LogClock, readStamp } from '@lvs/host/log'
import type { Failure, Probes } from '@lvs/host/probes'
import type { Deadline } from '@lvs/plugin'
import type { RunningProxy } from '#proxy/proxy.ts'

export interface Message {
  /** Milliseconds since the epoch. */
  readonly time: number
  readonly text: string
}

const ownFile: string = '/var/log/haproxy.log'
export const logFiles: readonly string[] = [ownFile, '/var/log/syslog', '/var/log/messages']

/** The cost of one journal entry in bytes. A line of journalctl has about 200 bytes, but costs as much as three in a file. */
const bytesOfEntry: number = 600

/** Reads the messages of the worker (a pid) from the last `bytes` of a syslog file, newest first, back to the time `start`. */
export async function readFileMessages(
  { worker }: Pick<RunningProxy, 'worker'>,
  bytes: number,
  probes: Probes,
  deadline: Deadline,
  start?: number,
): Promise<Message[]> {
  // Most hosts lack some of these files. findDenial() reports the one that surely belongs to HAProxy.
  for (const path of logFiles) {
    const end = await probes.readFileEnd(path, bytes)
    // The first line may be the end of a request, and the last one may be incomplete.
    const lines = end.ok
      ? end.value.bytes.toString('latin1').split('\n').slice(Math.sign(end.value.offset), -1)
      : []
    const messages: Message[] = readMessages(lines.reverse(), worker, deadline.today(), start)
    if (messages.length > 0) return messages
  }
  return []
}

/**
 * Reads the last messages from a file or else from the journal, newest first.
 * A file is tried first, because it needs no program.
 */
export async function readLastMessages(
  proxy: Pick<RunningProxy, 'worker' | 'unit'>,
  bytes: number,
  probes: Probes,
  deadline: Deadline,
  start?: number,
): Promise<Message[]> {
  const ofFile: Message[] = await readFileMessages(proxy, bytes, probes, deadline, start)
  if (ofFile.length > 0 || proxy.unit === undefined) return ofFile
  const argv: string[] = [
    ...['--no-pager', `_SYSTEMD_UNIT=${proxy.unit}`, '--output=short-unix', '--reverse'],
    `--lines=${Math.floor(bytes / bytesOfEntry)}`,
  ]
  const answer = await probes.command('journalctl', argv, deadline)
  return answer.ok
    ? readMessages(answer.value.stdout.split('\n').slice(0, -1), undefined, deadline.today(), start)
    : []
}

/** Returns the failure if HAProxy has a log file of its own, which this user may not read. */
export async function findDenial(probes: Probes): Promise<Failure | undefined> {
  const end = await probes.readFileEnd(ownFile, 0)
  return !end.ok && end.kind === 'denied' ? end : undefined
}

/**
 * Selects the messages of a worker from log lines, or those of any process if `worker` is undefined.
 * `lines` have the newest first, and the result ends with the first message that is older than `oldest`.
 * The tag must follow the host, because other programs log untrusted texts too.
 */
export function readMessages(
  lines: readonly string[],
  worker: number | undefined,
  now: number,
  oldest: number = 0,
): Message[] {
  const clock: LogClock = { now, offsets: [-new Date(now).getTimezoneOffset()] }
  const header = new RegExp(String.raw`^[^ ]{1,255} [^ []{1,64}\[${worker ?? String.raw`\d{1,10}`}\]: `)
  const readTime = makeTimeReader(clock)
  const messages: Message[] = []
  for (const line of lines) {
    if (worker !== undefined && !line.includes(`[${worker}]: `)) continue
    const [time, rest] = readTime(line) ?? []
    const start: number | undefined = rest === undefined ? undefined : header.exec(rest)?.[0].length
    const text: string | undefined = rest?.slice(start)
    // Two `log` lines for the same syslog write each message twice.
    if (time === undefined || start === undefined || text === undefined || text === messages.at(-1)?.text)
      continue
    messages.push({ time, text })
    if (time < oldest) break
  }
  return messages
}

/**
 * Returns a function that splits a line into its time and the rest. Parsing a date costs more than the rest of a line, so
 * all lines of one second share the result, and get the middle of that second.
 */
function makeTimeReader(
  clock: LogClock,
): (line: string) => readonly [time: number, rest: string] | undefined {
  let known: { readonly second: string; readonly length: number; readonly time: number } | undefined
  return line => {
    if (known === undefined || !line.startsWith(known.second) || line[known.length - 1] !== ' ') {
      const stamped = readStamp(line.slice(0, 100), clock)
      const time: number | undefined = stamped?.time()
      if (stamped === undefined || time === undefined) return undefined
      const stamp: string = line.slice(0, Math.min(line.length, 100) - stamped.rest.length)
      const middle: number = Math.min(clock.now, Math.floor(time / 1000) * 1000 + 500)
      known = {
        second: stamp.replace(/(?<=\d)[.,]\d+(?:[^\d.].*)?$/, ''),
        length: stamp.length,
        time: middle,
      }
    }
    return [known.time, line.slice(known.length)]
  }
}
