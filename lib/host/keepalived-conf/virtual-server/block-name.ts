import { quote } from '@lvs/plugin/text'
import { type Statement, textOf } from '../tree.ts'
import { inBlock, type Owner } from '../value.ts'
import type { SocketAddress } from '../values/address.ts'

/** Returns the name of a block, which is the first two words after its keyword: an address and a port, `fwmark 5`, `group WEB`. */
export function nameBlock({ words }: Pick<Statement, 'words'>): string {
  return textOf(words.slice(1, 3))
}

/** Reports parts of an address and port that keepalived does not read as they are written. */
export function checkSocketAddressWords(place: SocketAddress, { words }: Statement, draft: Owner): void {
  const [, address, port, ...extra] = words
  if (place.problem !== undefined) {
    const text = `port ${place.problem}: keepalived uses ${place.port}${inBlock(draft)}`
    draft.report('misread-number', port?.mark, text, 'Write a number from 1 to 65535')
  }
  const ignored = textOf(extra)
  if (place.ignored === '' && ignored === '') return
  const text = `keepalived ignores ${quote([place.ignored, ignored].filter(each => each !== '').join(' '))}${inBlock(draft)}`
  const mark = (place.ignored === '' ? extra[0] : address)?.mark
  const isHarmless = ignored === '' && /^\/(?:32|128)$/.test(place.ignored)
  draft.report(isHarmless ? 'unused-words' : 'ignored-words', mark, text, 'Write only an address and a port')
}
