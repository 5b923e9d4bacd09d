import {
  describeError,
  describeForeign,
  type HandshakeResult,
  handshakeOk,
  namesAddress,
} from './handshake-result.ts'

/**
 * Classifies an SMTP greeting; undefined while it is incomplete.
 * The last line counts: postscreen begins with 220, and may end with 421. A 5xx is unclear: it may come from a block list.
 * An error that names `ownAddress`, the address of the check, concerns no other client.
 */
export function readSmtpGreeting(heard: Buffer, ownAddress: string): HandshakeResult | undefined {
  const text: string = heard.toString()
  if (!/^(?:[245]\d\d[ \r\n-]|\d{0,3}$)/.test(text)) return describeForeign(heard)
  const last: string | undefined = text
    .split('\n')
    .slice(0, -1)
    .find(line => /^\d{3}(?!-)/.test(line))
  if (last === undefined) return undefined
  if (last.startsWith('2')) return handshakeOk
  if (namesAddress(last, ownAddress)) return describeError('refuses us', last)
  return describeError(last.startsWith('4') ? 'rejects clients' : 'unclear', last)
}
