import { Resolver } from 'node:dns/promises'
import { familyOf, parseAddress } from '@lvs/host/addresses'
import { readTextFile } from '@lvs/host/files'
import type { RealServerHost } from '@lvs/objects/plan'
import { type Deadline, raceDeadline, withinSeconds } from '@lvs/plugin'
import { runInTurns } from '#agent/concurrency.ts'
import type { Context } from '#agent/run-check.ts'
import type { SiteEntry } from './entry.ts'

const validName: RegExp = /^[A-Za-z0-9][\w.:-]{0,63}$/

/**
 * Returns the entries of `real-servers` for the site file: a name with its addresses, of which the site file accepts 16.
 * A name from DNS counts only if it cannot be that of another host: no director has it, and it has one address for each family.
 * @param hostNames the name of each address, from /etc/hosts or DNS
 * @param directors the addresses of each director, by its name: it may be its own real server
 */
export function nameRealServers(
  servers: readonly RealServerHost[],
  hostNames: ReadonlyMap<string, string>,
  directors: ReadonlyMap<string, readonly string[]>,
): SiteEntry<readonly string[]>[] {
  const directorOf = new Map([...directors].flatMap(([name, own]) => own.map(each => [each, name] as const)))
  const fullOf = ({ addresses }: RealServerHost): string => findFirst(addresses, hostNames) ?? ''
  const byFull = Map.groupBy(servers, fullOf)
  const byShort = Map.groupBy(byFull.keys(), shortOf)
  const isOneHost = (same: readonly RealServerHost[]): boolean => {
    const families = same.flatMap(({ addresses }) => addresses.map(familyOf))
    return new Set(families).size === families.length
  }
  const chosen = new Map(
    [...byFull].flatMap(([full, same]) => {
      // Use the short name unless two full names share it. Servers without a name have the full name '', which is not valid.
      const name: string = byShort.get(shortOf(full))?.length === 1 ? shortOf(full) : full
      const isUsable = validName.test(name) && !directors.has(name) && isOneHost(same)
      return isUsable ? [[full, name] as const] : []
    }),
  )
  // A server without a usable name keeps its default name.
  const byName = Map.groupBy(
    servers,
    server => findFirst(server.addresses, directorOf) ?? chosen.get(fullOf(server)) ?? server.name,
  )
  return [...byName]
    .map(([key, same]) => ({ key, value: same.flatMap(({ addresses }) => addresses) }))
    .filter(({ key, value }) => validName.test(key) && value.length <= 16)
}

function findFirst(addresses: readonly string[], names: ReadonlyMap<string, string>): string | undefined {
  return addresses.map(address => names.get(address)).find(each => each !== undefined)
}

/** `web1` for web1.example.com. A name such as 21.2.0.192.example.net stays whole. */
function shortOf(name: string): string {
  return /^[A-Za-z][^.]*/.exec(name)?.[0] ?? name
}

const lookUpSeconds: number = 3
const hostsFileLimit: number = 16_000_000

/** Returns the names of these addresses, from /etc/hosts or reverse DNS. If a name server is slow, its names are omitted. */
export async function findHostNames(
  addresses: readonly string[],
  { probes, deadline }: Context,
): Promise<ReadonlyMap<string, string>> {
  const hosts = await readTextFile('/etc/hosts', hostsFileLimit, probes)
  const names: Map<string, string> = parseHosts(hosts.ok ? hosts.value : '')
  const unnamed: string[] = addresses.filter(address => !names.has(address))
  if (unnamed.length === 0) return names
  // The resolver of the system cannot be cancelled, so this uses its own.
  const resolver = new Resolver({ timeout: 1000, tries: 2 })
  const soon: Deadline = withinSeconds(lookUpSeconds, deadline)
  const lookUp = async (address: string): Promise<void> => {
    const [name] = soon.signal.aborted ? [] : await resolver.reverse(address).catch(() => [])
    if (name !== undefined) names.set(address, name)
  }
  await raceDeadline<unknown>(
    soon,
    () => resolver.cancel(),
    settle => void runInTurns(unnamed, lookUp).then(settle),
  )
  return names
}

/** Parses /etc/hosts into names by address. The first line of an address counts. */
function parseHosts(text: string): Map<string, string> {
  const pairs = text.split('\n').flatMap(line => {
    const [first = '', name] = line.replace(/#.*/, '').trim().split(/\s+/, 2)
    const address: string | undefined = parseAddress(first)?.text
    return address === undefined || name === undefined ? [] : [[address, name] as const]
  })
  return new Map(pairs.toReversed())
}
