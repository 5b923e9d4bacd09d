import { type Action, fix, look, runCommand } from '../../../core/action.ts'
import { familyOf } from '../../../core/address.ts'
import { describeAge } from '../../../core/days.ts'
import { quoteWord } from '../../../core/shell-word.ts'
import { joinWords } from '../../../core/text.ts'
import type { Unit } from '../../../probe/host/idle-units.ts'
import type { ListeningProgram } from '../../../probe/host/listeners.ts'
import { commandToSet, commandToStart, keepSysctls, type Setting } from '../../lasting.ts'
import type { SocketFacts } from '../facts.ts'
import type { ServicePort } from '../option-types.ts'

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
  { units = [] }: SocketFacts,
  vips: readonly string[],
): { readonly unit?: string; readonly error?: string; readonly reason: string; readonly actions: Action[] } {
  const own = units.find(each => ports.some(({ port }) => each.ports.includes(port)))
  if (own !== undefined) {
    const { unit, error } = own
    const reason = `: ${describeUnit(own)}${error ? ` (${error})` : ''}`
    return { unit, error, reason, actions: adviseUnit(own, vips) }
  }
  const failed = units.flatMap(({ unit, state }) => (state === 'failed' ? unit : []))
  const find =
    failed.length === 0
      ? look('Check whether it has failed', 'systemctl --failed')
      : look(`Check whether it is one of the failed units (${joinWords(failed, 3)})`, 'systemctl --failed')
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

function adviseUnit({ unit, state, isDisabled, error = '' }: Unit, vips: readonly string[]): Action[] {
  const name = quoteWord(unit)
  const start = commandToStart(
    unit,
    state === 'masked' || state === 'disabled' ? state : isDisabled && 'disabled',
  )
  if (state !== 'failed' && state !== 'restarting') return [runCommand(start)]
  // After several failures, systemd refuses to start a unit.
  const again = `systemctl reset-failed ${name}; ${start}`
  const words: string[] = error.split(/[^\w.:]+/)
  const absent = /cannot assign requested address/i.test(error)
    ? vips.filter(vip => words.some(word => word === vip || word.replace(/:\d+$/, '') === vip))
    : []
  if (absent.length === 0)
    return [
      look('Read why it has failed', `journalctl -n 30 -u ${name}`),
      fix('Fix that, then start it', again),
    ]
  const settings = [...new Set(absent.map(familyOf))].map(
    (family): Setting => [`net.ipv${family}.ip_nonlocal_bind`, 1],
  )
  const command = `${commandToSet(settings)}; ${again}`
  return [keepSysctls(fix('Let it listen on a VIP that the host does not have yet', command), settings)]
}
