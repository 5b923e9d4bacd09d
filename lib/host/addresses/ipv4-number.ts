/** IPv4 addresses and masks as numbers of 32 bits. */

/** Matches the syntax of inet_aton(3). The numbers may still be too large. */
export const numericAddress: RegExp = /^(?:(?:0x[\da-f]+|0[0-7]*|[1-9]\d*)(?:\.(?!$)|$)){1,4}$/i

/**
 * Parses an address as inet_aton(3) does: one to four numbers, decimal, octal or hexadecimal.
 * The last one fills the remaining bytes, so `10.1` is 10.0.0.1.
 */
export function parseIpv4Number(text: string): number | undefined {
  if (!numericAddress.test(text)) return undefined
  const parts: number[] = text.split('.').map(part => Number(part.replace(/^0(?=\d)/, '0o')))
  const last: number = parts.pop() ?? 0
  if (parts.some(part => part > 255) || last >= 256 ** (4 - parts.length)) return undefined
  return parts.reduce((sum, part, at) => sum + part * 256 ** (3 - at), last)
}

export function formatIpv4Number(value: number): string {
  return [24, 16, 8, 0].map(shift => (value >>> shift) & 255).join('.')
}

/** How many bits of a netmask are set: `255.255.255.0` is 24. */
export function countBits(mask: number): number {
  return mask.toString(2).replaceAll('0', '').length
}
