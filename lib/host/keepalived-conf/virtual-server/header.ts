/** Parses the first line of a virtual_server block: an address and a port, `fwmark N` or `group NAME`. */

import { quote } from '@lvs/plugin/text'
import type { LineMark } from '#data/mark.ts'
import { fix } from '#findings/action.ts'
import type { Diagnostic } from '../diagnostic.ts'
import { type Statement, textOf } from '../tree.ts'
import { inBlock, takeNumber } from '../value.ts'
import { readSocketAddress } from '../values/address.ts'
import { readUnsigned, unsignedMax } from '../values/numbers.ts'
import { checkSocketAddressWords, nameBlock } from './block-name.ts'
import type { CheckerProcessDraft, VirtualServerDraft, VirtualServerSelector } from './draft.ts'

/** Returns the reason if keepalived skips a whole virtual_server block, like alloc_vs() of check_data.c. */
export function refuseVirtualServer(words: Statement['words']): Diagnostic | undefined {
  const front = readVirtualServerSelector(words)
  if (front === undefined || !('refused' in front)) return undefined
  return {
    rule: 'invalid-virtual-server',
    text: `keepalived skips the whole block of virtual server ${quote(nameBlock({ words }))}: ${front.refused}`,
    mark: front.mark,
    hint: [
      fix('Write virtual_server ADDRESS PORT, virtual_server fwmark NUMBER or virtual_server group NAME'),
    ],
  }
}

/** Reads the words before the block, like alloc_vs() of check_data.c. */
function readVirtualServerSelector([, first, second]: Statement['words']):
  | VirtualServerSelector
  | { readonly refused: string; readonly mark: LineMark }
  | undefined {
  if (first === undefined) return undefined
  const { text, mark } = first
  if (text !== 'group' && text !== 'fwmark') {
    const place = readSocketAddress(first, second)
    if ('refused' in place) return { ...place, mark }
    const { address, family, port } = place
    return { kind: 'address', address, family, port }
  }
  if (second === undefined) return { refused: `${text} has no value, and keepalived crashes on it`, mark }
  if (text === 'group') return { kind: 'group', group: second.text }
  const { value, lenient, problem } = readUnsigned(second, 0, unsignedMax)
  const fwmark = value ?? lenient
  return fwmark === undefined
    ? { refused: `its mark ${problem}`, mark: second.mark }
    : { kind: 'fwmark', fwmark }
}

/** Creates the draft of a virtual_server. Returns undefined if keepalived refuses it, which the parser has reported. */
export function openVirtualServer(
  world: CheckerProcessDraft,
  statement: Statement,
): VirtualServerDraft | undefined {
  const { words } = statement
  const front = readVirtualServerSelector(words)
  if (front === undefined || 'refused' in front) return undefined
  const name = nameBlock(statement)
  const draft: VirtualServerDraft = {
    owner: `virtual server ${name}`,
    taken: new Map(),
    report: world.report,
    world,
    name,
    mark: words[0].mark,
    statement,
    front,
    scripts: [],
    ...(front.kind === 'address' ? { family: front.family } : {}),
    flags: new Set(),
    realServers: [],
  }
  checkSelectorWords(draft)
  world.virtualServers.push(draft)
  return draft
}

/** Reports words before the block that keepalived does not read as they are written. */
function checkSelectorWords(draft: VirtualServerDraft): void {
  const { front, statement } = draft
  const [, first, second, ...extra] = statement.words
  if (first === undefined) return
  if (front.kind === 'address') {
    const place = readSocketAddress(first, second)
    if ('address' in place) checkSocketAddressWords(place, statement, draft)
    return
  }
  if (front.kind === 'fwmark' && second !== undefined)
    takeNumber(draft, 'fwmark', second, readUnsigned(second, 0, unsignedMax))
  if (extra.length === 0) return
  const text = `keepalived ignores ${quote(textOf(extra))}${inBlock(draft)}`
  draft.report('ignored-words', extra[0]?.mark, text, 'Remove it')
}
