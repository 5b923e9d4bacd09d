/** Drops the diagnostics that may be false because a part of the configuration is unknown, such as an unreadable include. */

import { fix } from '@lvs/host/findings'
import type { Config } from '@lvs/host/keepalived-conf'
import { quote } from '@lvs/plugin/text'
import type { ConfigRuleId } from '../../rules.ts'
import type { ConfigDiagnostic } from '../facts.ts'

/** A configuration with the problems that the check reports of it. */
export interface CheckedConfig extends Omit<Config, 'diagnostics'> {
  readonly diagnostics: readonly ConfigDiagnostic[]
}

/** The rules which mean that the content of a file is unknown. Anything may be defined there. */
const ofUnknownFiles: ReadonlySet<ConfigRuleId> = new Set([
  'include-unreadable',
  'include-not-copied',
  'include-not-seen',
  'too-much',
])

/** The rules for something that is missing. It may be in a file that the check does not know. */
const ofAbsence: ReadonlySet<ConfigRuleId> = new Set([
  'empty-configuration',
  'empty-group',
  'no-forwarding',
  'no-protocol',
  'no-real-servers',
  'no-scheduler',
  'no-vip',
  'priority-missing',
  'router-id-missing',
  'script-unused',
  'sync-daemon-instance',
  'sync-group-empty',
  'sync-group-single',
  'sync-member-unknown',
  'track-unknown',
  'unchecked',
  'undefined-definition',
  'unicast-source-missing',
  'unknown-group',
  'vip-in-no-instance',
  'vrrp-stops',
])

/** Whether a part of the configuration is unknown, so that nothing in it is certainly missing. */
export function isPartial({ diagnostics }: Pick<CheckedConfig, 'diagnostics'>): boolean {
  return diagnostics.some(({ rule }) => ofUnknownFiles.has(rule))
}

/**
 * Removes what only follows from unknown files.
 * @param isCopy the configuration belongs to another host, which may have included files that were not copied
 */
export function allowForUnknownFiles(config: Config, isCopy: boolean): CheckedConfig {
  const diagnostics = isCopy ? config.diagnostics.map(toCopy) : config.diagnostics
  return isPartial({ diagnostics })
    ? { ...config, diagnostics: withoutCutBlock(diagnostics).filter(({ rule }) => !ofAbsence.has(rule)) }
    : { ...config, diagnostics }
}

/**
 * Removes the diagnostics of a block inside which the check has stopped reading, at its size limit (`too-much`).
 * That block only seems to lack its brace and its other lines.
 */
function withoutCutBlock(diagnostics: readonly ConfigDiagnostic[]): readonly ConfigDiagnostic[] {
  if (!diagnostics.some(({ rule }) => rule === 'too-much')) return diagnostics
  const open = diagnostics.flatMap(({ rule, mark }) => (rule === 'missing-brace' && mark ? [mark] : []))
  return diagnostics.filter(
    ({ rule, mark }) =>
      rule === 'too-much' || !open.some(({ file, line }) => mark?.file === file && mark.line >= line),
  )
}

/** Rewords a missing include for a copy, because the director may have that file. */
function toCopy(found: ConfigDiagnostic): ConfigDiagnostic {
  const path = quote(String(found.values?.path))
  const hint = [fix('Copy the included files too, with their directories')]
  if (found.rule === 'include-missing') {
    const text = `the copy lacks the included file ${path}: its content is unknown`
    return { ...found, rule: 'include-not-copied', text, hint }
  }
  if (found.rule === 'include-no-match') {
    const text = `no file next to this copy matches ${path}: the director may have some`
    return { ...found, rule: 'include-not-seen', text, hint }
  }
  return found
}
