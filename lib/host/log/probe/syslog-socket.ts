import { connect } from 'node:net'
import { type Deadline, raceDeadline } from '@lvs/plugin'
import { codeOf, quote } from '@lvs/plugin/text'
import { failure, type Outcome, success } from '#probes/outcome.ts'
import { explainSystemError } from '#probes/system-error.ts'

/**
 * Whether a program reads from a local socket such as /dev/log. Sends nothing: a datagram socket refuses the stream with
 * EPROTOTYPE if somebody reads it, and with ECONNREFUSED if nobody does (unix_find_bsd in net/unix/af_unix.c). `missing`
 * if the file does not exist.
 */
export async function hasReader(path: string, deadline: Deadline): Promise<Outcome<boolean>> {
  const socket = connect({ path })
  const expire = () => failure('timeout', `${quote(path)} did not answer within ${deadline.seconds} s`)
  const outcome = await raceDeadline<Outcome<boolean>>(deadline, expire, settle => {
    socket.once('connect', () => settle(success(true)))
    socket.once('error', error => {
      const code = codeOf(error)
      if (code === 'EPROTOTYPE') return settle(success(true))
      if (code === 'ECONNREFUSED') return settle(success(false))
      settle(explainSystemError(`cannot connect to ${quote(path)}`, error))
    })
  })
  socket.destroy()
  return outcome
}
