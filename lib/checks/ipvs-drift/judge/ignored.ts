import { type Finding, state } from '../../../core/finding.ts'
import { joinWords, listSome } from '../../../core/text.ts'
import type { ServerPair, ServiceDrift } from '../compare/compare.ts'
import { listCauses } from './causes.ts'
import { hostOf } from './failed-hosts.ts'
import { nameServer } from './sentences.ts'

/**
 * Judges the real servers that fail their health check, although keepalived has had the time to remove them: its health checker
 * hangs.
 */
export function judgeIgnored(services: readonly ServiceDrift[]): Finding[] {
  const used = services.flatMap(({ pairs }) => pairs).filter(({ status }) => status === 'up')
  const ignored = used.filter(({ health }) => health?.ignoredFor !== undefined)
  if (ignored.length === 0) return judgeEarly(used.filter(({ health }) => health?.needs !== undefined))
  // A single wrong answer may be over by now.
  const isOnce = ignored.every(({ health }) => health?.isOnce)
  const fails = isOnce ? `failed ${Math.round(ignored[0]?.health?.ignoredFor ?? 0)} s ago` : 'fails'
  const text = `keepalived still sends clients to ${nameHosts(ignored)}, although the health check ${fails}: ${listSome(listCauses(ignored), 2)}`
  const hint = `Check whether its health checker hangs: check_lvs_director. ${isOnce ? 'If this alarm lasts, run' : 'Restart it'}: systemctl restart keepalived`
  // A single late answer may even be the fault of this host.
  const isWrong = ignored.some(
    ({ health }) => health?.verdict.result === 'failed' && health.verdict.kind === 'answer',
  )
  return [
    state(isOnce ? (isWrong ? 'WARNING' : 'advice') : 'CRITICAL', text, { rule: 'failed-server-used', hint }),
  ]
}

/** keepalived checks so rarely that the check cannot wait for it. */
function judgeEarly(failed: readonly ServerPair[]): Finding[] {
  const [first] = failed
  if (first === undefined) return []
  const text = `keepalived has not yet removed ${nameHosts(failed)}, although the health check fails: ${listSome(listCauses(failed), 2)}`
  const hint = `To find out whether its health checker hangs, give this check more time: -t ${first.health?.needs}`
  return [state('advice', text, { rule: 'failed-server-used', hint })]
}

function nameHosts(pairs: readonly ServerPair[]): string {
  const hosts = [...Map.groupBy(pairs, hostOf)].map(([address, [first, ...others]]) =>
    first === undefined || others.length > 0 ? address : nameServer(first),
  )
  return joinWords(hosts)
}
