/** Parses and formats IP addresses as text, without DNS lookups and without `node:net`. */

export interface Address {
  readonly family: 4 | 6
  /** Canonical text: dotted decimal, or RFC 5952 with the zone index (`%eth0`) when one was given. */
  readonly text: string
}

/**
 * True for four numbers from 0 to 255, separated by dots.
 * V8 would need half a millisecond to compile a regular expression for them.
 */
function isDotted(text: string): boolean {
  // `value` is -1 before the first digit of a number. A digit after the value 0 means a leading zero.
  let [dots, value] = [0, -1]
  for (let at = 0; at < text.length; at++) {
    const digit = text.charCodeAt(at) - 48
    if (text[at] === '.' && value >= 0) {
      dots++
      value = -1
    } else if (digit < 0 || digit > 9 || value === 0) return false
    else value = Math.max(0, value) * 10 + digit
    if (value > 255) return false
  }
  return dots === 3 && value >= 0
}

/** Returns an address in its canonical form, or undefined. Leading zeros in IPv4 are refused: inet_aton reads them as octal. */
export function parseAddress(text: string): Address | undefined {
  if (isDotted(text)) return { family: 4, text }
  // `192.0.2.10:80` is common, and each IPv6 address has two colons.
  if (text.indexOf(':') === text.lastIndexOf(':')) return undefined
  const [, plain = '', zone = ''] = /^([0-9A-Fa-f:.]+)(%[A-Za-z0-9._-]{1,15})?$/.exec(text) ?? []
  const groups = parseIpv6(plain)
  return groups === undefined ? undefined : { family: 6, text: formatIpv6(groups) + zone }
}

/** The eight groups of an IPv6 address, or undefined. */
export function parseIpv6(text: string): number[] | undefined {
  const canonical: string | undefined = shortenIpv6(text)
  if (canonical === undefined) return undefined
  const [head = [], tail = []] = canonical.split('::').map(half => half.split(':').filter(Boolean))
  const zeros: string[] = Array(8 - head.length - tail.length).fill('0')
  return [...head, ...zeros, ...tail].map(group => Number.parseInt(group, 16))
}

/** Formats an address as in RFC 5952, which writes the end of a v4-mapped address with dots. */
export function formatIpv6(groups: readonly number[]): string {
  if (groups.slice(0, 5).every(group => group === 0) && groups[5] === 0xffff) {
    const [high = 0, low = 0] = groups.slice(6)
    return `::ffff:${high >> 8}.${high & 255}.${low >> 8}.${low & 255}`
  }
  return shortenIpv6(groups.map(group => group.toString(16)).join(':')) ?? ''
}

/** Returns the shortest form of an IPv6 address, or undefined. It uses the URL parser, which Node.js has loaded anyway. */
function shortenIpv6(text: string): string | undefined {
  return /^[\da-f:.]+$/i.test(text) ? URL.parse(`http://[${text}]`)?.hostname.slice(1, -1) : undefined
}

/** The family of a valid address, also of one with a prefix length. */
export function familyOf(address: string): 4 | 6 {
  return address.includes(':') ? 6 : 4
}

/** True for ::1, and for an address in 127.0.0.0/8. */
export function isLoopbackAddress(address: string): boolean {
  return address.startsWith('127.') || address === '::1'
}

/** The prefix length of a single address. */
export function hostPrefixLength(address: string): 32 | 128 {
  return familyOf(address) === 4 ? 32 : 128
}

type WithAddresses = readonly { readonly address: string }[]

/** Returns the `address` of each item. */
export function addressesOf(all: WithAddresses): string[] {
  return all.map(({ address }) => address)
}

/** The addresses of all VIPs of these VRRP instances. */
export function vipsOf(instances: readonly { readonly vips: WithAddresses }[]): string[] {
  return instances.flatMap(({ vips }) => addressesOf(vips))
}

/** The addresses on all these interfaces. */
export function ownAddressesOf(interfaces: readonly { readonly addresses?: WithAddresses }[]): string[] {
  return interfaces.flatMap(({ addresses = [] }) => addressesOf(addresses))
}

/** Parses a network such as `192.0.2.0/24`. An address without a prefix length is a network of one host. */
export function parseNetwork(
  text: string,
): { readonly network: string; readonly prefix: number } | undefined {
  const [, written = '', digits] = /^([^/]*)(?:\/(\d{1,3}))?$/.exec(text) ?? []
  const address = parseAddress(written)
  const bits: number = address?.family === 4 ? 32 : 128
  const prefix: number = Number(digits ?? bits)
  return address === undefined || prefix > bits ? undefined : { network: address.text, prefix }
}
