import type { Watch } from '../candidate.ts'
import type { Written } from '../keyword.ts'
import type { Statement } from '../tree.ts'
import type { GroupDraft, InstanceDraft, StateDraft } from './draft.ts'

const kinds = ['script', 'process', 'file', 'bfd', 'interface'] as const

/** The words that name an interface in the lines of a list. */
const interfaceWords: ReadonlyMap<string, readonly string[]> = new Map([
  ['virtual_ipaddress', ['dev']],
  ['virtual_ipaddress_excluded', ['dev']],
  ['virtual_routes', ['dev', 'oif']],
  ['virtual_rules', ['dev', 'iif', 'oif']],
])

export function countTracked(draft: StateDraft | undefined): number {
  return kinds.reduce((sum, kind) => sum + (draft?.tracks[kind].length ?? 0), 0)
}

/**
 * All that an instance tracks, as vrrp_complete_instance() and sync_group_tracking_init() of keepalived's vrrp.c join it.
 * @param hasOwner a member of the group has priority 255
 */
export function listWatches(
  draft: InstanceDraft,
  isOwner: boolean,
  group: GroupDraft | undefined,
  hasOwner: boolean,
): Watch[] {
  const isUnweighted = group !== undefined && group.weighted === undefined
  const own = listWritten(draft)
    .filter(({ kind, name }) => kind !== 'interface' || name !== draft.interface?.value)
    .map(each => dropWeight(each, isOwner, isUnweighted))
  const shared = listWritten(group).map(
    (each): Watch => ({ ...each, weight: hasOwner ? 0 : each.weight, isOfGroup: true }),
  )
  const watches = new Map<string, Watch>()
  for (const watch of [...own, ...listImplied(draft), ...shared]) {
    const key = `${watch.kind} ${watch.name}`
    // keepalived keeps a tracker without weight. Otherwise the later one counts.
    if (watches.get(key)?.weight !== 0) watches.set(key, watch)
  }
  return [...watches.values()]
}

function listWritten(draft: StateDraft | undefined): Watch[] {
  return kinds.flatMap(kind =>
    (draft?.tracks[kind] ?? []).map(
      ({ name, weight, isReversed, path, looksFor, mark, weightMark, downDelay, upDelay }) => ({
        kind,
        name,
        path,
        looksFor,
        weight: isReversed ? 0 - weight : weight,
        isReversed: isReversed || undefined,
        mark: weightMark ?? mark,
        downDelay,
        upDelay,
      }),
    ),
  )
}

/** checkWeights() reports these cases. */
function dropWeight(watch: Watch, isOwner: boolean, isUnweighted: boolean): Watch {
  const { kind, weight, isReversed } = watch
  // keepalived logs that it ignores the weight of an interface in a sync group, but it has registered that weight before.
  const isDropped = isOwner || (isUnweighted && kind !== 'process' && kind !== 'interface')
  if (weight === 0 || !isDropped) return watch
  const isDefault = kind === 'file' && weight === (isReversed ? -1 : 1)
  if (isDefault) return { ...watch, weight: 0 }
  return { ...watch, ignoredFor: isOwner ? 'priority 255' : 'sync group' }
}

/** Its own interface, and those of its VIPs, routes and rules. */
function listImplied({ interface: own, vmacName, statement }: InstanceDraft): Watch[] {
  const lines = statement.block?.statements ?? []
  const tracksOwn = !lines.some(({ keyword }) => keyword === 'dont_track_primary')
  const others = lines.flatMap(list =>
    listNamed(list).filter(
      ({ value }) => value !== vmacName && (value !== own?.value || !list.keyword.startsWith('virtual_ip')),
    ),
  )
  return [...(own !== undefined && tracksOwn ? [own] : []), ...others].map(({ value, mark }) => ({
    kind: 'interface',
    name: value,
    weight: 0,
    mark,
  }))
}

function listNamed({ keyword, block }: Statement): Written<string>[] {
  const before = interfaceWords.get(keyword)
  if (before === undefined) return []
  return (block?.statements ?? [])
    .filter(({ words }) => !words.some(({ text }) => text === 'no_track'))
    .flatMap(({ words }) => words.filter((_, at) => before.includes(words[at - 1]?.text ?? '')))
    .map(({ text, mark }) => ({ value: text, mark }))
}
