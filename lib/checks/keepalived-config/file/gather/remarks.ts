/** Converts the diagnostics of a keepalived.conf to facts without secrets, each with its source lines and its hint. */

import { decodeBytes, type LineMark } from '@lvs/host/data'
import { fix, rollOut } from '@lvs/host/findings'
import {
  type Config,
  conceal,
  filesOf,
  type Lines,
  linesOf,
  parserRules,
  showLine,
} from '@lvs/host/keepalived-conf'
import { severity } from '@lvs/plugin'
import { addPlace, blameLookalike, count, formatPhrase, nearest, toAscii } from '@lvs/plugin/text'
import { sumBy } from 'es-toolkit/math'
import { type ConfigRuleId, stateOf } from '../../rules.ts'
import type { ConfigAnalysis, ConfigDiagnostic, ConfigRemark } from '../facts.ts'
import { addAbout, indexNestings, listMarks } from './about.ts'
import type { CheckedConfig } from './unknown-files.ts'
import { isVersionUnknown } from './version.ts'

/** The maximum number of remarks. Nobody reads more, so the others are only counted. */
const remarkLimit = 300
/** The maximum number of related places to show. A lost brace has as many as the lines that it swallows. */
const placeLimit = 6
/** The rules for a missing file or user. If its name has a lookalike character from a paste, the hint names that instead. */
const ofMissingFile = /^(?:script-(?:user-)?missing|include-(?:missing|no))/

/** Returns the facts of a configuration. `more` are problems that the file alone does not show. */
export function toReading(
  { files, read, diagnostics }: CheckedConfig,
  more: readonly ConfigDiagnostic[],
): ConfigAnalysis {
  const { model, parsed } = read
  return {
    configId: files.configId,
    conditions: Object.fromEntries(parsed.conditions),
    isVersionUnknown: isVersionUnknown(files) || undefined,
    files: filesOf(files.sources).length,
    lines: parsed.lines,
    instances: model.instances.length,
    virtualServers: model.virtualServers.length,
    realServers: sumBy(model.virtualServers, server => server.realServers.length),
    ...toRemarks([...diagnostics, ...more], [{ files, read }]),
  }
}

/** Returns the worst problems with their lines, in the order they were found, and the number of the others. */
export function toRemarks(
  diagnostics: readonly ConfigDiagnostic[],
  configs: readonly Pick<Config, 'files' | 'read'>[],
): Pick<ConfigAnalysis, 'remarks' | 'omitted'> {
  const ordered = diagnostics.toSorted((a, b) => severity(stateOf(a.rule)) - severity(stateOf(b.rule)))
  const omitted: Partial<Record<ConfigRuleId, number>> = {}
  for (const { rule } of ordered.slice(remarkLimit)) omitted[rule] = (omitted[rule] ?? 0) + 1
  const lines = linesOf(configs, diagnostics)
  const shown = addRollout(ordered.slice(0, remarkLimit), configs, lines)
  return {
    remarks: addAbout(shown, configs).map(diagnostic => toRemark(diagnostic, lines)),
    omitted,
  }
}

function toRemark(diagnostic: ConfigDiagnostic, lines: Lines): ConfigRemark {
  const { rule, text, mark, hint, about, values, related = [] } = conceal(diagnostic, lines)
  const more = related.length - placeLimit
  const details = [
    ...(mark === undefined ? [] : showLine(mark, lines)),
    ...related.slice(0, placeLimit).flatMap(each => {
      const { file, line, column } = each.mark
      return [addPlace(each.text, `${file}:${line}:${column}`), ...showLine(each.mark, lines)]
    }),
    ...(more > 0 ? [`… and ${count(more, 'more place')}`] : []),
  ]
  const pasted: string | undefined = ofMissingFile.test(rule) ? blameLookalike(formatPhrase(text)) : undefined
  return { rule, text, mark, hint: pasted ? [fix(`Its name ${pasted}`)] : hint, about, values, details }
}

/** The keywords on which the directors must agree. If they differ in one, they reject or miss the adverts of each other. */
export const agreedKeywords: readonly string[] = [
  ...['virtual_router_id', 'advert_int', 'version', 'vrrp_version', 'virtual_ipaddress'],
  ...['authentication', 'auth_type', 'auth_pass', 'auth_hmac'],
  ...['unicast_peer', 'mcast_dst_ip', 'vrrp_mcast_group4', 'vrrp_mcast_group6'],
  ...['v3_checksum_as_v2', 'old_unicast_checksum', 'vrrp_strict', 'strict_mode'],
]

/** The maximum line length that keepalived reads. */
const maxLineBytes = 1_024

/** The fixes of these rules change the adverts, whichever line they point to. */
const changing: readonly ConfigRuleId[] = ['no-vip', 'unicast-conflict', 'hmac-key-missing']

/** The fixes of these rules keep the values that keepalived uses, have their own order, or repair a pair that cannot work. */
const exempt: readonly ConfigRuleId[] = [
  ...(['auth-pass-cut', 'authentication-ignored', 'advert-interval', 'version-conflict'] as const),
  ...(['too-many-vips', 'vip-prefix', 'unicast-source-missing', 'no-effect'] as const),
  ...(['strict-unicast', 'vip-not-reachable', 'balanced-vip-dropped', 'foreign-comment', 'crlf'] as const),
  ...(['hmac-upgrade', 'hmac-ipv6', 'vrrp-stops'] as const),
]

/**
 * Adds `rollOut`, the order in which to change both directors, to each fix that changes a value on which they must agree.
 * A mistake counts if it is in the line or the block of such a keyword, so a new rule is covered by default.
 */
function addRollout(
  diagnostics: readonly ConfigDiagnostic[],
  configs: readonly Pick<Config, 'read'>[],
  lines: Lines,
): ConfigDiagnostic[] {
  const findNestings = indexNestings(configs, diagnostics.flatMap(listPlaces), 1)
  const isAgreed = (mark: LineMark, rule: ConfigRuleId): boolean => {
    const text = toAscii(decodeBytes(lines.find(mark)?.text.slice(0, maxLineBytes) ?? '')).toLowerCase()
    const [, word = ''] = /^\s*(?:@\S+\s+)?(\$\w+\s*=|[\w-]*)/.exec(text) ?? []
    const meant = rule.startsWith('unknown-') ? nearest(word, agreedKeywords) : word
    const keywords = findNestings(mark).flatMap(nesting => nesting.map(({ keyword }) => keyword))
    // A definition may be used in any line.
    return word.endsWith('=') || [meant ?? '', ...keywords].some(each => agreedKeywords.includes(each))
  }
  return diagnostics.map(diagnostic => {
    const { rule, hint, keepsValue } = diagnostic
    if (hint === undefined || keepsValue || exempt.includes(rule)) return diagnostic
    const isChange =
      changing.includes(rule) ||
      (rule in parserRules && listPlaces(diagnostic).some(mark => isAgreed(mark, rule)))
    return isChange ? { ...diagnostic, hint: [...hint, rollOut] } : diagnostic
  })
}

/** Returns the first places of a diagnostic. A lost brace may have thousands. */
function listPlaces(diagnostic: ConfigDiagnostic): LineMark[] {
  return listMarks(diagnostic).slice(0, 50)
}
