import { compare, type ServiceDrift } from '#shared/drift/compare.ts'
import type { DriftFacts } from './facts.ts'

/** Compares the configured virtual servers with the table. Returns none if the file or the table is unreadable. */
export function compareFacts({ expected, table, addresses, health }: DriftFacts): readonly ServiceDrift[] {
  return expected.ok && table.ok ? compare(expected.value, table.value, addresses, health).services : []
}
