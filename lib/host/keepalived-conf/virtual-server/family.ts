/** Determines the address family (IPv4 or IPv6) of a virtual_server block, and checks that its servers match it. */

import { endOf, type Note } from '../report.ts'
import type { Statement } from '../tree.ts'
import { inBlock, oneWord, refuseWord } from '../value.ts'
import { type ServerDraft, setFamily, type VirtualServerDraft } from './draft.ts'

/** Parses ip_family. The first line that implies a family decides it. */
export const family = oneWord<VirtualServerDraft>((draft, word, keyword) => {
  const given = word.text === 'inet' ? 4 : word.text === 'inet6' ? 6 : undefined
  if (given === undefined)
    return refuseWord(draft, keyword, word, 'is neither inet nor inet6', 'Write inet or inet6')
  setFamily(draft, given, word.mark)
  return (
    draft.family === given ||
    refuseWord(draft, keyword, word, `contradicts the IPv${draft.family} addresses above`)
  )
})

/** Whether a server has the family of its virtual server. With tunnels the families may differ. */
export function fitsFamily(
  draft: VirtualServerDraft,
  kind: 'real server' | 'sorry server',
  server: ServerDraft,
  statement: Statement,
): boolean {
  if (server.method === 'TUN') return true
  setFamily(draft, server.family, server.mark)
  if (draft.family === server.family) return true
  const { familyMark: mark } = draft
  const decided: readonly Note[] =
    mark === undefined ? [] : [{ mark, text: `this makes the virtual server IPv${draft.family}` }]
  const text = `keepalived ignores ${kind} ${server.name}: it is IPv${server.family}, but the virtual server is IPv${draft.family}${inBlock(draft)}`
  const hint = `Only with ${kind === 'real server' ? 'lvs_method' : 'sorry_server_lvs_method'} TUN may the families differ`
  draft.report('family-mismatch', server.mark, text, hint, ...endOf(statement), ...decided)
  return false
}

/** Completes the block, like vs_end_handler() of check_parser.c. */
export function closeVirtualServer(draft: VirtualServerDraft): void {
  const { sorry, statement, front, realServers } = draft
  if (sorry !== undefined && !fitsFamily(draft, 'sorry server', sorry, statement)) draft.sorry = undefined
  if (draft.family !== undefined || front.kind === 'group') return
  // Only a firewall mark without servers other than tunnels has no family yet. It gets theirs, or IPv4 if they differ.
  const [only = 4, second] = new Set([draft.sorry, ...realServers].flatMap(each => each?.family ?? []))
  draft.family = second === undefined ? only : 4
}
