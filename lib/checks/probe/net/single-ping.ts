import type { PingRequest } from './ping.ts'

/** The request for one small packet. @param seconds how long to wait for its answer */
export function singlePing(target: string, seconds = 1): PingRequest {
  return { target, packets: 1, interval: 1, seconds, size: 56 }
}
