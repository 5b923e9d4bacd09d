import { formatEndpoint, formatService } from '@lvs/host/addresses'
import type { ProblemSubjects } from '@lvs/host/findings'
import { joinWords } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import type { BalancedService } from './facts.ts'

/**
 * Returns the subjects of a problem of this service.
 * One with a firewall mark has two names if the firewall rules show its address.
 */
export function aboutService({
  family,
  protocol,
  address,
  port = 0,
  mark,
}: BalancedService): ProblemSubjects {
  const marked = mark === undefined ? [] : [formatService({ kind: 'fwmark', family, mark })]
  if (address === undefined) return { services: marked }
  return {
    vips: [address],
    services: [...marked, formatService({ kind: 'address', protocol, family, address, port })],
  }
}

export function nameServices(journeys: readonly { readonly service: BalancedService }[]): string {
  return joinWords(uniq(journeys.map(({ service }) => nameService(service))), 3)
}

export function nameService({ address, port = 0, protocol }: BalancedService): string {
  const name = formatEndpoint(address ?? '', port)
  return protocol === 'TCP' ? name : `${name}/${protocol.toLowerCase()}`
}
