/** Builds the options of the checks that run on a director, from the site file and the director's description. */

import type { directorOptions } from '@lvs/checks/options'
import { takeoverDeclaration } from '@lvs/checks/rules'
import { defaultConfigs } from '@lvs/host/keepalived'
import type { Site } from '#site/site.ts'
import type { SiteDirector } from '#site/site-entries.ts'
import { type CheckCall, dropSwitchedOff, valuesOf } from './call.ts'
import type { NamedDirector } from './directors.ts'

const [usualFile] = defaultConfigs

/**
 * The options with which a check on a director finds its keepalived.conf. Its entry in the site file (`given`) comes first,
 * then the options for this check, then what the director has reported about itself (`description`).
 */
export function optionsOfFile(
  check: string,
  { given, description }: Pick<NamedDirector, 'given' | 'description'>,
  site: Site,
): CheckCall['options'] {
  if (given.keepalived === false && check !== 'check_lvs_realserver') return { 'no-keepalived': true }
  const general = dropSwitchedOff(site.options[check])
  const described =
    description?.file === usualFile || description?.withoutKeepalived ? undefined : description?.file
  const config =
    given.file ?? general.config ?? described ?? (check === 'check_vip_conflict' ? usualFile : undefined)
  const id = given['config-id'] ?? general['config-id'] ?? description?.configId
  return { ...(config !== undefined && { config }), ...(id !== undefined && { 'config-id': id }) }
}

/** Returns the option with which check_lvs_director accepts a standby that fails its leader script. */
export function optionsOfLeader({ 'leader-scripts': scripts }: Site): CheckCall['options'] {
  return scripts.length === 0 ? {} : { 'leader-script': scripts }
}

/** The options of check_lvs_director that a description depends on. */
const forDescription: readonly (keyof typeof directorOptions)[] = ['pid-file', 'log', 'no-log']

/** The command line that tells an agent which keepalived to describe. Empty if the site file does not say it. */
export function callOfDescription(given: SiteDirector, site: Site): string[] {
  const check = 'check_lvs_director'
  const general = Object.entries(dropSwitchedOff(site.options[check])).filter(([name]) =>
    forDescription.some(each => each === name),
  )
  const words = [...general, ...Object.entries(optionsOfFile(check, { given }, site))].flatMap(
    ([name, value]) => (value === true ? `--${name}` : [`--${name}`, `${value}`]),
  )
  return words.length === 0 ? [] : [check, ...words]
}

/** Returns the option with which a check of a director accepts a standby that a notify script sets up at a failover. */
export function optionsOfTakeover(check: string, site: Site): CheckCall['options'] {
  return site['set-up-at-failover'] ? disableRules(check, [takeoverDeclaration.rule], site) : {}
}

/** Returns the option `state` that switches some rules off. The states of the site file stay. */
export function disableRules(check: string, rules: readonly string[], site: Site): CheckCall['options'] {
  return {
    state: [...rules.map(rule => `${rule}=ok`), ...valuesOf(dropSwitchedOff(site.options[check]).state)],
  }
}
