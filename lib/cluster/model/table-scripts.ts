/** Some directors get their virtual servers from a notify script, when they become MASTER. */

import { findScript, type NotifyScript } from '@lvs/checks/parsers'
import { listAllServers } from '#parsers/keepalived/all-servers.ts'
import type { Director, Parts } from './parts.ts'
import type { Problem } from './problem.ts'

/** The script of a standby without any virtual server in its file, or in its IPVS table. */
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

/** The file of such a standby rightly lacks the virtual servers of the MASTER. */
export function isLeftToScript({ host, peer = host }: Problem, { findDirector }: Parts): boolean {
  return [host, peer].some(name => findTableScript(findDirector(name)))
}
