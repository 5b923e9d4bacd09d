import type { Target } from '../model.ts'
import { fromBits, toBits } from '../values/address.ts'
import type { Group, GroupEntry, VirtualServerDraft } from './draft.ts'

/** The firewall marks of nftables_ipvs: one for each group and protocol, in the order of the virtual servers. */
export interface MarkPool {
  readonly taken: Map<string, number>
  next: number
}

/** Returns what the virtual server balances in the kernel, with the place of each target in the configuration. */
export function findTargets(
  draft: VirtualServerDraft,
  pool: MarkPool | undefined,
  protocol: string,
): readonly Target[] {
  const { front, mark, group } = draft
  const family = draft.family ?? 4
  if (front.kind === 'address') {
    const { address, port } = front
    return [{ kind: 'address', family: front.family, first: address, last: address, port, mark }]
  }
  if (front.kind === 'fwmark') return [{ kind: 'fwmark', family, fwmark: front.fwmark, mark }]
  if (group === undefined) return []
  if (pool !== undefined && isByMark(group)) {
    const key = `${protocol} ${group.name}`
    const fwmark = pool.taken.getOrInsertComputed(key, () => pool.next++)
    const families = [...(group.has4 ? [4 as const] : []), ...(group.has6 ? [6 as const] : [])]
    return families.map(each => ({ kind: 'fwmark', family: each, fwmark, mark }))
  }
  const known = unrolled.getOrInsert(group, {})
  known[family] ??= group.entries.flatMap(entry => unrollEntry(entry, family, draft))
  return known[family]
}

/** Thousands of virtual servers may use a group with thousands of entries. They share one list. */
const unrolled = new WeakMap<Group, { [Family in 4 | 6]?: readonly Target[] }>()

/**
 * With nftables, keepalived uses one firewall mark for a group that contains only addresses: ipvs_cmd() of
 * ipvswrapper.c.
 */
export function isByMark(group: Group): boolean {
  return group.entries.every(entry => entry.kind === 'address')
}

/**
 * Expands an entry like ipvs_group_range_cmd() of keepalived's ipvswrapper.c. It only counts in the last byte
 * (IPv4) or the last group (IPv6) of an address, without a carry.
 * So an IPv4 range over several /24 never ends. An IPv6 range ends as soon as the last group matches that of its end.
 */
function unrollEntry(entry: GroupEntry, family: 4 | 6, draft: VirtualServerDraft): Target[] {
  if (entry.kind === 'fwmark') {
    return [{ kind: 'fwmark', family: entry.family ?? family, fwmark: entry.fwmark, mark: entry.mark }]
  }
  const counted = entry.family === 4 ? 0xffn : 0xffffn
  const upper = entry.first & ~counted
  const whole = upper === (entry.last & ~counted)
  const [low, end] = [entry.first & counted, entry.last & counted]
  if (!whole) reportRange(entry, draft)
  const parts = whole
    ? [[entry.first, entry.last]]
    : entry.family === 4
      ? [[upper, upper | counted]]
      : end >= low
        ? [[entry.first, upper | end]]
        : [
            [upper, upper | end],
            [entry.first, upper | counted],
          ]
  return parts.map(([first = 0n, last = 0n]) => ({
    kind: 'address',
    family: entry.family,
    first: fromBits(first, entry.family),
    last: fromBits(last, entry.family),
    port: entry.port,
    mark: entry.mark,
  }))
}

function reportRange(
  { name, mark, family }: GroupEntry & { kind: 'address' },
  draft: VirtualServerDraft,
): void {
  const { owner, report } = draft
  if (family === 4) {
    const text = `range ${name} spans more than one /24: keepalived adds its services in an endless loop and serves none (${owner})`
    report('endless-range', mark, text, 'Write a range for each /24')
  } else {
    const text = `range ${name} spans more than its last group of digits: keepalived serves only the first such group (${owner})`
    report('cut-range', mark, text, 'Write a range for each /112')
  }
}

/** A range of services as numbers, to find overlaps. */
export interface ServiceSpan {
  /** The same for all services that differ only in their address. */
  readonly line: string
  readonly first: bigint
  readonly last: bigint
}

export function serviceSpanOf(target: Target, protocol: string): ServiceSpan {
  if (target.kind === 'fwmark') {
    const mark = BigInt(target.fwmark)
    return { line: `fwmark ${target.family}`, first: mark, last: mark }
  }
  const line = `${protocol} ${target.family} ${target.port}`
  return { line, first: toBits(target.first), last: toBits(target.last) }
}
