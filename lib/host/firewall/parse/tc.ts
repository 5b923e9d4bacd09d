import { parseShaping } from '#network/parse/traffic-control.ts'
import { nameProtocol } from '../protocols.ts'
import {
  type Chain,
  type Condition,
  type FirewallAction,
  type FirewallRule,
  unknownCondition,
} from '../ruleset.ts'

/**
 * Parses the output of `tc filter show dev DEVICE ingress` or `egress` into a chain.
 * These filters are the first and the last that see a packet.
 */
export function parseTcFilters(text: string, device: string, name: 'ingress' | 'egress'): Chain {
  const [on, hook, priority] =
    name === 'ingress' ? (['in', 'prerouting', -1000] as const) : (['out', 'postrouting', 1000] as const)
  const rules = text.split(/^filter /m).flatMap(filter => readFilter(filter, { on, values: [device] }) ?? [])
  return {
    table: `tc ${device}`,
    name,
    families: [4, 6],
    base: { hook, priority, isNat: false, drops: false },
    rules,
  }
}

/** Converts one filter into a rule. `link` is the condition for its interface. An unknown filter may do anything. */
function readFilter(filter: string, link: Condition): FirewallRule | undefined {
  const [head = '', ...lines] = filter.trimEnd().split('\n')
  const [, protocol = '', preference, kind = ''] = /protocol (\S+) pref (\d+) (\S+)/.exec(head) ?? []
  // An entry without handle or order is only a title. A filter outside chain 0 only runs if another one leads there.
  if (!/ (?:handle|order) /.test(head) || / chain [1-9]/.test(head)) return undefined
  const families = { ip: ['4'], ipv6: ['6'], all: ['4', '6'] }[protocol] ?? []
  const keys = lines
    .filter(line => /^ {2}(?!not_in_hw|in_hw|skip_|eth_type)\S/.test(line))
    .map(line => line.trim())
  // The hash tables of u32 from 800 on are root tables. Packets only reach the others through a link.
  const isKnown = ['flower', 'matchall'].includes(kind) || (kind === 'u32' && / key ht 8\w\w /.test(head))
  const isRandom = /random type (?!none)\S+ drop/.test(filter)
  const actions = filter.match(/action order .*/g) ?? []
  const drops = actions.length === 1 && (isRandom || /gact action drop\n\s*random type none/.test(filter))
  const { rate } = parseShaping(/ police .{0,200} action drop/.exec(filter)?.[0] ?? '')
  const passes =
    isKnown && !filter.includes(' police ') && actions.every(action => action.endsWith('gact action pass'))
  const action: FirewallAction = { do: drops || rate !== undefined ? 'drop' : passes ? 'return' : 'unknown' }
  const conditions: Condition[] = [
    link,
    { on: 'family', values: families },
    ...(isKnown
      ? keys.map(key => (kind === 'u32' ? readBytes(key, protocol) : readKey(key)))
      : [unknownCondition]
    ).flatMap(condition => condition ?? []),
    ...(rate === undefined ? [] : [{ on: 'bytes', perSecond: rate } as const]),
    ...(isRandom ? [{ on: 'chance' } as const] : []),
  ]
  return { text: `pref ${preference}`, conditions, actions: [action] }
}

/** flower: `dst_port 80` */
function readKey(key: string): Condition {
  const [name, value = ''] = key.split(' ')
  const [from = 0, to = from] = value.split('-').map(Number)
  if (name === 'ip_proto' && /^[a-z]{3}/.test(value)) return { on: 'protocol', values: [nameProtocol(value)] }
  if (name === 'src_ip' || name === 'dst_ip')
    return { on: name === 'src_ip' ? 'source' : 'address', values: [value] }
  if (name === 'src_port' || name === 'dst_port')
    return { on: name === 'src_port' ? 'source port' : 'port', ranges: [[from, to]] }
  return unknownCondition
}

/**
 * Parses a key of u32, which compares four bytes of the headers:
 * `match c000020a/ffffffff at 16`. undefined if every packet matches.
 * The offsets in IPv4 are 8 for the protocol, 12 for the source, 16 for the destination, and 20 for both ports.
 */
function readBytes(key: string, protocol: string): Condition | undefined {
  const [, digits = '', mask = '', at] = /^match (\w{8})\/(\w{8}) at (\d+)$/.exec(key) ?? []
  if (mask === '00000000') return undefined
  if (protocol !== 'ip') return unknownCondition
  const dotted = (hex: string) =>
    hex
      .match(/../g)
      ?.map(byte => Number.parseInt(byte, 16))
      .join('.')
  if (at === '12' || at === '16') {
    const network = mask === 'ffffffff' ? `${dotted(digits)}` : `${dotted(digits)}/${dotted(mask)}`
    return { on: at === '12' ? 'source' : 'address', values: [network] }
  }
  const [high = 0, low = 0] = [digits.slice(0, 4), digits.slice(4)].map(half => Number.parseInt(half, 16))
  if (at === '8' && mask === '00ff0000') return { on: 'protocol', values: [nameProtocol(`${high}`)] }
  if (at === '20' && mask === '0000ffff') return { on: 'port', ranges: [[low, low]] }
  return at === '20' && mask === 'ffff0000' ? { on: 'source port', ranges: [[high, high]] } : unknownCondition
}
