/** Classifies what a reload of keepalived does with one changed setting. */

import { isNewer } from '@lvs/host/keepalived-conf'
import type { OutlineEntry } from '#wire/description/outline-entries.ts'
import type { OutlineDifference } from './compare-outlines.ts'

/** The effects that a reload can have on a setting, the worst first. `made again`: keepalived removes and recreates its block. */
export const effects = [
  'refused',
  'made again',
  'removed',
  'added',
  'ignored until a restart',
  'changed in place',
] as const
export type ReloadEffect = (typeof effects)[number]

/**
 * The settings whose change makes keepalived refuse the whole reload (reload_config() of its main.c), each with the first
 * version that does so. undefined stands for all versions.
 */
const fixed: ReadonlyMap<string, string | undefined> = new Map([
  ['net_namespace', undefined],
  ['instance', undefined],
  ['nftables', undefined],
  ['net_namespace_ipvs', '2.2.0'],
  ['nftables_ipvs', undefined],
  ['tmp_config_directory', undefined],
  ['disable_local_igmp', undefined],
])
/** The default names of the tables, for a keyword without a value. */
const usualTables: Readonly<Record<string, string>> = {
  nftables: 'keepalived',
  nftables_ipvs: 'keepalived_ipvs',
}

/** The settings that keepalived only uses when it starts. `state` is the first role of an instance. */
const atStart =
  /^(?:state|startup_script(?:_timeout)?|lvs_flush|use_pid_dir|namespace_with_ipsets|net_namespace_ipvs|vrrp_startup_delay|vrrp_delay_after_boot|enable_snmp_\w+|snmp_socket)$/

/** Returns what a reload does with a difference, unless its instance is recreated. */
export function findEffect({ within, before, after }: OutlineDifference, version: string): ReloadEffect {
  const [keyword = '', , , block] = after[0] ?? before[0] ?? []
  if (block !== undefined || keyword === '')
    return before.length === 0 ? 'added' : after.length === 0 ? 'removed' : 'changed in place'
  if (
    fixed.has(keyword) &&
    within.every(([each]) => each === 'global_defs') &&
    !isNewer(fixed.get(keyword), version)
  ) {
    // keepalived only uses the first line. An entry is `[keyword, value, checksum of the hidden words, block]`.
    const read = ([first]: readonly OutlineEntry[]) =>
      first && `${first[1] || usualTables[keyword]} ${first[2]}`
    if (read(before) !== read(after)) return 'refused'
  }
  return atStart.test(keyword) ? 'ignored until a restart' : 'changed in place'
}
