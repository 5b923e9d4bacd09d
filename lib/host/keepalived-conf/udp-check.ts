/** The 32 bytes that keepalived sends without a payload: set_buf() of layer4.c. */
export const usualUdpPayload: string = 'keepalived check - keepalived ch'

/**
 * True if a reply fits the pattern.
 * It compares like check_udp_reply() of check_udp.c: from the start, and only as many bytes as have arrived.
 */
export function matchesReply(answer: Buffer, pattern: string): boolean {
  const digits: string = answer.toString('hex', 0, pattern.length / 2)
  return [...digits].every((digit, at) => pattern[at] === 'x' || pattern[at] === digit)
}
