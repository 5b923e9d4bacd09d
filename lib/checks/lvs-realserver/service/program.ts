import { joinWords, quoteWord } from '@lvs/plugin/text'
import { allowAbsent } from '#advice/kernel.ts'
import { commandToStart } from '#advice/lasting.ts'
import { type Action, fix, inspect, runCommand } from '#core/action.ts'
import { describeAge } from '#core/days.ts'
import type { ServicePort } from '#core/service.ts'
import type { Unit } from '#probe/host/idle-units.ts'
import type { ListeningProgram } from '#probe/host/listeners.ts'
import type { SocketFacts } from '../facts.ts'

/** The program that has all of these ports. */
export function programOf(
  ports: readonly ServicePort[],
  { programs = [] }: SocketFacts,
): ListeningProgram | undefined {
  const [first, ...others] = ports.map(({ protocol, port }) =>
    programs.find(each => protocol === 'TCP' && each.port === port),
  )
  return others.every(each => nameProgram(each) === nameProgram(first)) ? first : undefined
}

export function nameProgram(program: ListeningProgram | undefined): string {
  return program?.unit ?? program?.name ?? 'the service'
}

/** Why these ports are closed, if a unit shows that, and what to do. */
export function explainClosed(
  ports: readonly ServicePort[],
  { units = [], absentVips = [] }: SocketFacts,
  vips: readonly string[],
): { readonly unit?: string; readonly error?: string; readonly reason: string; readonly actions: Action[] } {
  const own = units.find(each => ports.some(({ port }) => each.ports.includes(port)))
  const blocked = absentVips.find(each => ports.some(({ port }) => each.ports.includes(port)))
  // The error of a unit is the better evidence.
  if (blocked !== undefined && own?.error === undefined) {
    const { program, vips: absent } = blocked
    const reason: string = `: ${program} cannot bind ${joinWords(absent, 3)} without ip_nonlocal_bind`
    return { unit: own?.unit, reason, actions: [allowAbsent(absent, own && formatRestartCommand(own))] }
  }
  if (own !== undefined) {
    const { unit, error } = own
    const reason = `: ${describeUnit(own)}${error ? ` (${error})` : ''}`
    return { unit, error, reason, actions: adviseUnit(own, vips) }
  }
  const failed = units.flatMap(({ unit, state }) => (state === 'failed' ? unit : []))
  const find =
    failed.length === 0
      ? inspect('Check whether it has failed', 'systemctl --failed')
      : inspect(`Check whether it is one of the failed units (${joinWords(failed, 3)})`, 'systemctl --failed')
  return { reason: '', actions: [fix('Start the service, or add this port to its settings'), find] }
}

function describeUnit({ unit, state, seconds }: Unit): string {
  const ago = seconds === undefined ? undefined : `${describeAge(seconds)} ago`
  const endings: Record<Unit['state'], string> = {
    failed: ago === undefined ? 'has failed' : `failed ${ago}`,
    restarting: 'has failed, and waits for its restart',
    stopped: ago === undefined ? 'was stopped' : `was stopped ${ago}`,
    masked: 'is masked',
    disabled: 'is not running, and is not enabled',
    'not started': 'is not running',
  }
  return `${unit} ${endings[state]}`
}

function formatRestartCommand({ unit, state, isDisabled }: Unit): string {
  const start = commandToStart(
    unit,
    state === 'masked' || state === 'disabled' ? state : isDisabled && 'disabled',
  )
  // After several failures, systemd refuses to start a unit.
  return state === 'failed' || state === 'restarting'
    ? `systemctl reset-failed ${quoteWord(unit)}; ${start}`
    : start
}

function adviseUnit(own: Unit, vips: readonly string[]): Action[] {
  const { unit, state, error = '' } = own
  const again: string = formatRestartCommand(own)
  if (state !== 'failed' && state !== 'restarting') return [runCommand(again)]
  const words: string[] = error.split(/[^\w.:]+/)
  const absent = /cannot assign requested address/i.test(error)
    ? vips.filter(vip => words.some(word => word === vip || word.replace(/:\d+$/, '') === vip))
    : []
  if (absent.length > 0) return [allowAbsent(absent, again)]
  return [
    inspect('Read why it has failed', `journalctl -n 30 -u ${quoteWord(unit)}`),
    fix('Fix that, then start it', again),
  ]
}
