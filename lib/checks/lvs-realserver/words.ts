import { quoteWord } from '../../core/shell-word.ts'
import { joinWords } from '../../core/text.ts'
import type { ServicePort } from './option-types.ts'

/** Each port once: `port 80`, `ports 80 and 443`, `port 53/udp`. */
export function namePorts(ports: readonly ServicePort[]): string {
  const names = ports.map(({ protocol, port }) =>
    protocol === 'TCP' ? String(port) : `${port}/${protocol.toLowerCase()}`,
  )
  const unique = [...new Set(names)]
  return `${agree(unique.length, 'port', 'ports')} ${joinWords(unique)}`
}

/** `VIP 192.0.2.10`, `VIPs 192.0.2.10 and 192.0.2.11`. */
export function nameVips(vips: readonly string[]): string {
  return `${agree(vips.length, 'VIP', 'VIPs')} ${joinWords(vips)}`
}

/** The form of a word that fits the number. */
export function agree(number: number, one: string, many: string): string {
  return number === 1 ? one : many
}

/**
 * What the problem means for clients.
 * @param checksPass whether health checks of the directors still succeed; undefined if that is unknown
 */
export function describeEffect(effect: string, checksPass: boolean | undefined): string {
  if (checksPass === undefined) return `clients ${effect}`
  return checksPass
    ? `clients ${effect}, but health checks pass`
    : `clients ${effect} until the directors stop sending them here`
}

/**
 * The hint to change settings of the kernel, `NAME=VALUE`.
 * @param first a command that must come before, with `&&`
 */
export function setSysctls(assignments: readonly string[], first = ''): string {
  return `Run this, and add the settings to /etc/sysctl.d: ${first}sysctl -w ${assignments.map(quoteWord).join(' ')}`
}
