/**
 * Keeps an overloaded host from blaming a server.
 * If the check itself got too little CPU time, a timeout proves nothing about the server.
 */

import type { Deadline } from '@lvs/plugin'
import { isStarved, overload, readLostTime, starvedMs } from '@lvs/plugin/runner'
import type { HttpReply } from '#requests/http/http.ts'
import type { PingReply } from '#requests/ping/ping.ts'
import type { TcpReply } from '#requests/tcp.ts'
import { failure, type Outcome, success } from './outcome.ts'
import type { CommandResult } from './programs/command.ts'

/**
 * Milliseconds that a server must have had before a timeout counts. `least` always applies.
 * If the deadline has ended the wait, half of the timeout applies, but at most `most`.
 */
const fairMs = { least: 2_000, most: 5_000 }

/** How the overload of this host has affected one probe. `lost` is the milliseconds in which the check could not run. */
interface OverloadTiming {
  readonly lost: number
  /** True if the server had too little time. */
  readonly isShort: boolean
}

interface OverloadRule<T> {
  /** Set if the probe runs a program, which this host may have starved while the check was waiting for it. */
  readonly isProgram?: true
  /** True if a lack of time can explain this result. */
  isDoubtful(answer: T, times: OverloadTiming): boolean
}

/** The rule for each kind of probe; `transport` is ssh or check_nrpe. From `starvedMs` of lost time on, a host is overloaded. */
export const overloadRules: {
  readonly tcp: OverloadRule<TcpReply>
  readonly http: OverloadRule<HttpReply>
  readonly ping: OverloadRule<PingReply>
  readonly transport: OverloadRule<CommandResult>
} = {
  tcp: { isDoubtful: ({ ended }, { isShort }) => ended === 'silent' && isShort },
  http: { isDoubtful: ({ status }, { lost }) => status === 408 && lost >= starvedMs },
  ping: {
    isProgram: true,
    isDoubtful: ({ sent = Infinity, received }, { isShort }) => received < Math.max(1, sent) && isShort,
  },
  transport: {
    isProgram: true,
    isDoubtful: ({ exitCode, stdout, stderr }, { isShort }) =>
      exitCode !== 0 && isShort && /^(?!\{).*(?:timed out|Socket timeout)/.test(stderr || stdout),
  },
}

/**
 * Runs a probe and corrects its result if this host is overloaded: a timeout becomes a failure of this host, and the lost
 * time is subtracted from the response time.
 * A refusal, a wrong response, and a silence that has lasted long enough stay as they are.
 */
export async function probeWithOverloadCheck<T extends object>(
  deadline: Deadline,
  ask: () => Promise<Outcome<T>>,
  { isProgram, isDoubtful }: Partial<OverloadRule<T>> = {},
): Promise<Outcome<T>> {
  const [began, lostBefore] = [deadline.elapsed(), readLostTime()]
  const outcome: Outcome<T> = await ask()
  if (!isStarved(deadline)) return outcome
  const lost: number = readLostTime() - lostBefore
  const half: number = deadline.signal.aborted ? Math.min(deadline.seconds * 500, fairMs.most) : 0
  const isShort: boolean =
    deadline.elapsed() - began - lost < Math.max(fairMs.least, half) ||
    (isProgram === true && lost >= starvedMs)
  const isSpoiled: boolean = outcome.ok
    ? isDoubtful?.(outcome.value, { lost, isShort }) === true
    : (outcome.kind === 'timeout' && isShort) || (outcome.kind === 'closed' && lost >= starvedMs)
  if (isSpoiled)
    return { ...failure('denied', `no result, because ${overload.text}`, overload.hint), cause: 'overloaded' }
  if (!outcome.ok || !('totalMs' in outcome.value)) return outcome
  const totalMs: number = Math.max(0, Number(outcome.value.totalMs) - lost)
  return success({ ...outcome.value, totalMs, lostMs: Number(outcome.value.totalMs) - totalMs })
}
