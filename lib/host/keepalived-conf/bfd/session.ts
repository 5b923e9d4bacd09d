/** Reads the bfd_instance blocks of keepalived.conf, and reports those that keepalived ignores. */

import { countBytes } from '#data/bytes.ts'
import type { LineMark } from '#data/mark.ts'
import type { BlockDraft, Value, Written } from '../keyword.ts'
import { nameOf, quoted } from '../report.ts'
import type { Statement, Word } from '../tree.ts'
import { oneWord, readReverse, refuseLine, takeNumber } from '../value.ts'
import { readSocketAddress, type SocketAddress } from '../values/address.ts'
import { readInt } from '../values/numbers.ts'

export interface BfdConfigDraft extends BlockDraft {
  readonly names: Set<string>
  readonly sessions: Map<string, SessionDraft>
}

export interface SessionDraft extends BlockDraft {
  readonly name: Word
  neighbour?: SocketAddress
  source?: SocketAddress
  hops?: Written<number>
  ttl?: Written<number>
}

/** Begins a bfd_instance; undefined if keepalived ignores it because of its name. */
export function openSession(
  { names, report }: BfdConfigDraft,
  { words: [, name] }: Statement,
): SessionDraft | undefined {
  if (name === undefined) return undefined
  const draft: SessionDraft = { owner: `bfd_instance ${nameOf(name.text)}`, taken: new Map(), report, name }
  const isTaken = names.has(name.text)
  if (countBytes(name.text) <= 31 && !isTaken) return draft
  if (isTaken) drop(draft, name.mark, 'is defined twice', 'Give it its own name')
  else drop(draft, name.mark, `has a name of ${name.text.length} characters`, 'Use at most 31 characters')
  return undefined
}

/** Reports that keepalived ignores the whole session. */
function drop(draft: SessionDraft, mark: LineMark, problem: string, hint: string): void {
  draft.dropped = true
  draft.report('bfd-instance-lost', mark, `${draft.owner} ${problem}: keepalived ignores it`, hint)
}

export const neighbour = oneWord<SessionDraft>((draft, word, keyword) => {
  const place = readSocketAddress(word)
  if ('refused' in place)
    drop(draft, word.mark, `has the invalid ${keyword} ${quoted(word)}`, `Write: ${keyword} ADDRESS`)
  else draft.neighbour = place
})

export const source = oneWord<SessionDraft>((draft, word, keyword) => {
  const place = readSocketAddress(word)
  if ('refused' in place)
    refuseLine(draft, word.mark, `${keyword} ${place.refused}`, `Write: ${keyword} ADDRESS`)
  else draft.source = place
})

/**
 * The value of `weight` in a bfd_instance.
 * The VRRP process reads it, but its problems are reported with those of the other settings.
 */
export const weight: Value<SessionDraft> = {
  take: (draft, statement) => {
    const { keyword } = statement
    const [, word] = statement.words
    if (word === undefined) return
    const hint = 'Write a number from -253 to 253'
    const value = takeNumber(draft, keyword, word, readInt(word, -253, 253), { strict: true }, hint)
    if (value !== undefined) readReverse(draft, statement)
  },
}

/** Ends a bfd_instance. keepalived ignores one without a neighbour, and one that has the same addresses as another. */
export function closeSession(draft: SessionDraft, { names, sessions, report }: BfdConfigDraft): void {
  const {
    name: { text: name, mark },
    owner,
    neighbour,
    source,
    hops,
  } = draft
  if (draft.dropped) return
  names.add(name)
  if (neighbour === undefined) {
    drop(draft, mark, 'has no neighbour', 'Write: neighbor_ip ADDRESS')
    return
  }
  if (source !== undefined && source.family !== neighbour.family) {
    const problem = `has source_ip ${source.address} but neighbor_ip ${neighbour.address}`
    drop(draft, mark, problem, 'Write two IPv4 addresses or two IPv6 addresses')
    return
  }
  // The defaults of keepalived for ttl (IPv4) and hoplimit (IPv6).
  const ttl = draft.ttl?.value ?? (neighbour.family === 6 ? 64 : 255)
  if (hops !== undefined && hops.value > ttl) {
    const text = `max_hops ${hops.value} is above the ttl of ${ttl}: keepalived uses ${ttl} (${owner})`
    report('bfd-value', mark, text, `Write a max_hops of at most ${ttl}, or a higher ttl`)
  }
  const addresses = `${source?.address} ${neighbour.address}`
  const first = sessions.get(addresses)
  if (first === undefined) sessions.set(addresses, draft)
  else
    drop(
      draft,
      mark,
      `has the same addresses as ${first.owner}`,
      'Change its source_ip, or remove one of the two',
    )
}
