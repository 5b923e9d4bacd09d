/** Asks a running cluster for its settings. Nothing here knows which of them the checks read. */
import { isInGuest } from '../../topologies/shop/cluster.ts'
import type { Testbed } from '../../topologies/shop/testbed.ts'
import type { Change, Mutation } from '../change.ts'
import { mutateFilter, mutateIpvs, mutateNetwork, mutateSysctls } from './kernel.ts'
import { type Ask, mutateDaemon, mutateFiles } from './programs.ts'
import { varyAddress } from './values.ts'

/** `on` has all hosts of one role that allow the change. */
export async function listCandidates(bed: Testbed): Promise<Change[]> {
  const collect = async (hosts: readonly string[], script: string, pattern: RegExp): Promise<string[]> =>
    [...new Set((await bed.run(hosts, script)).match(pattern))].sort()
  const used: string[] = await collect(
    [...bed.hosts, 'router'],
    'ip -4 route show table local',
    /(?<=^local )(?!127)\S+/gm,
  )
  const peers: string[] = [...used, ...used.slice(0, 2).map(varyAddress)]
  const ports: string[] = await collect(bed.hosts, 'ss -Hltn', /(?<=:)(?!22 )\d+(?= )/g)
  const candidates: Change[] = []
  for (const hosts of [bed.directors, bed.servers]) {
    const byScripts = new Map<string, Change>()
    for (const host of hosts)
      for (const mutation of await surveyHost(bed, host, peers, ports)) {
        const key: string = `${mutation.title}\n${mutation.cause}\n${mutation.repair}`
        byScripts.set(key, { ...mutation, on: [...new Set([...(byScripts.get(key)?.on ?? []), host])] })
      }
    candidates.push(...byScripts.values())
  }
  return candidates
}

async function surveyHost(bed: Testbed, host: string, peers: string[], ports: string[]): Promise<Mutation[]> {
  const ask: Ask = script => bed.run([host], script)
  const daemons = bed.listDaemons(host)
  const parts: Promise<Mutation[]>[] = [
    mutateSysctls(ask),
    mutateNetwork(ask, peers),
    mutateFilter(ask, peers, ports),
    ...daemons.map(each => mutateDaemon(ask, each)),
  ]
  // The hosts of a guest share /etc/hosts.
  if (bed.directors.includes(host))
    parts.push(
      isInGuest(bed.shape)
        ? mutateIpvs(ask)
        : mutateFiles(ask, 'name', '/etc/hosts', daemons[0]?.reload ?? ''),
    )
  return (await Promise.all(parts)).flat()
}
