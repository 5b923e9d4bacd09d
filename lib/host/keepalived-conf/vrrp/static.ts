/**
 * Parses the top-level blocks of the VRRP process that belong to no instance, such as static_ipaddress, track_group and
 * garp_group. See keepalived's vrrp_parser.c.
 */

import type { BlockDraft, Value, Written } from '../keyword.ts'
import { endOf, quoted } from '../report.ts'
import type { Statement, Word } from '../tree.ts'
import { readDecimal } from '../values/numbers.ts'
import { readAddressLine } from './address-line.ts'
import { noteInterfaces, type VrrpProcessDraft } from './draft.ts'

export const staticAddresses: Value<VrrpProcessDraft> = {
  take: (world, { keyword, block }) => {
    for (const line of block?.statements ?? []) {
      const device = readAddressLine(line, world.report, world.trackGroups)?.device
      if (device !== undefined) world.interfaces.push({ name: device.value, by: keyword, mark: device.mark })
    }
  },
}

export function openTrackGroup(
  { report, trackGroups }: VrrpProcessDraft,
  { words: [, name] }: Statement,
): BlockDraft {
  if (name !== undefined) trackGroups.add(name.text)
  return { owner: '', taken: new Map(), report }
}

/** Parses the members of a track_group. It does not matter here whether these instances exist. */
export const trackMembers: Value<BlockDraft> = {
  take: (_draft, { block }) => block !== undefined && block.statements.length > 0,
}

export function closeTrackGroup(
  { taken, report }: BlockDraft,
  _world: VrrpProcessDraft,
  statement: Statement,
): void {
  const [head, name] = statement.words
  // `taken` has the keywords that were used, so it is empty unless a group block has members.
  if (taken.size > 0 || !statement.block?.statements.length) return
  report('vrrp-value', head.mark, `track_group ${name === undefined ? '' : quoted(name)} has no members`)
}

export interface GarpDraft extends BlockDraft {
  readonly world: VrrpProcessDraft
  interval?: Written<number>
}

export function openGarpGroup(world: VrrpProcessDraft): GarpDraft {
  return { owner: 'garp_group', taken: new Map(), report: world.report, world }
}

export function closeGarpGroup(
  { interval, report }: GarpDraft,
  _world: VrrpProcessDraft,
  statement: Statement,
): void {
  if (interval !== undefined) return
  const text = 'a garp_group has neither garp_interval nor gna_interval: keepalived removes it'
  report('vrrp-value', statement.words[0].mark, text, 'Write: garp_interval 0.001', ...endOf(statement))
}

function addInterface({ world, report }: GarpDraft, statement: Statement, word: Word): void {
  noteInterfaces({ ...world, owner: 'garp_group' }, statement, [word])
  if (!world.garp.has(word.text)) world.garp.add(word.text)
  else {
    const text = `interface ${quoted(word)} is in a garp_group already: keepalived ignores it here`
    report('given-twice', word.mark, text, 'Remove it from one of the two')
  }
}

export const garpInterface: Value<GarpDraft> = {
  take: (draft, statement) => {
    const [, word] = statement.words
    if (word !== undefined) addInterface(draft, statement, word)
  },
}

export const garpInterfaceList: Value<GarpDraft> = {
  take: (draft, statement) => {
    const words = (statement.block?.statements ?? []).flatMap(line => line.words)
    for (const word of words) addInterface(draft, statement, word)
    if (words.length > 0) return
    const text = 'interfaces of a garp_group is empty'
    draft.report('vrrp-value', statement.words[0].mark, text, 'Remove the block', ...endOf(statement))
  },
}

const linkbeatTypes = ['MII', 'ETHTOOL', 'IOCTL']

export const linkbeatInterfaces: Value<VrrpProcessDraft> = {
  take: ({ report }, { keyword, block }) => {
    for (const { words } of block?.statements ?? []) {
      const [, type, more] = words
      if (type === undefined || (linkbeatTypes.includes(type.text) && more === undefined)) continue
      const text = `unknown word ${quoted(more ?? type)} (${keyword})`
      report('vrrp-value', type.mark, text, 'Write MII, ETHTOOL, IOCTL or nothing')
    }
  },
}

export const interfaceDelays: Value<VrrpProcessDraft> = {
  take: ({ report }, { keyword, block }) => {
    for (const word of (block?.statements ?? []).flatMap(({ words }) => words.slice(1, 3))) {
      const { problem } = readDecimal(word, 0, 255, 6)
      const text = `delay ${problem}: keepalived ignores this line (${keyword})`
      if (problem !== undefined) report('vrrp-value', word.mark, text, 'Write seconds, from 0 to 255')
    }
  },
}
