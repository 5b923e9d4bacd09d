/** Validates the lines of virtual_routes, static_routes, virtual_rules and static_rules. */

import { familyOf } from '#addresses/address.ts'
import { getOwn } from '#data/own-property.ts'
import type { Value } from '../keyword.ts'
import { quoted, type ReportDiagnostic } from '../report.ts'
import type { Statement, Word } from '../tree.ts'
import { joinChoices } from '../value.ts'
import { parseAddressWithoutZone } from '../values/address.ts'
import { readUnsigned, signedMax, unsignedMax } from '../values/numbers.ts'
import { noteSince } from '../version.ts'
import { type NamingDraft, noteInterfaces } from './draft.ts'

const ruleActions = ['table', 'lookup', 'l3mdev', 'goto', 'nop', 'blackhole', 'unreachable', 'prohibit']
const rulePreferences = ['preference', 'order', 'priority']

const laterWords = ['add', 'append', 'prepend', 'vrf']

type Kind = 'route' | 'rule'

interface ParsedRouteLine {
  /** The keywords in the line, such as `dev` and `via`. */
  readonly found: ReadonlySet<string>
  readonly destination: Word | undefined
  readonly interfaces: readonly Word[]
}

/** Words of routes and rules that precede the name of an interface. */
const beforeInterface = ['dev', 'oif', 'iif']

/**
 * Reads lines of virtual_routes, static_routes, virtual_rules or static_rules. It does not check what depends on the
 * host.
 */
function lines(
  kind: Kind,
  check: (line: Statement, read: ParsedRouteLine, report: ReportDiagnostic) => void,
): Value<NamingDraft> {
  return {
    take: (draft, statement) => {
      for (const line of statement.block?.statements ?? []) {
        const read = readWords(line, kind, draft.report)
        if (read === undefined) continue
        check(line, read, draft.report)
        noteInterfaces(draft, statement, read.interfaces)
      }
    },
  }
}

export const routes = lines('route', ({ words: [first] }, { found, destination }, report) => {
  if (found.has('gw')) report('vrrp-deprecated', first.mark, 'gw is deprecated in a route', 'Write via')
  if (destination === undefined) {
    const hint = 'Begin it with an address or default'
    report('route-entry', first.mark, 'the route has no destination: keepalived ignores it', hint)
  } else if (!['no_track', 'dev', 'oif'].some(word => found.has(word))) {
    const text = `route ${quoted(destination)} has no interface: keepalived does not track it`
    report('route-default', destination.mark, text, 'Write dev and the interface, or no_track')
  }
})

export const rules = lines('rule', (line, { found }, report) => {
  const [{ mark }] = line.words
  const [action, second] = ruleActions.filter(action => found.has(action))
  const isPreferred = rulePreferences.some(preference => found.has(preference))
  if (action === undefined) {
    const hint = 'Write table and its name'
    report('route-entry', mark, 'the rule has no action: keepalived ignores it', hint)
  } else if (second !== undefined)
    report(
      'route-entry',
      mark,
      `the rule has both ${action} and ${second}: keepalived ignores it`,
      'Keep one',
    )
  else if (!isPreferred) {
    const isLost = action === 'goto'
    const effect = isLost ? 'ignores it' : 'chooses one'
    report(
      isLost ? 'route-entry' : 'route-default',
      mark,
      `the rule has no preference: keepalived ${effect}`,
      'Write preference and a number',
    )
  } else if (action === 'goto' && numberOf(line, ruleActions) <= numberOf(line, rulePreferences)) {
    const text = 'the rule goes back to an earlier one: keepalived ignores it'
    report('route-entry', mark, text, 'Write goto with a number above its preference')
  }
})

function numberOf({ words }: Statement, names: readonly string[]): number {
  const at = words.findIndex(word => names.includes(word.text))
  return Number(words[at + 1]?.text)
}

/** Parses the words of a route or rule. If keepalived ignores the line, reports it and returns undefined. */
function readWords({ words }: Statement, kind: Kind, report: ReportDiagnostic): ParsedRouteLine | undefined {
  const known = kind === 'route' ? routeWords : ruleWords
  const found = new Set<string>()
  const families = new Set<4 | 6>()
  const interfaces: Word[] = []
  let destination: Word | undefined
  const drop = ({ mark }: Word, problem: string): undefined => {
    report('route-entry', mark, `${problem}: keepalived ignores the ${kind}`)
  }
  for (let at = 0; at < words.length; at++) {
    const current = words[at]
    if (current === undefined) continue
    if (kind === 'route' && ['nexthop', 'encap', 'or', 'as'].includes(current.text)) {
      // The rest of the line is not checked. It may name an interface, so no missing interface is reported.
      const named = words.slice(at).filter((_, index) => words[at + index - 1]?.text === 'dev')
      found.add('dev')
      return { found, destination: destination ?? current, interfaces: [...interfaces, ...named] }
    }
    if (kind === 'route' && laterWords.includes(current.text) && !report.changes.has('readsRouteModes'))
      return drop(current, `${current.text} is unknown ${noteSince('readsRouteModes')}`)
    const operand = getOwn(known, current.text)
    if (operand === undefined) {
      if (kind === 'route' && routeTypes.includes(current.text)) continue
      const network = kind === 'route' ? parseNetwork(current.text) : undefined
      if (network === undefined) return drop(current, `unknown word ${quoted(current)}`)
      if (network.family !== undefined) families.add(network.family)
      destination = current
      continue
    }
    found.add(current.text)
    if (operand.kind === 'nothing') continue
    let value = words[++at]
    if (value?.text === 'lock' && operand.kind === 'number' && operand.lock) value = words[++at]
    if (current.text === 'via' && (value?.text === 'inet' || value?.text === 'inet6')) value = words[++at]
    if (value === undefined) {
      const text = `${quoted(current)} of a ${kind} has no value: keepalived exits on this line`
      report('missing-parameter', current.mark, text, 'Add the value')
      return undefined
    }
    const problem = judge(value, operand)
    if (problem !== undefined) return drop(value, `${current.text} ${problem}`)
    if (kind === 'route' && current.text === 'to') destination = value
    if (beforeInterface.includes(current.text)) interfaces.push(value)
    const isAddress = operand.kind === 'network' || operand.kind === 'address'
    const family = isAddress ? parseNetwork(value.text)?.family : undefined
    if (family !== undefined) families.add(family)
  }
  if (families.size < 2) return { found, destination, interfaces }
  return drop(destination ?? words[0], 'IPv4 and IPv6 addresses in one line')
}

function judge(value: Word, operand: Operand): string | undefined {
  switch (operand.kind) {
    case 'number':
      return readUnsigned(value, 0, operand.max).problem
    case 'address':
      return parseAddressWithoutZone(value.text) === undefined
        ? `${quoted(value)} is not an IP address`
        : undefined
    case 'network':
      return parseNetwork(value.text) === undefined ? `${quoted(value)} is not a network` : undefined
    case 'one':
      return operand.of.includes(value.text)
        ? undefined
        : `${quoted(value)} is not ${joinChoices(operand.of)}`
    default:
      return undefined
  }
}

/** Parses `default`, `any`, `all`, or an address with an optional prefix length. Returns undefined for anything else. */
function parseNetwork(text: string): { family: 4 | 6 | undefined } | undefined {
  if (['default', 'any', 'all'].includes(text)) return { family: undefined }
  const [address = '', prefix] = text.split('/', 2)
  const longest = familyOf(address) === 6 ? 128 : 32
  const length = prefix === undefined ? longest : Number(prefix)
  return length >= 0 && length <= longest ? parseAddressWithoutZone(address) : undefined
}

/** What must follow a word of a route or rule. */
type Operand =
  | { readonly kind: 'nothing' }
  /** Any word: names of tables and interfaces depend on the host. */
  | { readonly kind: 'word' }
  | { readonly kind: 'number'; readonly max: number; readonly lock?: boolean }
  | { readonly kind: 'address' | 'network' }
  | { readonly kind: 'one'; readonly of: readonly string[] }

const nothing: Operand = { kind: 'nothing' }
const word: Operand = { kind: 'word' }
const number: Operand = { kind: 'number', max: unsignedMax }
const lockable: Operand = { ...number, lock: true }
const network: Operand = { kind: 'network' }

/** The words of virtual_routes and static_routes, from keepalived's vrrp_iproute.c. */
const routeWords: Readonly<Record<string, Operand>> = {
  inet: nothing,
  inet6: nothing,
  src: { kind: 'address' },
  via: { kind: 'address' },
  gw: { kind: 'address' },
  from: network,
  to: network,
  tos: word,
  dsfield: word,
  table: word,
  protocol: word,
  scope: word,
  metric: number,
  priority: number,
  preference: number,
  dev: word,
  oif: word,
  onlink: nothing,
  expires: number,
  mtu: lockable,
  hoplimit: { kind: 'number', max: 255 },
  advmss: lockable,
  rtt: word,
  rttvar: word,
  reordering: lockable,
  window: number,
  cwnd: lockable,
  ssthresh: lockable,
  realms: word,
  rto_min: word,
  initcwnd: number,
  initrwnd: number,
  features: { kind: 'one', of: ['ecn'] },
  quickack: { kind: 'number', max: 1 },
  congctl: word,
  pref: word,
  'ttl-propagate': { kind: 'one', of: ['enabled', 'disabled'] },
  fastopen_no_cookie: { kind: 'number', max: 1 },
  add: nothing,
  prepend: nothing,
  append: nothing,
  no_track: nothing,
  track_group: word,
  vrf: word,
}

const routeTypes = [
  'unicast',
  'local',
  'broadcast',
  'anycast',
  'multicast',
  'blackhole',
  'unreachable',
  'prohibit',
  'throw',
  'nat',
  'xresolve',
]

/** The words of virtual_rules and static_rules, from keepalived's vrrp_iprule.c. */
const ruleWords: Readonly<Record<string, Operand>> = {
  inet: nothing,
  inet6: nothing,
  from: network,
  to: network,
  table: word,
  lookup: word,
  not: nothing,
  preference: word,
  order: word,
  priority: word,
  tos: word,
  dsfield: word,
  fwmark: word,
  realms: word,
  suppress_prefixlength: { kind: 'number', max: signedMax },
  sup_pl: { kind: 'number', max: signedMax },
  suppress_ifgroup: word,
  sup_group: word,
  dev: word,
  iif: word,
  oif: word,
  'tunnel-id': word,
  uidrange: word,
  l3mdev: nothing,
  protocol: { kind: 'number', max: 255 },
  ipproto: word,
  sport: word,
  dport: word,
  no_track: nothing,
  track_group: word,
  type: nothing,
  goto: number,
  nop: nothing,
  blackhole: nothing,
  unreachable: nothing,
  prohibit: nothing,
}
