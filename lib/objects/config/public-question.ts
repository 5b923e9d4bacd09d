import { type HealthCheckRequest, type PublicQuestion, usualUdpPayload } from '@lvs/host/keepalived-conf'

/**
 * Payloads that have no field for a password: a DNS query without additional records, NTP without a key, and STUN without
 * attributes.
 */
const standardRequests: readonly RegExp[] = [
  /^.{4}0[01][0-3]00001(?:0000){3}(?:(?!00)..)*0000..000[13]$/,
  /^(?:1b|23|db|e3).{30}0{48}.{16}$/,
  /^000100002112a442.{24}$/,
]
const usualWords: RegExp =
  /keepalived|heartbeat|health|check|status|stats|version|request|hello|world|alive|ready|probe|there|ping|pong|echo|test|info|get|are|you|ok/gi
/**
 * The most unknown content that a public payload may have.
 * So few printable characters, among so few other bytes, are a command or a magic number, not a password.
 */
const maxUnknown = { characters: 4, bytes: 12 } as const

/**
 * Returns the part of a DNS_CHECK or UDP_CHECK that may appear in a description, a generated file and a command line.
 * A payload may contain a password, as with SNMP and RADIUS, so only payloads of a known kind are public.
 */
export function findPublicQuestion(question: HealthCheckRequest | undefined): PublicQuestion | undefined {
  if (question?.kind === 'dns') return question
  if (question?.kind !== 'udp') return undefined
  const { payload, reply } = question
  if (payload && !isPublicPayload(payload)) return { kind: 'secret' }
  // The expected reply is no secret: everybody who sends this payload gets it.
  // Without bytes to compare, keepalived ignores the minimum and maximum length too.
  const expected = reply?.bytes === '' ? { bytes: '', min: 0, max: 0 } : reply
  return { kind: 'udp', payload: payload || Buffer.from(usualUdpPayload).toString('hex'), reply: expected }
}

/** True if these bytes, in hexadecimal, cannot contain a password. */
export function isPublicPayload(hex: string): boolean {
  if (standardRequests.some(request => request.test(hex))) return true
  const unknown: string = Buffer.from(hex, 'hex')
    .toString('latin1')
    .replace(usualWords, '')
    .replace(/[\s\0]/g, '')
  return unknown.length <= maxUnknown.bytes && unknown.replace(/[^!-~]/g, '').length <= maxUnknown.characters
}
