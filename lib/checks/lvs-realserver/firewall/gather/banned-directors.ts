import { familyOf, networkOf } from '@lvs/host/addresses'
import { contains, listSources, type Ruleset, readAddressRange } from '@lvs/host/firewall'
import { findArping, type Interface, probeArp, readNeighbours } from '@lvs/host/network'
import type { Probes } from '@lvs/host/probes'
import type { Deadline } from '@lvs/plugin'
import { uniq } from 'es-toolkit/array'
import type { ForwardedService, LocalServerFacts } from '../../facts.ts'
import { hasAddress } from '../../interfaces/director-links.ts'

/** Maximum number of banned neighbours. A longer list probably blocks unrelated hosts. */
const maxBannedNeighbours = 20

/**
 * Returns the addresses of the active director that the firewall bans.
 * If rules drop the packets of single neighbours, one of them may be the host that answers ARP for a VIP.
 */
export async function findBannedDirectors(
  ruleset: Ruleset,
  targets: readonly ForwardedService[],
  facing: LocalServerFacts['facing'],
  interfaces: readonly Interface[],
  probes: Probes,
  deadline: Deadline,
): Promise<string[]> {
  const target = targets.find(
    ({ method, vip }) => method !== 'NAT' && vip !== undefined && familyOf(vip) === 4,
  )
  const vip = target?.vip ?? ''
  const link = interfaces.find(({ name }) => name === facing[vip]?.[0])
  if (link === undefined) return []
  const banned = listBanned(ruleset, link).filter(source => !hasAddress(link, source))
  if (banned.length === 0 || banned.length > maxBannedNeighbours) return []
  const arping = await findArping('arping', probes, deadline)
  if (!arping.ok) return []
  // `quiet` sends from 0.0.0.0. This host has the VIP too, and must not announce it.
  const request = { address: vip, interface: link.name, count: 1, quiet: true }
  const vipOwners = await probeArp(arping.value, request, probes, deadline)
  const neighbours = await readNeighbours(probes, deadline)
  if (!vipOwners.ok || !neighbours.ok) return []
  const macs = new Set(vipOwners.value.answers.map(({ mac }) => mac))
  return banned.filter(source =>
    neighbours.value.some(({ address, mac }) => address === source && mac !== undefined && macs.has(mac)),
  )
}

/** Lists the single IPv4 addresses in the networks of this interface whose packets a rule drops. */
function listBanned(ruleset: Ruleset, { addresses }: Interface): string[] {
  const networks = addresses
    .flatMap(({ address, prefix }) => networkOf(address, prefix) ?? [])
    .map(readAddressRange)
  const banned = listSources(ruleset, (value, isNegated, { actions }) => {
    if (isNegated || !actions.some(action => action.do === 'drop') || !/^[\d.]+(?:\/32)?$/.test(value))
      return false
    const span = readAddressRange(value)
    return networks.some(network => contains(network, span))
  })
  return uniq(banned.map(value => value.replace(/\/32$/, '')))
}
