import type { FirewallFacts } from '../../../lib/checks/shared/firewall/facts.ts'
import type { HttpAttempt, TcpAttempt } from '../../../lib/checks/shared/requests/facts.ts'
import { parseIptablesSave } from '../../../lib/host/firewall/parse/iptables.ts'
import { type Failure, failure, type Outcome, success } from '../../../lib/host/probes/outcome.ts'
import type { PingReply } from '../../../lib/host/requests/ping/ping.ts'
import { good, silent } from '../../checks/vip-ping/replies.ts'
import { page, status } from '../../checks/vip-service/attempts.ts'
import type { Loss } from './effects.ts'

export const failures: Readonly<Record<Loss, Failure>> = {
  refused: failure('refused', 'connection refused'),
  timeout: failure('timeout', 'no answer within 10 s'),
  unreachable: failure('unreachable', 'no route to host'),
}

export function ping(address: string, isUp: boolean): Outcome<PingReply> {
  return success({ ...(isUp ? good : silent), address })
}

export function connect(endpoint: string, loss: Loss | 'error' | undefined): TcpAttempt {
  if (loss === 'error') throw new Error('only a proxy answers with an error')
  return loss === undefined ? { endpoint, bytes: 0, totalMs: 4 } : { endpoint, trouble: failures[loss] }
}

export function requestPage(endpoint: string, loss: Loss | 'error' | undefined): HttpAttempt {
  if (loss === undefined) return { ...page(), endpoint }
  if (loss === 'error') return { ...status(503, 'Service Unavailable'), endpoint }
  return { endpoint, hops: [], trouble: failures[loss] }
}

/** A packet filter with one rule for each VIP. */
export function dropPacketsFor(vips: readonly string[], family: 4 | 6): FirewallFacts {
  if (vips.length === 0) return 'not asked'
  const rules = vips.map(vip => `-A INPUT -d ${vip}/${family === 4 ? 32 : 128} -p tcp -j DROP\n`)
  const ruleset = parseIptablesSave(`*filter\n:INPUT ACCEPT [0:0]\n${rules.join('')}COMMIT\n`, family) ?? []
  return success({ asked: ['iptables-save'], ruleset })
}
