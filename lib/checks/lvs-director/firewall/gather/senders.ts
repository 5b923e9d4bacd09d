import { networkOf } from '@lvs/host/addresses'
import { contains, listSources, type Ruleset, readAddressRange } from '@lvs/host/firewall'
import { uniq } from 'es-toolkit/array'
import type { NetworkFacts } from '../../facts.ts'

/** The maximum number of senders. With more, the check does not follow the adverts of single senders. */
const maxSenders = 100

/**
 * Lists the sources of multicast adverts that the firewall may treat differently: the networks of the interfaces (for IPv6 only
 * link-local ones), and the addresses or ranges in them that a rule names.
 */
export function listSenders(ruleset: Ruleset, { interfaces }: NetworkFacts): string[] {
  const networks = interfaces
    .flatMap(({ addresses = [] }) => addresses)
    .filter(({ address }) => !address.includes(':') || address.startsWith('fe80:'))
    .flatMap(({ address, prefix }) => networkOf(address, prefix) ?? [])
  const spans = networks.map(readAddressRange)
  const parts = listSources(ruleset, value => {
    const { family, first, last } = readAddressRange(value)
    return [first, last].some(end => spans.some(span => contains(span, { family, first: end, last: end })))
  })
  const senders = uniq([...networks, ...parts])
  return senders.length > maxSenders ? [] : senders
}
