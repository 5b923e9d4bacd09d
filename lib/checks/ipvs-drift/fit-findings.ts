/** Adapts the hints of a finding to how this director runs keepalived, and to what fills its IPVS table. */

import { formatService } from '@lvs/host/addresses'
import { fitHints } from '#advice/fit-hints.ts'
import type { Finding } from '#findings.ts'
import type { ServiceDrift } from '#shared/drift/compare.ts'
import type { DriftFacts } from './facts.ts'
import { enterNamespace } from './undo.ts'
import { fitToOrigin } from './without-keepalived.ts'

/** Rewrites the commands for the container or unit of keepalived (`manager`), and for the network namespace of the table. */
export function fitToHost(finding: Finding, { manager, table }: DriftFacts): Finding {
  return enterNamespace(fitHints(finding, manager), table.ok ? table.value.enter : undefined)
}

/** Returns a function that replaces the hints if the virtual servers come from a rules file, or only from the table. */
export function fitToSource(
  { config, expected }: DriftFacts,
  services: readonly ServiceDrift[],
): (problem: Finding) => Finding {
  const { origin, history, faultyRules } = expected.ok ? expected.value : {}
  const byName = new Map(services.map(drift => [formatService(drift.expected.service), drift]))
  const rules: string | undefined = origin === 'rules file' ? config : undefined
  const isFaulty: boolean =
    faultyRules !== undefined && (!faultyRules.ok || faultyRules.value.problems.length > 0)
  return problem => fitToOrigin(problem, byName, rules, isFaulty, history)
}
