import type { Finding } from '#findings.ts'
import { downgradeIfClientsConnect } from '#shared/connected-clients.ts'
import type { LocalServerFacts } from '../facts.ts'
import { realServerRules } from '../rules.ts'

/**
 * Softens findings that new client connections contradict.
 * Working connections outrank what the firewall and the tunnel interfaces imply.
 */
export function reconcileWithConnections(
  findings: readonly Finding[],
  { connected }: Pick<LocalServerFacts, 'connected'>,
): Finding[] {
  return downgradeIfClientsConnect(findings, connected, realServerRules)
}
