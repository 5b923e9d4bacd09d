/**
 * Computes checksums of the settings of each host, which are saved with a failover to show later whether it still proves
 * anything. A reboot, a restart, a health check or a new comment changes none. Saved sums need the algorithm to stay the same.
 */

import { healthCheckedSettings } from '@lvs/balancers/ipvs'
import { hasNamed, type Setting, type SettingKind } from '@lvs/host/data'
import { uniq } from 'es-toolkit/array'
import type { HostSums } from '#wire/failovers.ts'
import { Unpacker } from '#wire/settings/pack.ts'
import type { SettingsSection } from '#wire/settings/schema.ts'
import type { Snapshot } from '#wire/snapshot.ts'

/** The settings that the checksums leave out. The first four follow the free memory at boot. Only root can read the last ones. */
const unsteady: RegExp = /^max (?:processes|pending signals|locked memory)$|\.sync_qlen_max$|\.bpf_jit_/

/** Returns the checksums of each host that has sent its settings. While `packed` is the same, it reuses the saved sums. */
export function checksumHosts({ views, occurrences, layout }: Snapshot): HostSums[] {
  const known = new Map(occurrences?.failovers?.last.hosts.map(host => [host.host, host]))
  const unpacker = new Unpacker()
  return views.flatMap(({ host, settings = [] }): HostSums | [] => {
    // The agent only sends the settings of a stopped proxy for an hour. Its files are a part of `scripts`.
    const all: SettingsSection[] = settings.filter(
      ({ kind, isStopped }) => kind !== 'certificate' && !isStopped,
    )
    if (all.length === 0) return []
    const packed: number = sumUp(
      all.map(({ name, used, pending, scripts }) => [name, used, pending, scripts]),
    )
    const last: HostSums | undefined = known.get(host)
    if (last?.packed === packed) return last
    const sections: HostSums['sections'] = all.flatMap(each => [
      { name: each.name, sum: checksumSection(each, unpacker) },
      ...(each.kind === 'keepalived' ? [{ name: 'scripts and their files', sum: each.scripts }] : []),
    ])
    if (hasNamed(layout.directors, host)) return { host, packed, sections }
    // A real server gets one sum for all sections, because each snapshot carries these sums. Undefined means unreadable.
    const unread = sections.find(({ sum }) => sum === undefined)
    return {
      host,
      packed,
      sections: [unread ?? { name: '', sum: sumUp(sections.map(({ sum }) => sum).sort()) }],
    }
  })
}

/**
 * Returns the checksum of a section; undefined if it is unreadable.
 * It covers the settings in use, and the `pending` ones on disk, because a notify script may load them.
 */
export function checksumSection(
  { kind, used, pending = used }: SettingsSection,
  unpacker: Unpacker,
): number | undefined {
  if (used === undefined || pending === undefined) return undefined
  const both = [used, pending].map(each => unpacker.readSettings(each))
  return both.includes(undefined) ? undefined : sumUp(both.map(each => checksumBlock(each ?? [], kind)))
}

/**
 * In a configuration file, every line and its order count. In the state of the kernel, the values that each host has for itself
 * (`isOwn`) do not, and the order only does among `isOrdered` settings of one name, such as firewall rules.
 */
function checksumBlock(settings: readonly Setting[], kind: SettingKind): number {
  const isFile: boolean = kind === 'keepalived' || kind === 'proxy'
  const rows = settings.flatMap(({ name, value, block = [], isOwn, isOrdered }) => {
    if (!isFile && (isOwn || unsteady.test(name) || name === healthCheckedSettings.weight)) return []
    const text: string = `${name} ${name === healthCheckedSettings.server ? '' : value} ${block.length && checksumBlock(block, kind)}`
    return { text, rank: isFile ? '' : isOrdered ? name : text }
  })
  const lines: string[] = rows
    .sort((one, other) => Number(one.rank > other.rank) - Number(one.rank < other.rank))
    .map(({ text }) => text)
  // Duplicates do not count: real servers are reduced to their forwarding method, and a notify script may add a rule twice.
  return sumUp(isFile ? lines : uniq(lines))
}

function sumUp(values: readonly unknown[]): number {
  return process.getBuiltinModule('node:zlib').crc32(values.join('\n'))
}
