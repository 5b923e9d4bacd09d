import { fix } from '@lvs/host/findings'
import { state } from '@lvs/plugin'
import { count, joinWords, say } from '@lvs/plugin/text'
import { joinAlike } from '#core/finding.ts'
import type { Finding } from '#findings.ts'
import type { PeerFacts } from '../facts.ts'
import { toFinding } from '../file/judge.ts'
import { report, stateOf } from '../rules.ts'
import { directors } from './directors.ts'
import { differenceRules } from './rules.ts'

/** Reports the comparison with --peer. `ids` is set if the id of the peer is ambiguous, and `same` if both are one file. */
export function judgePeer({ path, reading, differences = [], same, ids }: PeerFacts): Finding[] {
  if (!reading.ok) {
    const text = say`the configuration of ${directors.peer} is unknown: ${reading.text}`
    const values = { path, reason: reading.kind }
    return [report('peer-unreadable', text, { values, actions: reading.hint })]
  }
  if (ids !== undefined) {
    const text = say`${path} has lines for ${joinWords(ids)}: which of them is ${directors.peer} is unknown`
    const actions = [fix(`Name the other director, such as --peer-id ${ids[0]}`)]
    return [report('config-id', text, { values: { path }, actions })]
  }
  if (same === true) {
    const text = `--peer ${path} is the same file as --config`
    const actions = [
      fix('Copy the file of the other director to this host'),
      fix('If both share one file, use --peer-id'),
    ]
    return [report('peer-same', text, { values: { path }, actions })]
  }
  // The check on the other director reports its mistakes. Here only those matter that spoil the comparison.
  const broken = reading.value.remarks.filter(({ rule }) => ['CRITICAL', 'UNKNOWN'].includes(stateOf(rule)))
  const findings = [...differences, ...broken].map(toFinding)
  if (findings.length > 0) return findings
  const instances = count(reading.value.instances, 'VRRP instance')
  return [state('OK', `${path} of the other director fits: ${instances}`)]
}

/**
 * Merges differences of the same kind.
 * The directors often differ in the same way in several places, and the same action fixes all of them.
 */
export function joinDifferences(findings: readonly Finding[]): Finding[] {
  const keyOf = ({ rule, values: { setting, missingFrom, key, source } = {} }: Finding) => {
    // Different settings of virtual servers share one key. A weight belongs to a real server, and keeps its own.
    const isOfVirtualServer = rule === 'pair-setting' && setting !== 'weight'
    return rule !== undefined && rule in differenceRules
      ? [rule, isOfVirtualServer || setting, missingFrom, key, source].join(' ')
      : undefined
  }
  return joinAlike(findings, keyOf, number => `${number} more like this`)
}
