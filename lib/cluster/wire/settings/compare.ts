/**
 * Compares two lists of settings. It serves to compare a host with its past, with another host, and with its files on disk.
 * A setting has a `name`, a `value` and perhaps a `block` of further ones.
 * `label` tells it from others with its name, even after its value has changed. `shown` replaces the value in the output.
 */
import { checksumOfSecret, groupAlike, type Setting, withChecksum } from '@lvs/host/data'
import { wordOfSetting } from './values.ts'

export interface SettingDifference {
  /** The enclosing blocks, the outermost first. */
  readonly within: readonly string[]
  readonly name: string
  /** undefined on the side that lacks the setting. */
  readonly before: string | undefined
  readonly after: string | undefined
  /** The file and line, such as `/etc/keepalived/keepalived.conf:31`: on the second side, unless that lacks the setting. */
  readonly place?: string | undefined
}

/** The names and addresses of two hosts. It is no difference if each host has its own in the same place. */
export interface Identities {
  readonly before: ReadonlySet<string>
  readonly after: ReadonlySet<string>
}

type Side = keyof Identities
type Pair = Readonly<Record<Side, Setting>>
/** Returns the key by which settings are paired, or undefined if this key cannot pair the setting. */
type KeyOf = (setting: Setting, side: Side) => string | undefined

/**
 * Returns the differences of two lists of settings. A block that one side lacks is one difference.
 * Pass `hosts` only to compare two hosts. Settings with `isOwn`, such as a priority, are then skipped.
 * It pairs the equal settings, then the similar ones, whose values and blocks it compares. The rest was removed or added.
 */
export function compareSettings(
  before: readonly Setting[],
  after: readonly Setting[],
  hosts?: Identities,
  within: readonly string[] = [],
): SettingDifference[] {
  const isCompared = ({ isOwn }: Setting): boolean => hosts === undefined || !isOwn
  const unpaired = { before: new Set(before.filter(isCompared)), after: new Set(after.filter(isCompared)) }
  const withoutIdentity = (text: string, side: Side): string =>
    hosts ? hideIdentity(text, side, hosts) : text
  const equal: Pair[] = takePairs(unpaired, formatSetting)
  const redacted: Pair[] = takeRedacted(unpaired)
  // Pair the rest by ever weaker keys: all but the block, the same without the names of the hosts, the label, and the name.
  // The name alone does not pair an item of a list (`isItem`).
  const similar: Pair[] = [
    ...takePairs(unpaired, formatWithoutBlock),
    ...takePairs(unpaired, (each, side) => withoutIdentity(formatWithoutBlock(each), side)),
    ...takePairs(unpaired, ({ name, label }) => label && `${name}\n${label}`),
    ...takePairs(unpaired, ({ name, isItem }) => (isItem ? undefined : name), 'only one'),
  ]
  const describe = ({ name, file, line }: Setting, old?: string, present?: string): SettingDifference => ({
    within,
    name,
    before: old,
    after: present,
    place: line === undefined ? file : `${file}:${line}`,
  })
  const comparePair = ({ before: old, after: present }: Pair): SettingDifference[] => {
    const isSame: boolean =
      old.value === present.value ||
      withoutIdentity(old.value, 'before') === withoutIdentity(present.value, 'after')
    const inner: SettingDifference[] =
      (old.block ?? present.block)
        ? compareSettings(old.block ?? [], present.block ?? [], hosts, [...within, nameBlock(present)])
        : []
    return isSame
      ? inner
      : [describe(present, old.shown ?? old.value, present.shown ?? present.value), ...inner]
  }
  // The absence of an `isOptional` setting proves nothing: a kernel or a user may not see it.
  const listSingle = (side: Side): Setting[] => [...unpaired[side]].filter(({ isOptional }) => !isOptional)
  return [
    ...similar.flatMap(comparePair),
    ...listSingle('before').map(each => describe(each, summarize(each), undefined)),
    ...listSingle('after').map(each => describe(each, undefined, summarize(each))),
    ...findMoves([...equal, ...redacted, ...similar], before, after).map(({ setting, from, to }) =>
      describe({ ...setting, name: `position of ${setting.name} ${setting.value}` }, `${from}`, `${to}`),
    ),
  ]
}

/** Pairs the settings with the same key, and removes them from both sets. `only one`: skips a key that several on a side have. */
function takePairs(unpaired: Record<Side, Set<Setting>>, keyOf: KeyOf, demand?: 'only one'): Pair[] {
  if (unpaired.before.size === 0 || unpaired.after.size === 0) return []
  const partners = Map.groupBy(unpaired.before, each => keyOf(each, 'before'))
  const pairs: Pair[] = [...Map.groupBy(unpaired.after, each => keyOf(each, 'after'))].flatMap(
    ([key, own]) => {
      const others: Setting[] = key === undefined ? [] : (partners.get(key) ?? [])
      if (demand && own.length + others.length > 2) return []
      return own.flatMap((after, at) => (others[at] ? { before: others[at], after } : []))
    },
  )
  for (const { before, after } of pairs) {
    unpaired.before.delete(before)
    unpaired.after.delete(after)
  }
  return pairs
}

/**
 * Pairs two versions of the same line that differ only in how much of it they hide. A redacted value ends in `§CHECKSUM`.
 * Stored settings may show more of a line than is safe, and a difference would print that part.
 * Each side takes a turn as the `redacted` one. A plain value of the other side is paired by the checksum that it would get.
 */
function takeRedacted(unpaired: Record<Side, Set<Setting>>): Pair[] {
  return (['before', 'after'] as const).flatMap(redacted =>
    takePairs(unpaired, ({ name, value, block, file, line }, side) => {
      const [, sum = side === redacted ? undefined : checksumOfSecret(value)] = value.split('§')
      return sum && line && !block ? `${file}:${line} ${name} ${sum}` : undefined
    }),
  )
}

function formatWithoutBlock({ name, value, label = '' }: Setting): string {
  return `${name}\n${value}\n${label}`
}

function formatSetting(setting: Setting): string {
  return `${formatWithoutBlock(setting)}{${setting.block?.map(formatSetting).join() ?? ''}}`
}

/**
 * Returns the value of a setting, with a checksum of its block.
 * So a block that comes back with other content counts as changed.
 */
function summarize(setting: Setting): string {
  const { name, value, shown = value, label = '', block } = setting
  return block ? withChecksum(value || label.replace(`${name} `, ''), formatSetting(setting)) : shown
}

function nameBlock({ name, value, label }: Setting): string {
  return label ?? `${name} ${value}`.trim()
}

/**
 * Replaces the names and addresses of the two hosts in a text by `(own)` and `(other)`, as seen from `side`.
 * A word of both stays.
 */
function hideIdentity(text: string, side: Side, hosts: Identities): string {
  const own: ReadonlySet<string> = hosts[side]
  const other: ReadonlySet<string> = hosts[side === 'before' ? 'after' : 'before']
  return text.replace(wordOfSetting, word =>
    own.has(word) === other.has(word) ? word : own.has(word) ? '(own)' : '(other)',
  )
}

interface Move {
  readonly setting: Setting
  /** The old position, from 1, among the settings of this name that both sides have. */
  readonly from: number
  readonly to: number
}

/** Returns, for each name, the setting that has moved furthest. Only settings whose order matters (`isOrdered`) count. */
function findMoves(pairs: readonly Pair[], before: readonly Setting[], after: readonly Setting[]): Move[] {
  const partners = new Map(pairs.flatMap(pair => (pair.after.isOrdered ? [[pair.before, pair.after]] : [])))
  const paired = new Set(partners.values())
  const positions = new Map<Setting, number>()
  const inOldOrder: Setting[] = before.flatMap(each => partners.get(each) ?? [])
  for (const same of Map.groupBy(inOldOrder, ({ name }) => name).values())
    for (const [at, each] of same.entries()) positions.set(each, at + 1)
  const measure = ({ from, to }: Move): number => Math.abs(from - to)
  const inNewOrder: Setting[] = after.filter(each => paired.has(each))
  return groupAlike(inNewOrder, ({ name }) => name).flatMap(same =>
    same
      .map((setting, at): Move => ({ setting, from: positions.get(setting) ?? 0, to: at + 1 }))
      .filter(move => measure(move) > 0)
      .sort(
        (one, other) => measure(other) - measure(one) || one.setting.value.localeCompare(other.setting.value),
      )
      .slice(0, 1),
  )
}
