import { quote } from '@lvs/plugin/text'
import { type Address, familyOf, formatIpv6, parseAddress, parseIpv6 } from '#addresses/address.ts'
import type { Word } from '../tree.ts'
import { readUnsigned } from './numbers.ts'

/**
 * Reads an address as inet_pton(3) does: without zone, brackets or leading zeros. Returns undefined if it is
 * invalid.
 */
export function parseAddressWithoutZone(text: string): Address | undefined {
  return text.includes('%') ? undefined : parseAddress(text)
}

/**
 * Reads an address as keepalived's inet_stosockaddr() does: it ignores a `-` or `/` and everything after it.
 */
export function parseSocketAddress(text: string): Address | undefined {
  const end = endOfAddress(text)
  return parseAddressWithoutZone(text.slice(0, end))
}

function endOfAddress(text: string): number {
  const end = text.includes('-') ? text.indexOf('-') : text.indexOf('/')
  return end < 0 ? text.length : end
}

/** An address with a port (0 for none) as keepalived uses it. */
export interface SocketAddress {
  readonly family: 4 | 6
  /** Canonical text. */
  readonly address: string
  readonly port: number
  /** The part of the address word that has no effect, such as `/32`. */
  readonly ignored: string
  /** A clause about a port such as `80x`: keepalived uses the number at its beginning. */
  readonly problem?: string
}

/**
 * Reads an address and a port as inet_stosockaddr() of keepalived's lib/utils.c does. It does not accept names
 * of hosts and services. A port of zeros means no port (check_data.c).
 */
export function readSocketAddress(address: Word, port?: Word): SocketAddress | { readonly refused: string } {
  const reading = port === undefined || /^0*$/.test(port.text) ? { value: 0 } : readUnsigned(port, 1, 65_535)
  const { value = reading.lenient, problem } = reading
  if (value === undefined) return { refused: `its port ${problem}` }
  const parsed = parseSocketAddress(address.text)
  if (parsed === undefined) return { refused: explainAddress(address.text) }
  return {
    family: parsed.family,
    address: parsed.text,
    port: value,
    ignored: address.text.slice(endOfAddress(address.text)),
    ...(problem === undefined ? {} : { problem }),
  }
}

function explainAddress(text: string): string {
  if (/^\[.*\]/.test(text)) return `${quote(text)} has brackets, which keepalived does not take`
  if (/^[\d.]+:\d+$/.test(text)) return `${quote(text)} has a colon before the port, not a blank`
  if (/[g-zG-Z_]/.test(text)) return `${quote(text)} is a name, not an IP address`
  return `${quote(text)} is not an IP address`
}

/** Converts an address to a number of 32 or 128 bits. */
export function toBits(address: string): bigint {
  if (familyOf(address) === 4) return fromGroups(address.split('.').map(Number), 8n)
  return fromGroups(parseIpv6(address.replace(/%.*/, '')) ?? [], 16n)
}

function fromGroups(groups: readonly number[], bits: bigint): bigint {
  return groups.reduce((sum, group) => (sum << bits) | BigInt(group), 0n)
}

/** Converts a number from `toBits` to the canonical text of the address. */
export function fromBits(bits: bigint, family: 4 | 6): string {
  const [size, step] = family === 4 ? [4, 8n] : [8, 16n]
  const groups = Array.from(
    { length: size },
    (_, at) => (bits >> (step * BigInt(size - 1 - at))) & ((1n << step) - 1n),
  )
  return family === 4 ? groups.join('.') : formatIpv6(groups.map(Number))
}

/** True for an address in fe80::/10. */
export function isLinkLocal(address: string): boolean {
  return /^fe[89ab][0-9a-f]:/.test(address)
}
