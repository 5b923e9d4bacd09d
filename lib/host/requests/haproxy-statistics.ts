/** Reads the statistics of HAProxy on this host, from its stats socket or its stats page. */

import { connect } from 'node:net'
import { type Deadline, raceDeadline } from '@lvs/plugin'
import { formatSize, quote } from '@lvs/plugin/text'
import { parseEndpoint } from '#addresses/endpoint.ts'
import { limits } from '#data/limits.ts'
import { failure, type Outcome, success } from '#probes/outcome.ts'
import { explainSystemError } from '#probes/system-error.ts'
import { BoundedBytes } from './http/bounded-bytes.ts'

/** Where HAProxy serves its statistics: at a stats socket, or on an HTTP page if `page` is set. */
export interface HaproxyStatsEndpoint {
  readonly address: string
  readonly page?: string | undefined
}

/** Reads the statistics of HAProxy on this host, as CSV. These are the only commands that a check ever sends to HAProxy. */
export async function queryHaproxyStats(
  { address, page }: HaproxyStatsEndpoint,
  deadline: Deadline,
): Promise<Outcome<string>> {
  const { host, port } = address.startsWith('/') ? {} : (parseEndpoint(address) ?? {})
  if (!address.startsWith('/') && port === undefined)
    return failure('missing', `${quote(address)} is not a socket`)
  const socket = port === undefined ? connect({ path: address }) : connect({ host, port })
  const answer = new BoundedBytes(limits.statistics)
  const expire = () => failure('timeout', `${quote(address)} did not answer within ${deadline.seconds} s`)
  const outcome = await raceDeadline<Outcome<string>>(deadline, expire, settle => {
    socket.write(
      page === undefined ? 'show info;show servers state;show stat\n' : `GET ${page};csv HTTP/1.0\r\n\r\n`,
    )
    socket.on('data', (part: Buffer) => {
      answer.add(part)
      if (answer.isCut)
        settle(failure('malformed', `its statistics exceed the limit of ${formatSize(limits.statistics)}`))
    })
    socket.once('end', () => settle(success(joinChunks(answer.bytes.toString('latin1')))))
    socket.on('error', error => settle(explainSystemError(`cannot connect to ${quote(address)}`, error)))
  })
  socket.destroy()
  return outcome
}

/**
 * Removes the chunk markers from an HTTP response. HAProxy 2 sends chunks even to a client of HTTP/1.0.
 * The CSV itself has no carriage returns.
 */
function joinChunks(text: string): string {
  return /^HTTP\/.*?^transfer-encoding: chunked/ims.test(text.slice(0, 1_000))
    ? text.replace(/\r\n[\dA-F]{1,8}\r\n(?:\r\n$)?/gi, '')
    : text
}
