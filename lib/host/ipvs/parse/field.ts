/** Parses single fields of the IPVS table, as the kernel and ipvsadm print them: numbers, endpoints, masks and marks. */

import { quote } from '@lvs/plugin/text'
import { parseAddress } from '#addresses/address.ts'
import { countBits, formatIpv4Number, parseIpv4Number } from '#addresses/ipv4-number.ts'
import { fix } from '#findings/action.ts'
import { TableError } from './table-error.ts'

/** An address with a port, 0 for every port. */
export interface NumericEndpoint {
  readonly family: 4 | 6
  /** Canonical text of the address. */
  readonly address: string
  readonly port: number
}

export function splitWords(line: string): string[] {
  return line.match(/[^ \t]+/g) ?? []
}

/** A whole number in decimal digits, up to `max`; undefined for anything else. */
export function parseDecimal(word: string | undefined, max: number): number | undefined {
  if (word === undefined || word.length > 20 || !/^\d+$/.test(word)) return undefined
  const value = Number(word)
  return value <= max ? value : undefined
}

/** Parses an unsigned number of 32 bits, which some programs print as a negative one. */
export function parseUnsigned(word: string | undefined): number | undefined {
  const below = word?.startsWith('-') ? parseDecimal(word.slice(1), 2 ** 31) : undefined
  return below === undefined ? parseDecimal(word, 2 ** 32 - 1) : (2 ** 32 - below) % 2 ** 32
}

export function parseHex(word: string | undefined, digits: number): number | undefined {
  return word?.length === digits && /^[0-9A-Fa-f]+$/.test(word) ? Number.parseInt(word, 16) : undefined
}

/** `C000020B:0050` or `[2001:0db8:…:0001]:0050`, as in `/proc/net/ip_vs`. */
export function readHexEndpoint(word: string): NumericEndpoint {
  const [host, port] = [word.slice(0, -5), parseHex(word.slice(-4), 4)]
  const value = parseHex(host, 8)
  if (port !== undefined && word.at(-5) === ':') {
    if (value !== undefined) {
      return { family: 4, address: formatIpv4Number(value), port }
    }
    const address = /^\[[^%]*\]$/.test(host) ? parseAddress(host.slice(1, -1)) : undefined
    if (address?.family === 6) return { family: 6, address: address.text, port }
  }
  throw new TableError(`invalid address ${quote(word)}, expected C0000201:0050 or [2001:0db8:…:0001]:0050`)
}

/** `192.0.2.1:80` or `[2001:db8::1]:80`, as ipvsadm writes it with -n. */
export function readEndpoint(word: string): NumericEndpoint {
  const [, bracketed, plain = '', digits] = /^(?:\[([^\]]*)\]|([^:[\]]*))(?::(.*))?$/.exec(word) ?? []
  const address = parseAddress(bracketed ?? plain)
  const port = parseDecimal(digits, 65_535)
  const isAddress = address?.family === (bracketed === undefined ? 4 : 6) && !address.text.includes('%')
  if (isAddress && port !== undefined) return { family: address.family, address: address.text, port }
  const isName = (text: string) => /^[\d_.+-]*[A-Za-z][\w.+-]*$/.test(text)
  if ((isAddress || isName(plain)) && (port !== undefined || isName(digits ?? ''))) refuseName(word)
  throw new TableError(explainAddress(word))
}

export function explainAddress(word: string): string {
  return `invalid address ${quote(word)}, expected 192.0.2.1:80 or [2001:db8::1]:80`
}

/**
 * Throws because the table has a name instead of a number.
 * A saved table may be that of another host, where the name has another meaning.
 */
export function refuseName(name: string): never {
  throw new TableError(
    `the table contains names such as ${quote(name)}`,
    fix('Save it with numbers', 'ipvsadm -Sn'),
  )
}

/**
 * Parses the mask of a persistent virtual server into a number of bits. ipvsadm writes it dotted for IPv4, and as a number
 * of bits for IPv6.
 */
export function readMask(word: string | undefined, family: 4 | 6): number {
  const address = family === 4 ? parseAddress(word ?? '') : undefined
  const bits =
    address?.family === 4
      ? countBits(parseIpv4Number(address.text) ?? 0)
      : parseDecimal(word, family === 6 ? 128 : -1)
  if (bits !== undefined && (bits > 0 || family === 4)) return bits
  const expected = family === 6 ? 'a number of bits from 1 to 128' : 'a netmask such as 255.255.255.0'
  throw new TableError(`invalid mask ${quote(word ?? '')}, expected ${expected}`)
}

/** Formats a number of bits as ipvsadm writes a mask. */
export function formatMask(bits: number, family: 4 | 6): string {
  if (family === 6) return `${bits}`
  return [0, 8, 16, 24].map(at => 256 - 2 ** (8 - Math.min(8, Math.max(0, bits - at)))).join('.')
}

/** Parses a firewall mark. ipvsadm writes large ones as negative numbers. */
export function readMark(word: string | undefined): number {
  const mark = parseUnsigned(word)
  if (mark !== undefined && mark > 0) return mark
  throw new TableError(`invalid firewall mark ${quote(word ?? '')}, expected a number above 0`)
}
