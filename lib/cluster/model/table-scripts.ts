/** Recognizes directors that get their virtual servers from a notify script when they become MASTER. */

import { findScript, type NotifyScript } from '@lvs/host/keepalived-conf'
import { listAllServers } from '@lvs/objects/plan'
import type { ClusterParts, Director } from './parts.ts'
import type { Problem } from './problem.ts'

/** Returns the notify script of a standby that has no virtual server in its file, or in its IPVS table. */
export function findTableScript(
  director: Director | undefined,
  table?: readonly unknown[],
): NotifyScript | undefined {
  if (director === undefined || director.isActive) return undefined
  const { instances } = director.model
  return listAllServers(director.model).length === 0 || table?.length === 0
    ? findScript(instances)
    : undefined
}

/**
 * True if the problem concerns a standby with a notify script and no virtual server.
 * check_ipvs_drift on that standby knows whether the script adds them.
 */
export function isLeftToScript({ host, peer = host }: Problem, { findDirector }: ClusterParts): boolean {
  return [host, peer].some(name => findTableScript(findDirector(name)))
}
