/** Suggests settings for a new site file, as comments: `lvs-checks init` cannot see whether they are true for this cluster. */

import type { Pool } from '@lvs/balancers/pools'
import { findAskedRole, findScript } from '@lvs/host/keepalived-conf'
import type { ConfiguredDirector } from '#load/file/directors.ts'

/**
 * Returns the comment lines. Each text says when its setting is true. A role check asks for a role, as the path `/primary` does.
 * `findScript` finds a notify script that runs when an instance becomes MASTER.
 * @param pools those of the proxies on the directors
 */
export function listOffers(
  directors: readonly Pick<ConfiguredDirector, 'model'>[],
  pools: readonly Pool[],
): string[] {
  const servers = directors.flatMap(({ model }) => model.virtualServers.flatMap(block => block.realServers))
  const asksRole: boolean = servers.some(({ checkers }) =>
    checkers.some(({ subject }) => subject?.startsWith('/') && findAskedRole(subject)),
  )
  const aboutRoles: string = 'if healthy standbys fail the health check, and report no other role'
  const options: string[] = []
  if (asksRole) options.push(`check_ipvs_drift: { role-checks: true } # ${aboutRoles}`)
  if (pools.some(({ servers }) => servers.some(({ defect }) => defect?.kind === 'no other role')))
    options.push(`check_lvs_realserver: { role-checks: true } # ${aboutRoles}`)
  else if (servers.some(({ method }) => method !== 'NAT'))
    options.push(
      'check_lvs_realserver: { assume-rule: [redirect] } # or redirect:80:8080, or arp: if the agent cannot read a rule that replaces the VIP on lo, or the ARP settings',
    )
  const lines: string[] = options.length === 0 ? [] : ['options:', ...options.map(option => `  ${option}`)]
  if (directors.some(({ model }) => findScript(model.instances)))
    lines.unshift(
      'set-up-at-failover: true # if a notify script starts the services, fills the IPVS table or changes the firewall',
    )
  return lines.length === 0
    ? []
    : ['Activate a line below only if it is true.', ...lines].map(line => `# ${line}`)
}
