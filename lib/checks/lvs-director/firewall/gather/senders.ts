import { unique } from '#core/lists.ts'
import { networkOf } from '#core/subnet.ts'
import { contains, readAddressRange } from '#parsers/firewall/address-range.ts'
import { listSources, type Ruleset } from '#parsers/firewall/ruleset.ts'
import type { NetworkFacts } from '../../facts.ts'

/** The maximum number of senders. With more, the check does not follow the adverts of single senders. */
const max = 100

/** The networks from which multicast adverts come, and the parts of them that rules name. */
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
  const senders = unique([...networks, ...parts])
  return senders.length > max ? [] : senders
}
