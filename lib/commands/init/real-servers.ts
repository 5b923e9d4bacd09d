import type { RealServerHost } from '../../cluster/site/hosts.ts'
import { familyOf } from '../../core/address.ts'
import type { Entry } from './entry.ts'

const validName: RegExp = /^[A-Za-z0-9][\w.:-]{0,63}$/

/**
 * Names the real servers. A name from DNS counts only if it cannot be that of another host.
 * @param directors the addresses of each director, by its name: it may be its own real server
 */
export function nameRealServers(
  servers: readonly RealServerHost[],
  hostNames: ReadonlyMap<string, string>,
  directors: ReadonlyMap<string, readonly string[]>,
): Entry<readonly string[]>[] {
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
      const name: string = byShort.get(shortOf(full))?.length === 1 ? shortOf(full) : full
      const isUsable = validName.test(name) && !directors.has(name) && isOneHost(same)
      return isUsable ? [[full, name] as const] : []
    }),
  )
  const byName = Map.groupBy(
    servers,
    each => findFirst(each.addresses, directorOf) ?? chosen.get(fullOf(each)) ?? each.name,
  )
  return [...byName]
    .map(([key, same]) => ({ key, value: same.flatMap(({ addresses }) => addresses) }))
    .filter(({ key, value }) => validName.test(key) && value.length <= 16)
}

function findFirst(addresses: readonly string[], names: ReadonlyMap<string, string>): string | undefined {
  return addresses.map(each => names.get(each)).find(each => each !== undefined)
}

/** `web1` for web1.example.com. A name such as 21.2.0.192.example.net stays whole. */
function shortOf(name: string): string {
  return /^[A-Za-z][^.]*/.exec(name)?.[0] ?? name
}
