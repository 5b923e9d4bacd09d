import type { About, Finding } from '../../../../core/finding.ts'
import { reportAskedItself } from '../../../vip-ping/judge-own-host.ts'
import { type Verdict, withoutMetrics } from '../../connection/judge.ts'
import type { OwnVip } from '../../facts.ts'

/**
 * Whether the answer of a VIP on this host shows nothing about clients. Without IPVS, a program on this host answers clients
 * too, such as HAProxy. So its answer counts, but not its silence if there are real servers.
 */
function isMisleading({ quiet, ipvs }: OwnVip, vip: Finding, realServers: readonly Verdict[]): boolean {
  // Then no client can get an answer either.
  const isOutage = realServers.length > 0 && realServers.every(({ finding }) => finding.state === 'CRITICAL')
  if (isOutage) return false
  if (quiet || ipvs === 'direct') return true
  if (vip.state === 'OK' || ipvs === 'NAT') return false
  return ipvs === 'marks' || realServers.length > 0
}

/** Replaces the verdict on a VIP if this host has only asked itself. */
export function judgeOwnVip(
  own: OwnVip | undefined,
  vip: Finding,
  realServers: readonly Verdict[],
  about: About,
): Finding {
  if (own === undefined || !isMisleading(own, vip, realServers)) return vip
  return reportAskedItself([own], 'its own connections do not show what clients get', {
    about,
    metrics: vip.metrics.map(each => ({ ...each, value: undefined })),
    children: [withoutMetrics(vip)],
  })
}
