import { driftEffects } from '../../checks/ipvs-drift/effects.ts'
import { configEffects } from '../../checks/keepalived-config/effects.ts'
import { directorEffects } from '../../checks/lvs-director/effects.ts'
import { realServerEffects } from '../../checks/lvs-realserver/effects.ts'
import { conflictEffects } from '../../checks/vip-conflict/effects.ts'
import { serviceEffects } from '../../checks/vip-service/effects.ts'
import type { Effect, Effects } from '../../core/effect.ts'
import type { Statement } from './statements.ts'

/** What the rules of each check explain. */
export const knowledge: Readonly<Record<string, Effects>> = {
  check_keepalived_config: configEffects,
  check_ipvs_drift: driftEffects,
  check_lvs_director: directorEffects,
  check_lvs_realserver: realServerEffects,
  check_vip_conflict: conflictEffects,
  check_vip_service: serviceEffects,
}

export function effectsOf(statement: Statement): readonly Effect[] {
  const known = Object.hasOwn(knowledge, statement.check) ? knowledge[statement.check] : undefined
  return (known ?? []).flatMap(({ causes, explain }) => (isAmong(statement, causes) ? explain : []))
}

/** @param rules each as `RULE` or `RULE:VARIANT` */
export function isAmong({ rule, variant }: Statement, rules: readonly string[]): boolean {
  return rules.includes(rule) || (variant !== undefined && rules.includes(`${rule}:${variant}`))
}
