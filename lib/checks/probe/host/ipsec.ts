import type { Deadline } from '@lvs/plugin'
import type { Ruleset } from '#parsers/firewall/ruleset.ts'
import { parseCounters6 } from '#parsers/host/counters.ts'
import { formats } from '#parsers/host/formats.ts'
import type { Probes } from '../probes.ts'
import { runPrivileged } from './privileged.ts'
import { readKernelFile, understandOutput } from './sources.ts'

/** The policies of IPsec, as rules of a packet filter. Most hosts have never dropped a packet because of one, and need no program. */
export async function readIpsecPolicies(
  probes: Pick<Probes, 'command' | 'findProgram' | 'readFile' | 'thisHost' | 'noteGap'>,
  deadline: Deadline,
): Promise<Ruleset> {
  const drops = await readKernelFile('/proc/net/xfrm_stat', 65_536, formats.ipsecDrops, probes)
  if (!drops.ok || [...parseCounters6(drops.value).values()].every(value => value === 0)) return []
  const answer = await runPrivileged('ip', ['xfrm', 'policy'], probes, deadline)
  const policies = understandOutput(['ip', 'xfrm', 'policy'], answer, formats.ipsecPolicies, probes)
  if (!policies.ok) return []
  const { parseIpsecPolicies } = await import('#parsers/firewall/parse-ipsec.ts')
  const counted = await runPrivileged('ip', ['xfrm', 'state', 'count'], probes, deadline)
  const keys = understandOutput(['ip', 'xfrm', 'state', 'count'], counted, formats.ipsecKeys, probes)
  return parseIpsecPolicies(policies.value, !(keys.ok && /SAD count 0\b/.test(keys.value)))
}
