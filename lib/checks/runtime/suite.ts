/** The settings and hooks that the checks of this project pass to the plugin library. */

import type { Probes } from '@lvs/host/probes'
import type { Finding, OptionTable } from '@lvs/plugin'
import { listGiven, type Suite, tableOf, takesValue } from '@lvs/plugin/runner'
import { blameLookalike, hasTypographicQuotes, quote, say } from '@lvs/plugin/text'
import { version } from '#version.ts'
import type { Call, Check } from './check.ts'
import { explainCommand } from './program.ts'
import { supervise } from './supervise.ts'
import { synonyms } from './synonyms.ts'
import { describeTarget } from './target.ts'

/** Adds notes about the command line to a result, such as a file name that was taken for a host name. */
function annotate(call: Call, finding: Finding): Finding {
  const notes = [
    ...(finding.state === 'UNKNOWN' ? describeFileAsHost(call) : []),
    ...describePasted(call, finding),
    ...(finding.notes ?? []),
  ]
  return { ...addHostCheckLimit(call, finding), notes }
}

/** Returns a note if the host name looks like a configuration file. `keepalived.conf` is a valid host name. */
function describeFileAsHost({ values: { hostname }, mode }: Call): string[] {
  const word: string = `${hostname}`
  return Object.hasOwn(mode.options, 'config') && word.endsWith('.conf')
    ? [`the check has read ${quote(word)} as a host name: use --config for a file`]
    : []
}

/**
 * Appends to the OK of a check with -H what it has left out.
 * A cluster check does not get this sentence, because it checks the rest too.
 */
function addHostCheckLimit({ mode, values }: Call, finding: Finding): Finding {
  if (!mode.hostCheckLimit || values.hostname === undefined || finding.state !== 'OK') return finding
  return { ...finding, text: say`${finding.text}. Host check only: ${mode.hostCheckLimit}` }
}

/**
 * Returns notes about lookalike characters in values that are valid as they are, such as `-s “ok”`.
 * They may be intended, so they are only reported if the result is not OK, or if a pattern that never matches makes it OK.
 */
function describePasted(call: Call, { state }: Finding): string[] {
  const checksAllOptions: boolean = state !== 'OK' || call.values['invert-regex'] === true
  if (!checksAllOptions && !('not-string' in call.values)) return []
  const table: OptionTable = tableOf(call.check, call.mode)
  return listGiven(call).flatMap(({ name, typed, value = '' }) => {
    const option = checksAllOptions || name === 'not-string' ? table[name] : undefined
    // Files are skipped, because the message about a missing file already names such a character.
    if (!takesValue(option) || option.kind.placeholder === 'FILE') return []
    const pasted = blameLookalike(value, () => hasTypographicQuotes(value), option.secret)
    return pasted === undefined ? [] : `the value of ${typed} ${pasted}, unless you mean it`
  })
}

const suite: Suite = {
  explainCommand,
  subject: 'cluster',
  synonyms,
  metricPrefix: 'lvs_check',
  describeTarget,
  openIniFiles: async (probes: Probes) => (await import('./ini-files.ts')).openIniFiles(probes),
  supervise,
  annotate,
}

/** Makes a check of this suite. */
export function defineCheck(check: Omit<Check, 'version' | 'suite'>): Check {
  return { ...check, version, suite }
}
