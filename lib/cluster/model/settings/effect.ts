/** Tells which settings can stop traffic at all, independently of any fault. */

import type { SectionDifference } from '#wire/settings/pack.ts'

/** True for a setting of the network of a host, also one that keepalived makes. */
export function isOfNetwork({ kind, name }: SectionDifference): boolean {
  if (kind === 'keepalived')
    return /^(?:static_|virtual_r(?:outes|ules)$|vrrp_strict$|(?:no_)?accept$)/.test(name)
  return ['filter', 'route', 'address', 'link', 'sysctl'].includes(kind)
}

/** True for a setting of a proxy that decides whether it accepts a request, and where it sends it. */
export function isOfRouting({ kind, name }: SectionDifference): boolean {
  const keywords: RegExp =
    /^(?:server|server_name|bind|listen|frontend|(?:default_|use_)?backend|upstream|location|root|alias|mode|deny|return|\w+_pass|ssl_certificate)$/
  return kind === 'name' || (kind === 'proxy' && keywords.test(name))
}

/** True if a firewall change cannot block anything: it removes a DROP or REJECT, adds an ACCEPT or RETURN, or only logs. */
export function allowsMore({ kind, name, before, after }: SectionDifference): boolean {
  if (kind !== 'filter' || name.startsWith('position of ') || (before && after)) return false
  const rule: string = after ?? before ?? ''
  if (/\b(?:drop|reject)\b/i.test(rule)) return !after
  return /\b(?:accept|return)\b/i.test(rule) ? !!after : /\b(?:nf)?log\b/i.test(rule)
}
