/** Judges each pool and each real server of a director alone, for `--agent`. */

import { maxPools, namePool, servicesOf } from '@lvs/host/keepalived-conf'
import { countMetric, judgeMetric, worst, worstFirst } from '@lvs/plugin'
import { formatPhrase, say } from '@lvs/plugin/text'
import { sumBy } from 'es-toolkit/math'
import type { Finding } from '#findings.ts'
import {
  countUp,
  hasQuorum,
  listServers,
  type ServerInService,
  type ServiceDrift,
} from '#shared/drift/compare.ts'
import { compareFacts } from '../../compare-facts.ts'
import { judgeServers } from '../../differences/judge/real-servers.ts'
import type { DriftFacts } from '../../facts.ts'
import { fitToHost, fitToSource } from '../../fit-findings.ts'
import { adviseDown } from '../../health/judge/actions.ts'
import {
  type FailedHost,
  type FailedHosts,
  findFailedHosts,
  judgeHosts,
} from '../../health/judge/failed-hosts.ts'
import { attachHealth, failureOf, listReasons } from '../../health/judge/reasons.ts'
import { loadThresholdsOf } from '../../load/thresholds.ts'
import { countServers, measureHealthyShare } from '../../metrics.ts'
import { describeUp, hostOf, nameService } from '../../names.ts'
import { type DriftOptions, isSelected } from '../../options.ts'
import { findOutages, isSuspended, judgeOutages } from '../../outages/judge/outages.ts'
import { report } from '../../rules.ts'
import { writePools } from '../answer.ts'
import type { PoolState, ReportedProblem, ServerState } from '../facts.ts'
import { isCutOff, isTableWrong } from '../own-fault.ts'

/** The maximum number of problems with their own sentences. More might not fit into an answer of NRPE. */
const maxExplained: number = 300

/** Returns the output of --agent. Returns undefined if the usual output must say why the table is unusable. */
export function describePools(facts: DriftFacts, options: DriftOptions): string | undefined {
  if (!options.agent) return undefined
  const all = attachHealth(compareFacts(facts), facts.health)
  const services = all.filter(({ expected }) => isSelected(expected.service, options))
  if (isTableWrong(facts, services)) return undefined
  const fit = fitToSource(facts, services)
  let explained: number = 0
  const describe = (findings: readonly Finding[]): ReportedProblem | undefined => {
    const [first] = worstFirst(findings)
    if (first === undefined) return undefined
    const { rule = '', state, text, actions = [] } = fitToHost(fit(first), facts)
    const problem = { rule, state: state === 'CRITICAL' ? state : 'WARNING' } as const
    return ++explained > maxExplained
      ? { ...problem, text: 'it is one of many that have failed', actions: [] }
      : { ...problem, text: formatPhrase(text), actions }
  }
  const pools = [...groupPools(services)]
    .slice(0, maxPools)
    .map(
      ([name, drifts]): PoolState =>
        drifts.some(isSuspended)
          ? { ...countPool(name, drifts, options), isSuspended: true }
          : { ...countPool(name, drifts, options), problem: describe(judgePool(drifts, options)) },
    )
  const hosts: FailedHosts = findFailedHosts(services)
  const checked = new Set(
    listServers(services).flatMap(({ pair }) =>
      pair.status !== 'suspended' && pair.expected.real.checkers.length > 0 ? hostOf(pair) : [],
    ),
  )
  const addresses = new Set(
    services.flatMap(({ expected }) => expected.servers.map(({ real }) => real.address)),
  )
  const servers = [...addresses].map(
    (address): ServerState => ({
      address,
      isChecked: checked.has(address),
      problem: describe(judgeServer(hosts.get(address), options)),
    }),
  )
  return writePools({ isCutOff: isCutOff(facts, services), pools, servers })
}

function groupPools(services: readonly ServiceDrift[]): Map<string, ServiceDrift[]> {
  const pools = new Map<string, ServiceDrift[]>()
  for (const drift of services) {
    const { block, service, chosenMark } = drift.expected
    // With nftables_ipvs, one firewall mark stands for the addresses of a group.
    const configured = chosenMark ? servicesOf(block).take(maxPools) : [service].values()
    for (const name of new Set(configured.map(each => namePool(block, each))))
      pools.getOrInsert(name, []).push(drift)
  }
  return pools
}

function countPool(name: string, drifts: readonly ServiceDrift[], options: DriftOptions): PoolState {
  const shares: number[] = drifts.flatMap(drift => measureHealthyShare(drift, options).value ?? [])
  const found = drifts.flatMap(drift => drift.found?.servers ?? [])
  return {
    name,
    virtualServers: drifts.length,
    configured: sumBy(drifts, countServers) / drifts.length,
    up: Math.floor(sumBy(drifts, countUp) / drifts.length),
    share: shares.toSorted((one, other) => one - other)[0],
    active: sumBy(found, ({ active = 0 }) => active),
    inactive: sumBy(found, ({ inactive = 0 }) => inactive),
  }
}

function judgePool(drifts: readonly ServiceDrift[], options: DriftOptions): Finding[] {
  const outages = findOutages(drifts)
  if (outages.size > 0) return judgeOutages(outages, findFailedHosts(drifts), true)
  return drifts.flatMap(drift => {
    const state = worst(
      [
        measureHealthyShare(drift, options),
        { ...countMetric('', countUp(drift)), ...loadThresholdsOf('up', options) },
      ].map(judgeMetric),
    )
    if (state !== 'WARNING' && state !== 'CRITICAL') return []
    const down = listServers([drift]).filter(({ pair }) => pair.status !== 'up')
    const reasons = listReasons(down.map(({ pair }) => pair))
    const text = say`${nameService(drift.expected.service)} has only ${describeUp(drift)}${reasons ? say`: ${reasons}` : ''}`
    return report('servers-up', text, { state, actions: adviseDown(down, true) })
  })
}

/** Judges one host. A lost quorum also withdraws the healthy servers, which is a problem of the pool. */
function judgeServer(host: FailedHost | undefined, options: DriftOptions): Finding[] {
  const isWithdrawn = ({ drift, pair }: ServerInService): boolean =>
    drift.expected.block.quorum > 1 && !!drift.sorry?.weight && !hasQuorum(drift) && !failureOf(pair)
  const failures: ServerInService[] = host?.failures.filter(entry => !isWithdrawn(entry)) ?? []
  if (host === undefined || failures.length === 0) return []
  const findings: Finding[] = host.isSpread
    ? judgeHosts(new Map([[host.address, { ...host, failures }]]), new Map(), options, true)
    : judgeServers(failures, options, true)
  // One failed server is only a WARNING. The finding of its pool judges how many others are left.
  return findings.flatMap(finding =>
    finding.rule?.startsWith('real-server-') ? { ...finding, state: 'WARNING' } : [],
  )
}
