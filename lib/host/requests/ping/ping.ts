/// <reference path="ping-package.d.ts" />

import { type Deadline, remaining } from '@lvs/plugin'
import { sumBy } from 'es-toolkit/math'
import LinuxParser from 'ping/lib/parser/linux.js'
import { type Action, fix } from '#findings/action.ts'
import { failure, type Outcome, success } from '#probes/outcome.ts'
import { type CommandOutcome, runCommand } from '#probes/programs/command.ts'
import { findFamily } from '#probes/this-host.ts'
import { redactToolMessage } from '#secrets/redact.ts'
import { formatForDistribution, install } from '#system/systems.ts'
import { explainPingError } from './parse/failure.ts'
import { type PingNotice, type PingOutput, parsePingOutput } from './parse/output.ts'

/** One run of ping with one target. */
export interface PingRequest {
  /** An address or a name; ping resolves it. */
  readonly target: string
  readonly family?: 4 | 6
  readonly packets: number
  /** Seconds between two packets. */
  readonly interval: number
  /** Whole seconds after which ping ends and prints its summary. */
  readonly seconds: number
  /** Data bytes in a packet. */
  readonly size: number
  /** An address or an interface of this host. */
  readonly source?: string
  readonly ttl?: number
  /** Ignores all routes through a router: the packets go to the link of `source`. */
  readonly direct?: true
}

/** The result of one run of ping. Times are in milliseconds, and absent if no packet was answered. */
export interface PingReply {
  /** The address that was pinged. */
  readonly address?: string
  /** Absent if ping was killed before its summary: the packet loss is unknown then. */
  readonly sent?: number
  readonly received: number
  readonly duplicates: number
  readonly damaged: number
  readonly notices: readonly PingNotice[]
  readonly redirects: readonly PingNotice[]
  readonly times: readonly number[]
  readonly rta?: number
  readonly rtmin?: number
  readonly rtmax?: number
}

/**
 * Runs the system's ping. If the target does not answer, the result is a reply with `received: 0`, not a failure.
 *
 * The npm package `ping` reads the round trip times. ADR 0026 says why it does not run ping too.
 * Failures: missing (ping is not installed), denied, unresolved, unreachable (this host has no route), timeout (ping
 * printed nothing before the deadline), malformed.
 * @param start tests replace it with recorded output
 */
export async function ping(
  request: PingRequest,
  deadline: Deadline,
  start: typeof runCommand = runCommand,
): Promise<Outcome<PingReply>> {
  const runPing = async (argv: readonly string[]) => {
    const outcome = await start('ping', argv, deadline)
    const said = outcome.ok ? outcome.value : (outcome.said ?? { stdout: '', stderr: '' })
    return { outcome, said, output: parsePingOutput(said.stdout, request.packets) }
  }
  let run = await runPing(buildArguments(request))
  if (isCutShort(request, run.output) && remaining(deadline) > 1000 * maxSecondsWithRedirects(request)) {
    run = await runPing(buildArguments(request, 'beside redirects'))
  }
  const { outcome, said, output } = run
  const explained = output.received === 0 ? explainPingError(said.stderr, request.target) : undefined
  if (explained?.kind === 'missing')
    return failure('missing', explained.text, [adviseInstall('Install that of iputils')])
  if (explained !== undefined) return failure(explained.kind, explained.text, explained.hint)
  const spoke = output.lines.length > 0 || output.notices.length > 0
  const known = outcome.ok ? output.sent !== undefined : spoke
  const reply = describeReply(request, output)
  return known && !lacksTimes(request, reply) ? success(reply) : explainSilence(outcome)
}

/**
 * True if replies arrived, but no round trip time was read. Each undamaged reply has one if the packet has 16 data bytes for it.
 * Without times, a slow host would look healthy.
 */
export function lacksTimes({ size }: PingRequest, { received, damaged, times }: PingReply): boolean {
  return size >= 16 && received > 0 && damaged === 0 && times.length === 0
}

/**
 * True if redirects made ping end early. iputils counts a redirect as an error, and with -w it ends at the first error, so
 * most packets are never sent.
 */
function isCutShort({ packets }: PingRequest, { sent = packets, redirects, notices }: PingOutput): boolean {
  return sent < packets && redirects.length > 0 && notices.length === 0
}

function adviseInstall(words: string): Action {
  return fix(words, formatForDistribution(findFamily(), install('ping')))
}

/** Explains why ping has no result. */
function explainSilence(outcome: CommandOutcome): Outcome<never> {
  if (!outcome.ok) {
    const { kind, text, hint } = outcome
    return failure(kind, text, kind === 'missing' ? [adviseInstall('Install it')] : hint)
  }
  const { stdout, stderr, signal, exitCode } = outcome.value
  const words = stderr.trim() || stdout.trim()
  const end = signal ?? `exit code ${exitCode}`
  return failure(
    'malformed',
    `ping ended with ${end} and printed ${words === '' ? 'nothing' : redactToolMessage(words)}`,
  )
}

/**
 * The value of -c for a run that tolerates redirects.
 * Without -w, iputils ends after -c replies and errors, so one redirect is counted for each packet.
 */
const countWithRedirects = ({ packets }: PingRequest) => 2 * packets
/** The maximum duration of a run that tolerates redirects, in seconds. It takes this long if no more redirects come. */
const maxSecondsWithRedirects = (request: PingRequest) =>
  (countWithRedirects(request) - 1) * request.interval + 1

/** The arguments of ping. `--` comes last, so that no target can be taken for an option. */
function buildArguments(request: PingRequest, path?: 'beside redirects'): string[] {
  const { family, ttl, source, packets, interval, seconds } = request
  // iputils uses -w, busybox -W: the whole seconds to wait after the last packet.
  const wait = Math.max(1, Math.floor(seconds - (packets - 1) * interval))
  return [
    ...['-n', '-W', wait],
    ...(path === undefined ? ['-w', seconds, '-c', packets] : ['-c', countWithRedirects(request)]),
    ...(source ? ['-I', source] : []),
    ...['-s', request.size, '-i', interval],
    ...(ttl === undefined ? [] : ['-t', ttl]),
    ...(request.direct ? ['-r'] : []),
    ...(family === undefined ? [] : [`-${family}`]),
    ...['--', request.target],
  ].map(String)
}

export function describeReply(request: PingRequest, output: PingOutput): PingReply {
  const { overrun: _, lines: __, ...reply } = output
  return { ...reply, ...readTimes(request, output) }
}

/**
 * Returns the round trip times. It uses the summary of ping if that covers only our packets, and otherwise computes it.
 * The npm package does not read the summary of busybox.
 */
function readTimes(
  request: PingRequest,
  output: PingOutput,
): Pick<PingReply, 'times' | 'rta' | 'rtmin' | 'rtmax'> {
  const parser = new LinuxParser(request.target, {})
  try {
    for (const line of output.lines) parser.eat(line)
  } catch {
    // Only lines with a known format get here. If one throws nevertheless, the lines before it count.
  }
  const found = parser.getResult()
  const times = (found.times ?? []).filter((time): time is number => Number.isFinite(time))
  if (times.length === 0) return { times }
  const sum = sumBy(times, time => time)
  const own = (figure: unknown, fallback: number) =>
    output.overrun || !Number.isFinite(Number(figure)) ? fallback : Number(figure)
  return {
    times,
    rta: own(found.avg, roundTo(sum / times.length)),
    rtmin: own(found.min, Math.min(...times)),
    rtmax: own(found.max, Math.max(...times)),
  }
}

/** Rounds to microseconds, the precision of ping. */
function roundTo(ms: number): number {
  return Math.round(ms * 1000) / 1000
}
