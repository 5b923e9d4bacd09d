import { type Action, daemon, fix, type Hint, runAfter, type Steps } from '../../core/action.ts'
import { formatEndpoint } from '../../core/endpoint.ts'
import type { Service } from '../../core/service.ts'
import { formatMask } from '../../parsers/ipvs/field.ts'
import { granularityOf } from '../../parsers/keepalived/services.ts'
import type { ExpectedServer, ExpectedService } from './compare/expected.ts'

/** A virtual server as ipvsadm(8) names it: `-t 192.0.2.10:80`, `-f 5 -6`. */
export function ipvsadmWords(service: Service): string {
  if (service.kind === 'fwmark') return `-f ${service.mark}${service.family === 6 ? ' -6' : ''}`
  const letter = { TCP: '-t', UDP: '-u', SCTP: '--sctp-service' }[service.protocol]
  return `${letter} ${formatEndpoint(service.address, service.port)}`
}

/**
 * The command that changes a virtual server of the kernel to what is configured. It names every setting, because ipvsadm
 * resets the others to its defaults.
 */
export function editService({ block, service }: ExpectedService): string {
  const { scheduler, flags, persistence, onePacket } = block
  const words = [`ipvsadm -E ${ipvsadmWords(service)} -s ${scheduler}`]
  if (flags.length > 0) words.push(`-b ${flags.join(',')}`)
  if (persistence !== undefined) {
    words.push(`-p ${persistence.timeout}`)
    const bits = granularityOf(block, service)
    if (bits < (service.family === 4 ? 32 : 128)) words.push(`-M ${formatMask(bits, service.family)}`)
    if (persistence.engine !== undefined) words.push(`--pe ${persistence.engine}`)
  }
  if (onePacket) words.push('-o')
  return words.join(' ')
}

/** The command that adds (`-a`) a real server as it is configured, or changes (`-e`) it to that. */
export function putServer(letter: '-a' | '-e', service: Service, { name, real }: ExpectedServer): string {
  const method = { DR: '-g', NAT: '-m', TUN: '-i' }[real.method]
  const words = [`ipvsadm ${letter} ${ipvsadmWords(service)} -r ${name} ${method} -w ${real.weight}`]
  if (real.upper > 0) words.push(`-x ${real.upper}`)
  if (real.lower > 0) words.push(`-y ${real.lower}`)
  return words.join(' ')
}

/** The command that removes a real server from a virtual server. */
export function removeServer(service: Service, name: string): string {
  return `ipvsadm -d ${ipvsadmWords(service)} -r ${name}`
}

/** If more commands than these undo a change, a restart is shorter. */
export const commandLimit = 3

export const reloadIfChanged = runAfter('If keepalived.conf has changed,', daemon.reload)

/** A reload does not undo what somebody did with ipvsadm. */
export function undo(commands: Steps): Action {
  const all = commands.length > commandLimit ? daemon.restart : commands
  return fix('If somebody used ipvsadm, undo it', all)
}

/** For a difference between keepalived.conf and the table of this host. */
export function adviseUndo(...commands: Steps): Hint {
  return [reloadIfChanged, undo(commands)]
}
