import { quote } from '@lvs/plugin/text'
import { fix } from '#findings/action.ts'
import type { Diagnostic } from '../diagnostic.ts'
import type { Statement } from '../tree.ts'
import { readSocketAddress } from '../values/address.ts'
import { checkSocketAddressWords, nameBlock } from './block-name.ts'
import type { RealServerDraft, VirtualServerDraft } from './draft.ts'
import { fitsFamily } from './family.ts'

/**
 * Returns the reason if keepalived skips a whole real_server block, like alloc_rs() of check_data.c.
 * A wrong family is not such a reason: keepalived removes that real server at the end of its block.
 */
export function refuseRealServer(
  words: Statement['words'],
  _seen: Set<string>,
  outer: readonly Statement[],
): Diagnostic | undefined {
  const [, address, port] = words
  const place = address === undefined ? undefined : readSocketAddress(address, port)
  if (address === undefined || place === undefined || !('refused' in place)) return undefined
  const server = outer.find(({ keyword }) => keyword === 'virtual_server')
  const of = server === undefined ? '' : ` (virtual server ${nameBlock(server)})`
  return {
    rule: 'invalid-real-server',
    text: `keepalived skips the whole block of real server ${quote(nameBlock({ words }))}: ${place.refused}${of}`,
    mark: address.mark,
    hint: [fix('Write real_server ADDRESS PORT, both in numbers')],
  }
}

/**
 * Creates the draft of a real_server. Returns undefined if keepalived refuses it.
 * The real server inherits the forwarding method only from lines above it.
 */
export function openRealServer(outer: VirtualServerDraft, statement: Statement): RealServerDraft | undefined {
  const [{ mark }, word, port] = statement.words
  const place = word === undefined ? undefined : readSocketAddress(word, port)
  if (place === undefined || 'refused' in place) return undefined
  const name = nameBlock(statement)
  const draft: RealServerDraft = {
    owner: `real server ${name} of ${outer.owner}`,
    taken: new Map(),
    report: outer.report,
    world: outer.world,
    name,
    mark,
    family: place.family,
    address: place.address,
    port: place.port,
    method: outer.method,
    tunnel: outer.tunnel,
    scripts: [],
    checkers: [],
    checkBlocks: 0,
    bound: new Set(),
  }
  checkSocketAddressWords(place, statement, draft)
  return draft
}

export function closeRealServer(
  draft: RealServerDraft,
  outer: VirtualServerDraft,
  statement: Statement,
): void {
  if (fitsFamily(outer, 'real server', draft, statement)) outer.realServers.push(draft)
}
