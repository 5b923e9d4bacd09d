/** Joins the rule tables of all topics of check_lvs_director. A rule is a problem that the check can report, with a stable id. */

import type { Rules } from '@lvs/host/findings'
import { helperRules } from '#runtime/privileged-helper/rules.ts'
import { takeoverRules } from '#shared/takeover/rules.ts'
import { daemonRules } from './daemon/rules.ts'
import { filterRules } from './firewall/rules.ts'
import { fromOutsideRules } from './from-outside/rules.ts'
import { ipvsRules } from './ipvs/rules.ts'
import { logRules } from './log/rules.ts'
import { pathRules } from './path/rules.ts'
import { rolesRules } from './roles/rules.ts'

/** The rules of a call without -H. */
const localRules = {
  ...daemonRules,
  ...rolesRules,
  ...ipvsRules,
  ...filterRules,
  ...pathRules,
  ...logRules,
  ...takeoverRules,
} as const satisfies Rules

export const directorRules = { ...localRules, ...fromOutsideRules, ...helperRules } as const satisfies Rules

export function listDirectorRules({ hostname }: { readonly hostname?: string }): Rules {
  return hostname === undefined ? { ...localRules, ...helperRules } : fromOutsideRules
}

export type DirectorRule = keyof typeof directorRules
