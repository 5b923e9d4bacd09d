/** Returns a MAC address in lower case with colons, or undefined: `00-00-5E-00-53-01` and `00:00:5e:00:53:01` are the same MAC. */
export function parseMac(text: string): string | undefined {
  const isMac = /^[0-9a-f]{2}([:-])(?:[0-9a-f]{2}\1){4}[0-9a-f]{2}$/i.test(text)
  return isMac ? text.toLowerCase().replaceAll('-', ':') : undefined
}

/** The virtual router that a virtual MAC belongs to (RFC 5798, 7.3); undefined for any other MAC. */
export function readVirtualMac(mac: string): { readonly family: 4 | 6; readonly vrid: number } | undefined {
  const [, kind, vrid = ''] = /^00:00:5e:00:(01|02):([0-9a-f]{2})$/.exec(mac) ?? []
  return kind === undefined ? undefined : { family: kind === '01' ? 4 : 6, vrid: Number.parseInt(vrid, 16) }
}
