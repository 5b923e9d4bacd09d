/** Parses unicast_* and mcast_*, the source and destination of adverts. See vrrp_parser.c and vrrp_data.c of keepalived. */

import { multicastFamily } from '../global/values.ts'
import type { Value } from '../keyword.ts'
import { quoted } from '../report.ts'
import type { Statement, Word } from '../tree.ts'
import { inBlock, oneWord } from '../value.ts'
import { parseSocketAddress } from '../values/address.ts'
import { readUnsigned } from '../values/numbers.ts'
import { noteSince } from '../version.ts'
import type { InstanceDraft } from './draft.ts'

/** Wraps the parser of a keyword that makes the instance send unicast. */
export function impliesUnicast(value: Value<InstanceDraft>): Value<InstanceDraft> {
  return {
    ...value,
    take: (draft, statement, rules) => {
      draft.unicast ??= { value: statement.keyword, mark: statement.words[0].mark }
      return value.take(draft, statement, rules) !== false
    },
  }
}

/**
 * Reads an address. The first address decides the family of the instance. Returns undefined if keepalived ignores it.
 */
function takeAddress(draft: InstanceDraft, what: string, word: Word) {
  const address = parseSocketAddress(word.text)
  const family = address === undefined ? undefined : (draft.family ?? address.family)
  if (family !== undefined) draft.family = family
  if (address !== undefined && address.family === family) return address
  const problem = address === undefined ? 'is not an IP address' : `is not an IPv${family} address`
  const text = `${what} ${quoted(word)} ${problem}: keepalived ignores it${inBlock(draft)}`
  draft.report('vrrp-address', word.mark, text, `Write one IPv${family ?? 4} address`)
  return undefined
}

export const source = oneWord<InstanceDraft>((draft, word, keyword) => {
  const address = takeAddress(draft, keyword, word)
  if (address !== undefined) draft.source = { family: address.family, value: address.text, mark: word.mark }
  else if (parseSocketAddress(word.text) !== undefined) draft.source = undefined
})

export const multicastGroup = oneWord<InstanceDraft>((draft, word, keyword) => {
  if (parseSocketAddress(word.text) !== undefined) draft.multicastGroup = undefined
  const address = takeAddress(draft, keyword, word)
  if (address === undefined) return
  const { family, text: value } = address
  if (isMulticast(family, value)) {
    draft.multicastGroup = { value, mark: word.mark }
    return
  }
  const what = family === 6 ? 'link-local multicast address' : 'multicast address'
  const text = `${keyword} ${quoted(word)} is not a ${what}: keepalived ignores it${inBlock(draft)}`
  const hint = `Write: ${keyword} ${family === 6 ? 'ff02::12' : '224.0.0.18'}`
  draft.report('vrrp-address', word.mark, text, hint)
})

/** Whether the address is in 224.0.0.0/4, or for IPv6 is a link-local multicast address such as ff02::12. */
function isMulticast(family: 4 | 6, text: string): boolean {
  return family === 6 ? /^ff[0-9a-f]2:/.test(text) : multicastFamily(text) === 4
}

export const peers: Value<InstanceDraft> = {
  take: (draft, { block }) => {
    for (const line of block?.statements ?? []) readPeer(line, draft)
  },
}

function readPeer({ words: [word, ...options] }: Statement, draft: InstanceDraft): void {
  const address = takeAddress(draft, 'peer', word)
  if (address === undefined) return
  const { report } = draft
  const isKnown = draft.listed.has(`peer ${address.text}`)
  if (isKnown && report.changes.has('removesDoublePeers')) {
    const text = `${draft.owner} has peer ${quoted(word)} twice: keepalived ignores this line`
    report('no-effect', word.mark, text, 'Remove the line')
    return
  }
  const ttl = options.find(({ text }) => text === 'min_ttl' || text === 'max_ttl')
  if (ttl !== undefined && !report.changes.has('readsPeerTtl')) {
    const text = `keepalived ignores ${ttl.text} ${noteSince('readsPeerTtl')} (peer ${quoted(word)})`
    report('unused-words', ttl.mark, text, 'Upgrade, or remove it')
  }
  const limits = { min_ttl: 0, max_ttl: 255 }
  for (let at = 0; at < options.length; at += 2) {
    const [name, value] = [options[at], options[at + 1]]
    if (name === undefined) break
    const { value: limit, problem = 'has no value' } = value === undefined ? {} : readUnsigned(value, 0, 255)
    if (limit === undefined) {
      const text = `${quoted(name)} ${problem} (peer ${quoted(word)})`
      report('vrrp-value', (value ?? name).mark, text, 'Write one address on each line')
    } else if (name.text === 'min_ttl' || name.text === 'max_ttl') limits[name.text] = limit
    else {
      const text = `unknown word ${quoted(name)} (peer ${quoted(word)})`
      report('vrrp-value', name.mark, text, 'Use min_ttl and max_ttl')
      break
    }
  }
  if (limits.min_ttl > limits.max_ttl) {
    const text = `peer ${quoted(word)} has a min_ttl above its max_ttl: keepalived drops all its adverts`
    report('vrrp-value', word.mark, text)
  }
  draft.listed.add(`peer ${address.text}`)
  draft.peers.push({ value: address.text, mark: word.mark })
}
