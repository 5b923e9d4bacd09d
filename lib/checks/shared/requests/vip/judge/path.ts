/**
 * Explains failures on the path from this host to the VIP, and suggests the next steps.
 * It also detects a check that has only reached a VIP on its own host.
 */

import { type Action, elsewhere, inspect, type ProblemSubjects } from '@lvs/host/findings'
import type { FirstHop } from '@lvs/host/network'
import { quoteWord } from '@lvs/plugin/text'
import { withoutMetrics } from '#core/finding.ts'
import type { Finding } from '#findings.ts'
import {
  checkBothDirectors,
  isUnclaimed,
  type OwnFault,
  reportProbedItself,
} from '#shared/ping/judge-own-host.ts'
import { type AttemptVerdict, hostOf } from '../../connection/judge.ts'
import type { LocallyBoundVip, ServiceAttempt } from '../../facts.ts'
import type { ServiceOptions } from '../../options.ts'
import { report } from '../../rules.ts'

/** What the test requests show about the path from this host to the VIP. */
export interface PathToVip {
  /** No connection through the VIP was made. */
  readonly isUnheard: boolean
  /** The director refuses all connections: it has no real server for them. */
  readonly isRefused: boolean
  readonly firstHop?: FirstHop
  readonly isUdp: boolean
}

/**
 * Replaces the error of an attempt, such as `no route to host` or `no answer`, with its cause: the VIP should be on a link
 * of this host, but no host responds for it.
 */
export function nameCause<Attempt extends ServiceAttempt>(
  attempt: Attempt,
  hop: FirstHop | undefined,
): Attempt {
  const { trouble } = attempt
  if (trouble === undefined || !isUnclaimed(hop)) return attempt
  const text = `no host on ${hop?.route?.device} answers for ${hop?.address}`
  return { ...attempt, trouble: { ...trouble, text, hint: undefined } }
}

/** Reports that the packets stop at this host, so that neither the VIP nor a real server is at fault. */
export function reportOwnNetwork(
  { text, hint }: OwnFault,
  vip: Finding,
  realServers: readonly AttemptVerdict[],
  about: ProblemSubjects,
): Finding {
  const children = [vip, ...realServers.map(({ finding }) => finding)].map(withoutMetrics)
  return report('own-network', text, { about, actions: hint, metrics: vip.metrics, children })
}

/** Returns the next steps if the VIP fails and the real servers were not probed. */
export function adviseNext(
  vip: string,
  verdicts: readonly AttemptVerdict[],
  path: PathToVip,
  { realserver, config, 'on-directors': isLocal }: ServiceOptions,
): Action[] | undefined {
  if (verdicts.every(({ isSilent }) => isSilent)) return undefined
  const explained = verdicts.find(({ finding }) => finding.values?.namesCause)?.finding.actions
  if (explained !== undefined) return [...explained]
  if (isLocal) return path.isUnheard ? adviseOnDirector(vip, path) : undefined
  if (path.isUnheard) return adviseTracingPath(vip, path)
  if (realserver.length > 0 || config !== undefined) return undefined
  const failed = verdicts.filter(({ finding }) => finding.state !== 'OK')
  if (failed.length === 0) return undefined
  const add = 'If the VIP has real servers, add --realserver RIP for each, or --config FILE, to see'
  if (failed.some(({ finding }) => finding.rule === 'certificate-expires'))
    return [inspect(`${add} which of them has this certificate`)]
  // A single wrong page needs no further advice.
  if (verdicts.length === 1 && !failed.some(({ finding }) => cutOffRules.includes(finding.rule ?? '')))
    return undefined
  const question =
    failed.length < verdicts.length ? 'which real server fails' : 'whether all real servers fail'
  return [inspect(`${add} ${question}`)]
}

function runOnDirector(command: string): Action {
  return elsewhere(inspect('Run on the active director', command))
}

function adviseOnDirector(vip: string, { firstHop, isUdp }: PathToVip): Action[] {
  if (isUnclaimed(firstHop)) return [checkBothDirectors]
  const command = `check_lvs_realserver --local-service ${quoteWord(isUdp ? `${vip}/udp` : vip)} --firewall`
  return [runOnDirector(command)]
}

/** The rules for a service that accepts connections, but whose response does not arrive. */
const cutOffRules = ['no-answer', 'broken-off']

/** Returns the steps that find the hop where the packets stop. */
export function adviseTracingPath(vip: string, { firstHop, isRefused }: PathToVip): Action[] {
  if (isUnclaimed(firstHop)) return [checkBothDirectors]
  if (isRefused)
    return [
      runOnDirector('check_ipvs_drift'),
      elsewhere(inspect('If it finds nothing, run there', 'check_lvs_director --firewall')),
    ]
  const checkDirector = runOnDirector('check_lvs_director --firewall')
  // Another host in the network of the VIP may respond for it.
  const isNear = firstHop?.route !== undefined && firstHop.route.gateway === undefined
  const host = hostOf(vip)
  const conflict = inspect(
    'If it finds nothing, run on this host',
    `check_vip_conflict -H ${quoteWord(host)}`,
  )
  return isNear ? [checkDirector, elsewhere(conflict)] : [checkDirector]
}

/**
 * True if the response of a VIP on this host shows nothing about clients. That is so for a `quiet` VIP (on lo, as on a real
 * server), and if IPVS forwards it `direct` (DR, TUN), because no response can come back. With `marks`, IPVS may not see it.
 * Without IPVS, a program such as HAProxy serves clients too. So its response counts, but not its silence with real servers.
 */
function isMisleading(
  { quiet, ipvs }: LocallyBoundVip,
  vip: Finding,
  realServers: readonly AttemptVerdict[],
): boolean {
  // If all real servers fail, no client can get a response either.
  const isOutage = realServers.length > 0 && realServers.every(({ finding }) => finding.state === 'CRITICAL')
  if (isOutage) return false
  if (quiet || ipvs === 'direct') return true
  if (vip.state === 'OK' || ipvs === 'NAT') return false
  return ipvs === 'marks' || realServers.length > 0
}

/** Replaces the result for a VIP if this host has only probed itself. */
export function judgeOwnVip(
  own: LocallyBoundVip | undefined,
  vip: Finding,
  realServers: readonly AttemptVerdict[],
  about: ProblemSubjects,
): Finding {
  if (own === undefined || !isMisleading(own, vip, realServers)) return vip
  return reportProbedItself([own], 'its own connections do not show what clients get', {
    about,
    children: [withoutMetrics(vip)],
  })
}
