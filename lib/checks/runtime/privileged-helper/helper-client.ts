/**
 * Sends one request to the privileged helper.
 * This file imports no check, so that `lvs-checks ssh-command` can start without them.
 */

import { statSync } from 'node:fs'
import { connect } from 'node:net'
import { fix, type Hint, inspect } from '@lvs/host/findings'
import { explainSystemError, type Failure, failure, type Outcome, pause, success } from '@lvs/host/probes'
import { helperRefusal, locateHelper, progress } from '@lvs/host/system'
import { type Deadline, raceDeadline, remaining, type Signal } from '@lvs/plugin'
import { type Result, startDeadline } from '@lvs/plugin/runner'
import { codeOf, quoteWord } from '@lvs/plugin/text'
import { findOwnUser, type HelperUser, hasSystemd, nameHelper } from './settings.ts'

/** What a caller sends to the worker of the privileged helper, as JSON. */
export interface HelperRequest {
  /** The name of a check, and its options. */
  readonly words: readonly string[]
  readonly colour: boolean
  readonly isTerminal?: boolean
  /** NRPE has started the caller. */
  readonly isNrpe: boolean
  /** The network namespace of the caller. A check is about that one. */
  readonly network?: number | undefined
  /** The `--allow` of an ssh key. The worker then accepts only those additional options that both the key and root allow. */
  readonly keyAllows?: readonly string[] | undefined
}

/** A call for which the privileged helper has returned no result. */
export interface FailedHelperCall {
  readonly problem: Failure
  /** How long the caller has waited. */
  readonly seconds: number
  /** True if the calling process has already served earlier calls. */
  readonly hasStayed?: boolean
}

/** Seconds to wait in addition to -t: the worker must start, and a check ends a second after its limit. */
export const spareSeconds: number = 5
/** Milliseconds before each retry. systemd restarts the supervisor after a second. */
const pauses: readonly number[] = [100, 400, 1_500]
/** Milliseconds in which the privileged helper must begin or queue a call. */
const silentMs: number = 5_000
/** Milliseconds that this process has needed to start. */
const startMs: number = process.uptime() * 1000

/** Returns the number of the network namespace of this process. */
export function identifyNetwork(): number | undefined {
  return statSync('/proc/self/ns/net', { throwIfNoEntry: false })?.ino
}

/** Calls the privileged helper of this user, from this network namespace. `seconds` is the -t of the check. */
export async function callHelper(
  request: HelperRequest,
  seconds: number,
  signal: Signal,
): Promise<Result | FailedHelperCall> {
  const deadline = startDeadline(seconds + spareSeconds, signal)
  const answer = await requestHelperWithRetries(
    findOwnUser(),
    { ...request, network: identifyNetwork() },
    deadline,
  ).finally(() => deadline.stop())
  return answer.ok ? answer.value : { problem: answer, seconds: deadline.elapsed() / 1000 }
}

/**
 * Sends a request to the privileged helper, and retries while the helper is starting.
 * The failure is `denied` if the helper is not meant for this call.
 * Any other kind is a fault of the helper, and has a hint on how to repair it.
 * `deadline` is the -t of the check plus `spareSeconds`.
 */
export async function requestHelperWithRetries(
  user: HelperUser,
  request: HelperRequest,
  deadline: Deadline,
): Promise<Outcome<Result>> {
  let answer: Outcome<Result> = await requestHelperOnce(user, request, deadline)
  for (const ms of pauses) {
    if (answer.ok || answer.kind !== 'closed' || ms > findCheckMs(deadline) / 2) break
    await pause(ms, deadline)
    answer = await requestHelperOnce(user, request, deadline)
  }
  return answer
}

/** The milliseconds that are left of -t. */
function findCheckMs(deadline: Deadline): number {
  return Math.max(0, remaining(deadline) - spareSeconds * 1000)
}

/** Like `requestHelperWithRetries`, but without waiting for a supervisor that is starting. */
export async function requestHelperOnce(
  user: HelperUser,
  request: HelperRequest,
  deadline: Deadline,
): Promise<Outcome<Result>> {
  const socket = connect({ path: locateHelper(user.uid) }).setEncoding('utf8')
  let text: string = ''
  let timer: NodeJS.Timeout | undefined
  const expire = (): Failure => explainDelay(text, Math.round(deadline.elapsed() / 1000), user)
  const answer = await raceDeadline<Outcome<Result>>(deadline, expire, settle => {
    // A silent helper gets at most half of the time, so that the check can still run without it.
    // But on an overloaded host, its worker starts as slowly as this process has.
    const maxWait: number = Math.max(Math.min(silentMs, findCheckMs(deadline) / 2), 1_000, 5 * startMs)
    timer = setTimeout(() => setImmediate(() => text === '' && settle(expire())), maxWait)
    socket.on('data', (part: string) => {
      if (text === '' && part.startsWith(progress.queued)) {
        clearTimeout(timer)
        timer = setTimeout(() => settle(expire()), findCheckMs(deadline))
      }
      text += part
    })
    socket.on('error', error => {
      if ('syscall' in error && error.syscall === 'connect') settle(explainUnreachable(error, user))
    })
    socket.once('close', () => settle(readAnswer(text, user)))
    socket.end(JSON.stringify(request))
  })
  clearTimeout(timer)
  socket.destroy()
  return answer
}

function explainDelay(received: string, seconds: number, user: HelperUser): Failure {
  if (received === '') return failure('timeout', `it has not reacted for ${seconds} s`, adviseRestart(user))
  if (!received.startsWith(progress.queued))
    return failure('timeout', `its check did not finish within ${seconds} s`, adviseRestart(user))
  return failure('timeout', `it is busy with other calls, and gave no result within ${seconds} s`, [
    fix('Run fewer checks at the same time, or use a larger -t'),
    inspect('List the running calls', `pgrep -a -u ${quoteWord(user.name)}`),
  ])
}

function explainUnreachable(error: Error, user: HelperUser): Failure {
  return ['ENOENT', 'ECONNREFUSED'].includes(codeOf(error))
    ? failure('closed', 'it is not running', adviseRestart(user))
    : failure(
        'unreachable',
        explainSystemError(`cannot connect to ${locateHelper(user.uid)}`, error).text,
        adviseRestart(user),
      )
}

function adviseRestart(user: HelperUser): Hint {
  const open = fix('Start it again as root', `lvs-checks door --open --user ${nameHelper(user)}`)
  return hasSystemd()
    ? [open, inspect('Read its log', `journalctl -n 20 -u lvs-checks-door@${nameHelper(user)}`)]
    : [open]
}

/**
 * Parses the response: the progress bytes, the output, a NUL, and the digit of the exit code.
 * A refusal has its reason in the first line. If the helper itself is at fault, a fix and its command follow.
 */
function readAnswer(text: string, user: HelperUser): Outcome<Result> {
  const stdout: string = text.slice(0, -2).replace(progress.queued, '').replace(progress.begun, '')
  const exitCode = ([0, 1, 2, 3] as const).find(each => text.endsWith(`\0${each}`))
  if (exitCode === undefined || stdout === '')
    return failure('closed', 'it has ended the call without a result', adviseRestart(user))
  if (!stdout.startsWith(helperRefusal)) return success({ exitCode, stdout })
  const [reason = '', step, command] = stdout.slice(helperRefusal.length).trim().split('\n')
  return step === undefined ? failure('denied', reason) : failure('refused', reason, [fix(step, command)])
}
