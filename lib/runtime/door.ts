/** The caller's side of the door (ADR 0008). */
import { statSync } from 'node:fs'
import { connect } from 'node:net'
import { look } from '../core/action.ts'
import { type DoorRequest, doorService, locateDoor } from '../core/door.ts'
import { isAgentCheck } from '../core/ssh-call.ts'
import { type Deadline, raceDeadline } from '../probe/deadline.ts'
import { type Failure, failure, type Outcome, success } from '../probe/outcome.ts'
import { pause } from '../probe/pause.ts'
import type { Signal } from '../probe/signal.ts'
import { explainSystemError } from '../probe/system-error.ts'
import type { Check } from './check.ts'
import { startDeadline } from './clock.ts'
import { type Result, readCall, reportUnfinished, type Surroundings } from './run.ts'

/** Seconds beside -t: the reader must start, and a check ends a second after its limit. */
const spareSeconds: number = 5
/** A file of options may contain any -t. */
const longestSeconds: number = 3_600
/** Milliseconds before each further try. The keeper may be starting again, or have too many callers. */
const pauses: readonly number[] = [100, 400]

/** Lets the reader run a check of this host. undefined if it does not: the check must then use the rights of this user. */
export async function runBehindDoor(
  check: Check,
  argv: readonly string[],
  signal: Signal,
  { probes, colour }: Surroundings,
): Promise<Result | undefined> {
  const call = isAgentCheck(check.name) ? readCall(check, argv) : undefined
  if (call === undefined || 'exitCode' in call) return undefined
  if (check.name === 'check_lvs_cluster' && !argv.includes('--agent')) return undefined
  const seconds: number = call.values['extra-opts'].length > 0 ? longestSeconds : call.values.timeout
  const deadline = startDeadline(seconds + spareSeconds, signal)
  const request = {
    words: [check.name, ...argv],
    colour,
    isNrpe: probes.environment('NRPE_PROGRAMVERSION').ok,
    network: identifyNetwork(),
  }
  const answer = await askDoor(process.getuid?.() ?? 0, request, deadline).finally(() => deadline.stop())
  if (answer.ok) return answer.value
  if (answer.kind !== 'timeout') return undefined
  const hint = [look('Run as root', "systemctl status 'lvs-checks-door@*'")]
  return reportUnfinished(
    call,
    signal.aborted ? 'was stopped before it finished' : `has no result: ${answer.text}`,
    hint,
  )
}

export function identifyNetwork(): number | undefined {
  return statSync('/proc/self/ns/net', { throwIfNoEntry: false })?.ino
}

/** The failure is `denied` if the reader declines this call, and `missing` if this user has no door. */
export async function askDoor(
  uid: number,
  request: DoorRequest,
  deadline: Deadline,
): Promise<Outcome<Result>> {
  let answer: Outcome<Result> = await knock(locateDoor(uid), request, deadline)
  for (const ms of pauses) {
    if (answer.ok || answer.kind !== 'closed') break
    await pause(ms, deadline)
    answer = await knock(locateDoor(uid), request, deadline)
  }
  return answer
}

async function knock(path: string, request: DoorRequest, deadline: Deadline): Promise<Outcome<Result>> {
  const socket = connect({ path }).setEncoding('utf8')
  const expire = (): Failure => failure('timeout', `the door did not answer within ${deadline.seconds} s`)
  const answer = await raceDeadline<Outcome<Result>>(deadline, expire, settle => {
    let text: string = ''
    socket.on('data', (part: string) => {
      text += part
    })
    socket.on('error', error => {
      const failed: Failure = explainSystemError('cannot reach the door', error)
      if (failed.kind !== 'malformed') settle(failed)
    })
    socket.once('close', () => settle(readAnswer(text)))
    socket.end(JSON.stringify(request))
  })
  socket.destroy()
  return answer
}

function readAnswer(text: string): Outcome<Result> {
  const stdout: string = text.slice(0, -2)
  const exitCode = ([0, 1, 2, 3] as const).find(each => text.endsWith(`\0${each}`))
  if (exitCode === undefined || stdout === '') return failure('closed', 'the door does not answer')
  const refusal: string = `${doorService} UNKNOWN - `
  return stdout.startsWith(refusal)
    ? failure('denied', stdout.slice(refusal.length).trim())
    : success({ exitCode, stdout })
}
