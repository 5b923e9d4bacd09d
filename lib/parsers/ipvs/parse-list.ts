import type { Protocol } from '../../core/service.ts'
import { quote } from '../../core/text.ts'
import type { ServiceDraft } from './drafts.ts'
import { parseDecimal, readEndpoint, readMark, readMask } from './field.ts'
import type { RowFormat } from './rows.ts'
import type { TableService } from './table.ts'
import { TableError } from './table-error.ts'

/**
 * Rows of `ipvsadm -Ln`, as ipvsadm.c of 1.26 to 1.31 writes them. ipvsadm 1.26 shows `ops` and `pe` only if a virtual
 * server is persistent, and SCTP as UDP; its output does not show that it is 1.26.
 */
export const listFormat: RowFormat = { readService, readEndpoint }

function readService(kind: string, place: string, words: readonly string[]): ServiceDraft {
  if (kind !== 'FWM') {
    const service = { kind: 'address', protocol: kind as Protocol, ...readEndpoint(place) } as const
    return { service, ...readSettings(words, service.family), servers: new Map() }
  }
  const family = words[0] === 'IPv6' ? 6 : 4
  const settings = readSettings(family === 6 ? words.slice(1) : words, family)
  return { service: { kind: 'fwmark', family, mark: readMark(place) }, ...settings, servers: new Map() }
}

/** `wlc (sh-port) persistent 60 mask 255.255.255.0 pe sip ops` */
function readSettings([scheduler = '', ...words]: readonly string[], family: 4 | 6) {
  let flags: readonly string[] = []
  let onePacket = false
  let persistence: TableService['persistence']
  for (let at = 0; at < words.length; at++) {
    const word = words[at] ?? ''
    if (word === 'ops') onePacket = true
    else if (word.startsWith('(') && word.endsWith(')')) flags = word.slice(1, -1).split(',')
    else if (word === 'persistent') {
      const timeout = parseDecimal(words[++at], 2 ** 32 - 1)
      if (timeout === undefined)
        throw new TableError(`invalid timeout ${quote(words[at] ?? '')}, expected seconds`)
      persistence = { timeout, granularity: family === 6 ? 128 : 32 }
    } else if (word === 'mask' && persistence !== undefined) {
      persistence = { ...persistence, granularity: readMask(words[++at], family) }
    } else if (word === 'pe') {
      const engine = words[++at]
      if (persistence !== undefined) persistence = { ...persistence, engine }
    } else {
      const expected = '(flags), persistent SECONDS, mask MASK, pe NAME or ops'
      throw new TableError(`unknown flag ${quote(word)}, expected ${expected}`)
    }
  }
  return { scheduler, flags, onePacket, persistence }
}
