import { toVirtualServer } from '@lvs/host/ipvs'
import type { VirtualServer } from '@lvs/host/keepalived-conf'
import { compare, type ServiceDrift } from '#shared/drift/compare.ts'
import type { ExpectedTableFacts, TableFacts } from '#shared/drift/facts.ts'
import type { PendingEdit } from '#shared/loaded-config/pending-edit.ts'

/**
 * Returns what the table should contain while an edit waits for its reload.
 * If no earlier run has seen the loaded configuration, the table replaces each block that the edit may have
 * changed. Its entries still need a usable real server.
 */
export function expectBeforeReload(
  expected: ExpectedTableFacts,
  table: TableFacts,
  edit: PendingEdit | undefined,
): ExpectedTableFacts {
  if (edit === undefined) return expected
  // With `changes`, an earlier run has saved the loaded configuration, and `expected` already comes from that.
  if (edit.changes !== undefined) return { ...expected, edit }
  if (table.services.length === 0) return expected
  const { services, strays } = compare(expected, table)
  const edited: ServiceDrift[] = services.filter(mayBeEdited)
  const blocks = new Set<VirtualServer>(edited.map(drift => drift.expected.block))
  const entries = services.flatMap(({ expected: { block }, found }) => (blocks.has(block) && found) || [])
  const changes = [...edited.map(drift => drift.expected), ...strays].map(({ service }) => service)
  const virtualServers: VirtualServer[] = [
    ...expected.virtualServers.filter(block => !blocks.has(block)),
    ...[...entries, ...strays].map(entry => toVirtualServer(entry, 'table', table.from)),
  ]
  return { ...expected, virtualServers, edit: { ...edit, changes: changes } }
}

/**
 * True if the table has other settings or entries. A difference without `expected` does not count: that real server is only
 * missing or has weight 0, so it may have failed.
 */
function mayBeEdited({ found, strays, pairs, differences }: ServiceDrift): boolean {
  const hasOtherServer: boolean = pairs.some(pair =>
    pair.differences.some(({ expected }) => expected !== undefined),
  )
  return found === undefined || strays.length + differences.length > 0 || hasOtherServer
}
