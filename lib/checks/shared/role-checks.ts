/** The option --role-checks and its hint. It declares that a server which fails a health check such as /primary is a standby. */

import { type Action, elsewhere, fix } from '@lvs/host/findings'
import { flag } from '@lvs/plugin'

export function roleChecksOption(server: string) {
  return flag({
    help: `A ${server} that fails a health check for a role, such as /primary, is a standby even if it does not report its own role.`,
  })
}

export function adviseRoleChecks(check: 'check_ipvs_drift' | 'check_lvs_realserver'): Action {
  return elsewhere(
    fix(
      `If it is a healthy standby, use --role-checks. In the site file, add to options: ${check}: { role-checks: true }`,
    ),
  )
}
