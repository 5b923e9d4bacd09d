import { parseEndpoint } from '../../../core/endpoint.ts'
import { type Finding, state } from '../../../core/finding.ts'
import { quoteWord } from '../../../core/shell-word.ts'
import type { FirstHop } from '../../../probe/host/first-hop.ts'
import { type blameOwnHost, isUnclaimed, suspectOwnHost } from '../../vip-ping/judge/first-hop.ts'
import type { Conversation } from '../facts.ts'
import type { TcpGiven } from '../tcp-options.ts'
import { type Verdict, withoutMetrics } from './verdict.ts'

/** The way of the packets to the VIP. */
export interface Way {
  /** No connection through the VIP was made. */
  readonly isUnheard: boolean
  /** The director refuses all connections: it has no real server for them. */
  readonly isRefused?: boolean
  readonly firstHop?: FirstHop
}

/** `no route to host` and `no answer` have a cause if the VIP should be on a link of this host, but nobody answers for it. */
export function nameCause<Attempt extends Conversation>(
  attempt: Attempt,
  hop: FirstHop | undefined,
): Attempt {
  const { trouble } = attempt
  if (trouble === undefined || !isUnclaimed(hop)) return attempt
  const text = `no host on ${hop?.route?.device} answers for ${hop?.address}`
  return { ...attempt, trouble: { ...trouble, text, hint: undefined } }
}

/** The packets stop at this host: neither the VIP nor a real server is at fault. */
export function reportOwnNetwork(
  { text, hint }: NonNullable<ReturnType<typeof blameOwnHost>>,
  vip: Finding,
  realServers: readonly Verdict[],
): Finding {
  const children = [vip, ...realServers.map(({ finding }) => finding)].map(withoutMetrics)
  return state('UNKNOWN', text, { rule: 'own-network', hint, metrics: vip.metrics, children })
}

/** What to do next if the VIP fails and the real servers were not asked. */
export function adviseNext(
  vip: string,
  verdicts: readonly Verdict[],
  way: Way,
  { realserver, config }: Pick<TcpGiven, 'realserver' | 'config'>,
): string | undefined {
  if (way.isUnheard) return adviseWalk(vip, way)
  if (realserver.length > 0 || config !== undefined) return undefined
  const failed = verdicts.filter(({ finding }) => finding.state !== 'OK')
  if (failed.length === 0) return undefined
  const add = 'Add --realserver RIP for each real server, or --config FILE, to see'
  if (failed.some(({ finding }) => finding.rule === 'certificate-expires'))
    return `${add} which of them has this certificate`
  // A single wrong page explains itself.
  if (verdicts.length === 1 && !failed.some(({ finding }) => isCut.includes(finding.rule ?? '')))
    return undefined
  return `${add} ${failed.length < verdicts.length ? 'which real server fails' : 'whether all real servers fail'}`
}

/** The service accepts connections, but its answer does not arrive. */
const isCut = ['no-answer', 'broken-off']

/** Leads to the hop where the packets stop. */
export function adviseWalk(vip: string, { firstHop, isRefused }: Way): string {
  if (isUnclaimed(firstHop)) return 'Run on both directors: check_lvs_director'
  if (isRefused === true)
    return 'Run on the active director: check_ipvs_drift. If it finds nothing, run there: check_lvs_director --firewall'
  const suspicion = suspectOwnHost(firstHop)
  const walk = 'Run on the active director: check_lvs_director --firewall'
  if (suspicion !== undefined) return `${suspicion}. ${walk}`
  // Another host in the network of the VIP may answer for it.
  const isNear = firstHop?.route !== undefined && firstHop.route.gateway === undefined
  const { host } = parseEndpoint(vip) ?? { host: vip }
  return isNear
    ? `${walk}. If it finds nothing, run on this host: check_vip_conflict -H ${quoteWord(host)}`
    : walk
}
