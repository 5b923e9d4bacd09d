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

function parseIpv4(text: string): number[] | undefined {
  return isDotted(text) ? text.split('.').map(Number) : undefined
}

/** The eight groups of an IPv6 address, or undefined. */
export function parseIpv6(text: string): number[] | undefined {
  const halves = text.split('::')
  if (halves.length > 2) return undefined
  const [head, tail] = halves.map((half, at) => parseGroups(half, at === halves.length - 1))
  if (head === undefined) return undefined
  if (halves.length === 1) return head.length === 8 ? head : undefined
  if (tail === undefined || head.length + tail.length > 7) return undefined
  return [...head, ...Array<number>(8 - head.length - tail.length).fill(0), ...tail]
}

/** The groups on one side of `::`. At the end of the whole address the last may be an IPv4 address. */
function parseGroups(text: string, atEnd: boolean): number[] | undefined {
  if (text === '') return []
  const groups: number[] = []
  const parts = text.split(':')
  for (const [at, part] of parts.entries()) {
    const ipv4 = atEnd && at === parts.length - 1 ? parseIpv4(part) : undefined
    if (ipv4 !== undefined) {
      const [a = 0, b = 0, c = 0, d = 0] = ipv4
      groups.push(a * 256 + b, c * 256 + d)
    } else if (/^[0-9A-Fa-f]{1,4}$/.test(part)) groups.push(Number.parseInt(part, 16))
    else return undefined
  }
  return groups
}

/**
 * Formats an address as in RFC 5952: lower case, no leading zeros, the longest run of two or more zero groups as `::`,
 * v4-mapped dotted.
 */
export function formatIpv6(groups: readonly number[]): string {
  if (groups.slice(0, 5).every(group => group === 0) && groups[5] === 0xffff) {
    const [high = 0, low = 0] = groups.slice(6)
    return `::ffff:${high >> 8}.${high & 255}.${low >> 8}.${low & 255}`
  }
  const { from, length } = longestZeroRun(groups)
  const hex = groups.map(group => group.toString(16))
  if (length < 2) return hex.join(':')
  return `${hex.slice(0, from).join(':')}::${hex.slice(from + length).join(':')}`
}

function longestZeroRun(groups: readonly number[]): { from: number; length: number } {
  let best = { from: 0, length: 0 }
  for (let from = 0; from < groups.length; from++) {
    let length = 0
    while (groups[from + length] === 0) length++
    if (length > best.length) best = { from, length }
  }
  return best
}

/** The family of a valid address, also of one with a prefix length. */
export function familyOf(address: string): 4 | 6 {
  return address.includes(':') ? 6 : 4
}

export function isLoopbackAddress(address: string): boolean {
  return address.startsWith('127.') || address === '::1'
}

/** The prefix length of a single address. */
export function hostPrefixLength(address: string): 32 | 128 {
  return familyOf(address) === 4 ? 32 : 128
}

type WithAddresses = readonly { readonly address: string }[]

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
