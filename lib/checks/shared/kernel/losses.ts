/**
 * Detects drops of connection tracking and lost links of bonds.
 * The kernel counts since the boot, so only a comparison with an earlier run shows a current fault.
 */

import { type BondedLink, findRises, readKernelCounters } from '@lvs/host/network'
import type { Outcome, Probes } from '@lvs/host/probes'
import type { Deadline } from '@lvs/plugin'
import type { KernelLosses } from './facts.ts'

/** Fewer drops are ignored, because the kernel also counts rare races of TCP as drops. */
const minDrops = 5

/**
 * Compares the kernel's counters with earlier runs. Returns undefined if nothing was lost.
 * `limit` is nf_conntrack_max, or undefined if the kernel does not track connections.
 */
export async function findLosses(
  bonded: readonly BondedLink[] | undefined = [],
  limit: Outcome<number> | undefined,
  probes: Probes,
  deadline: Deadline,
): Promise<KernelLosses | undefined> {
  const keyOf = ({ bond, name }: BondedLink): string => `${bond} ${name}`
  const max: number = limit?.ok ? limit.value : 0
  // A new limit begins a new count, so the alarm ends with its fix.
  const ofTable = `conntrack ${max}`
  const ofLimit = 'conntrack limit'
  if (max === 0 && bonded.length === 0) return undefined
  const read = async (): Promise<Map<string, number>> => {
    const counters = new Map(bonded.map(link => [keyOf(link), link.failures]))
    const drops: number | undefined = max > 0 ? await countDrops(probes) : undefined
    return drops === undefined ? counters : counters.set(ofTable, drops).set(ofLimit, max)
  }
  const rises = await findRises(read, probes, deadline)
  const dropped = rises.get(ofTable)
  const conntrack = dropped !== undefined && dropped.by >= minDrops ? { ...dropped, limit: max } : undefined
  const links = bonded
    .map(link => ({ ...link, rise: rises.get(keyOf(link)) }))
    .filter(each => each.isDown || each.rise)
  const raisedAgo: number | undefined = rises.get(ofLimit)?.ago
  return (conntrack ?? links[0] ?? raisedAgo) === undefined ? undefined : { conntrack, links, raisedAgo }
}

/**
 * Counts the drops of a full connection tracking table, which drops the packet or an older entry.
 * Two packets that race for one entry count as both `drop` and `insert_failed`, and are subtracted.
 */
async function countDrops(probes: Probes): Promise<number | undefined> {
  const all = await readKernelCounters(['stat/nf_conntrack'], probes)
  if (all.size === 0) return undefined
  return (all.get('drop') ?? 0) + (all.get('early_drop') ?? 0) - (all.get('insert_failed') ?? 0)
}
