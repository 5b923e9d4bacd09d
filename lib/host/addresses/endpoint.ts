import { parseAddress } from './address.ts'

/** A host with an optional port. The host is a canonical address or a name. */
export interface Endpoint {
  readonly host: string
  readonly port: number | undefined
}

/**
 * One label of a host name: letters, digits and hyphens (RFC 1123). RFC 1123 forbids underscores, but some names have
 * them.
 */
const label = /^(?!-)[A-Za-z0-9_-]{1,63}(?<!-)$/

/**
 * Reads a host: an address (also in brackets), which becomes canonical, or a DNS name. Digits and dots alone are a
 * mistyped address, not a name.
 */
export function parseHost(text: string): string | undefined {
  const bare = text.startsWith('[') ? /^\[(.*)\]$/.exec(text)?.[1] : undefined
  const address = parseAddress(bare ?? text)
  if (address !== undefined) return bare !== undefined && address.family === 4 ? undefined : address.text
  const name = text.endsWith('.') ? text.slice(0, -1) : text
  if (bare !== undefined || name.length > 253 || name.includes(':') || /^[\d.]+$/.test(name)) return undefined
  return name.split('.').every(part => label.test(part)) ? text : undefined
}

/**
 * Converts the labels of an international name, such as `商店.example.com`, to ASCII.
 * A label with a lookalike of ASCII stays as it is, because that is a mistake from pasting.
 */
export function toAsciiName(text: string): string {
  return text.replace(/[^.:]+/g, part => {
    if (/^[ -~]+$/.test(part)) return part
    const isMixed = /[a-z]/i.test(part) && /[\p{sc=Cyrillic}\p{sc=Greek}]/u.test(part)
    const isWord = /^[\p{L}\p{M}\d-]+$/u.test(part) && part === part.normalize('NFKC')
    return (isWord && !isMixed && URL.parse(`http://${part}`)?.hostname) || part
  })
}

/** Explains that a name exceeds the length limits of DNS. Returns undefined if it does not. */
export function explainLongName(text: string): string | undefined {
  const isLong: boolean = /^[\w.-]+$/.test(text) && /^.{254}|[^.]{64}/.test(text)
  return isLong ? 'the limit for a name is 253 characters, with 63 between two dots' : undefined
}

/** Reads `HOST`, `HOST:PORT`, `[IPV6]:PORT` or an IPv6 address without brackets. */
export function parseEndpoint(text: string): Endpoint | undefined {
  const colon: number = text.indexOf(':')
  // Most endpoints are an IPv4 address with a port.
  if (parseAddress(text.slice(0, Math.max(0, colon))) !== undefined)
    return addPort(text.slice(0, colon), text.slice(colon + 1))
  const whole = parseHost(text)
  if (whole !== undefined) return { host: whole, port: undefined }
  const [, before = '', digits = ''] = /^(.*):(\d{1,5})$/s.exec(text) ?? []
  const host = before.includes(':') && !before.startsWith('[') ? undefined : parseHost(before)
  return host === undefined ? undefined : addPort(host, digits)
}

function addPort(host: string, digits: string): Endpoint | undefined {
  const port: number = /^\d{1,5}$/.test(digits) ? Number(digits) : 0
  return port < 1 || port > 65_535 ? undefined : { host, port }
}

/** `192.0.2.10:80`, `[2001:db8::10]:80`, or only the host. `parseEndpoint` reads it back. */
export function formatEndpoint(host: string, port?: number): string {
  if (port === undefined) return host
  return host.includes(':') ? `[${host}]:${port}` : `${host}:${port}`
}

/**
 * Extracts the host from a URL, an scp path, an address with a prefix length, or one at the end of a sentence.
 * It is a guess, only for advice.
 */
export function guessHost(text: string): Endpoint | undefined {
  const [part = ''] = text
    .trim()
    .replace(/^\w+:\/\//, '')
    .split(/[/,;\s]/, 1)
  const bare: string = part.slice(part.lastIndexOf('@') + 1).replace(/[.:]$/, '')
  return parseEndpoint(bare) ?? parseEndpoint(bare.replace(/^\[([\d.]+)\]/, '$1'))
}
