import { type Finding, group, joinAlike, levelOf, state } from '../../core/finding.ts'
import type { Metric } from '../../core/metric.ts'
import type { Level } from '../../core/state.ts'
import { count, joinWords } from '../../core/text.ts'
import { judgeBackup } from './backup/judge.ts'
import type { ConfigFacts, PeerFacts, Reading } from './facts.ts'
import { report, toFinding } from './file/judge.ts'
import { judgeTest } from './keepalived-test/judge.ts'
import type { ConfigGiven } from './options.ts'
import { pairRules, rules, stateOf } from './rules.ts'

/** The verdict on a configuration, that of the other director, and the backup. */
export function judgeConfig(facts: ConfigFacts, options: ConfigGiven): Finding {
  const { path, reading, peer, backup, test } = facts
  if (!reading.ok) {
    const rule = reading.kind === 'missing' ? 'config-missing' : 'config-unreadable'
    return report(rule, reading.text, reading.hint)
  }
  const unnamed = judgeUnnamedCopy(reading.value, options, path)
  if (unnamed !== undefined) return unnamed
  const { remarks, omitted } = reading.value
  const hasMistakes = remarks.some(({ rule }) => stateOf(rule) !== 'OK')
  const findings = [
    ...judgeId(reading.value, options['config-id'], path),
    ...remarks.map(toFinding),
    ...Object.entries(omitted).map(([rule, number]) => {
      const text = `${count(number, 'more place')} with the same problem: ${rules[rule]?.when ?? rule}`
      return state(stateOf(rule), text, { rule })
    }),
    ...(peer === undefined ? [] : judgePeer(peer)),
    ...judgeBackup(backup, options),
    ...(test === undefined ? [] : judgeTest(test, hasMistakes)),
  ]
  const metrics = metricsOf(reading.value, findings)
  const text = describe(path, reading.value, findings)
  return findings.length === 0 ? state('OK', text, { metrics }) : group(text, joinPair(findings), { metrics })
}

/** The directors often differ in the same way in several places, and the same hint fixes all of them. */
function joinPair(findings: readonly Finding[]): Finding[] {
  const keyOf = ({ rule = '', hint }: Finding) => (rule in pairRules ? `${rule} ${hint}` : undefined)
  return joinAlike(findings, keyOf, number => `${number} more like this`)
}

/** `keepalived.conf is correct: 1 VRRP instance, 1 virtual server with 2 real servers`. */
function describe(path: string, reading: Reading, findings: readonly Finding[]): string {
  const { instances, virtualServers, realServers } = reading
  const servers = count(virtualServers, 'virtual server')
  const content = `${count(instances, 'VRRP instance')}, ${servers}${virtualServers === 0 ? '' : ` with ${count(realServers, 'real server')}`}`
  const isCorrect = findings.every(each => each.state === 'OK')
  return `${path} ${isCorrect ? 'is correct' : 'was read'}: ${content}`
}

function metricsOf(reading: Reading, findings: readonly Finding[]): Metric[] {
  // One finding stands for all omitted remarks of a rule.
  const countOf = (expected: Level) =>
    findings.filter(each => levelOf(each) === expected).length +
    Object.entries(reading.omitted).reduce(
      (sum, [rule, number]) => sum + (stateOf(rule) === expected ? number - 1 : 0),
      0,
    )
  const values = {
    errors: countOf('CRITICAL'),
    warnings: countOf('WARNING'),
    advice: countOf('advice'),
    files: reading.files,
    lines: reading.lines,
    vrrp_instances: reading.instances,
    virtual_servers: reading.virtualServers,
    real_servers: reading.realServers,
  }
  return Object.entries(values).map(([label, value]) => ({ label, value, unit: '', min: 0 }))
}

/**
 * The lines of a copy are for its director, not for the host of the check. Without an id that the file mentions, everything
 * else that it seems to lack may be in those lines.
 */
function judgeUnnamedCopy(
  { configId, conditions }: Reading,
  { copy, 'config-id': given }: ConfigGiven,
  path: string,
): Finding | undefined {
  const ids = [...new Set(Object.keys(conditions).map(each => each.replace(/^@\^?/, '')))]
  if (!copy || given !== undefined || ids.length === 0 || ids.includes(configId)) return undefined
  const text = `${path} has lines for ${joinWords(ids, 10)}: the check does not know whose copy it is`
  return report('config-id', text, `Name the director, such as --config-id ${ids[0]}`)
}

/** If no line is for this id, it is mistyped or that of another director. */
function judgeId(
  { configId, conditions, lines }: Reading,
  given: string | undefined,
  path: string,
): Finding[] {
  const words = Object.keys(conditions)
  if (words.length === 0 || Object.values(conditions).some(isRead => isRead)) return []
  if (given === undefined && lines > 0) return []
  const text = `${path} has lines for ${joinWords(words, 10)}, but none for ${configId}${given === undefined ? ', the name of this host' : ''}`
  return [
    report(
      'config-id',
      text,
      'Find the id (-i) of keepalived: ps -C keepalived -o args=. Use it as --config-id',
    ),
  ]
}

function judgePeer({ path, reading, differences = [], same, ids }: PeerFacts): Finding[] {
  if (!reading.ok) {
    const text = `the configuration of the other director is unknown: ${reading.text}`
    return [report('peer-unreadable', text, reading.hint)]
  }
  if (ids !== undefined) {
    const text = `${path} has lines for ${joinWords(ids)}: which of them is the other director is unknown`
    return [report('config-id', text, `Name the other director, such as --peer-id ${ids[0]}`)]
  }
  if (same === true) {
    const text = `--peer ${path} is the same file as --config`
    const hint = 'Copy the file of the other director to this host. If both share one file, use --peer-id'
    return [report('peer-same', text, hint)]
  }
  // The check on the other director reports its mistakes. Here only those matter that spoil the comparison.
  const broken = reading.value.remarks.filter(({ rule }) => ['CRITICAL', 'UNKNOWN'].includes(stateOf(rule)))
  const findings = [...differences, ...broken].map(toFinding)
  if (findings.length > 0) return findings
  return [
    state('OK', `${path} of the other director fits: ${count(reading.value.instances, 'VRRP instance')}`),
  ]
}
