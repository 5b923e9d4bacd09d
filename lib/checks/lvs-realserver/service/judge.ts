import { type Finding, state } from '../../../core/finding.ts'
import { count, joinWords } from '../../../core/text.ts'
import { type SocketFacts, servedAddress, waitingSeconds } from '../facts.ts'
import type { PathFacts } from '../path/facts.ts'
import { groupByProblem } from '../vips/vip-state.ts'
import { agree, describeEffect, namePorts } from '../words.ts'
import type { Listening } from './listening.ts'

/** Closed ports at addresses that this host has: it refuses the clients. */
export function judgeClosedPorts(ports: readonly Listening[]): Finding[] {
  const closed = ports.filter(({ isOpen }) => !isOpen)
  const byPlace = Map.groupBy(closed, ({ target, openOn }) => JSON.stringify([servedAddress(target), openOn]))
  const found = [...byPlace.values()].flatMap(same =>
    same.slice(0, 1).map(({ target, openOn }) => {
      const checksPass = same.some(each => each.checksPass)
      return {
        address: servedAddress(target) ?? '',
        problem: { ports: namePorts(same.map(({ port }) => port)), openOn, checksPass },
      }
    }),
  )
  return groupByProblem(found).map(({ addresses, problem }) => {
    const place = joinWords(addresses)
    const effect = describeEffect('are refused', problem.checksPass)
    if (problem.openOn.length === 0) {
      const text = `nothing listens on ${problem.ports}${place === '' ? '' : ` of ${place}`}: ${effect}`
      const hint = 'Start the service. Check whether it has failed: systemctl --failed'
      return state('CRITICAL', text, { rule: 'service-down', hint })
    }
    const expected = place === '' ? 'an address that the directors reach' : place
    const text = `the service listens on ${problem.ports} of ${joinWords(problem.openOn)}, expected ${expected}: ${effect}`
    const hint = 'Configure the service to listen on all addresses, then restart it'
    return state('CRITICAL', text, { rule: 'service-not-on-vip', hint })
  })
}

/** The kernel accepts connections for a service that hangs, so a TCP_CHECK of the directors passes. */
export function judgeQueues({ sockets }: SocketFacts, rises: PathFacts['rises'] = {}): Finding[] {
  const full = sockets.filter(({ waiting }) => waiting !== undefined)
  if (full.length === 0) return []
  const number = full.reduce((sum, { waiting = 0 }) => sum + waiting, 0)
  const waiting = `${count(number, 'connection')} ${agree(number, 'has', 'have')} been waiting`
  const refused = rises.ListenOverflows ?? 0
  // When the queue is full, the kernel ignores new connections.
  const effect = refused > 0 ? `and the kernel dropped ${refused} more` : 'but a TCP_CHECK passes'
  const text = `${waiting} on ${namePorts(full)} for ${waitingSeconds} s: the service hangs or is overloaded, ${effect}`
  const filter = [...new Set(full.map(({ port }) => `sport = :${port}`))].join(' or ')
  const hint = `Find the process: sudo ss -lntp '${filter}'. Check whether it is stopped (T) or waits for a disk (D): ps -o pid,stat,wchan,cmd -p PID`
  return [state('WARNING', text, { rule: 'not-accepted', hint })]
}
