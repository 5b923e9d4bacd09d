/** The 4xx that no lost page explains. Only a comparison with another real server can make a fault of them. */

import { groupAlike } from '#core/group-alike.ts'
import type { LoggedRequest } from '../logged-request.ts'
import { minFailures, type Traffic, usualLimit } from '../traffic.ts'

/** With persistence, the habits of a few clients meet only one real server. */
const wide = { clients: 8, mostOfOne: 1 / 3 }

export function isUncounted({ failure, status = 0 }: LoggedRequest): boolean {
  return !failure && status >= 400 && status < 500
}

export function summarizeRejected(requests: readonly LoggedRequest[]): Traffic['rejected'] {
  const [own = []] = listGroups(requests.filter(isUncounted), 'status')
  const share: number = own.length / requests.length
  if (own.length < minFailures || share < usualLimit / 2) return undefined
  const clients: LoggedRequest[][] = listGroups(own, 'client')
  const isWide: boolean =
    clients.length >= wide.clients && Number(clients[0]?.length) < own.length * wide.mostOfOne
  return { code: Number(own[0]?.status), share: Number(share.toFixed(3)), isWide: isWide || undefined }
}

/** The largest first. */
function listGroups(requests: readonly LoggedRequest[], key: 'status' | 'client'): LoggedRequest[][] {
  return groupAlike(requests, each => each[key]).sort((one, other) => other.length - one.length)
}
