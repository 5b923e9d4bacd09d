import type { DescribedModel } from './configuration.ts'

/** The different firewall marks of the same virtual server in the files of two directors. */
export interface TwinMarks {
  readonly family: 4 | 6
  readonly own: number
  readonly peer: number
}

interface FwmarkService {
  readonly family: 4 | 6
  readonly mark: number
  readonly addresses: string
  /** The real servers with their ports. */
  readonly servers: string
  /** As with DR and TUN, the real servers get the port that the client has chosen. */
  readonly keepsPort: boolean
}

/**
 * Finds firewall marks that mean the same service on two directors: each file has only one of them, and both lead to the
 * same real servers. A mark never leaves its host, so two directors may give the same clients different marks.
 * Directors that are also real servers often do.
 */
export function findTwinMarks(own: DescribedModel, peer: DescribedModel): TwinMarks[] {
  const [here, there] = [listMarks(own), listMarks(peer)]
  const selectSurplus = (some: readonly FwmarkService[], others: readonly FwmarkService[]): FwmarkService[] =>
    some.filter(
      service => !others.some(({ family, mark }) => family === service.family && mark === service.mark),
    )
  const free = Map.groupBy(selectSurplus(there, here), ({ addresses }) => addresses)
  return [...Map.groupBy(selectSurplus(here, there), ({ addresses }) => addresses)].flatMap(
    ([addresses, same]) => pairUp(same, free.get(addresses) ?? []),
  )
}

/** Pairs the marks of two directors. All of them lead to the same addresses. */
function pairUp(here: readonly FwmarkService[], there: readonly FwmarkService[]): TwinMarks[] {
  // With NAT on one director and DR or TUN on the other, only one file has ports. One mark on each side then still matches.
  const ignoresPorts: boolean =
    here.length === 1 && there.length === 1 && [...here, ...there].some(({ keepsPort }) => keepsPort)
  const keyOf = ({ servers }: FwmarkService): string => (ignoresPorts ? '' : servers)
  const free = Map.groupBy(there, keyOf)
  return here.flatMap(service => {
    const twin: FwmarkService | undefined = free.get(keyOf(service))?.shift()
    return twin === undefined ? [] : { family: service.family, own: service.mark, peer: twin.mark }
  })
}

function listMarks({ virtualServers }: DescribedModel): FwmarkService[] {
  return virtualServers.flatMap(({ targets, realServers }) =>
    targets.flatMap((target): FwmarkService | [] => {
      if (target.kind !== 'fwmark') return []
      const { family, fwmark: mark } = target
      return {
        family,
        mark,
        addresses: `${family} ${realServers.map(({ address }) => address).toSorted()}`,
        servers: `${realServers.map(({ address, port }) => `${address} ${port}`).toSorted()}`,
        keepsPort: realServers.every(({ port }) => !port),
      }
    }),
  )
}
