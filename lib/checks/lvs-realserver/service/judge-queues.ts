/** Reports connections that wait in the queues of an open port, or that the kernel drops because these are full. */

import { listPorts, namePorts } from '@lvs/host/addresses'
import { fix, inspect, thisHost } from '@lvs/host/findings'
import type { Socket } from '@lvs/host/network'
import { count, plural, say } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import { sumBy } from 'es-toolkit/math'
import { setSysctls } from '#advice/persistent-fixes.ts'
import type { Finding } from '#findings.ts'
import { type ForwardedService, type SocketFacts, waitingSeconds } from '../facts.ts'
import type { ClientPathFacts } from '../path/facts.ts'
import { aboutTargets } from '../sentences.ts'
import { nameProgram, programOf } from './judge.ts'
import { socketEndpointOf } from './listening.ts'
import { report } from './rules.ts'

/**
 * Reports connections that the service does not accept.
 * The kernel completes connections for a service that hangs, so a TCP_CHECK of the directors passes.
 */
export function judgeQueues(
  targets: readonly ForwardedService[],
  facts: SocketFacts,
  rises: ClientPathFacts['rises'] = {},
  hasHealthChecks = true,
): Finding[] {
  const full = facts.sockets.filter(
    socket => socket.waiting !== undefined && !isOnlyForChecks(socket, targets),
  )
  if (full.length === 0) return []
  const number = sumBy(full, socket => socket.waiting ?? 0)
  const waiting = `${count(number, 'connection')} ${plural(number, 'has', 'have')} been waiting`
  const dropped = rises.ListenOverflows ?? 0
  // When the queue is full, the kernel ignores new connections.
  const unnoticed = hasHealthChecks ? ', but a TCP_CHECK passes' : ''
  const effect = dropped > 0 ? `, and the kernel dropped ${dropped} more` : unnoticed
  const program = programOf(full, facts)
  const reason = program?.suspended ? 'is suspended by a signal' : 'hangs or is overloaded'
  const text = `${waiting} on ${namePorts(full)} for ${waitingSeconds} s: ${nameProgram(program)} ${reason}${effect}`
  const filter = uniq(full.map(({ port }) => `sport = :${port}`)).join(' or ')
  const isHung = (target: ForwardedService): boolean => full.some(socket => isSocketOf(target, socket))
  return [
    report('not-accepted', text, {
      about: aboutTargets(targets.filter(isHung)),
      clients: dropped > 0 ? 'some fail' : undefined,
      values: { ports: listPorts(full).join(' '), waiting: number, dropped },
      actions: program?.suspended
        ? [fix('Let it continue', `kill -CONT ${program.suspended.join(' ')}`)]
        : [
            inspect('Find the process', `sudo ss -lntp ${filter}`),
            inspect('Check whether it is among those that are stopped or wait for a disk', 'pgrep -a -r D,T'),
          ],
    }),
  ]
}

function isSocketOf(target: ForwardedService, { protocol, port }: Socket): boolean {
  const { service } = socketEndpointOf(target)
  return protocol === service?.protocol && port === service.port
}

function isOnlyForChecks(socket: Socket, targets: readonly ForwardedService[]): boolean {
  return (
    targets.some(({ checkPort }) => checkPort === socket.port) &&
    !targets.some(target => isSocketOf(target, socket))
  )
}

/**
 * Reports connections that were dropped because half-open ones fill the backlog.
 * The kernel counts these drops only without SYN cookies.
 */
export function judgeBacklog(rises: ClientPathFacts['rises']): Finding[] {
  const dropped = rises?.TCPReqQFullDrop ?? 0
  if (dropped === 0) return []
  const text = say`half-open connections fill the backlog of a port, and SYN cookies are off: ${thisHost} dropped ${count(dropped, 'new connection')} just now`
  const actions = [setSysctls([['net.ipv4.tcp_syncookies', 1]])]
  return [report('not-accepted', text, { clients: 'some fail', values: { dropped }, actions })]
}
