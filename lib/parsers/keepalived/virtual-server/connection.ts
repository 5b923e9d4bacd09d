import { countBytes } from '../../../core/bytes.ts'
import { quote } from '../../../core/text.ts'
import type { Word } from '../tree.ts'
import { inBlock, oneWord, refuseLine, refuseWord } from '../value.ts'
import { readSocketAddress } from '../values/address.ts'
import type { CheckerDraft } from './draft.ts'

// Lines about the connection of a check: check_api.c of keepalived.

/** Reads an address that must have the family of the other one. If keepalived refuses it, returns the reason. */
function readAddress(word: Word, other: 4 | 6 | undefined) {
  const place = readSocketAddress(word)
  if ('refused' in place || other === undefined || other === place.family) return place
  return { refused: `${quote(word.text)} is IPv${place.family}, but the other address is IPv${other}` }
}

export const connectIp = oneWord<CheckerDraft>('an IP address', (draft, word, keyword) => {
  const place = readAddress(word, draft.bindFamily)
  draft.family = 'refused' in place ? undefined : place.family
  draft.address = 'refused' in place ? undefined : place.address
  if (!('refused' in place)) return true
  const text = `${keyword} ${place.refused}: the check has no address to connect to${inBlock(draft)}`
  draft.report('invalid-setting', word.mark, text, 'Write an IP address')
  return false
})

export const bindTo = oneWord<CheckerDraft>('an IP address', (draft, word, keyword) => {
  const place = readAddress(word, draft.family)
  draft.bindFamily = 'refused' in place ? undefined : place.family
  draft.bindAddress = 'refused' in place ? undefined : place.address
  return 'refused' in place ? refuseLine(draft, word, `${keyword} ${place.refused}`) : true
})

export const bindInterface = oneWord<CheckerDraft>('the name of an interface', (draft, word, keyword) => {
  if (countBytes(word.text) > 15) return refuseWord(draft, keyword, word, 'has more than 15 characters')
  draft.bindInterface = word.text
  return true
})
