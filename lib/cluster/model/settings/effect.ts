/**
 * Classifies a changed setting by what it controls and how severe it is, independently of any fault.
 * An unknown setting is always a possible suspect.
 */
import type { SectionDifference } from '#wire/settings/pack.ts'

/** The part of the work of a host that a setting controls. */
export type SettingArea = 'packets' | 'election' | 'balancing' | 'requests' | 'process' | 'certificate'

export function findSettingArea({ kind, name, within: [outer = name] }: SectionDifference): SettingArea {
  switch (kind) {
    case 'keepalived':
      if (/^(?:static_|virtual_r(?:outes|ules)$|vrrp_strict$|(?:no_)?accept$)/.test(name)) return 'packets'
      // The block of a virtual server is named after its address, its mark or its group.
      return /^(?:[\d[]|fwmark|group|virtual_server|lvs_|an unknown)|:/.test(outer) ? 'balancing' : 'election'
    case 'ipvs':
      return 'balancing'
    case 'proxy':
    case 'name':
      return 'requests'
    case 'program':
    case 'listener':
      return 'process'
    case 'certificate':
      return kind
    default:
      return 'packets'
  }
}

/** How much a change can do. `drastic` blocks traffic or sends it elsewhere. `mild` only tunes, or allows more. */
export type ChangeSeverity = 'drastic' | 'unknown' | 'mild'

const ofTargets: RegExp =
  /^(?:(?:real|virtual)[_ ]server|lb_kind|lvs_method|forwarding method|protocol|virtual_ipaddress|interface|server|server_name|bind|listen|frontend|(?:default_|use_)?backend|upstream|location|root|alias|mode|deny|return|\w+_pass|ssl_certificate)$/
const ofTuning: RegExp =
  /^(?:weight|scheduler|lb_algo|lvs_sched|balance|least_conn|delay_loop|retry|router_id|daemon|pid|sendfile|server_tokens|expires|default_type|charset|stats|errorfile|worker_processes|ssl_prefer_server_ciphers)$|^(?:gzip|tcp_no|smtp_|notification_)|_hash_|(?:\b|_|http|tcp|dont)log(?:$|[-_n])/
const ofDelivery: RegExp =
  /forward(?:ing)?$|rp_filter|arp_(?:ignore|filter)|(?:mcast|app)_solicit|port_range|default_ttl|nonlocal_bind|disable_ipv6|vs\.conntrack/
const ofCapacity: RegExp = /max|limit|timeout|size|connections|threshold|mem$|lowat/

export function findChangeSeverity(difference: SectionDifference): ChangeSeverity {
  const { kind, name, within, before, after } = difference
  const ratio: number = readAmount(after) / readAmount(before)
  const ofAmount: ChangeSeverity =
    ratio <= 0.01 ? 'drastic' : ratio > 1 && ratio < Infinity ? 'mild' : 'unknown'
  switch (kind) {
    case 'filter':
      return judgeRule(difference)
    case 'route':
      // An option such as initcwnd keeps the next hop.
      return before && after?.startsWith(before) && !/hoplimit/.test(after) ? 'unknown' : 'drastic'
    case 'address':
      return after === undefined ? 'drastic' : 'unknown'
    case 'link':
      if (after === 'down' || (name === 'ARP' && after === 'off')) return 'drastic'
      if (name === 'qdisc' && /\brate \d+K?bit|\bloss\b|blackhole/.test(after ?? '')) return 'drastic'
      if (name === 'interface') return after === undefined ? 'drastic' : 'mild'
      return within[0] === 'lo' || /^(?:txqueuelen|multicast)$/.test(name) ? 'mild' : 'unknown'
    case 'sysctl':
      if (/\.lo\.|igmp|cipso|redirects|log_|ratelimit|ratemask/.test(name)) return 'mild'
      // These only concern connections that have ended.
      if (/timeout_(?:\w+_wait|close|last_ack)$|fin_timeout$|tw_buckets$/.test(name)) return 'mild'
      if (after === '1' && /ipv4.*forward(?:ing)?$|nonlocal_bind/.test(name)) return 'mild'
      if (ratio > 1 && /mcast_solicit$|default_ttl$/.test(name)) return 'mild'
      if (ofDelivery.test(name)) return 'drastic'
      return ofCapacity.test(name) ? ofAmount : 'unknown'
    case 'program':
      if (name === 'state') return after === 'stopped' ? 'drastic' : 'mild'
      if (name === 'max open files') return Number(after) < 100 ? 'drastic' : ofAmount
      return /^start$|lock|signals|core file/.test(name) || ratio > 1 ? 'mild' : 'unknown'
    case 'listener':
      return after === undefined ? 'unknown' : 'mild'
    case 'name':
      return 'drastic'
    case 'certificate':
      return 'unknown'
    default:
      // A further option or another prefix length keeps the target.
      if (
        after?.startsWith(`${before} `) ||
        (name === 'return' && after === '200' && before?.startsWith('200 '))
      )
        return 'unknown'
      if (name === 'virtual_ipaddress' && before?.replace(/\/\d+/, '') === after?.replace(/\/\d+/, ''))
        return 'unknown'
      if (ofTargets.test(name) || (name === 'weight' && after === '0')) return 'drastic'
      if (ofTuning.test(name)) return 'mild'
      // For these, 0 removes the limit.
      if (after === '0' && /^(?:client_max_body_size|maxconn|max_conns|uthreshold)$/.test(name)) return 'mild'
      return ofCapacity.test(name) ? ofAmount : 'unknown'
  }
}

/** Rates a changed firewall rule. Adding a rule that blocks, or removing one that lets packets pass, is drastic. */
function judgeRule({ name, before, after }: SectionDifference): ChangeSeverity {
  if (name.startsWith('position of ') || (before && after)) return 'unknown'
  const rule: string = after ?? before ?? ''
  if (/\b(?:drop|reject)\b/i.test(rule)) return after ? 'drastic' : 'mild'
  if (/\b(?:accept|return)\b/i.test(rule)) return after ? 'mild' : 'drastic'
  if (/\b(?:nf)?log\b/i.test(rule)) return 'mild'
  return !after || /\b(?:redirect|dnat)\b/i.test(rule) ? 'drastic' : 'unknown'
}

const units: Readonly<Record<string, number>> = { '': 1, ms: 1, k: 1e3, s: 1e3, m: 1e6, g: 1e9 }

/** Returns the rough size of `20m`, `5s` or the last of several numbers, and NaN for any other value. */
function readAmount(value: string = ''): number {
  const [, number, unit = ''] = /^(?:\d+ )*(\d+)([a-z]*)$/i.exec(value) ?? []
  return Number(number) * Number(units[unit.toLowerCase()])
}
