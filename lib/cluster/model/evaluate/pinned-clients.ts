/** A test request is one client. With a scheduler that hashes, or with persistence, it only speaks for one real server. */

import { findScheduler } from '@lvs/host/ipvs'
import { poolsOf } from '@lvs/host/simulation'
import type { Facts } from '../facts.ts'
import type { Service } from '../parts.ts'
import type { Problem } from '../problem.ts'

/**
 * Lowers a failed test request from `all fail` to `some fail` if IPVS always sends the monitoring host to the same real server,
 * and others seem to work. Any other finding stays unchanged.
 */
export function limitToOwnServer(finding: Problem, facts: Facts): Problem {
  const [service] = finding.services ?? []
  const isTotal: boolean = finding.check === 'check_vip_service' && finding.clients === 'all fail'
  if (!isTotal || service === undefined || !servesOthers(service, facts) || !isPinned(service, facts))
    return finding
  return { ...finding, clients: 'some fail', isOfOneServer: true }
}

/** True if real clients are served, or if only a part of the real servers fails a direct request. */
function servesOthers({ key, servers, findDirect }: Service, { evidence }: Facts): boolean {
  const direct = new Set(servers.map(server => findDirect(server)?.answers))
  return (
    (direct.has(true) && direct.has(false)) ||
    evidence.ofService(key).some(({ source, result }) => source === 'real clients' && result === 'works')
  )
}

function isPinned({ key, vip, scheduler }: Service, { findVip, findDirector }: Facts): boolean {
  const director = findDirector(findVip(vip).holders[0])
  if (director === undefined || scheduler === undefined) return false
  const pool = poolsOf({ model: director.model }).get(key)
  return findScheduler(scheduler).hashes === 'client' || pool?.block.persistence !== undefined
}
