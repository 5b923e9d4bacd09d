/** Builds the virtual servers that keepalived adds to the kernel from the parsed blocks: links groups and expands ranges. */

import type { Diagnostic } from '../diagnostic.ts'
import type { AccountDefaults } from '../global/account.ts'
import type { Keywords, Value } from '../keyword.ts'
import { virtualServerKeywords } from '../keywords/virtual-server.ts'
import type { GlobalModel, Script, VirtualServer, VirtualServerTarget } from '../model.ts'
import { readLines } from '../reader.ts'
import { createDiagnosticCollector } from '../report.ts'
import type { Statement, SyntaxTree } from '../tree.ts'
import { fromBits } from '../values/address.ts'
import type { CheckerProcessDraft, Group, GroupEntry, VirtualServerDraft } from './draft.ts'
import { dropPortDuplicates, mergeDuplicates } from './duplicates.ts'
import { finishVirtualServer } from './finish.ts'
import { lintVirtualServer } from './lint.ts'

export interface VirtualServers {
  /** The virtual servers that keepalived adds to the kernel, in the order of their blocks. Duplicates are merged. */
  readonly virtualServers: readonly VirtualServer[]
  readonly scripts: readonly Script[]
  readonly diagnostics: readonly Diagnostic[]
}

function has({ block }: Statement, keyword: string, words: number): boolean {
  return (
    block?.statements.some(statement => statement.keyword === keyword && statement.words.length >= words) ===
    true
  )
}

/**
 * Records the name of a track_file block. Health checks only need the names of tracked files and BFD instances.
 * Other processes read the rest.
 */
const trackedFile: Value<CheckerProcessDraft> = {
  take: ({ files }, statement) => {
    const [, name] = statement.words
    if (name !== undefined && has(statement, 'file', 2)) files.add(name.text)
  },
}

const bfdInstance: Value<CheckerProcessDraft> = {
  take: ({ bfds }, statement) => {
    const [, name] = statement.words
    const isForCheckers = has(statement, 'checker', 1) || !has(statement, 'vrrp', 1)
    if (name !== undefined && isForCheckers) bfds.add(name.text)
  },
}

const keywords: Keywords<CheckerProcessDraft> = {
  ...virtualServerKeywords,
  track_file: { shape: 'block', missing: 'exits', value: trackedFile },
  vrrp_track_file: { shape: 'block', missing: 'exits', value: trackedFile },
  bfd_instance: { shape: 'block', missing: 'exits', value: bfdInstance },
}

/** Reads the virtual servers from the tree of the checker process. The parser has already reported refused blocks. */
export function readVirtualServers(
  tree: SyntaxTree,
  global: Pick<GlobalModel, 'nftablesIpvsStart' | 'version'> & AccountDefaults,
): VirtualServers {
  const { nftablesIpvsStart: next, version } = global
  const rules = {
    value: 'invalid-setting',
    misread: 'misread-number',
    again: 'second-script',
    deprecated: 'old-setting',
    silent: { extra: 'ignored-words', replaced: 'repeated-setting' },
  } as const
  const { diagnostics, report } = createDiagnosticCollector(rules, version)
  const world: CheckerProcessDraft = {
    owner: '',
    taken: new Map(),
    report,
    accountDefaults: global,
    virtualServers: [],
    groups: new Map(),
    removed: new Map(),
    files: new Set(),
    bfds: new Set(),
    queue: [],
  }
  readLines(tree.statements, keywords, world)
  // With nftables_ipvs, groups get firewall marks, which count up from `next`.
  const pool: MarkPool | undefined = next === undefined ? undefined : { taken: new Map(), next }
  const made: VirtualServer[] = []
  for (const draft of world.virtualServers) {
    if (!linkGroup(draft) || isZeroMark(draft)) continue
    const finished = finishVirtualServer(
      draft,
      pool !== undefined && draft.group !== undefined && isByMark(draft.group),
    )
    if (finished === undefined) continue
    const targets = findTargets(draft, pool, finished.protocol)
    lintVirtualServer(draft, { ...finished, targets })
    const { name, mark, ...rest } = finished
    made.push({ name, mark, targets, ...rest, realServers: dropPortDuplicates(finished.realServers, draft) })
  }
  const scripts = world.virtualServers.flatMap(draft => [
    ...draft.scripts,
    ...draft.realServers.flatMap(server => server.scripts),
  ])
  return { virtualServers: mergeDuplicates(made, report), scripts, diagnostics }
}

/**
 * Links a virtual server to its group and uses the family of the group, like link_vsg_to_vs() of keepalived's
 * ipwrapper.c. Returns false if keepalived ignores the virtual server.
 */
function linkGroup(draft: VirtualServerDraft): boolean {
  const { front, world, family, statement, mark, owner, report } = draft
  if (front.kind !== 'group') return true
  const group = world.groups.get(front.group)
  if (group === undefined) {
    const removed = world.removed.get(front.group)
    const what = removed === undefined ? 'does not exist' : 'is removed'
    const text = `the group of ${owner} ${what}: keepalived ignores the virtual server when it runs`
    const hint =
      removed === undefined
        ? `Add virtual_server_group ${front.group}, or correct the name`
        : 'Correct the group'
    const notes = removed === undefined ? [] : [{ mark: removed, text: 'the group' }]
    report('unknown-group', statement.words[2]?.mark ?? mark, text, hint, ...notes)
    return false
  }
  const { has4, has6 } = group
  const isMixed = has4 && has6
  if (family !== undefined && (isMixed || (family === 6 ? has4 : has6))) {
    const what = isMixed ? 'IPv4 and IPv6' : has4 ? 'IPv4' : 'IPv6'
    const text = `${owner} has IPv${family} real servers, but its group has ${what}: keepalived ignores the virtual server when it runs`
    const hint = isMixed ? 'Forward by TUN, or make a group for each family' : 'Use addresses of one family'
    report('group-family', mark, text, hint, { mark: group.mark, text: 'the group' })
    return false
  }
  draft.group = group
  draft.family ??= isMixed ? undefined : has4 ? 4 : has6 ? 6 : undefined
  return true
}

/**
 * True, with a diagnostic, if the virtual server has the fwmark 0.
 * keepalived treats it as no mark, and creates a service for an address that nobody configured.
 */
function isZeroMark({ front, statement, mark, owner, report }: VirtualServerDraft): boolean {
  if (front.kind !== 'fwmark' || front.fwmark !== 0) return false
  const text = `${owner} has no effect: no packet carries the mark 0`
  report('zero-mark', statement.words[2]?.mark ?? mark, text, 'Use a mark from 1 on')
  return true
}

/** The firewall marks of nftables_ipvs: one for each group and protocol, in the order of the virtual servers. */
interface MarkPool {
  readonly taken: Map<string, number>
  next: number
}

/** Returns what the virtual server balances in the kernel, with the place of each target in the configuration. */
function findTargets(
  draft: VirtualServerDraft,
  pool: MarkPool | undefined,
  protocol: string,
): readonly VirtualServerTarget[] {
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
    return families.map(family => ({ kind: 'fwmark', family, fwmark, mark }))
  }
  const known = unrolled.getOrInsert(group, {})
  known[family] ??= group.entries.flatMap(entry => unrollEntry(entry, family, draft))
  return known[family]
}

/**
 * Caches the expanded targets of each group.
 * Thousands of virtual servers may use a group with thousands of entries, so they share one list.
 */
const unrolled = new WeakMap<Group, { [Family in 4 | 6]?: readonly VirtualServerTarget[] }>()

/**
 * True if the group contains only addresses.
 * With nftables, keepalived uses one firewall mark for such a group: ipvs_cmd() of ipvswrapper.c.
 */
function isByMark(group: Group): boolean {
  return group.entries.every(entry => entry.kind === 'address')
}

/**
 * Expands an entry like ipvs_group_range_cmd() of keepalived's ipvswrapper.c. It only counts in the last byte
 * (IPv4) or the last group (IPv6) of an address, without a carry.
 * So an IPv4 range over several /24 never ends. An IPv6 range ends as soon as the last group matches that of its end.
 */
function unrollEntry(entry: GroupEntry, family: 4 | 6, draft: VirtualServerDraft): VirtualServerTarget[] {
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
