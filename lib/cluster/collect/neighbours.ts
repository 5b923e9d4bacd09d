/** If a VIP fails, the neighbour table of this host shows to which director its packets go. */

import { isPermanent, type Neighbour, readNeighbours } from '@lvs/host/network'
import { waitAtMost, waitUntilIdle } from '@lvs/host/probes'
import type { HostView } from '#wire/answer.ts'
import type { Layout } from '#wire/layout.ts'
import type { VipNeighbour } from '#wire/snapshot.ts'
import type { AgentContext, AgentResults } from './agents.ts'

/**
 * Milliseconds to wait for the checks of the VIPs, and then for the directors.
 * The kernel doubts an entry after 5 s without a response.
 */
const neighbourWaitMs = { vips: 2_500, directors: 1_500 }

export interface RunningChecks {
  /** True if no check of a VIP has failed. */
  readonly areVipsWell: Promise<boolean>
  readonly directors: readonly { readonly heard: Promise<AgentResults>; askAgain(): Promise<AgentResults> }[]
}

/**
 * Returns the neighbour entries of the VIPs, or undefined if no VIP has failed: a healthy run starts no program for this.
 * A wrong entry gets `holder`, the director that really has the VIP.
 * @param onStale receives the VIPs whose entries seem to be wrong, as early as possible
 */
export async function watchNeighbours(
  layout: Layout,
  { areVipsWell, directors }: RunningChecks,
  onStale: (vips: ReadonlySet<string>) => void,
  context: AgentContext,
): Promise<VipNeighbour[] | undefined> {
  if ((await waitUntilIdle(neighbourWaitMs.vips, areVipsWell, context.deadline)) && (await areVipsWell))
    return undefined
  const first = await Promise.all(directors.map(({ heard }) => waitAtMost(neighbourWaitMs.directors, heard)))
  const before: HostView[] = first.flatMap(each => each?.view ?? [])
  const entries: VipNeighbour[] | undefined = await readVipNeighbours(layout, before, context)
  const stale = new Set(entries?.flatMap(entry => (findMissedVipOwner(entry, before) ? entry.vip : [])))
  onStale(stale)
  if (stale.size === 0) return entries
  // The VIP may have moved between the responses of the directors and the reading of the table.
  const second = await Promise.all(directors.map((director, at) => first[at]?.view && director.askAgain()))
  const after: HostView[] = second.flatMap(each => each?.view ?? [])
  return entries?.map(entry => {
    const vipOwner: string | undefined = findMissedVipOwner(entry, before)
    return vipOwner !== undefined && vipOwner === findMissedVipOwner(entry, after)
      ? { ...entry, holder: vipOwner }
      : entry
  })
}

async function readVipNeighbours(
  { vips, directors }: Layout,
  views: readonly HostView[],
  { probes, deadline }: AgentContext,
): Promise<VipNeighbour[] | undefined> {
  const table = await readNeighbours(probes, deadline, 'with times')
  if (!table.ok) return undefined
  const entries = Map.groupBy(table.value, ({ address }) => address)
  const owners = directors.map(({ name, addresses }) => {
    const sent = views.find(({ host }) => host === name)?.macs
    // A director that is down sends no MAC addresses. The entries of its own addresses show them.
    return {
      name,
      macs: sent ?? addresses.flatMap(address => entries.get(address) ?? []).map(({ mac }) => mac),
    }
  })
  const describe = ({ address: vip, mac, state }: Neighbour): VipNeighbour => {
    // A permanent entry gets no director: gratuitous ARP cannot change it, and the checks of the VIP report it.
    const [owner, second] =
      mac === undefined || isPermanent(state) ? [] : owners.filter(({ macs }) => macs.includes(mac))
    return { vip, mac, director: second === undefined ? owner?.name : undefined }
  }
  return vips.flatMap(vip => entries.get(vip) ?? []).map(describe)
}

/** Returns the director that holds the VIP, if the entry points to another one. */
function findMissedVipOwner({ vip, director }: VipNeighbour, views: readonly HostView[]): string | undefined {
  const [holder, second] = views.filter(
    ({ instances, addresses }) =>
      instances?.some(({ held }) => held.includes(vip)) || addresses?.includes(vip),
  )
  if (director === undefined || second !== undefined) return undefined
  return holder?.host === director ? undefined : holder?.host
}
