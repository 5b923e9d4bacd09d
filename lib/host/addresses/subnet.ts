import { formatIpv6, parseAddress, parseIpv6 } from './address.ts'

/** The bytes of an address; undefined if the text is not an address. Ignores a zone index. */
export function bytesOf(text: string): number[] | undefined {
  const address = parseAddress(text)
  if (address === undefined) return undefined
  if (address.family === 4) return address.text.split('.').map(Number)
  const groups = parseIpv6(address.text.replace(/%.*/, '')) ?? []
  return groups.flatMap(group => [group >> 8, group & 255])
}

/** Whether an address is in a network. Addresses of different families never are. */
export function isInSubnet(address: string, network: string, prefix: number): boolean {
  const [one, other] = [bytesOf(address), bytesOf(network)]
  if (one === undefined || other === undefined || one.length !== other.length) return false
  return one.every((byte, at) => {
    const bits = Math.max(0, Math.min(8, prefix - at * 8))
    return byte >> (8 - bits) === (other[at] ?? 0) >> (8 - bits)
  })
}

/** The network of an address: `192.0.2.0/24`, `2001:db8::/64`. */
export function networkOf(address: string, prefix: number): string | undefined {
  const bytes = bytesOf(address)
  if (bytes === undefined) return undefined
  const kept = bytes.map((byte, at) => {
    const bits = Math.max(0, Math.min(8, prefix - at * 8))
    return byte & (0xff << (8 - bits)) & 0xff
  })
  if (kept.length === 4) return `${kept.join('.')}/${prefix}`
  const groups = Array.from({ length: 8 }, (_, at) => (kept[2 * at] ?? 0) * 256 + (kept[2 * at + 1] ?? 0))
  return `${formatIpv6(groups)}/${prefix}`
}
