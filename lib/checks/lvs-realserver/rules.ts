/** Joins the rule tables of check_lvs_realserver. A rule is a problem that the check can report, with a stable id. */

import type { Rules } from '@lvs/host/findings'
import { helperRules } from '#runtime/privileged-helper/rules.ts'
import { takeoverRules } from '#shared/takeover/rules.ts'
import { alsoDirectorRules } from './also-director/rules.ts'
import { arpRules } from './arp/rules.ts'
import { expectedRules } from './expected/rules.ts'
import { filterRules } from './firewall/rules.ts'
import { remoteRules } from './from-outside/rules.ts'
import { gatewayRules } from './gateway/rules.ts'
import { interfaceRules } from './interfaces/rules.ts'
import { loadRules } from './load/rules.ts'
import { onDirectorRules } from './on-director/rules.ts'
import { pathRules } from './path/rules.ts'
import { proxyRules } from './proxy/rules.ts'
import { serviceRules } from './service/rules.ts'
import { settingsRules } from './settings/rules.ts'
import { tunnelRules } from './tunnel/rules.ts'
import { scriptRules } from './vip-script/rules.ts'
import { vipRules } from './vips/rules.ts'

/** The rules of a run without -H. */
const localRules = {
  ...interfaceRules,
  ...vipRules,
  ...serviceRules,
  ...arpRules,
  ...tunnelRules,
  ...pathRules,
  ...gatewayRules,
  ...alsoDirectorRules,
  ...onDirectorRules,
  ...takeoverRules,
  ...proxyRules,
  ...filterRules,
  ...loadRules,
  ...expectedRules,
  ...settingsRules,
  ...scriptRules,
  ...helperRules,
} as const satisfies Rules

export const realServerRules = { ...localRules, ...withHostname(remoteRules) } as const satisfies Rules

export function listRealServerRules({ hostname }: { readonly hostname?: string }): Rules {
  return hostname === undefined ? localRules : remoteRules
}

function withHostname<R extends Rules>(rules: R): R {
  const entries = Object.entries(rules).map(([id, rule]) => [id, { ...rule, when: `with -H: ${rule.when}` }])
  return Object.fromEntries(entries) as R
}
