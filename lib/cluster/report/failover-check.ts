/** Turns the simulation of every single failure into the result of check_lvs_failover. */

import { group, type Level, type Metric, state } from '@lvs/plugin'
import { count, withVerb } from '@lvs/plugin/text'
import { writeCommandLine } from '#load/options/command-line.ts'
import { noteAge } from '#load/options/sharing.ts'
import type { Cluster } from '#model/cluster.ts'
import {
  type FailoverOutlook,
  type FailoverRisk,
  simulateFailures,
} from '#predict/single-failures/simulate.ts'
import { failoverRules, report } from '#rules/failover.ts'
import { castToKnownValues, type Finding } from '#rules/findings.ts'
import { adviseOnFailoverRisk, describeFailoverRisk } from './sentences/failover-risks.ts'

export function judgeFailover(cluster: Cluster): Finding {
  const { name, failure, planned, naming } = cluster
  if (failure !== undefined) return report('cluster-unreadable', failure.text, { actions: failure.actions })
  const outlook = simulateFailures(cluster)
  const command = writeCommandLine('what-if', naming)
  const findings = outlook.weaknesses.map(weakness => reportFailoverRisk(weakness, command))
  const text = `${name}: ${describeOutlook(outlook, planned)}`
  const assumed: string[] = outlook.assumptions.map(({ claim }) => `the check assumes that ${claim}`)
  const extras = { metrics: listMetrics(outlook), details: [...assumed, `see each failure: ${command}`] }
  const finding = findings.length === 0 ? state('OK', text, extras) : group(text, findings, extras)
  const notes: string[] = noteAge(cluster.age, finding.state)
  return {
    ...finding,
    ...(outlook.unseen.length > 0 && { unchecked: outlook.unseen }),
    ...(notes.length > 0 && { notes }),
  }
}

/**
 * Returns the level of a failover risk. No client is affected yet, so it is never CRITICAL.
 * `forecast` is the state after the failure. A risk `isByDesign` if the cluster is built that way, as with a single real server.
 */
function findLevel({ rule, state: forecast, isByDesign, isPlanned }: FailoverRisk): Level {
  if (isPlanned || failoverRules[rule].state === 'OK') return 'OK'
  if (forecast === 'UNKNOWN') return forecast
  return isByDesign || forecast === 'OK' ? 'advice' : 'WARNING'
}

function reportFailoverRisk(risk: FailoverRisk, command: string): Finding {
  const { rule, state: forecast, conditions, failures, about, values, location: place, isPlanned } = risk
  if (isPlanned) return state('OK', `planned: ${describeFailoverRisk(risk)}`)
  const level = findLevel(risk)
  const finding = state(level, describeFailoverRisk(risk), {
    actions: level === 'OK' ? [] : adviseOnFailoverRisk(risk, command),
    details: conditions.slice(1).map(condition => `also if ${condition}`),
  })
  return {
    ...finding,
    rule,
    about,
    clients: level === 'UNKNOWN' ? 'unknown' : 'nothing yet',
    values: castToKnownValues({ ...values, forecast, condition: conditions[0], failures, place }),
  }
}

/** Returns the summary line. It must be true whatever the states of the failover risks are. */
function describeOutlook(
  { failures, weaknesses: risks }: FailoverOutlook,
  planned: readonly string[],
): string {
  const isSafe = risks.every(({ state }) => state === 'OK')
  const maintenance =
    planned.length === 0 ? '' : `, while ${withVerb(planned, 'is', 'are', 3)} in maintenance`
  const played = count(failures, 'single failure')
  return `${isSafe ? `clients are served after ${failures === 1 ? 'the only single failure' : `each of ${played}`}` : `the check has simulated ${played}`}${maintenance}`
}

function listMetrics({
  failures,
  unsafe,
  unknown,
  longestGap,
  weaknesses: risks,
}: FailoverOutlook): Metric[] {
  const problems = risks.filter(risk => findLevel(risk) === 'WARNING')
  return [
    { label: 'weaknesses', value: problems.length, unit: '', min: 0 },
    { label: 'failures', value: failures, unit: '', min: 0 },
    { label: 'unsafe', value: unsafe, unit: '', min: 0, max: failures },
    { label: 'unknown', value: unknown, unit: '', min: 0, max: failures },
    { label: 'longest_gap', value: longestGap, unit: 's', min: 0 },
  ]
}
