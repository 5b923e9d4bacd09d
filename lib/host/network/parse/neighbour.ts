import { addressIn, numberIn, readEach, textIn, textsIn } from '#data/json.ts'

/** The MAC address that the kernel has learned for an address on a link. Plain JSON. */
export interface Neighbour {
  readonly address: string
  readonly device: string
  /** Lower case with colons; undefined if no host has answered. */
  readonly mac: string | undefined
  /** `REACHABLE`, `STALE`, `DELAY`, `PROBE`, `PERMANENT`, `NOARP`, `INCOMPLETE`, `FAILED`. */
  readonly state: string
  /** Seconds since the state has changed. Only with `ip -s`. */
  readonly updated?: number
}

/** Parses the output of `ip -j neigh show` (iproute2's ip/ipneigh.c); undefined for any other text. */
export function parseNeighbours(text: string): readonly Neighbour[] | undefined {
  return readEach(text, fields => {
    const address = addressIn(fields.dst)
    const device = textIn(fields.dev)
    const mac = textIn(fields.lladdr)?.toLowerCase()
    if (address === undefined || device === undefined) return undefined
    const updated = numberIn(fields.updated)
    const about = { address, device, mac, state: textsIn(fields.state).join(' ') }
    return updated === undefined ? about : { ...about, updated }
  })
}

/** True if the kernel has sent ARP requests or neighbour solicitations without a response. */
export function isUnanswered(state = ''): boolean {
  return state.includes('FAILED') || state.includes('INCOMPLETE')
}

/** True for a static entry: somebody has entered the MAC address, so the kernel never resolves it. */
export function isPermanent(state = ''): boolean {
  return state.includes('PERMANENT')
}

/** Returns the entry for an address on one link. */
export function findNeighbourEntry(
  neighbours: readonly Neighbour[],
  address: string,
  device: string | undefined,
): Neighbour | undefined {
  return neighbours.find(neighbour => neighbour.address === address && neighbour.device === device)
}
