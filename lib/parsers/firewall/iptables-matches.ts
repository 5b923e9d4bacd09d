import { moduleReaders, readRate } from './iptables-modules.ts'
import { nameProtocol } from './protocols.ts'
import type { Condition, Range, TextField } from './ruleset.ts'

/** Modules whose options decide everything. Others, such as `socket`, match something without an option. */
const modules =
  /^(?:tcp|udp|udplite|sctp|multiport|conntrack|state|comment|mark|limit|icmp|icmp6|iprange|addrtype|length|pkttype)$/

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
const rangeFields = new Map<string, 'port' | 'source port' | 'length'>([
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
    const readModule = name === '-m' ? moduleReaders.get(words[at + 1] ?? '') : undefined
    if (readModule !== undefined) {
      const next = words.indexOf('-m', at + 1)
      const options = words.slice(at + 2, next < 0 ? undefined : next)
      conditions.push(options.includes('!') ? { on: 'unknown' } : readModule(options, words))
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

function isOption(word: string): boolean {
  return word.startsWith('-') || word === '!'
}

function readOption(name: string, value = '', second = ''): Condition | undefined {
  if (name === '-m') return modules.test(value) ? undefined : { on: 'unknown' }
  const field = textFields.get(name)
  if (field !== undefined) return { on: field, values: readValues(field, value) }
  const rangeField = rangeFields.get(name)
  if (rangeField !== undefined) return { on: rangeField, ranges: value.split(',').map(readRange) }
  switch (name) {
    case '--comment':
    case '--limit-burst':
      return undefined
    case '--tcp-flags':
      return { on: 'flags', among: readFlags(value), set: readFlags(second) }
    case '--mark': {
      const [mark = 0, mask = 0xffff_ffff] = value.split('/').map(Number)
      return { on: 'mark', value: mark, mask }
    }
    case '--pkt-type':
      return { on: 'place', values: value === 'unicast' ? ['local', value] : [value] }
    case '--limit':
      return { on: 'limit', perSecond: readRate(value) }
    default:
      return { on: 'unknown' }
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
