import { type Fields, isObject, numberIn, textIn } from '../host/json.ts'
import { nameProtocol } from './protocols.ts'
import type { Condition, Range, TextField } from './ruleset.ts'

type FindSet = (name: string) => unknown

const unknown: readonly Condition[] = [{ on: 'unknown' }]

/** Many rules may use the same large set. The key of the inner map is the field that they look up. */
const ofSets = new WeakMap<object, Map<string, readonly Condition[]>>()

/** The condition of a `match`, and those that it implies: `tcp dport` matches only TCP. */
export function readCondition({ op, left, right }: Fields, findSet: FindSet): readonly Condition[] {
  const elements = typeof right === 'string' && right.startsWith('@') ? findSet(right) : right
  if (elements === undefined || !['==', 'in', '!='].includes(textIn(op) ?? '')) return unknown
  const read =
    elements !== right && Array.isArray(elements)
      ? ofSets
          .getOrInsertComputed(elements, () => new Map())
          .getOrInsertComputed(JSON.stringify(left), () => readValues(left, elements))
      : readValues(left, elements)
  if (op !== '!=') return read
  // Only the last condition is about the values.
  return read.map((each, at) => (at === read.length - 1 ? { ...each, not: true } : each))
}

function readValues(field: unknown, elements: unknown): readonly Condition[] {
  const values = listOf(elements).map(readValue)
  return isObject(field) && Array.isArray(field.concat)
    ? readTuples(field.concat, values)
    : readField(field, values)
}

/** `{ 80, 443 }`, `{ "set": [80, 443] }` or a single value. */
export function listOf(value: unknown): readonly unknown[] {
  if (value === undefined || value === null) return []
  if (Array.isArray(value)) return value
  return isObject(value) && Array.isArray(value.set) ? value.set : [value]
}

/** An element of a set may have a timeout, a counter or a comment. */
export function readValue(value: unknown): unknown {
  return isObject(value) && isObject(value.elem) ? value.elem.val : value
}

/** `ip daddr . tcp dport { 192.0.2.10 . 80 }` */
function readTuples(fields: readonly unknown[], tuples: readonly unknown[]): readonly Condition[] {
  const lists = tuples.map(tuple => {
    const parts = isObject(tuple) && Array.isArray(tuple.concat) ? tuple.concat : []
    return fields.flatMap((field, at) => readField(field, [parts[at]]))
  })
  return [{ on: 'any', lists }]
}

const metaFields: Readonly<Record<string, TextField>> = {
  iifname: 'in',
  iif: 'in',
  oifname: 'out',
  oif: 'out',
  l4proto: 'protocol',
}

function readField(field: unknown, values: readonly unknown[]): readonly Condition[] {
  if (!isObject(field)) return unknown
  if (isObject(field.payload)) return readPayload(field.payload, values)
  if (isObject(field.ct)) return readTracking(field.ct.key, values)
  if (isObject(field.fib)) return readPlace(field.fib, values)
  if (Array.isArray(field['&'])) return readMasked(field['&'], values)
  const key = isObject(field.meta) ? (textIn(field.meta.key) ?? '') : ''
  const known = metaFields[key]
  if (known !== undefined) return [readTexts(known, values)]
  if (key === 'pkttype')
    return [
      {
        on: 'place',
        values: values.flatMap(each =>
          each === 'host' || each === 'unicast' ? ['local', 'unicast'] : String(each),
        ),
      },
    ]
  if (key === 'mark') return readMark(values, 0xffff_ffff)
  if (key === 'nfproto') return [{ on: 'family', values: values.map(each => (each === 'ipv6' ? '6' : '4')) }]
  if (key === 'protocol') return [{ on: 'family', values: values.map(each => (each === 'ip6' ? '6' : '4')) }]
  return unknown
}

/** `ct state new`, `ct status dnat`: iptables shows both as states. */
function readTracking(key: unknown, values: readonly unknown[]): readonly Condition[] {
  const isKnown =
    key === 'state' || (key === 'status' && values.every(each => each === 'dnat' || each === 'snat'))
  return isKnown ? [readTexts('state', values)] : unknown
}

/** `fib daddr type local` */
function readPlace({ result, flags }: Fields, values: readonly unknown[]): readonly Condition[] {
  const isKnown = result === 'type' && listOf(flags).every(each => each === 'daddr')
  return isKnown ? [readTexts('place', values)] : unknown
}

const families: Readonly<Record<string, string>> = { ip: '4', ip6: '6' }

function readPayload({ protocol, field }: Fields, values: readonly unknown[]): readonly Condition[] {
  const [name, about] = [textIn(protocol) ?? '', textIn(field) ?? '']
  const family = families[name]
  if (family !== undefined) {
    const own: Condition = { on: 'family', values: [family] }
    if (about === 'saddr') return [own, readTexts('source', values)]
    if (about === 'daddr') return [own, readTexts('address', values)]
    return about === 'protocol' || about === 'nexthdr' ? [own, readTexts('protocol', values)] : unknown
  }
  const own: readonly Condition[] = name === 'th' ? [] : [{ on: 'protocol', values: [nameProtocol(name)] }]
  if (about === 'dport') return [...own, readPorts('port', values)]
  if (about === 'sport') return [...own, readPorts('source port', values)]
  if (about === 'type') return [...own, readTexts('type', values)]
  return [...own, ...unknown]
}

/** Names that nft uses for numbers of ICMP and ICMPv6. The checks follow no packet whose number depends on the family. */
const types: Readonly<Record<string, string>> = {
  'destination-unreachable': '3',
  'packet-too-big': '2',
  'nd-neighbor-solicit': '135',
  'nd-neighbor-advert': '136',
}

function readTexts(on: TextField, values: readonly unknown[]): Condition {
  const texts = values.map(value => readText(value, on))
  return texts.includes(undefined) ? { on: 'unknown' } : { on, values: texts.flatMap(each => each ?? []) }
}

function readText(value: unknown, on: TextField): string | undefined {
  if (on === 'protocol') return nameProtocol(String(value))
  if (on === 'type') return types[String(value)] ?? String(value)
  if (typeof value === 'string') return value.startsWith('@') ? undefined : value
  if (!isObject(value)) return undefined
  if (isObject(value.prefix)) return `${value.prefix.addr}/${value.prefix.len}`
  return Array.isArray(value.range) ? value.range.join('-') : undefined
}

function readPorts(on: 'port' | 'source port', values: readonly unknown[]): Condition {
  const ranges = values.flatMap((value): Range[] => {
    const [from, to] = isObject(value) && Array.isArray(value.range) ? value.range : [value, value]
    const [first, last] = [numberIn(from), numberIn(to)]
    return first === undefined || last === undefined ? [] : [[first, last]]
  })
  return ranges.length < values.length ? { on: 'unknown' } : { on, ranges }
}

/** `tcp flags & (syn | ack) == syn`, `meta mark & 0xff == 1` */
function readMasked([field, mask]: readonly unknown[], values: readonly unknown[]): readonly Condition[] {
  if (!isObject(field)) return unknown
  if (isObject(field.payload) && field.payload.field === 'flags') {
    const set = values.flatMap(flagsIn)
    return [
      { on: 'protocol', values: ['tcp'] },
      { on: 'flags', among: flagsIn(mask), set },
    ]
  }
  const bits = numberIn(mask)
  const isMark = isObject(field.meta) && field.meta.key === 'mark'
  return isMark && bits !== undefined ? readMark(values, bits) : unknown
}

/** `syn`, `["syn", "ack"]`, `{"|": ["syn", "ack"]}`; 0 means no flags. */
function flagsIn(value: unknown): string[] {
  if (typeof value === 'string') return [value]
  if (isObject(value)) return flagsIn(value['|'])
  return Array.isArray(value) ? value.flatMap(flagsIn) : []
}

function readMark(values: readonly unknown[], mask: number): readonly Condition[] {
  const lists = values.map((value): Condition[] => {
    const number = numberIn(value)
    return number === undefined ? [{ on: 'unknown' }] : [{ on: 'mark', value: number, mask }]
  })
  return lists.length === 1 ? (lists[0] ?? unknown) : [{ on: 'any', lists }]
}
