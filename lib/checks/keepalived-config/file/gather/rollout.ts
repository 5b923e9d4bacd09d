/** Finds the fixes that change a value on which the directors must agree, and adds the order for them. */

import { nearest, toAscii } from '@lvs/plugin/text'
import { rollOut } from '#core/action.ts'
import { decodeBytes } from '#core/bytes.ts'
import type { Mark } from '#core/mark.ts'
import type { Lines } from '#parsers/keepalived/file/lines.ts'
import type { Config } from '#parsers/keepalived/read-config.ts'
import { parserRules } from '#parsers/keepalived/rules.ts'
import type { ConfigRuleId } from '../../rules.ts'
import type { ConfigDiagnostic } from '../facts.ts'
import { indexNestings, listMarks } from './about.ts'

/** If the directors differ in one of these, they reject or miss the adverts of each other. */
export const agreedKeywords: readonly string[] = [
  ...['virtual_router_id', 'advert_int', 'version', 'vrrp_version', 'virtual_ipaddress'],
  ...['authentication', 'auth_type', 'auth_pass', 'auth_hmac'],
  ...['unicast_peer', 'mcast_dst_ip', 'vrrp_mcast_group4', 'vrrp_mcast_group6'],
  ...['v3_checksum_as_v2', 'old_unicast_checksum', 'vrrp_strict', 'strict_mode'],
]

/** keepalived reads no more of a line. */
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

/** A mistake counts if it is in the line or the block of an agreed keyword. So a new rule is covered by default. */
export function addRollout(
  diagnostics: readonly ConfigDiagnostic[],
  configs: readonly Pick<Config, 'read'>[],
  lines: Lines,
): ConfigDiagnostic[] {
  const findNestings = indexNestings(configs, diagnostics.flatMap(listPlaces), 1)
  const isAgreed = (mark: Mark, rule: ConfigRuleId): boolean => {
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

/** A lost brace may have thousands of related places. */
function listPlaces(diagnostic: ConfigDiagnostic): Mark[] {
  return listMarks(diagnostic).slice(0, 50)
}
