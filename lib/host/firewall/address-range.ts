import { parseAddressWithoutZone, toBits } from '#keepalived-conf/values/address.ts'

/** A range of addresses from `first` to `last`. They are numbers, because those of IPv4 are compared thousands of times. */
export interface AddressRange {
  readonly family: 4 | 6
  readonly first: number | bigint
  readonly last: number | bigint
}

/** Parses `192.0.2.10`, `192.0.2.0/24`, `192.0.2.0/255.255.255.0` or `192.0.2.1-192.0.2.9`, and the same forms of IPv6. */
export function readAddressRange(text: string): AddressRange {
  return text.includes(':') ? readRange6(text) : readRange4(text)
}

const maxAddress4 = 2 ** 32 - 1
const maxAddress6 = (1n << 128n) - 1n

function readRange4(text: string): AddressRange {
  // Most are single addresses, which iptables writes with their length.
  const single = text.endsWith('/32') ? text.slice(0, -3) : text
  if (!/[/-]/.test(single)) return { family: 4, first: toNumber(single), last: toNumber(single) }
  const [from = '', to] = text.split('-')
  const [network = '', mask = '32'] = from.split('/')
  const first = toNumber(network)
  if (to !== undefined) return { family: 4, first, last: toNumber(to) }
  const hosts = mask.includes('.') ? maxAddress4 - toNumber(mask) : 2 ** (32 - Number(mask)) - 1
  // A hand-written rule may name a network by any of its addresses, as in 192.0.2.15/24.
  const start = first - (first % (hosts + 1))
  return { family: 4, first: start, last: start + hosts }
}

function toNumber(address: string): number {
  let sum = 0
  let byte = 0
  for (let at = 0; at < address.length; at++) {
    const digit = address.charCodeAt(at) - 48
    if (digit >= 0) byte = byte * 10 + digit
    else {
      sum = sum * 256 + byte
      byte = 0
    }
  }
  return sum * 256 + byte
}

function readRange6(text: string): AddressRange {
  const [from = '', to] = text.split('-')
  const [network = '', mask = '128'] = from.split('/')
  const addresses = [network, to ?? network, /^\d{1,3}$/.test(mask) ? network : mask]
  // No comparison with NaN is true, so an invalid text contains nothing.
  if (!addresses.every(parseAddressWithoutZone)) return { family: 6, first: Number.NaN, last: Number.NaN }
  const first = toBits(network)
  if (to !== undefined) return { family: 6, first, last: toBits(to) }
  const hosts = mask.includes(':') ? maxAddress6 ^ toBits(mask) : maxAddress6 >> BigInt(mask)
  return { family: 6, first: first & ~hosts, last: first | hosts }
}

/** True if each address of `inner` is in `outer`. */
export function contains(outer: AddressRange, inner: AddressRange): boolean {
  return outer.family === inner.family && outer.first <= inner.first && inner.last <= outer.last
}

/** True if the range covers all addresses of its family. */
export function isWhole({ family, first, last }: AddressRange): boolean {
  return first === (family === 4 ? 0 : 0n) && last === (family === 4 ? maxAddress4 : maxAddress6)
}

/** True if the two ranges have an address in common. */
export function overlaps(one: AddressRange, other: AddressRange): boolean {
  return one.family === other.family && one.first <= other.last && other.first <= one.last
}
