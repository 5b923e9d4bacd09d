import { driftRules } from './ipvs-drift/rules.ts'
import { configRules } from './keepalived-config/rules.ts'
import { directorRules } from './lvs-director/rules.ts'
import { realServerRules } from './lvs-realserver/rules.ts'
import { pingRules } from './shared/ping/rules.ts'
import { serviceRules } from './shared/requests/rules.ts'
import { conflictRules } from './vip-conflict/rules.ts'

/** The rules of each check, by its name. */
export const ruleTables = {
  check_ipvs_drift: driftRules,
  check_keepalived_config: configRules,
  check_lvs_director: directorRules,
  check_lvs_realserver: realServerRules,
  check_vip_conflict: conflictRules,
  check_vip_ping: pingRules,
  check_vip_service: serviceRules,
} as const
