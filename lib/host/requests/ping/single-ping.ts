import type { PingRequest } from './ping.ts'

/** Builds the request for one small ping packet. `seconds` is how long to wait for the reply. */
export function singlePing(target: string, seconds = 1): PingRequest {
  return { target, packets: 1, interval: 1, seconds, size: 56 }
}
