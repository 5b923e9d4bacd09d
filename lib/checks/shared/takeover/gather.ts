/**
 * Learns from earlier runs whether a director only sets a part up, such as its IPVS table, when it becomes MASTER.
 * A notify script alone proves nothing: many only send an e-mail.
 */

import { checksum } from '@lvs/host/data'
import type { VrrpInstance } from '@lvs/host/keepalived-conf'
import type { Interface } from '@lvs/host/network'
import type { Probes } from '@lvs/host/probes'
import { openStored, storedFiles } from '@lvs/host/state'
import type { Process } from '@lvs/host/system'
import type { TakeoverEvidence } from './facts.ts'

/** What this run sees of one part. */
export interface TakeoverPart {
  readonly name: string
  /** What may set the part up: `notify_master /usr/local/bin/start`. */
  readonly by: string
  readonly isStandby: boolean
  readonly works: boolean
  /** The parent process of keepalived. Without it, a part that works on the standby is not expected to stay. */
  readonly keepalived?: Process
}

interface SavedPart {
  /** What the last run has seen. */
  readonly last: 'master' | 'working standby' | 'lacking standby'
  /** When a run first saw that a failover had set the part up, in milliseconds since the epoch. */
  readonly proven?: number
  /** When a run first saw this director as standby after it was MASTER. */
  readonly demoted?: number
  /** The keepalived process under which the part has worked on the standby. */
  readonly workedUnder?: string
}

/** Milliseconds that a notify script gets to remove a part from a new standby. */
const demotionMs: number = 60_000

/**
 * Saves what this run sees, and returns the evidence for each part by its name.
 * @param scope tells apart the checks and the keepaliveds of one host
 */
export async function trackTakeover(
  scope: string,
  parts: readonly TakeoverPart[],
  now: number,
  probes: Probes,
): Promise<Record<string, TakeoverEvidence>> {
  if (parts.length === 0) return {}
  // Another script, or another list of parts, begins without evidence.
  const key: number = checksum(JSON.stringify([scope, parts.map(({ name, by }) => [name, by])]))
  const file = openStored<readonly SavedPart[]>(storedFiles.takeover, `${key}`, probes)
  const earlier: readonly SavedPart[] = (await file.load()) ?? []
  const saved: SavedPart[] = parts.map((part, at) => advance(earlier[at], part, now))
  if (JSON.stringify(saved) !== JSON.stringify(earlier)) await file.save(saved)
  return Object.fromEntries(parts.map(({ name, by }, at) => [name, { by, seen: summarize(saved[at]) }]))
}

/** Returns the next saved state. The proof of a takeover is a part that the standby lacked, and that works on the MASTER. */
function advance(
  earlier: SavedPart | undefined,
  { isStandby, works, keepalived }: TakeoverPart,
  now: number,
): SavedPart {
  const { last, proven, workedUnder } = earlier ?? {}
  const process: string | undefined = keepalived && `${keepalived.pid} ${keepalived.started}`
  if (!isStandby) {
    if (last !== 'lacking standby') return { last: 'master', proven }
    // A part that had worked on the standby proves nothing: somebody may have repaired it.
    return { last: 'master', proven: works && workedUnder === undefined ? (proven ?? now) : undefined }
  }
  const demoted: number | undefined = last === 'master' ? now : earlier?.demoted
  if (!works)
    return { last: 'lacking standby', proven, workedUnder: workedUnder === process ? process : undefined }
  const isSettled: boolean = demoted === undefined || Math.abs(now - demoted) >= demotionMs
  return isSettled
    ? { last: 'working standby', workedUnder: process }
    : { last: 'working standby', proven, demoted }
}

function summarize({ proven, workedUnder }: Partial<SavedPart> = {}): TakeoverEvidence['seen'] {
  if (workedUnder !== undefined) return 'on the standby'
  return proven === undefined ? 'never' : 'at a failover'
}

/** True if this host has no VIP of these instances. A real server has them on another interface, which does not count. */
export function isStandbyOfAll(
  instances: readonly VrrpInstance[],
  interfaces: readonly Interface[],
): boolean {
  const lacks = (vip: string, device: string | undefined): boolean =>
    interfaces.some(
      ({ name, addresses }) => name === device && addresses.every(address => address.address !== vip),
    )
  return instances.every(
    ({ vips, interface: own }) =>
      vips.length > 0 && vips.every(({ address, device = own?.value }) => lacks(address, device)),
  )
}
