/** Recognizes the faults of a whole director. Its own check reports them, not the Nagios services of pools and real servers. */

import { isFailed, listServers, type ServiceDrift } from '#shared/drift/compare.ts'
import type { DriftFacts } from '../facts.ts'
import { hostOf } from '../names.ts'

/** True if the table says nothing about single pools: it is empty or that of another cluster, or the file has errors. */
export function isTableWrong({ expected, table }: DriftFacts, services: readonly ServiceDrift[]): boolean {
  if (!expected.ok || !table.ok || expected.value.errors.length > 0) return true
  const missing: number = services.filter(({ found }) => found === undefined).length
  return table.value.services.length === 0 || missing > Math.max(1, services.length / 2)
}

/** True if the director has removed all real servers, and none of several hosts even refuses a connection. */
export function isCutOff({ health = [] }: DriftFacts, services: readonly ServiceDrift[]): boolean {
  const checked = listServers(services).flatMap(({ pair }) =>
    pair.expected.real.checkers.length > 0 ? pair : [],
  )
  const isUnreached: boolean = health.every(
    ({ verdict }) =>
      verdict.result === 'failed' &&
      verdict.cause !== 'page' &&
      /timeout|unreachable|denied/.test(verdict.kind),
  )
  return health.length > 0 && isUnreached && checked.every(isFailed) && new Set(checked.map(hostOf)).size > 1
}
