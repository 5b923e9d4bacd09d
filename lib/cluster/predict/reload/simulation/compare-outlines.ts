/**
 * Lists the differences between the outlines of the loaded and the new keepalived.conf. An outline has one entry for each line:
 * `[keyword, shown value, checksum of the hidden words, block]`. A line of a list, such as a VIP, has an empty keyword.
 */

import { parseAddress } from '@lvs/host/addresses'
import { uniq } from 'es-toolkit/array'
import type { Outline, OutlineEntry } from '#wire/description/outline-entries.ts'

/** A keyword or a block that two configurations do not have in the same way. */
export interface OutlineDifference {
  /** The enclosing blocks, the outermost first. They are those of the new file. */
  readonly within: readonly OutlineEntry[]
  /** All lines with this keyword, or the block, or the line of a list. One side may be empty. */
  readonly before: readonly OutlineEntry[]
  readonly after: readonly OutlineEntry[]
}

/** keepalived has two names for these settings. */
const synonyms: ReadonlyMap<string, string> = new Map([
  ['lvs_sched', 'lb_algo'],
  ['lb_kind', 'lvs_method'],
  ['nb_get_retry', 'retry'],
  ['vrrp_track_file', 'track_file'],
  ['mcast_src_ip', 'unicast_src_ip'],
])
/** These blocks only collect lines. So an absent one is the same as an empty one. */
const collection = /^(?:global_defs|authentication|unicast_peer|virtual_(?:ip|r)\w+|static_\w+|track_\w+)$/

/**
 * Lists the differences between two outlines. The order of blocks and of different keywords does not count.
 * `predecessors` maps each instance of the new file to the name of the old one that it continues or replaces.
 */
export function compareOutlines(
  before: Outline,
  after: Outline,
  predecessors: ReadonlyMap<string, string | undefined>,
): OutlineDifference[] {
  const continued = new Set(predecessors.values())
  // A continued instance gets its old name on both sides. A prefix keeps unrelated instances with the same name apart.
  const nameOld = (name: string) => (continued.has(name) || !predecessors.has(name) ? name : `old ${name}`)
  const nameNew = (name: string) =>
    predecessors.has(name) ? (predecessors.get(name) ?? `new ${name}`) : name
  return compareGroups(groupEntries(before, nameOld), groupEntries(after, nameNew), [])
}

type Groups = ReadonlyMap<string, readonly OutlineEntry[]>

function compareGroups(old: Groups, current: Groups, within: readonly OutlineEntry[]): OutlineDifference[] {
  return uniq([...old.keys(), ...current.keys()]).flatMap(key => {
    const [before = [], after = []] = [old.get(key), current.get(key)]
    const head = after[0] ?? before[0]
    if (head === undefined || formatEntries(before) === formatEntries(after)) return []
    const [keyword, name, , block] = head
    const isOnBothSides = before.length > 0 && after.length > 0
    if (block === undefined || !(isOnBothSides || (name === '' && collection.test(keyword))))
      return [{ within, before, after }]
    const open = (entries: readonly OutlineEntry[]) => groupEntries(entries.flatMap(entry => entry[3] ?? []))
    return compareGroups(open(before), open(after), [...within, head])
  })
}

function formatEntries(entries: readonly OutlineEntry[]): string {
  return JSON.stringify(entries.map(([, ...rest]) => rest))
}

/** Groups the entries by a key that is the same for the same setting or block in both files. Repeated blocks are numbered. */
function groupEntries(entries: Outline, nameInstance = (name: string) => name): Groups {
  const uses = new Map<string, number>()
  const addOrdinal = (key: string) => `${key} ${uses.set(key, (uses.get(key) ?? 0) + 1).get(key)}`
  return Map.groupBy(entries, ([written, shown, checksum, block]) => {
    const keyword = synonyms.get(written) ?? written
    if (block === undefined) return keyword === '' ? `${shown}\n${checksum}` : keyword
    if (keyword === 'vrrp_instance') return `${keyword} ${nameInstance(shown)}`
    const [first = '', ...rest] = shown.split(' ')
    const key = [keyword, parseAddress(first)?.text ?? first, ...rest, checksum].join(' ')
    if (keyword === 'virtual_server' && /^(?:group|fwmark)$/.test(first)) return addOrdinal(key)
    if (keyword === 'virtual_server')
      return `${key} ${block.findLast(([each]) => each === 'protocol')?.[1].toUpperCase() ?? 'TCP'}`
    // A real server may have several checks of one kind, and a check several pages.
    return /_(?:CHECK|GET)$|^url$/.test(keyword) ? addOrdinal(key) : key
  })
}
