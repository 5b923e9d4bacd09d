/** One request to the door. It needs no check, so that `lvs-checks ssh-command` can start without them. */
import { statSync } from 'node:fs'
import { connect } from 'node:net'
import { type DoorRequest, doorService, locateDoor } from '../core/door.ts'
import { type Deadline, raceDeadline } from '../probe/deadline.ts'
import { type Failure, failure, type Outcome, success } from '../probe/outcome.ts'
import { pause } from '../probe/pause.ts'
import { explainSystemError } from '../probe/system-error.ts'
import type { Result } from './run.ts'

/** Seconds beside -t: the reader must start, and a check ends a second after its limit. */
export const spareSeconds: number = 5
/** Milliseconds before each further try. The keeper may be starting again, or have too many callers. */
const pauses: readonly number[] = [100, 400]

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
