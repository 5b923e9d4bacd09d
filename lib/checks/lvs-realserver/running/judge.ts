import type { Finding } from '#findings.ts'
import { type Contradiction, contradictFilter, downgradeIfClientsConnect } from '#shared/connected-clients.ts'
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
  return downgradeIfClientsConnect(findings, connected, realServerRules, findContradiction)
}

/**
 * The kinds of packets that a client connection proves to pass.
 * It shows nothing about health checks, and a director may know the MAC of this host already.
 */
const neededPackets: readonly unknown[] = ['request', 'answer', 'tunnel']

function findContradiction(finding: Finding): Contradiction | undefined {
  const values: Readonly<Record<string, unknown>> = finding.values ?? {}
  switch (finding.rule) {
    case 'firewall':
    case 'firewall-refuses':
      return neededPackets.includes(values.blocks) ? contradictFilter(finding) : undefined
    case 'tunnel-down':
      return {
        of: 'vips',
        although: `${values.interface} cannot unpack their packets (${values.status}): the directors may not use this tunnel`,
      }
    case 'gue-port-missing':
      return {
        of: 'vips',
        although: `UDP port ${values.port} does not unpack GUE: the directors may not use this tunnel`,
      }
    case 'rp-filter':
      return {
        of: 'vips',
        although: `rp_filter is ${values.rpFilter} on ${values.interface}: the directors may not use this tunnel`,
      }
    default:
      return undefined
  }
}
