import type { Ruleset } from '../../parsers/firewall/ruleset.ts'
import { parseCounters6 } from '../../parsers/host/counters.ts'
import type { Deadline } from '../deadline.ts'
import type { Probes } from '../probes.ts'
import { runPrivileged } from './privileged.ts'
import { readTextFile } from './text-file.ts'

/** The policies of IPsec, as rules of a packet filter. Most hosts have never dropped a packet because of one, and need no program. */
export async function readIpsecPolicies(
  probes: Pick<Probes, 'command' | 'findProgram' | 'readFile' | 'thisHost'>,
  deadline: Deadline,
): Promise<Ruleset> {
  const drops = await readTextFile('/proc/net/xfrm_stat', 65_536, probes)
  if (!drops.ok || [...parseCounters6(drops.value).values()].every(value => value === 0)) return []
  const policies = await runPrivileged('ip', ['xfrm', 'policy'], probes, deadline)
  if (!policies.ok) return []
  const { parseIpsecPolicies } = await import('../../parsers/firewall/parse-ipsec.ts')
  const keys = await runPrivileged('ip', ['xfrm', 'state', 'count'], probes, deadline)
  return parseIpsecPolicies(policies.value.stdout, !(keys.ok && /SAD count 0\b/.test(keys.value.stdout)))
}
