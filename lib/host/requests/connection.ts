/** Opens TCP and TLS connections for the probes, and explains why a connection fails. */

import { readFileSync } from 'node:fs'
import { connect as connectSocket, type Socket } from 'node:net'
import { type Deadline, raceDeadline } from '@lvs/plugin'
import { codeOf } from '@lvs/plugin/text'
import { parseCounters } from '#network/parse/counters.ts'
import { attempt } from '#probes/attempt.ts'
import { countGarbage } from '#probes/force-gc.ts'
import { type Failure, failure, type Outcome, success } from '#probes/outcome.ts'
import type { Connection, ConnectionFacts } from './connection-facts.ts'
import { disconnect, hangUp } from './hang-up.ts'
import { tryEachAddress } from './resolve.ts'
import { type SilenceWatch, silentSeconds, watchSilence } from './silence.ts'
import { explainSocketError, inspectThisHost, noAnswer, noAnswerWithin } from './socket-error.ts'
import type { Target } from './target.ts'

/**
 * Opens a connection, and TLS over it if the target asks for TLS. If the certificate cannot be trusted, the result is
 * a failure of kind `untrusted`, and no request has been sent.
 */
export function connect(target: Target, deadline: Deadline): Promise<Outcome<Connection>> {
  return tryEachAddress(target, deadline, address => connectTo(address, target, deadline))
}

const ignore = () => undefined

/** The estimated garbage of one TLS connection, in bytes. */
const tlsBytes = 80_000

async function connectTo(address: string, target: Target, deadline: Deadline): Promise<Outcome<Connection>> {
  if (target.tls === undefined) return openSocket(address, target, deadline)
  // Loading TLS and its roots takes longer than most answers: do it before the connection is open.
  const { prepareTlsContext, upgradeToTls } = await import('./tls.ts')
  const { systemRoots } = await import('./certificate-chain.ts')
  countGarbage(tlsBytes)
  let request = target.tls
  for (;;) {
    const context = prepareTlsContext(request)
    if (!context.ok) return context
    const opened = await openSocket(address, target, deadline)
    if (!opened.ok) return opened
    const secured = await upgradeToTls(opened.value, request, context.value, deadline, socket =>
      hangUp(socket, target),
    )
    // The first try only has the root certificates of Node.js. After an unknown issuer, connect again with those of the system.
    if (secured !== 'issuer unknown') return secured
    request = { ...request, ca: systemRoots() }
  }
}

async function openSocket(address: string, target: Target, deadline: Deadline): Promise<Outcome<Connection>> {
  const { port, source, proxyProtocol } = target
  const proxy = proxyProtocol && (await import('./proxy-header.ts'))
  // Without setNoDelay, the request would wait 40 ms for the server to acknowledge the header.
  const begin = (socket: Socket) =>
    proxy && socket.setNoDelay().write(proxy.formatProxyHeader(proxyProtocol, socket))
  const leave = (unused: Socket) => {
    begin(unused)
    hangUp(unused, target)
  }
  if (deadline.signal.aborted) return noAnswer(deadline)
  const socket = connectSocket({ host: address, port, localAddress: source, autoSelectFamily: false })
  // The connection begins in the next tick: the time until then is not the server's.
  let began = deadline.elapsed()
  process.nextTick(() => {
    began = deadline.elapsed()
  })
  const measure = (): ConnectionFacts => ({ address, port, connectMs: deadline.elapsed() - began })
  const drops = watchOwnDrops()
  const expire = () => (drops.seen ? explainOwnDrops(deadline.seconds) : noAnswer(deadline))
  let silence: SilenceWatch | undefined
  const opened = await raceDeadline<Outcome<ConnectionFacts>>(deadline, expire, settle => {
    socket.once('error', error => settle(explainConnectError(error, measure(), deadline)))
    socket.once('connect', () => settle(success(measure())))
    // A check may give up early on a port that is silent. The watch then tries one more connection, which `leave` closes.
    silence = watchSilence({ host: address, port, source, leave }, deadline, () =>
      settle(drops.seen ? explainOwnDrops(silentSeconds) : noAnswerWithin(silentSeconds)),
    )
  })
  silence?.stop(opened.ok || ['refused', 'closed'].includes(opened.kind))
  drops.stop()
  if (!opened.ok) {
    disconnect(socket)
    return opened
  }
  socket.removeAllListeners('error').on('error', ignore)
  begin(socket)
  target.onOpen?.()
  return success({ socket, facts: opened.value })
}

/** Builds the failure for a server that did not respond because this host dropped its own outgoing packets. */
function explainOwnDrops(seconds: number): Failure {
  const text: string = `no answer within ${seconds} s, but this host dropped its own packets (firewall, or full connection table)`
  return {
    ...failure('denied', text, inspectThisHost('nft list ruleset; iptables -S OUTPUT; dmesg')),
    cause: 'own-drops',
  }
}

/**
 * Converts an error of connect() into a failure with a hint.
 * A reset counts as a connection, because it comes from a server that had accepted it.
 */
function explainConnectError(error: Error, reached: ConnectionFacts, deadline: Deadline): Failure {
  const failed = explainSocketError(error, deadline)
  const code = codeOf(error)
  // Only this part of the message shows that connect() itself has failed. Other errors come from the network.
  const isLocal = error.message.includes(' - Local (')
  if (failed.kind === 'closed') return { ...failed, connection: reached }
  if (code === 'EACCES' && !isLocal)
    return failure('unreachable', 'a router or firewall on the path forbids the connection')
  if (code === 'ENETUNREACH' && !isLocal)
    return { ...failure('unreachable', 'a router has no route to the server'), cause: 'no-route-at-router' }
  if (failed.kind !== 'unreachable') return failed
  const { address } = reached
  if (isLocal) return { ...failed, code, hint: inspectThisHost(`ip route get ${address}`) }
  return {
    ...failed,
    hint: inspectThisHost(`ip route get ${address}; ip neigh show to ${address}`),
  }
}

/** The kernel repeats the first SYN after one second: the counter is read just before and just after that. */
const beforeRepeatMs = 900
const afterRepeatMs = 350

/**
 * Detects whether the firewall of this host drops the packets of connect(), which looks like a server that does not respond.
 * The kernel counts these packets as segments that could not be retransmitted.
 * Connections that open within a second cost nothing.
 * Drops of other connections can be mistaken for ours only during a third of a second.
 */
function watchOwnDrops(): { readonly seen: boolean; stop(): void } {
  const watch = { seen: false, stop: () => clearTimeout(timer) }
  let timer = setTimeout(() => {
    const before = countRecently()
    timer = setTimeout(() => {
      watch.seen = before !== undefined && (countRecently() ?? 0) > before
    }, afterRepeatMs)
  }, beforeRepeatMs)
  return watch
}

/** How long a value of the drop counter is cached, in milliseconds. Thousands of connections may wait at once. */
const sharedMs = 20
let last: { readonly time: number; readonly drops: number | undefined } | undefined

function countRecently(): number | undefined {
  const time = process.uptime() * 1000
  if (last === undefined || time - last.time > sharedMs) last = { time, drops: countDrops() }
  return last.drops
}

/** TCPRetransFail of this network namespace; undefined if /proc does not contain it. */
function countDrops(): number | undefined {
  return attempt(() => parseCounters(readFileSync('/proc/net/netstat', 'latin1')).get('TCPRetransFail'))
}
