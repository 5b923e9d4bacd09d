import { familyOf, listPorts, namePorts, type ServicePort } from '@lvs/host/addresses'
import { describeAge, groupAlike } from '@lvs/host/data'
import { type Action, fix, inspect, runAfter, runCommand } from '@lvs/host/findings'
import { isWildcard, type ListeningProgram } from '@lvs/host/network'
import type { InactiveService } from '@lvs/host/system'
import { count, joinWords, quoteWord, say } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import { forecast } from '#advice/forecast.ts'
import { adviseNonlocalBind } from '#advice/kernel.ts'
import { commandToStart } from '#advice/persistent-fixes.ts'
import { joinAlike } from '#core/finding.ts'
import type { Finding, RuleId } from '#findings.ts'
import type { LocalServerFacts, SocketFacts } from '../facts.ts'
import { aboutTargets, adviseToAssumeRedirect, impactOf } from '../sentences.ts'
import { ifRedirectUnknown } from '../vips/rules.ts'
import { type ServicePortState, socketEndpointOf } from './listening.ts'
import { report } from './rules.ts'

/**
 * Reports closed ports at addresses that this host has: it refuses the clients. `openOn` lists where a port is open instead.
 * @param unread names other ports to which firewall rules that the check has not read may send the clients
 */
export function judgeClosedPorts(
  ports: readonly ServicePortState[],
  sockets: SocketFacts,
  unread?: Pick<LocalServerFacts, 'redirectDoubt' | 'firewall'>,
): Finding[] {
  const closed = ports.filter(({ isOpen }) => !isOpen)
  const byPlace = groupAlike(closed, ({ target, openOn }) =>
    JSON.stringify([socketEndpointOf(target).address, openOn]),
  )
  const found = byPlace.map(same => {
    const ports = listPorts(same.map(({ port }) => port))
    const checksPass = same.some(state => state.checksPass)
    return { same, problem: { ports, openOn: same[0].openOn, checksPass } }
  })
  return groupAlike(found, ({ problem }) => JSON.stringify(problem)).map(alike => {
    const { ports, openOn, checksPass } = alike[0].problem
    const all = alike.flatMap(({ same }) => same)
    const targets = all.map(({ target }) => target)
    const place = joinWords(uniq(targets.flatMap(target => socketEndpointOf(target).address ?? [])))
    const own = all.map(({ port }) => port)
    const names = namePorts(own)
    const effect = forecast('are refused', checksPass)
    const facts = { about: aboutTargets(targets), clients: impactOf(checksPass) }
    const values = { ports: ports.join(' '), checksPass }
    const others = own.map(({ port }) => unread?.redirectDoubt?.otherPorts[port])
    if (unread !== undefined && openOn.length === 0 && others.every(other => other !== undefined)) {
      const text = `nothing listens on ${names}${place && ` of ${place}`}: clients are refused unless the firewall sends them to another port, such as ${others[0]}`
      const actions = [
        adviseToAssumeRedirect(own, unread),
        fix('If this host has no such rule, start the service'),
      ]
      return report('service-down', text, {
        ...facts,
        case: ifRedirectUnknown,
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

export function judgeUnreadableSockets({ sockets }: LocalServerFacts): Finding[] {
  if (sockets?.ok !== false) return []
  return [
    report('sockets-unreadable', `the open ports are unknown: ${sockets.text}`, { actions: sockets.hint }),
  ]
}

/** Merges findings that differ only in the VIP. A stopped service, or a drained real server, usually concerns several VIPs. */
export function joinServices(problems: readonly Finding[]): Finding[] {
  const ofService: readonly RuleId[] = ['service-down', 'service-not-on-vip', 'drained']
  const keyOf = ({ rule }: Finding) => ofService.find(ruleId => ruleId === rule)
  return joinAlike(problems, keyOf, number => `the same for ${count(number, 'more VIP')}`)
}

/** The program that has all of these ports. */
export function programOf(
  ports: readonly ServicePort[],
  { programs = [] }: SocketFacts,
): ListeningProgram | undefined {
  const [first, ...others] = ports.map(({ protocol, port }) =>
    programs.find(program => protocol === 'TCP' && program.port === port),
  )
  return others.every(other => nameProgram(other) === nameProgram(first)) ? first : undefined
}

export function nameProgram(program: ListeningProgram | undefined): string {
  return program?.unit ?? program?.name ?? 'the service'
}

/** Returns why these ports are closed, if a systemd unit shows that, and what to do. */
function explainClosed(
  ports: readonly ServicePort[],
  { units = [], absentVips = [] }: SocketFacts,
  vips: readonly string[],
): { readonly unit?: string; readonly error?: string; readonly reason: string; readonly actions: Action[] } {
  const service = units.find(unit => ports.some(({ port }) => unit.ports.includes(port)))
  const blocked = absentVips.find(vip => ports.some(({ port }) => vip.ports.includes(port)))
  // The error of a unit is the better evidence.
  if (blocked !== undefined && service?.error === undefined) {
    const { program, vips: absent } = blocked
    const reason: string = `: ${program} cannot bind ${joinWords(absent, 3)} without ip_nonlocal_bind`
    return {
      unit: service?.unit,
      reason,
      actions: [adviseNonlocalBind(absent, service && formatRestartCommand(service))],
    }
  }
  if (service !== undefined) {
    const { unit, error } = service
    const reason = `: ${describeUnit(service)}${error ? ` (${error})` : ''}`
    return { unit, error, reason, actions: adviseUnit(service, vips) }
  }
  const find = inspect('Check whether it has failed', 'systemctl --failed')
  return { reason: '', actions: [fix('Start the service, or add this port to its settings'), find] }
}

function describeUnit({ unit, state, seconds }: InactiveService): string {
  const ago = seconds === undefined ? undefined : `${describeAge(seconds)} ago`
  const endings: Record<InactiveService['state'], string> = {
    failed: ago === undefined ? 'has failed' : `failed ${ago}`,
    restarting: 'has failed, and waits for its restart',
    stopped: ago === undefined ? 'was stopped' : `was stopped ${ago}`,
    masked: 'is masked',
    disabled: 'is not running, and is not enabled',
    'not started': 'is not running',
  }
  return `${unit} ${endings[state]}`
}

function formatRestartCommand({ unit, state, isDisabled }: InactiveService): string {
  const start = commandToStart(
    unit,
    state === 'masked' || state === 'disabled' ? state : isDisabled && 'disabled',
  )
  // After several failures, systemd refuses to start a unit.
  return state === 'failed' || state === 'restarting'
    ? `systemctl reset-failed ${quoteWord(unit)}; ${start}`
    : start
}

function adviseUnit(service: InactiveService, vips: readonly string[]): Action[] {
  const { unit, state, error = '' } = service
  const again: string = formatRestartCommand(service)
  // A program that is only installed may name the same port as the one that has lost it.
  if (state === 'disabled') return [runAfter(`Find the program that had this port. If it is ${unit},`, again)]
  if (state !== 'failed' && state !== 'restarting') return [runCommand(again)]
  const words: string[] = error.split(/[^\w.:]+/)
  const absent = /cannot assign requested address/i.test(error)
    ? vips.filter(vip => words.some(word => word === vip || word.replace(/:\d+$/, '') === vip))
    : []
  if (absent.length > 0) return [adviseNonlocalBind(absent, again)]
  return [
    inspect('Read why it has failed', `journalctl -n 30 -u ${quoteWord(unit)}`),
    fix('Fix that, then start it', again),
  ]
}
