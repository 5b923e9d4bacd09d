/** Parses sorry_server and its settings. Each `take` stores a line in the draft, and returns false if keepalived ignores it. */

import { quote } from '@lvs/plugin/text'
import type { Value } from '../keyword.ts'
import type { Statement } from '../tree.ts'
import { inBlock } from '../value.ts'
import { readSocketAddress } from '../values/address.ts'
import { checkSocketAddressWords, nameBlock } from './block-name.ts'
import type { SorryDraft, VirtualServerDraft } from './draft.ts'
import { takeMethod } from './forwarding.ts'

export const sorryServer: Value<VirtualServerDraft> = {
  take: (draft, statement) => {
    const [, word, port] = statement.words
    if (word === undefined) return false
    const place = readSocketAddress(word, port)
    const name = nameBlock(statement)
    const { mark } = word
    if ('refused' in place) {
      const text = `keepalived ignores sorry server ${quote(name)}: ${place.refused}${inBlock(draft)}`
      draft.report('invalid-sorry-server', mark, text, 'Write sorry_server ADDRESS PORT, both in numbers')
      return false
    }
    checkSocketAddressWords(place, statement, { ...draft, owner: `sorry server ${name} of ${draft.owner}` })
    const { family, address, port: number } = place
    const { method, tunnel } = draft
    draft.sorry = { name, mark, family, address, port: number, method, tunnel, inhibit: false }
    return true
  },
}

/** Returns the parser for a setting of the sorry server. keepalived ignores such a setting unless sorry_server is above it. */
function ofSorry(
  take: (sorry: SorryDraft, draft: VirtualServerDraft, statement: Statement) => void,
): Value<VirtualServerDraft> {
  return {
    take: (draft, statement) => {
      if (draft.sorry !== undefined) {
        take(draft.sorry, draft, statement)
        return true
      }
      const { keyword, words } = statement
      const text = `keepalived ignores ${keyword}: sorry_server is missing above it${inBlock(draft)}`
      draft.report('misplaced-sorry-setting', words[0].mark, text, 'Put it below sorry_server')
      return false
    },
  }
}

export const sorryInhibit = ofSorry(sorry => {
  sorry.inhibit = true
})

export const sorryMethod = ofSorry((sorry, draft, statement) => {
  const copy = { ...draft, method: sorry.method, tunnel: sorry.tunnel }
  if (!takeMethod(copy, statement)) return
  sorry.method = copy.method
  sorry.tunnel = copy.tunnel
})
