import { joinPhrases, joinWords, type Phrase, plural, quoteWord } from '@lvs/plugin/text'
import { familyOf } from '#core/address.ts'
import type { About } from '#core/finding.ts'
import { partsOf, placeholder } from '#core/phrase.ts'
import type { Impact } from '#core/rule.ts'
import { formatService } from '#core/service.ts'
import type { Target } from './facts.ts'
import type { ServicePort } from './option-types.ts'

/** Each port once: `80`, `53/udp`. */
export function listPorts(ports: readonly ServicePort[]): string[] {
  const names = ports.map(({ protocol, port }) =>
    protocol === 'TCP' ? String(port) : `${port}/${protocol.toLowerCase()}`,
  )
  return [...new Set(names)]
}

/** `port 80`, `ports 80 and 443`. */
export function namePorts(ports: readonly ServicePort[]): string {
  const names = listPorts(ports)
  return `${plural(names.length, 'port', 'ports')} ${joinWords(names)}`
}

/** `VIP 192.0.2.10`, `VIPs 192.0.2.10 and 192.0.2.11`. */
export function nameVips(vips: readonly string[]): string {
  return `${plural(vips.length, 'VIP', 'VIPs')} ${joinWords(vips)}`
}

/**
 * The end of a sentence: what the problem means for clients.
 * @param checksPass whether health checks of the directors still succeed; undefined if that is unknown
 */
export function forecast(effect: string, checksPass?: boolean, link = ':'): Phrase {
  const checks = checksPass ? ', but health checks pass' : ' until the directors stop sending them here'
  return placeholder('forecast', `${link} clients ${effect}${checksPass === undefined ? '' : checks}`)
}

/** A forecast is about the clients and health checks of an ordinary real server. */
export function withoutForecast(text: Phrase): Phrase {
  const parts = partsOf(text).filter(part => typeof part === 'string' || part.of !== 'forecast')
  return joinPhrases([{ parts }])
}

/** The kernel looks for duplicates of an address, and makes its local route, only when the address is added. */
export function addAgain(address: string, prefix: number, link: string): string {
  const place = `${address}/${prefix} dev ${quoteWord(link)}`
  return `ip address del ${place} && ip address add ${place}`
}

/**
 * The VIPs and services of these targets. A list is missing if the check cannot know it: behind NAT the port of the VIP may
 * differ, and --vip names only some VIPs.
 */
export function aboutTargets(targets: readonly Target[]): About {
  const vips = targets.map(({ method, vip, rip }) =>
    method === 'NAT' && rip === undefined ? undefined : vip,
  )
  const services = targets.map(({ method, vip, service }) =>
    method === 'NAT' || vip === undefined || service === undefined ? undefined : keyOfService(vip, service),
  )
  return { vips: ifComplete(vips), services: ifComplete(services) }
}

export function keyOfService(vip: string, { protocol, port }: ServicePort): string {
  return formatService({ kind: 'address', family: familyOf(vip), address: vip, protocol, port })
}

function ifComplete(names: readonly (string | undefined)[]): string[] | undefined {
  return names.length > 0 && names.every(name => name !== undefined) ? [...new Set(names)] : undefined
}

/** @param checksPass false: the health checks fail too, so the directors send the clients to other real servers */
export function impactOf(checksPass: boolean | undefined): Impact {
  return checksPass === false ? 'nothing yet' : 'some fail'
}
