import type { PingReply } from '../../../lib/host/requests/ping/ping.ts'

export const vip = '192.0.2.10'

/** All packets came back. */
export const good: PingReply = {
  address: vip,
  sent: 5,
  received: 5,
  duplicates: 0,
  damaged: 0,
  notices: [],
  redirects: [],
  times: [0.08, 0.09, 0.1],
  rta: 0.09,
  rtmin: 0.08,
  rtmax: 0.1,
}

/** None did. */
export const silent: PingReply = {
  address: vip,
  sent: 5,
  received: 0,
  duplicates: 0,
  damaged: 0,
  notices: [],
  redirects: [],
  times: [],
}
