import { countMetric, group, type Level, type Metric, state } from '@lvs/plugin'
import { describeUnmatched, levelOf } from '@lvs/plugin/runner'
import { count } from '@lvs/plugin/text'
import { sumBy } from 'es-toolkit/math'
import type { Finding } from '#findings.ts'
import { judgeBackup } from '#shared/backup/judge.ts'
import type { ConfigFacts } from './facts.ts'
import type { ConfigAnalysis } from './file/facts.ts'
import { judgeId, judgeOmitted, judgeUnnamedCopy, judgeUnreadable, toFinding } from './file/judge.ts'
import { judgeTest } from './keepalived-test/judge.ts'
import type { ConfigGiven } from './options.ts'
import { joinDifferences, judgePeer } from './pair/judge.ts'
import { type ConfigRuleId, stateOf } from './rules.ts'
import { reconcileWithRunningKeepalived } from './running/judge.ts'

/** The verdict on a configuration, that of the other director, and the backup. */
export function judgeConfig(facts: ConfigFacts, options: ConfigGiven): Finding {
  const { path, reading, peer, backup, test } = facts
  if (!reading.ok) return judgeUnreadable(reading, path)
  const unnamed = judgeUnnamedCopy(reading.value, options, path)
  if (unnamed !== undefined) return unnamed
  const { remarks } = reading.value
  const hasMistakes = remarks.some(({ rule }) => stateOf(rule) !== 'OK')
  const findings = [
    ...judgeId(reading.value, facts.configId ?? options['config-id'], path),
    ...remarks.map(remark => reconcileWithRunningKeepalived(toFinding(remark), facts.running)),
    ...judgeOmitted(reading.value),
    ...(peer === undefined ? [] : judgePeer(peer)),
    ...judgeBackup(backup, options),
    ...(test === undefined ? [] : judgeTest(test, hasMistakes)),
  ]
  const metrics = metricsOf(reading.value, findings)
  const text = describe(path, reading.value, findings)
  const verdict: Finding =
    findings.length === 0
      ? state('OK', text, { metrics })
      : group(text, joinDifferences(findings), { metrics })
  return {
    ...verdict,
    notes: describeUnmatched('preference', facts.unknownPreferences ?? [], 'tracker of this file'),
  }
}

/** `keepalived.conf is correct: 1 VRRP instance, 1 virtual server with 2 real servers`. */
function describe(path: string, reading: ConfigAnalysis, findings: readonly Finding[]): string {
  const { instances, virtualServers, realServers, failingVersion } = reading
  const servers = count(virtualServers, 'virtual server')
  const content = `${count(instances, 'VRRP instance')}, ${servers}${virtualServers === 0 ? '' : ` with ${count(realServers, 'real server')}`}`
  const isCorrect = reading.isVersionUnknown !== true && findings.every(finding => finding.state === 'OK')
  const limit =
    failingVersion === undefined ? '' : ` for some versions of keepalived, but not for ${failingVersion}`
  return `${path} ${isCorrect ? `is correct${limit}` : 'was read'}: ${content}`
}

function metricsOf(reading: ConfigAnalysis, findings: readonly Finding[]): Metric[] {
  // One finding stands for all omitted remarks of a rule.
  const countOf = (expected: Level) =>
    findings.filter(finding => levelOf(finding) === expected).length +
    sumBy(Object.entries(reading.omitted), ([rule, number]) =>
      stateOf(rule as ConfigRuleId) === expected ? number - 1 : 0,
    )
  const { files, lines, instances, virtualServers, realServers } = reading
  const problems: number[] = (['CRITICAL', 'WARNING', 'advice'] as const).map(countOf)
  const values: number[] = [...problems, files, lines, instances, virtualServers, realServers]
  return labels.map((label, at) => countMetric(label, values[at]))
}

const labels = [
  'errors',
  'warnings',
  'advice',
  'files',
  'lines',
  'vrrp_instances',
  'virtual_servers',
  'real_servers',
]

/** The perfdata labels of check_keepalived_config. */
export function listConfigLabels({ backup }: ConfigGiven): string[] {
  return backup === undefined ? labels : [...labels, 'backup_age']
}
