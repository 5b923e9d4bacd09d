import { elsewhere, look } from '../../core/action.ts'
import { type Deadline, raceDeadline } from '../deadline.ts'
import { type Failure, failure, type Outcome, success } from '../outcome.ts'
import { codeOf } from '../system-error.ts'
import type { ConnectionFacts } from './connection-facts.ts'
import { watchOwnDrops } from './own-drops.ts'
import { resolve } from './resolve.ts'
import { explainSocketError, noAnswer } from './socket-error.ts'

export interface ConnectError {
  readonly error: Error
  /** connect() itself has failed. Otherwise the error came from the network. */
  readonly isLocal: boolean
}

/** As in check_tcp: if an address of the host refuses or is unreachable, the next one is tried. */
export async function tryAddresses<T>(
  { host, family }: { readonly host: string; readonly family?: 4 | 6 },
  deadline: Deadline,
  open: (address: string) => Promise<Outcome<T>>,
): Promise<Outcome<T>> {
  const addresses = await resolve(host, family, deadline)
  if (!addresses.ok) return addresses
  let last: Failure = failure('unresolved', 'the name has no address')
  for (const address of addresses.value) {
    const attempt = await open(address)
    if (attempt.ok || !['refused', 'unreachable'].includes(attempt.kind)) return attempt
    last = attempt
  }
  return last
}

/**
 * Measures the TCP handshake, or explains why it has failed.
 * @param start calls `end` when the connection is open or has failed
 */
export async function awaitHandshake(
  address: string,
  port: number,
  deadline: Deadline,
  start: (end: (problem?: ConnectError) => void) => void,
): Promise<Outcome<ConnectionFacts>> {
  // The connection begins in the next tick: the time until then is not the server's.
  let began = deadline.elapsed()
  process.nextTick(() => {
    began = deadline.elapsed()
  })
  const drops = watchOwnDrops()
  const expire = (): Failure =>
    drops.seen ? { ...explainOwnDrops(deadline), cause: 'own-drops' } : noAnswer(deadline)
  const outcome = await raceDeadline<Outcome<ConnectionFacts>>(deadline, expire, settle =>
    start(problem => {
      const facts = { address, port, connectMs: deadline.elapsed() - began }
      settle(problem === undefined ? success(facts) : explainConnectError(problem, facts, deadline))
    }),
  )
  drops.stop()
  return outcome
}

/** The server did not answer because it was never asked. */
function explainOwnDrops(deadline: Deadline): Failure {
  return failure(
    'denied',
    `no answer within ${deadline.seconds} s, but this host dropped its own packets (packet filter, or full connection table)`,
    [elsewhere(look('Run on this host', 'nft list ruleset; iptables -S OUTPUT; dmesg'))],
  )
}

/** A reset comes from a server that had accepted the connection. */
function explainConnectError(
  { error, isLocal }: ConnectError,
  reached: ConnectionFacts,
  deadline: Deadline,
): Failure {
  const failed = explainSocketError(error, deadline)
  const code = codeOf(error)
  if (failed.kind === 'closed') return { ...failed, connection: reached }
  if (code === 'EACCES' && !isLocal)
    return failure('unreachable', 'a router or firewall on the way forbids the connection')
  if (code === 'ENETUNREACH' && !isLocal)
    return { ...failure('unreachable', 'a router has no route to the server'), cause: 'no-route-at-router' }
  if (failed.kind !== 'unreachable') return failed
  const { address } = reached
  if (isLocal)
    return { ...failed, code, hint: [elsewhere(look('Run on this host', `ip route get ${address}`))] }
  return {
    ...failed,
    hint: [elsewhere(look('Run on this host', `ip route get ${address}; ip neigh show to ${address}`))],
  }
}
