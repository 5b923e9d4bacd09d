import { count, joinWords, plural, say } from '@lvs/plugin/text'
import { forecast } from '#advice/forecast.ts'
import { setSysctls } from '#advice/lasting.ts'
import { fix, inspect } from '#core/action.ts'
import { familyOf } from '#core/address.ts'
import { joinAlike } from '#core/finding.ts'
import { groupAlike } from '#core/group-alike.ts'
import { sumOf } from '#core/lists.ts'
import { thisHost } from '#core/phrase.ts'
import { listPorts, namePorts } from '#core/service.ts'
import type { Finding, RuleId } from '#findings.ts'
import { isWildcard, type Socket } from '#parsers/host/socket.ts'
import { hintToRead } from '#shared/packet-filter/facts.ts'
import { type LocalFacts, type SocketFacts, type Target, waitingSeconds } from '../facts.ts'
import type { PathFacts } from '../path/facts.ts'
import { aboutTargets, impactOf } from '../words.ts'
import { type Listening, socketPlaceOf } from './listening.ts'
import { explainClosed, nameProgram, programOf } from './program.ts'
import { report } from './rules.ts'

/** Closed ports at addresses that this host has: it refuses the clients. */
export function judgeClosedPorts(
  ports: readonly Listening[],
  sockets: SocketFacts,
  unread?: Pick<LocalFacts, 'redirectDoubt' | 'firewall'>,
): Finding[] {
  const closed = ports.filter(({ isOpen }) => !isOpen)
  const byPlace = groupAlike(closed, ({ target, openOn }) =>
    JSON.stringify([socketPlaceOf(target).address, openOn]),
  )
  const found = byPlace.map(same => {
    const ports = listPorts(same.map(({ port }) => port))
    const checksPass = same.some(each => each.checksPass)
    return { same, problem: { ports, openOn: same[0].openOn, checksPass } }
  })
  return groupAlike(found, ({ problem }) => JSON.stringify(problem)).map(alike => {
    const { ports, openOn, checksPass } = alike[0].problem
    const all = alike.flatMap(({ same }) => same)
    const targets = all.map(({ target }) => target)
    const place = joinWords([...new Set(targets.flatMap(target => socketPlaceOf(target).address ?? []))])
    const own = all.map(({ port }) => port)
    const names = namePorts(own)
    const effect = forecast('are refused', checksPass)
    const facts = { about: aboutTargets(targets), clients: impactOf(checksPass) }
    const values = { ports: ports.join(' '), checksPass }
    const others = own.map(({ port }) => unread?.redirectDoubt?.otherPorts[port])
    if (unread !== undefined && openOn.length === 0 && others.every(each => each !== undefined)) {
      const text = `nothing listens on ${names}${place && ` of ${place}`}: clients are refused unless the packet filter sends them to another port, such as ${others[0]}`
      const actions = [hintToRead(unread.firewall), fix('If this host has no such rule, start the service')]
      return report('service-down', text, {
        ...facts,
        case: 'if unread rules may redirect it',
        values,
        actions,
      })
    }
    if (openOn.length === 0) {
      const vips = targets.flatMap(({ vip }) => vip ?? [])
      const { unit, error, reason, actions } = explainClosed(own, sockets, vips)
      const then = reason === '' ? effect : forecast('are refused', checksPass, ', so')
      const text = say`nothing listens on ${names}${place && ` of ${place}`}${reason}${then}`
      return report('service-down', text, { ...facts, values: { ...values, unit, error }, actions })
    }
    const program = nameProgram(programOf(own, sockets))
    const open = openOn.map(address =>
      isWildcard({ address }) ? `all IPv${familyOf(address)} addresses` : address,
    )
    const expected = place || 'an address that the directors reach'
    const text = say`${program} listens on ${names} of ${joinWords(open)}, expected ${expected}${effect}`
    return report('service-not-on-vip', text, {
      ...facts,
      values: { ...values, listensOn: openOn.join(' ') },
      actions: [fix(`Configure ${program} to listen on all addresses, then restart it`)],
    })
  })
}

/** The kernel accepts connections for a service that hangs, so a TCP_CHECK of the directors passes. */
export function judgeQueues(
  targets: readonly Target[],
  facts: SocketFacts,
  rises: PathFacts['rises'] = {},
  hasHealthChecks = true,
): Finding[] {
  const full = facts.sockets.filter(each => each.waiting !== undefined && !isOnlyForChecks(each, targets))
  if (full.length === 0) return []
  const number = sumOf(full, each => each.waiting ?? 0)
  const waiting = `${count(number, 'connection')} ${plural(number, 'has', 'have')} been waiting`
  const dropped = rises.ListenOverflows ?? 0
  // When the queue is full, the kernel ignores new connections.
  const unnoticed = hasHealthChecks ? ', but a TCP_CHECK passes' : ''
  const effect = dropped > 0 ? `, and the kernel dropped ${dropped} more` : unnoticed
  const program = programOf(full, facts)
  const reason = program?.suspended ? 'is suspended by a signal' : 'hangs or is overloaded'
  const text = `${waiting} on ${namePorts(full)} for ${waitingSeconds} s: ${nameProgram(program)} ${reason}${effect}`
  const filter = [...new Set(full.map(({ port }) => `sport = :${port}`))].join(' or ')
  const isHung = (target: Target): boolean => full.some(each => isSocketOf(target, each))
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

function isSocketOf(target: Target, { protocol, port }: Socket): boolean {
  const { service } = socketPlaceOf(target)
  return protocol === service?.protocol && port === service.port
}

function isOnlyForChecks(socket: Socket, targets: readonly Target[]): boolean {
  return (
    targets.some(({ checkPort }) => checkPort === socket.port) &&
    !targets.some(each => isSocketOf(each, socket))
  )
}

/** The kernel counts these drops only without SYN cookies. */
export function judgeBacklog(rises: PathFacts['rises']): Finding[] {
  const dropped = rises?.TCPReqQFullDrop ?? 0
  if (dropped === 0) return []
  const text = say`half-open connections fill the backlog of a port, and SYN cookies are off: ${thisHost} dropped ${count(dropped, 'new connection')} just now`
  const actions = [setSysctls([['net.ipv4.tcp_syncookies', 1]])]
  return [report('not-accepted', text, { clients: 'some fail', values: { dropped }, actions })]
}

export function judgeUnreadableSockets({ sockets }: LocalFacts): Finding[] {
  if (sockets?.ok !== false) return []
  return [
    report('sockets-unreadable', `the open ports are unknown: ${sockets.text}`, { actions: sockets.hint }),
  ]
}

/** A stopped service, or a drained real server, usually concerns several VIPs. */
export function joinServices(problems: readonly Finding[]): Finding[] {
  const ofService: readonly RuleId[] = ['service-down', 'service-not-on-vip', 'drained']
  const keyOf = ({ rule }: Finding) => ofService.find(each => each === rule)
  return joinAlike(problems, keyOf, number => `the same for ${count(number, 'more VIP')}`)
}
