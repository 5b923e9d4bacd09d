import {
  findMarkedPorts,
  findMarkedValues,
  findOverwriter,
  type Ruleset,
  removalOf,
} from '@lvs/host/firewall'
import { readDevices, readLocalAddresses } from '@lvs/host/network'
import type { Probes } from '@lvs/host/probes'
import type { Deadline } from '@lvs/plugin'
import type { ExpectedFacts } from '../../facts.ts'
import type { BalancedService, MarkFacts } from '../facts.ts'
import { mapArrivals } from '../packets-to-follow.ts'

/** The number of real servers to connect to. One of them may be down. */
const maxTestedServers = 2

/**
 * Finds out for each firewall mark of keepalived.conf whether the rules set it, and for the right packets.
 * If they only mark other ports than that of the health checks, a test connection shows whether real servers refuse the first.
 */
export async function findMarks(
  services: readonly BalancedService[],
  instances: ExpectedFacts['instances'],
  ruleset: Ruleset,
  probes: Probes,
  deadline: Deadline,
): Promise<MarkFacts[]> {
  const marked = services.flatMap(({ mark, ...service }) => (mark === undefined ? [] : { ...service, mark }))
  const arrivals = mapArrivals(instances)
  // The interfaces on which packets for a VIP arrive, or without an address those of all VIPs. undefined if any is unknown.
  const findLinks = (address: string | undefined) => {
    const links = address === undefined ? [...arrivals.values()] : [arrivals.get(address)]
    return links.includes(undefined) || links.length === 0 ? undefined : links.flatMap(link => link ?? [])
  }
  return Promise.all(
    marked.map(async ({ family, mark, servers }) => {
      const ports = findMarkedPorts(ruleset, family, mark)
      const checked = servers.find(server => server.checked !== undefined)?.checked
      const about = {
        family,
        mark,
        isSet: ports === 'any' || ports.length > 0,
        foreign: await findForeign(on => findMarkedValues(ruleset, family, mark, on), arrivals, probes),
        replaced: findReplacement(findOverwriter(ruleset, family, mark, findLinks)),
        ...(checked === undefined ? {} : { checked }),
      }
      const [first] = ports === 'any' ? [] : ports
      const isExpected =
        ports === 'any' ||
        ports.some(([from, to]) => checked !== undefined && from <= checked && checked <= to)
      if (first === undefined || checked === undefined || isExpected) return about
      const asked = servers.slice(0, maxTestedServers).map(async ({ address: host }) => {
        const target = { host, port: first[0] }
        const answer = await probes.tcp({ target, expect: [], all: false, maxBytes: 1, delay: 0 }, deadline)
        return !answer.ok && answer.kind === 'refused'
      })
      const isRefused = (await Promise.all(asked)).every(Boolean)
      return isRefused ? { ...about, refused: first[0] } : about
    }),
  )
}

function findReplacement(end: ReturnType<typeof findOverwriter>): MarkFacts['replaced'] {
  if (end === undefined) return undefined
  const { mark, chain, rule } = end
  return { mark, rule: `${chain.table} ${chain.name}: ${rule.text}`, removal: removalOf(chain, rule) }
}

/**
 * Returns the interface or address for which rules set a mark, if this host does not have it.
 * An interface was renamed, or a VIP has changed, but the rule has not.
 */
async function findForeign(
  listValues: (on: 'in' | 'address') => readonly string[],
  vips: ReadonlyMap<string, unknown>,
  probes: Probes,
): Promise<string | undefined> {
  const links = listValues('in')
  const devices = links.length === 0 ? undefined : await readDevices('/proc/net', probes)
  if (devices?.ok && links.every(name => !name.endsWith('*') && !devices.value.has(name)))
    return `interface ${links[0]}`
  const addresses = listValues('address').map(each => each.replace(/\/(?:32|128)$/, ''))
  const mayBeVip = (address: string) => vips.has(address) || /[/-]/.test(address)
  if (vips.size === 0 || addresses.length === 0 || addresses.some(mayBeVip)) return undefined
  const outcome = await readLocalAddresses('/proc/net', probes)
  return outcome.ok && addresses.every(address => !outcome.value.includes(address))
    ? `address ${addresses[0]}`
    : undefined
}
