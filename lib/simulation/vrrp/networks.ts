import type { DescribedInstance } from '../../parsers/keepalived/configuration.ts'

interface Placed {
  readonly director: string
  readonly instance: DescribedInstance
}

/** The strongest evidence comes first. */
const clues: readonly ((instance: DescribedInstance) => readonly string[])[] = [
  ({ vips }) => vips.map(({ address }) => address),
  ({ name }) => [name],
  ({ interface: device }) => (device === undefined ? [] : [device.value]),
  ({ routerId }) => [String(routerId?.value)],
]

interface Network {
  readonly id: number
  /** The interface of each director. */
  readonly ports: Map<string, string>
}

/**
 * Numbers the networks. No file says which interfaces are connected, and their names may differ between hosts. So two interfaces
 * count as connected if their instances have something in common. Two interfaces of one director never do.
 * @param batches a later one cannot change what an earlier one has shown
 */
export function findNetworks(batches: readonly (readonly Placed[])[]): (placed: Placed) => number {
  const networks = new Map<string, Network>()
  const find = ({ director, instance }: Placed): Network => {
    const port = `${director}\0${instance.interface?.value ?? `\0${instance.name}`}`
    return networks.getOrInsertComputed(port, () => ({
      id: networks.size,
      ports: new Map([[director, port]]),
    }))
  }
  const join = (one: Network, other: Network): void => {
    if (other.ports.keys().some(director => one.ports.has(director))) return
    for (const [director, port] of other.ports) {
      one.ports.set(director, port)
      networks.set(port, one)
    }
  }
  for (const batch of batches) {
    for (const listClues of clues) {
      const first = new Map<string, Placed>()
      for (const placed of batch)
        for (const clue of listClues(placed.instance))
          join(find(first.getOrInsert(clue, placed)), find(placed))
    }
  }
  return placed => find(placed).id
}
