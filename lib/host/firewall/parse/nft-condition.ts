/** Translates the `match` expressions in the JSON output of nft into the conditions of the firewall model. */

import { type Fields, isObject, numberIn, textIn } from '#data/json.ts'
import { nameProtocol } from '../protocols.ts'
import {
  always,
  type Condition,
  never,
  type RangeField,
  type TextField,
  unknownCondition,
  type ValueRange,
} from '../ruleset.ts'

/** Looks up a named object of the table: the elements of `@NAME`, or the fields of `limit NAME`. */
export type FindNamed = (name: string) => unknown

/** A packet field that a rule compares. `implied` has further conditions: `tcp dport` implies TCP, even with `!=`. */
interface Field {
  readonly implied: readonly Condition[]
  /** Returns the condition that the field has one of these values. */
  readonly equals: (values: readonly unknown[]) => Condition
  /** Returns the condition that the field has one of these bits. */
  readonly has?: (bits: unknown) => Condition
}

/**
 * Caches the conditions of named sets, because many rules may use the same large set.
 * The key of the inner map is the field that they look up.
 */
const ofSets = new WeakMap<object, Map<string, Condition>>()

/** Returns the condition of a `match`, after those that it implies. Each form that is not listed here is unknown. */
export function readCondition({ op, left, right }: Fields, findNamed: FindNamed): readonly Condition[] {
  const field = readField(left)
  return [...field.implied, compare(field, op, left, right, findNamed)]
}

function compare(field: Field, op: unknown, left: unknown, right: unknown, findNamed: FindNamed): Condition {
  const isNamed = typeof right === 'string' && right.startsWith('@')
  const isSet = isNamed || (isObject(right) && 'set' in right)
  if (field.has !== undefined && !isSet && (op === 'in' || op === '!'))
    return op === 'in' ? field.has(right) : negate(field.has(right))
  const bound = numberIn(right)
  if (bound !== undefined && (op === '<' || op === '<='))
    return field.equals([{ range: [0, op === '<' ? bound - 1 : bound] }])
  if (bound !== undefined && (op === '>' || op === '>='))
    return field.equals([{ range: [op === '>' ? bound + 1 : bound, 65_535] }])
  if (op !== '==' && op !== '!=' && op !== 'in') return unknownCondition
  const elements = isNamed ? findNamed(right) : isSet ? listOf(right) : [right]
  if (!Array.isArray(elements)) return unknownCondition
  const read = () => {
    const values = elements.map(readValue)
    return values.includes('*') ? always : field.equals(values)
  }
  const condition = isNamed
    ? ofSets.getOrInsertComputed(elements, () => new Map()).getOrInsertComputed(JSON.stringify(left), read)
    : read()
  return op === '!=' ? negate(condition) : condition
}

function negate({ not, ...condition }: Condition): Condition {
  return not ? condition : { ...condition, not: true }
}

/** Returns the elements of `{ 80, 443 }` or `{ "set": [80, 443] }`, or a single value as a list. */
export function listOf(value: unknown): readonly unknown[] {
  if (value === undefined || value === null) return []
  if (Array.isArray(value)) return value
  return isObject(value) && 'set' in value ? listOf(value.set) : [value]
}

/** Returns the bare value of a set element, which may also have a timeout, a counter or a comment. */
export function readValue(value: unknown): unknown {
  return isObject(value) && isObject(value.elem) ? value.elem.val : value
}

const unknownField: Field = { implied: [], equals: () => unknownCondition }
/** A field of a header that the sample packets do not have. A rule about it never matches. */
const absentField: Field = { implied: [never], equals: () => unknownCondition }

function readField(field: unknown): Field {
  if (!isObject(field)) return unknownField
  if (isObject(field.payload)) return readPayload(field.payload)
  if (isObject(field.meta)) return metaFields.get(field.meta.key) ?? unknownField
  if (isObject(field.ct)) return readTracking(field.ct.key)
  if (isObject(field.fib)) return readRoute(field.fib)
  if (isObject(field.exthdr) && field.exthdr.field !== undefined) return absentField
  if (Array.isArray(field['&'])) return readMasked(field['&'])
  return Array.isArray(field.concat) ? readTuple(field.concat.map(readField)) : unknownField
}

/** `ip daddr . tcp dport { 192.0.2.10 . 80 }` */
function readTuple(fields: readonly Field[]): Field {
  const readParts = (tuple: unknown) => {
    const parts = isObject(tuple) && Array.isArray(tuple.concat) ? tuple.concat : []
    return fields.map(({ equals }, at) => equals([parts[at]]))
  }
  return {
    implied: fields.flatMap(({ implied }) => implied),
    equals: tuples => ({ on: 'any', lists: tuples.map(readParts) }),
  }
}

/** Builds a field with text values. `read` returns undefined for a value that it does not know. */
function texts(
  on: TextField,
  read: (value: unknown) => string | readonly string[] | undefined,
  implied: readonly Condition[] = [],
): Field {
  const equals = (values: readonly unknown[]): Condition => {
    const all = values.map(read)
    return all.includes(undefined) ? unknownCondition : { on, values: all.flatMap(each => each ?? []) }
  }
  return { implied, equals }
}

function numbers(on: RangeField, implied: readonly Condition[] = []): Field {
  const equals = (values: readonly unknown[]): Condition => {
    const ranges = values.flatMap((value): ValueRange[] => {
      const [from, to] = isObject(value) && Array.isArray(value.range) ? value.range : [value, value]
      const [first, last] = [numberIn(from), numberIn(to)]
      return first === undefined || last === undefined ? [] : [[first, last]]
    })
    return ranges.length < values.length ? unknownCondition : { on, ranges }
  }
  return { implied, equals }
}

function anyOf(conditions: readonly Condition[]): Condition {
  const [first] = conditions
  return first !== undefined && conditions.length === 1
    ? first
    : { on: 'any', lists: conditions.map(condition => [condition]) }
}

const readWord = (value: unknown) => (typeof value === 'number' ? String(value) : textIn(value))
const readProtocol = (value: unknown) =>
  readWord(value) === undefined ? undefined : nameProtocol(String(value))
const readAmong = (known: Readonly<Record<string, readonly string[]>>) => (value: unknown) =>
  typeof value === 'string' && Object.hasOwn(known, value) ? known[value] : undefined

export function readAddress(value: unknown): string | undefined {
  if (!isObject(value)) return textIn(value)
  if (isObject(value.prefix)) return `${value.prefix.addr}/${value.prefix.len}`
  return Array.isArray(value.range) ? value.range.join('-') : undefined
}

function markField(mask: number): Field {
  const read = (value: unknown): Condition =>
    typeof value === 'number' ? { on: 'mark', value, mask } : unknownCondition
  return { implied: [], equals: values => anyOf(values.map(read)) }
}

const single = ['local', 'unicast']
const metaFields = new Map<unknown, Field>([
  ['iifname', texts('in', textIn)],
  ['iif', texts('in', textIn)],
  ['oifname', texts('out', textIn)],
  ['oif', texts('out', textIn)],
  ['l4proto', texts('protocol', readProtocol)],
  ['nfproto', texts('family', readAmong({ ipv4: ['4'], ipv6: ['6'] }))],
  ['protocol', texts('family', readAmong({ ip: ['4'], ip6: ['6'], arp: [] }))],
  [
    'pkttype',
    texts(
      'place',
      readAmong({
        host: single,
        unicast: single,
        broadcast: ['broadcast'],
        multicast: ['multicast'],
        other: [],
      }),
    ),
  ],
  ['mark', markField(0xffff_ffff)],
  ['length', numbers('length')],
])

/** Parses `ct state new` and `ct status dnat`. iptables shows both as states. */
function readTracking(key: unknown): Field {
  if (key !== 'state' && key !== 'status') return unknownField
  const { equals } = texts('state', key === 'state' ? textIn : readAmong({ dnat: ['dnat'], snat: ['snat'] }))
  return { implied: [], equals, has: bits => equals(listOf(bits)) }
}

/** `fib daddr type local`, `fib saddr . iif oif missing` */
function readRoute({ result, flags }: Fields): Field {
  const keys = listOf(flags)
    .filter(each => each !== 'mark')
    .join()
  if (result === 'type') return keys === 'daddr' ? texts('place', textIn) : unknownField
  if ((result !== 'oif' && result !== 'check') || (keys !== 'saddr,iif' && keys !== 'saddr'))
    return unknownField
  // Without iif, the test only fails if no route leads to the client. Other findings report that, so it never fails here.
  const missing: Condition = keys === 'saddr' ? never : { on: 'reverse path' }
  const read = (value: unknown) =>
    value === false || value === 0 ? missing : value === true ? negate(missing) : unknownCondition
  return { implied: [], equals: values => anyOf(values.map(read)) }
}

const transports = /^(?:tcp|udp|udplite|sctp|dccp|icmp|icmpv6|igmp|ah|esp|comp|gre|th)$/

/** The numbers of the ICMP and ICMPv6 types that sample packets may have. Each of these packets exists in only one family. */
const types = new Map<unknown, string>([
  ['destination-unreachable', '3'],
  ['packet-too-big', '2'],
  ['nd-neighbor-solicit', '135'],
  ['nd-neighbor-advert', '136'],
])

function readPayload({ protocol, field }: Fields): Field {
  const name = textIn(protocol) ?? ''
  if (name === 'ip' || name === 'ip6') {
    const conditions: Condition[] = [{ on: 'family', values: [name === 'ip' ? '4' : '6'] }]
    if (field === 'saddr' || field === 'daddr')
      return texts(field === 'saddr' ? 'source' : 'address', readAddress, conditions)
    if (field === 'protocol' || field === 'nexthdr') return texts('protocol', readProtocol, conditions)
    return field === 'ttl' || field === 'hoplimit'
      ? numbers('hops', conditions)
      : { ...unknownField, implied: conditions }
  }
  if (name === 'arp') return absentField
  if (!transports.test(name)) return unknownField
  const own: Condition[] = name === 'th' ? [] : [{ on: 'protocol', values: [nameProtocol(name)] }]
  if (field === 'dport' || field === 'sport') return numbers(field === 'dport' ? 'port' : 'source port', own)
  if (name === 'tcp' && field === 'flags') return flagsAmong(allFlags)
  return field === 'type'
    ? texts('type', value => types.get(value) ?? readWord(value), own)
    : { ...unknownField, implied: own }
}

/** `tcp flags & (syn | ack) == syn`, `meta mark & 0xff == 1`, `ip frag-off & 0x1fff != 0` */
function readMasked([field, mask]: readonly unknown[]): Field {
  const { payload, meta } = isObject(field) ? field : ({} as Fields)
  const name = isObject(payload) ? `${payload.protocol} ${payload.field}` : undefined
  const [among, bits] = [readFlags(mask), numberIn(mask)]
  if (name === 'tcp flags' && among !== undefined) return flagsAmong(among)
  if (isObject(meta) && meta.key === 'mark' && bits !== undefined) return markField(bits)
  const { implied } = readField(field)
  if (name !== 'ip frag-off' || bits === undefined || bits > 0x3fff) return { ...unknownField, implied }
  // An ordinary packet is not a fragment.
  return {
    implied,
    equals: values =>
      anyOf(values.map(each => (each === 0 ? always : typeof each === 'number' ? never : unknownCondition))),
  }
}

/** The TCP flags, in the order of their bits. */
const allFlags: readonly string[] = ['fin', 'syn', 'rst', 'psh', 'ack', 'urg', 'ecn', 'cwr']

function flagsAmong(among: readonly string[]): Field {
  const isExactly = (value: unknown): Condition => {
    const set = readFlags(value)
    if (set === undefined) return unknownCondition
    return set.every(flag => among.includes(flag)) ? { on: 'flags', among, set } : never
  }
  const isSet = (flag: string): Condition =>
    among.includes(flag) ? { on: 'flags', among: [flag], set: [flag] } : never
  return {
    implied: [{ on: 'protocol', values: ['tcp'] }],
    equals: values => anyOf(values.map(isExactly)),
    has: bits => anyOf(readFlags(bits)?.map(isSet) ?? [unknownCondition]),
  }
}

/** `syn`, `["syn", "ack"]`, `{"|": ["syn", "ack"]}`, 18 */
function readFlags(value: unknown): readonly string[] | undefined {
  if (typeof value === 'number') return allFlags.filter((_, at) => (value >> at) & 1)
  if (typeof value === 'string') return allFlags.includes(value) ? [value] : undefined
  const parts = isObject(value) ? value['|'] : value
  const read = Array.isArray(parts) ? parts.map(readFlags) : [undefined]
  return read.includes(undefined) ? undefined : read.flatMap(each => each ?? [])
}
