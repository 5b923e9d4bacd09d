import type { FindingOf } from '../../../lib/checks/core/finding.ts'
import { explainCommand } from '../../../lib/checks/runtime/program.ts'
import { check } from '../../../lib/cluster/checks/lvs-cluster.ts'
import { findPlannedHosts } from '../../../lib/cluster/collect/planned-hosts.ts'
import type { ClusterOptions } from '../../../lib/cluster/load/options/options.ts'
import type { Snapshot } from '../../../lib/cluster/wire/snapshot.ts'
import { renderText } from '../../../lib/plugin/output/render.ts'
import { readCall } from '../../../lib/plugin/run/call.ts'
import { models } from '../diagnose.ts'
import { healthy, reportOf, withReports } from '../support.ts'

/** What check_lvs_cluster prints about these facts. `line` is its first line, without state and perfdata. */
export function ask(facts: Snapshot & { memory?: string }, ...words: readonly string[]) {
  const call = readCall(check, ['--site', '/etc/lvs-checks/shop.yaml', ...words])
  if ('exitCode' in call) throw new Error(call.stdout)
  const planned = findPlannedHosts(call.values as unknown as ClusterOptions, facts)
  const isSame = Object.keys(planned).length === 0 && !words.includes('--state')
  const cluster = isSame ? models.get(facts) : undefined
  const finding = call.mode.judge(
    { snapshot: { ...facts, ...planned }, cluster, memory: facts.memory },
    call.values,
  ) as FindingOf
  const output = renderText(finding, { service: check.service, verbosity: 0, colour: false, explainCommand })
  const [first = '', ...rest] = output.trimEnd().split('\n')
  const line = first.replace(/^.*? - | \| .*$/g, '')
  return { state: finding.state, output, line, rest, mail: [line, ...rest].join('\n') }
}

/** The value of --handover after this output, as Icinga 2 computes it. */
export function findHandover(output: string): string {
  return /for the next node: [\w.-]+/.exec(output)?.[0] ?? 'none'
}

export type Trouble = 'refused' | 'slow' | 'unasked'

const problems = {
  refused: ['refused', { clients: 'all fail', values: { reason: 'refused', symptom: 'connection refused' } }],
  slow: ['slow', { state: 'WARNING', clients: 'slow', values: { reason: 'slow', symptom: 'too slow' } }],
  unasked: ['cannot-ask', { state: 'UNKNOWN', clients: 'unknown' }],
} as const

/** The healthy cluster, but with these troubles on the ports of 192.0.2.10. */
export function withPorts(ports: Readonly<Record<number, Trouble | undefined>>, facts = healthy): Snapshot {
  const reports = Object.entries(ports).flatMap(([port, failure]) => {
    if (failure === undefined) return []
    const [rule, more] = problems[failure]
    const about = { host: '192.0.2.10', check: 'check_vip_service', port: Number(port) }
    return reportOf(about, rule, `192.0.2.10:${port}: ${failure}`, more)
  })
  return withReports(facts, ...reports)
}
