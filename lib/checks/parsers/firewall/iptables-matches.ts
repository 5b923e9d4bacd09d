import { nameProtocol } from './protocols.ts'
import {
  always,
  type Condition,
  never,
  type Range,
  type RangeField,
  type TextField,
  unknown,
} from './ruleset.ts'

/** Modules in which each option is a condition of its own. Another module may use the same option for something else. */
const modules =
  /^(?:tcp|udp|udplite|sctp|multiport|conntrack|state|comment|mark|limit|icmp|icmp6|iprange|addrtype|length|pkttype|hl|ttl)$/

const textFields = new Map<string, TextField>([
  ['-p', 'protocol'],
  ['-s', 'source'],
  ['-d', 'address'],
  ['-i', 'in'],
  ['-o', 'out'],
  ['--src-range', 'source'],
  ['--dst-range', 'address'],
  ['--dst-type', 'place'],
  ['--ctstate', 'state'],
  ['--state', 'state'],
  ['--icmp-type', 'type'],
  ['--icmpv6-type', 'type'],
])
const rangeFields = new Map<string, RangeField>([
  ['--hl-eq', 'hops'],
  ['--ttl-eq', 'hops'],
  ['--length', 'length'],
  ['--dport', 'port'],
  ['--dports', 'port'],
  ['--sport', 'source port'],
  ['--sports', 'source port'],
])

/** The conditions of a rule of `iptables-save`, without its target. */
export function readMatches(words: readonly string[]): Condition[] {
  const conditions: Condition[] = []
  for (let at = 0; at < words.length; at++) {
    const isNegated = words[at] === '!'
    if (isNegated) at += 1
    const name = words[at] ?? ''
    const module = words[at + 1] ?? ''
    if (name === '-m' && (!modules.test(module) || (module === 'addrtype' && words.some(isAboutLink)))) {
      const next = words.indexOf('-m', at + 1)
      const options = words.slice(at + 2, next < 0 ? undefined : next)
      conditions.push(
        (options.includes('!') ? undefined : moduleReaders.get(module)?.(options, words)) ?? unknown,
      )
      at += options.length + 1
      continue
    }
    const values: string[] = []
    // A comment may begin with a hyphen.
    while (at + 1 < words.length && (name === '--comment' || !isOption(words[at + 1] ?? ''))) {
      at += 1
      values.push(words[at] ?? '')
      if (name === '--comment') break
    }
    const condition = readOption(name, values[0], values[1])
    if (condition !== undefined) conditions.push(isNegated ? { ...condition, not: true } : condition)
  }
  return conditions
}

function isAboutLink(word: string): boolean {
  return word.startsWith('--limit-iface')
}

function isOption(word: string): boolean {
  return word.startsWith('-') || word === '!'
}

function readOption(name: string, value = '', second = ''): Condition | undefined {
  if (name === '-m' || (name === '--icmp-type' && value === 'any')) return undefined
  const field = textFields.get(name)
  // iptables prints a mask as an address only if it has holes.
  if ((name === '-s' || name === '-d') && /\/.*[.:]/.test(value)) return unknown
  if (field !== undefined) return { on: field, values: readValues(field, value) }
  const rangeField = rangeFields.get(name)
  if (rangeField !== undefined) return { on: rangeField, ranges: value.split(',').map(readRange) }
  switch (name) {
    case '--comment':
    case '--limit-burst':
      return undefined
    // An ordinary packet is not a fragment.
    case '-f':
      return never
    case '--ports': {
      const ranges = value.split(',').map(readRange)
      return { on: 'any', lists: [[{ on: 'port', ranges }], [{ on: 'source port', ranges }]] }
    }
    case '--tcp-flags': {
      const [among, set] = [readFlags(value), readFlags(second)]
      return set.every(flag => among.includes(flag)) ? { on: 'flags', among, set } : never
    }
    case '--mark': {
      const [mark = 0, mask = 0xffff_ffff] = value.split('/').map(Number)
      return { on: 'mark', value: mark, mask }
    }
    case '--pkt-type':
      return { on: 'place', values: value === 'unicast' ? ['local', value] : [value] }
    case '--limit':
      return { on: 'limit', perSecond: readRate(value) }
    default:
      return unknown
  }
}

function readValues(field: TextField, value: string): string[] {
  if (field === 'state' || field === 'place') return value.toLowerCase().split(',')
  if (field === 'protocol') return [nameProtocol(value)]
  if (field === 'in' || field === 'out') return [value.replace(/\+$/, '*')]
  // Without its code: 3/4 is a kind of 3.
  return field === 'type' ? [value.replace(/\/.*/, '')] : [value]
}

function readFlags(text: string): string[] {
  return text === 'NONE' ? [] : text.toLowerCase().split(',')
}

function readRange(text: string): Range {
  const [from = '', to = from] = text.split(':')
  return [Number(from), to === '' ? 65_535 : Number(to)]
}

/** Modules of iptables whose options together are one condition. */
const moduleReaders = new Map<string, (options: readonly string[], rule: readonly string[]) => Condition>([
  ['connlimit', readConnlimit],
  ['hashlimit', readHashlimit],
  ['recent', readRecent],
  ['rpfilter', readReversePath],
  // An ordinary packet has no routing header, and is not a fragment.
  ['rt', () => never],
  ['frag', () => never],
  ['set', options => (options.length === 3 && options[2] === 'src' ? { on: 'listed' } : unknown)],
  ['statistic', () => ({ on: 'chance' })],
])

function findValue(name: string, options: readonly string[]): string | undefined {
  return options.includes(name) ? options[options.indexOf(name) + 1] : undefined
}

function readReversePath(options: readonly string[]): Condition {
  // Other rules of the checks report a missing route to the clients.
  const missing: Condition = options.includes('--loose') ? never : { on: 'reverse path' }
  return options.includes('--invert') ? missing : { ...missing, not: true }
}

function readConnlimit(options: readonly string[]): Condition {
  const most = findValue('--connlimit-upto', options)
  const isShared = findValue('--connlimit-mask', options) === '0' || options.includes('--connlimit-daddr')
  return {
    on: 'connections',
    above: Number(most ?? findValue('--connlimit-above', options)),
    ...(isShared && { isShared }),
    ...(most !== undefined && { not: true }),
  }
}

function readHashlimit(options: readonly string[]): Condition {
  const most = findValue('--hashlimit-upto', options)
  const perSecond = readRate(most ?? findValue('--hashlimit-above', options) ?? '')
  const mode = findValue('--hashlimit-mode', options) ?? ''
  // A limit of bytes, or one for each connection.
  if (Number.isNaN(perSecond) || mode.includes('srcport')) return unknown
  if (!mode.includes('srcip')) return { on: 'limit', perSecond, ...(most === undefined && { not: true }) }
  const above = Math.max(perSecond, Number(findValue('--hashlimit-burst', options) ?? 5))
  return { on: 'connections', above, ...(most !== undefined && { not: true }) }
}

/** Without a port or a number of hits, it is a list of banned clients. */
function readRecent(options: readonly string[], rule: readonly string[]): Condition {
  if (options.includes('--set')) return always
  if (options.includes('--rdest')) return unknown
  const hits = findValue('--hitcount', options)
  const hasPort = rule.some(word => word.startsWith('--dport'))
  return hits === undefined || !hasPort ? { on: 'listed' } : { on: 'connections', above: Number(hits) - 1 }
}

const seconds: Readonly<Record<string, number>> = { s: 1, m: 60, h: 3600, d: 86_400 }

/** `1/min` */
function readRate(text: string): number {
  const [number = '', unit = 's'] = text.split('/')
  return Number(number) / (seconds[unit.slice(0, 1)] ?? 1)
}
