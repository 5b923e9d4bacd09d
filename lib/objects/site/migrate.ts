/** Migrates site files. They have no format number, so each step must leave a current file as it is. */

import type { Json } from '@lvs/host/state'

const renamedRules = [
  { check: 'check_keepalived_config', from: 'instance-fault', to: 'ipvlan-without-source' },
  { check: 'check_vip_conflict', from: 'interface-down', to: 'no-link-to-vip' },
]

/** Converts the settings of a site file. Invalid ones stay, so that the schema can name them. */
export function migrateSite(site: Json): unknown {
  const options: Json = site?.options
  if (typeof options !== 'object' || options === null) return site
  const migrated = { ...site, options: { ...options } }
  // An old file has no key `transport`, and chooses ssh with this option.
  if (options.check_lvs_cluster?.ssh === true) migrated.transport ??= 'ssh'
  for (const { check, from, to } of renamedRules) {
    const states: unknown = options[check]?.state
    if (states !== undefined)
      migrated.options[check] = { ...options[check], state: renameRule(states, from, to) }
  }
  return migrated
}

/** Renames a rule in a value of the option `state`, such as `RULE=ok,RULE=warning`, or in a list of them. */
function renameRule(states: unknown, from: string, to: string): unknown {
  if (Array.isArray(states)) return states.map(each => renameRule(each, from, to))
  return typeof states === 'string' ? states.replace(new RegExp(`(?<![\\w-])${from}(?==)`, 'g'), to) : states
}
