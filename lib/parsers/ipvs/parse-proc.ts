import type { Protocol } from '../../core/service.ts'
import { quote } from '../../core/text.ts'
import type { ServiceDraft } from './drafts.ts'
import { countBits, parseHex, parseUnsigned, readHexEndpoint } from './field.ts'
import type { RowFormat } from './rows.ts'
import { TableError } from './table-error.ts'

/**
 * Rows of `/proc/net/ip_vs`, as the kernel's ip_vs_ctl.c writes them: addresses, ports and marks in hexadecimal, persistence
 * timeouts in jiffies. They lack scheduler flags, persistence engines, the family of a firewall mark, and one-packet
 * scheduling of an IPv6 address.
 */
export const procFormat: RowFormat = { readService, readEndpoint: readHexEndpoint }

function readService(
  kind: string,
  place: string,
  [scheduler = '', ...rest]: readonly string[],
): ServiceDraft {
  const onePacket = rest[0] === 'ops'
  const service: ServiceDraft['service'] =
    kind === 'FWM'
      ? { kind: 'fwmark', family: 4, mark: readHexMark(place) }
      : { kind: 'address', protocol: kind as Protocol, ...readHexEndpoint(place) }
  const isAddress6 = service.kind === 'address' && service.family === 6
  const draft = { service, scheduler, onePacket: isAddress6 ? undefined : onePacket, servers: new Map() }
  const flags = onePacket ? rest.slice(1) : rest
  if (flags.length === 0) return { ...draft, familyUnknown: kind === 'FWM' }
  const [word, jiffies, digits] = flags
  const [timeout, mask] = [parseUnsigned(jiffies), parseHex(digits, 8)]
  if (word !== 'persistent' || timeout === undefined || mask === undefined || flags.length !== 3) {
    const expected = 'persistent, jiffies, and a mask in eight hexadecimal digits'
    throw new TableError(`unknown flags ${quote(flags.join(' '))}, expected ${expected}`)
  }
  const family = kind === 'FWM' ? familyOfMask(mask) : service.family
  const granularity = family === 6 ? mask >>> 24 : countBits(mask)
  return { ...draft, service: { ...service, family }, persistence: { timeout, granularity } }
}

function readHexMark(word: string): number {
  const mark = parseHex(word, 8)
  if (mark !== undefined && mark > 0) return mark
  throw new TableError(`invalid firewall mark ${quote(word)}, expected eight hexadecimal digits`)
}

/**
 * For IPv6 the mask is a number of bits, and the kernel swaps its bytes like those of an address: 64 is 40000000.
 * Only 80000000 could also be a netmask. It means 128 bits, because nobody uses `128.0.0.0`.
 */
function familyOfMask(mask: number): 4 | 6 {
  const bits = mask >>> 24
  return (mask & 0xff_ffff) === 0 && bits >= 1 && bits <= 128 ? 6 : 4
}
