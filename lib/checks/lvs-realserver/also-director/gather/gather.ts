import type { Probes } from '@lvs/host/probes'
import type { Deadline } from '@lvs/plugin'
import type { OwnTableFacts } from '../../facts.ts'
import type { OwnTableRequest } from './own-table.ts'

const maxTableBytes = 64 * 1024 * 1024
const emptyTable = /^IP Virtual Server .*\nProt .*\n {2}-> RemoteAddress.*\n$/

/**
 * Finds out what this host does with the VIPs as a director, because a director may be a real server too. undefined if it is
 * no director of them.
 */
export async function gatherOwnTable(
  request: OwnTableRequest,
  probes: Probes,
  deadline: Deadline,
): Promise<OwnTableFacts | undefined> {
  const table = await probes.readFile('/proc/net/ip_vs', maxTableBytes)
  // Most real servers have an empty table, or none: they do not load the parser.
  const isEmpty = table.ok ? emptyTable.test(table.value.toString('latin1')) : table.kind === 'missing'
  if (!isEmpty) return (await import('./own-table.ts')).readOwnTable(request, probes, deadline)
  // A director may stop its own keepalived with notify_down, which empties the table. `ofDirector` has the VIPs of such a setup,
  // whose real server is meant to be the director. They count if keepalived is installed.
  const isStopped = request.ofDirector.length > 0 && (await probes.findProgram('keepalived')).ok
  return isStopped ? { vips: request.ofDirector, shared: [], marks: false } : undefined
}
