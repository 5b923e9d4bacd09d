import { parseEndpoint } from '@lvs/host/addresses'
import { namesOf } from '@lvs/host/data'
import { advise, quote } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import type { ClusterOptions } from '#load/options/options.ts'
import type { NamedHost } from '#wire/layout.ts'
import { listPrograms } from '#wire/list-programs.ts'
import type { SentProgram } from '#wire/program.ts'
import type { Snapshot } from '#wire/snapshot.ts'
import { describeFailure } from '#wire/summarize.ts'

/**
 * Resolves the words of --planned and --downtimes to the names of hosts, backends, websites and pools in maintenance.
 * Returns a `problem` for an unknown word of --planned. One of --downtimes is ignored: a monitoring system may still have a host
 * that the cluster has lost.
 */
export function findPlannedHosts(
  { planned, downtimes = [] }: Pick<ClusterOptions, 'planned' | 'downtimes'>,
  { layout, views, websites: asked }: Pick<Snapshot, 'layout' | 'views' | 'websites'>,
  setting: string = '--planned',
): Pick<Snapshot, 'planned' | 'problem'> {
  if (planned.length + downtimes.length === 0) return {}
  const own = [...layout.directors, ...layout.realServers]
  const programs = listPrograms(views)
  const backends: NamedHost[] = listBehindProxies(programs)
  const hosts = [...own, ...backends]
  // Maps each name and address to the name of its host. `CLUSTER-rs-ADDRESS` is the generated name of an unnamed real server.
  const names = new Map([
    ...own.flatMap(({ name, addresses }) =>
      addresses.flatMap(address => [
        [address, name] as const,
        [`${layout.name}-rs-${address}`, name] as const,
      ]),
    ),
    ...hosts.map(({ name }) => [name, name] as const),
  ])
  const websites = new Set([
    ...programs.flatMap(({ websites = [], pools }) => [
      ...websites.flatMap(website => website.names),
      ...namesOf(pools),
    ]),
    ...(asked?.visits.map(({ name }) => name) ?? []),
  ])
  const findAll = (word: string): string[] => {
    const addresses = [word, ...(own.find(({ name }) => name === names.get(word))?.addresses ?? [])]
    // A monitoring system may know a back end with its domain. Several of them may run on one host.
    const behind = backends.filter(
      backend =>
        [word, word.split('.')[0]].includes(backend.name) ||
        backend.addresses.some(one => addresses.includes(one)),
    )
    return [names.get(word) ?? [], namesOf(behind), websites.has(word) ? word : []].flat()
  }
  const unknown = planned.find(each => findAll(each).length === 0)
  if (unknown === undefined) return { planned: uniq([...planned, ...downtimes].flatMap(findAll)) }
  const known: string[] = [...namesOf(hosts), ...websites]
  const advice = advise(unknown, known, 'lvs-checks status shows their names')
  return { problem: describeFailure(`${setting}: unknown host ${quote(unknown)}, ${advice}`) }
}

/** Returns the backends that the agents have reported: each name once, with its addresses both with and without ports. */
function listBehindProxies(programs: readonly SentProgram[]): NamedHost[] {
  const servers = programs.flatMap(({ pools }) => pools.flatMap(pool => pool.servers))
  return [...Map.groupBy(servers, ({ name }) => name)].map(([name, same]) => ({
    name,
    addresses: uniq(same.flatMap(({ address }) => [address, parseEndpoint(address)?.host ?? address])),
  }))
}
