import { driftRules } from './ipvs-drift/rules.ts'
import { rules as configRules } from './keepalived-config/rules.ts'
import { directorRules } from './lvs-director/rules.ts'
import { realServerRules } from './lvs-realserver/rules.ts'
import { conflictRules } from './vip-conflict/rules.ts'
import { pingRules } from './vip-ping/rules.ts'
import { serviceRules } from './vip-service/rules.ts'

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
