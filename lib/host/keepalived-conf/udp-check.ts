/** The 32 bytes that a UDP_CHECK sends if it has no payload: set_buf() of keepalived's layer4.c. */
export const usualUdpPayload: string = 'keepalived check - keepalived ch'

/**
 * True if a reply fits the pattern of require_reply: hexadecimal digits, with `x` for any digit.
 * It compares like check_udp_reply() of check_udp.c: from the start, and only as many bytes as have arrived.
 */
export function matchesReply(answer: Buffer, pattern: string): boolean {
  const digits: string = answer.toString('hex', 0, pattern.length / 2)
  return [...digits].every((digit, at) => pattern[at] === 'x' || pattern[at] === digit)
}
