import { quote } from '../../../core/text.ts'
import { inBlock, oneWord, refuseWord, takeNumber } from '../value.ts'
import { readUnsigned } from '../values/numbers.ts'
import { setFamily, type VirtualServerDraft } from './draft.ts'

const exampleMask = 'Write a mask such as 255.255.255.0'

/**
 * persistence_granularity: a mask for IPv4, a prefix length for IPv6. keepalived decides by the family known so far.
 * Like ipvsadm and the kernel, it accepts any IPv4 address in any form as a mask: pgr_handler() of check_parser.c.
 */
export const granularity = oneWord<VirtualServerDraft>(
  'a mask such as 255.255.255.0, for IPv6 a prefix length',
  (draft, word, keyword) => {
    const family = draft.family ?? (word.text.includes('.') ? 4 : 6)
    if (family === 6) {
      const reading = readUnsigned(word, 1, 128)
      const value = takeNumber(
        draft,
        keyword,
        word,
        reading,
        { strict: true },
        'Write a number from 1 to 128',
      )
      if (value === undefined) return false
      draft.granularity = value
    } else {
      const mask = readNumericAddress(word.text)
      if (mask === undefined) return refuseWord(draft, keyword, word, 'is not a mask', exampleMask)
      const bits = mask.toString(2).padStart(32, '0')
      draft.granularity = bits.replaceAll('0', '').length
      if (/01|^0/.test(bits)) {
        const text = `keepalived reads ${keyword} ${quote(word.text)} as the mask ${dotted(mask)}: unrelated clients share a real server${inBlock(draft)}`
        const isLength = /^\d+$/.test(word.text) && mask >= 1 && mask <= 32
        const hint = isLength ? `Write ${dotted(2 ** 32 - 2 ** (32 - mask))}` : exampleMask
        draft.report('odd-granularity', word.mark, text, hint)
      }
    }
    setFamily(draft, family, word.mark)
    draft.persistence ??= { value: 360, mark: word.mark }
    return true
  },
)

/**
 * Reads an address like inet_aton(3): one to four numbers, decimal, octal or hexadecimal. The last one fills the
 * remaining bytes.
 */
function readNumericAddress(text: string): number | undefined {
  const parts = text.split('.')
  if (parts.length > 4 || !parts.every(part => /^(?:0[xX][0-9A-Fa-f]+|0[0-7]*|[1-9]\d*)$/.test(part)))
    return undefined
  const numbers = parts.map(part => (/^0\d/.test(part) ? Number.parseInt(part, 8) : Number(part)))
  const last = numbers.pop() ?? 0
  if (numbers.some(number => number > 255) || last >= 256 ** (4 - numbers.length)) return undefined
  return numbers.reduce((sum, number, at) => sum + number * 256 ** (3 - at), last)
}

function dotted(mask: number): string {
  return [24, 16, 8, 0].map(shift => Math.floor(mask / 2 ** shift) % 256).join('.')
}
