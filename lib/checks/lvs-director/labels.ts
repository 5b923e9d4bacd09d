import type { DirectorFacts } from './facts.ts'
import type { DirectorOptions } from './options.ts'
import { countServers } from './words.ts'

/** The perfdata labels of check_lvs_director. */
export function listDirectorLabels(options: DirectorOptions, facts?: DirectorFacts): string[] {
  if (options.hostname !== undefined) return ['rta', 'pl', 'connect']
  if (facts?.local === undefined) return []
  const { expected, ipvs } = facts.local
  // If keepalived.conf is unreadable, only a table with virtual servers shows that the director uses IPVS.
  const servers: number = expected.ok ? countServers(expected.value) : ipvs?.ok ? ipvs.value.services : 0
  const usesIpvs = servers > 0 || options['no-keepalived']
  if (!expected.ok && !usesIpvs) return []
  const traffic = usesIpvs ? ['conns', 'inpkts', 'outpkts', 'inbytes', 'outbytes'] : []
  // With --no-keepalived, there is only a log while a cluster manager runs keepalived on this director.
  const others = options['no-keepalived'] ? ['conntrack', 'log_errors'] : ['log_errors', 'conntrack']
  return [
    'vips',
    'vips_bound',
    ...traffic,
    ...(options['no-log'] ? ['conntrack'] : [...others, 'transitions']),
  ]
}
