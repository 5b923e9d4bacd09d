import { nameProtocol, parseRulePort } from '../protocols.ts'
import {
  always,
  type Chain,
  type ChainBase,
  type Condition,
  type FirewallAction,
  type FirewallRule,
  type Hook,
  never,
  type RangeField,
  type Ruleset,
  type TextField,
  unknownCondition,
  type ValueRange,
} from '../ruleset.ts'

const hooks: Readonly<Record<string, Hook>> = {
  PREROUTING: 'prerouting',
  INPUT: 'input',
  FORWARD: 'forward',
  OUTPUT: 'output',
  POSTROUTING: 'postrouting',
}

/** The order of the tables in each hook: include/uapi/linux/netfilter_ipv4.h. */
const priorities: Readonly<Record<string, number>> = { raw: -300, mangle: -150, filter: 0, security: 50 }

/** These targets let the packet go on to the next rule. */
const harmless =
  /^(?:LOG|NFLOG|ULOG|TRACE|AUDIT|TCPMSS|TCPOPTSTRIP|CLASSIFY|DSCP|TOS|TTL|HL|ECN|CHECKSUM|SET|TEE|SECMARK|CONNSECMARK|RATEEST|IDLETIMER|LED)$/

/**
 * Parses the output of `iptables-save` or `ip6tables-save`; undefined for any other text, and if it ends inside a table.
 * `program` is the one that changes these rules, such as `iptables-legacy`.
 */
export function parseIptablesSave(
  text: string,
  family: 4 | 6,
  program: string = family === 4 ? 'iptables' : 'ip6tables',
): Ruleset | undefined {
  const all: Chain[] = []
  const rulesOf = new Map<string, FirewallRule[]>()
  const families = [family]
  let [table, title] = ['', '']
  for (const line of text.split('\n')) {
    if (line.startsWith('*')) {
      if (table !== '') return undefined
      table = line.slice(1).trim()
      title = `${program} ${table}`
    } else if (line === 'COMMIT') {
      table = ''
      rulesOf.clear()
    } else if (line.startsWith(':')) {
      const [name = '', policy] = line.slice(1).split(' ')
      const base = readBase(table, name, policy)
      const about = { table: title, name, families, rules: [] }
      all.push(base === undefined ? about : { ...about, base })
      rulesOf.set(name, about.rules)
    } else if (line.startsWith('-A ')) {
      // Thousands of rules: this is faster than a pattern.
      const end = line.includes(' ', 3) ? line.indexOf(' ', 3) : line.length
      const rules = rulesOf.get(line.slice(3, end))
      if (rules === undefined) return undefined
      rules.push(readRule(line.slice(end + 1)))
    } else if (line !== '' && !line.startsWith('#')) return undefined
  }
  return table === '' ? all : undefined
}

function readBase(table: string, name: string, policy: string | undefined): ChainBase | undefined {
  const hook = hooks[name]
  if (hook === undefined || policy === '-') return undefined
  const isNat = table === 'nat'
  const natPriority = hook === 'prerouting' || hook === 'output' ? -100 : 100
  return {
    hook,
    priority: isNat ? natPriority : (priorities[table] ?? 0),
    isNat,
    drops: policy === 'DROP',
  }
}

function readRule(text: string): FirewallRule {
  // Kubernetes has a comment in each rule, and words with quotation marks are slow to split.
  const words = splitWords(text.replace(/^([^"]* )?-m comment --comment "[^"\\]*" /, '$1-m comment '))
  const at = words.findIndex(word => word === '-j' || word === '-g')
  const target = at < 0 ? [] : words.splice(at)
  // The copy saves memory: an array that has grown has room for 17 items, but its copy has none to spare.
  return { text, conditions: readMatches(words).slice(), actions: readTarget(target) }
}

/** Splits a rule into words. iptables-save quotes words with blanks, as in `--comment "a \"b\""`. */
function splitWords(text: string): string[] {
  if (!text.includes('"')) return text.split(' ')
  return (text.match(/"(?:[^"\\]|\\.)*"|\S+/g) ?? []).map(word =>
    word.startsWith('"') ? word.slice(1, -1).replace(/\\(.)/g, '$1') : word,
  )
}

function readTarget(words: readonly string[]): FirewallAction[] {
  const kind = words[0]
  const target = words[1] ?? ''
  const options = words.slice(2)
  const find = (name: string) => options[options.indexOf(name) + 1] ?? ''
  if (kind === undefined || harmless.test(target)) return []
  if (kind === '-g') return [{ do: 'goto', chain: target }]
  switch (target) {
    case 'ACCEPT':
      return [{ do: 'accept' }]
    case 'DROP':
    case 'REJECT':
      return [{ do: 'drop' }]
    case 'RETURN':
      return [{ do: 'return' }]
    case 'NOTRACK':
      return [{ do: 'notrack' }]
    case 'CT':
      return options.includes('--notrack') ? [{ do: 'notrack' }] : []
    case 'MARK':
      return [readMark(find('--set-xmark'))]
    case 'CONNMARK':
      return options.includes('--restore-mark') ? [{ do: 'restore mark' }] : []
    case 'DNAT':
      return [{ do: 'redirect', to: find('--to-destination') }]
    case 'REDIRECT':
      return [
        {
          do: 'redirect',
          to: options.includes('--to-ports') ? `port ${find('--to-ports')}` : 'this host',
        },
      ]
    case 'NFQUEUE':
      return options.includes('--queue-bypass') || options.includes('--queue-balance')
        ? [{ do: 'unknown' }]
        : [{ do: 'queue', number: Number(options.includes('--queue-num') ? find('--queue-num') : 0) }]
    case 'SNAT':
    case 'MASQUERADE':
      return [{ do: 'source' }]
    default:
      // A chain may have any name. If no such chain exists, this is a target that the check does not know.
      return [{ do: 'jump', chain: target }]
  }
}

/** `0x1/0xffffffff` */
function readMark(text: string): FirewallAction {
  const [value, mask] = text.split('/').map(Number)
  if (value === undefined || Number.isNaN(value)) return { do: 'restore mark' }
  return { do: 'mark', value, mask: mask ?? 0xffff_ffff }
}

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

/** Parses the conditions of a rule of `iptables-save`, without its target. */
function readMatches(words: readonly string[]): Condition[] {
  const conditions: Condition[] = []
  for (let at = 0; at < words.length; at++) {
    const isNegated = words[at] === '!'
    if (isNegated) at += 1
    const name = words[at] ?? ''
    const module = words[at + 1] ?? ''
    if (name === '-m' && (!modules.test(module) || (module === 'addrtype' && words.some(isAboutLink)))) {
      const next = words.indexOf('-m', at + 1)
      const options = words.slice(at + 2, next < 0 ? undefined : next)
      const isNotListed = module === 'set' && options[0] === '!'
      const own = isNotListed ? options.slice(1) : options
      const read =
        (own.includes('!') ? undefined : moduleReaders.get(module)?.(own, words)) ?? unknownCondition
      conditions.push(isNotListed ? { ...read, not: true } : read)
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
  if ((name === '-s' || name === '-d') && /\/.*[.:]/.test(value)) return unknownCondition
  if (field !== undefined) return { on: field, values: readValues(field, value) }
  const rangeField = rangeFields.get(name)
  const ranges = rangeField !== undefined || name === '--ports' ? value.split(',').map(readRange) : []
  // A hand-written rule may have the name of an uncommon port.
  if (ranges.flat().some(Number.isNaN)) return unknownCondition
  if (rangeField !== undefined) return { on: rangeField, ranges }
  switch (name) {
    case '--comment':
    case '--limit-burst':
      return undefined
    // An ordinary packet is not a fragment.
    case '-f':
      return never
    case '--ports':
      return { on: 'any', lists: [[{ on: 'port', ranges }], [{ on: 'source port', ranges }]] }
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
      return unknownCondition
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

function readRange(text: string): ValueRange {
  const [from = '', to = from] = text.split(':')
  return [parseRulePort(from), to === '' ? 65_535 : parseRulePort(to)]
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
  ['set', options => (options.length === 3 && options[2] === 'src' ? { on: 'listed' } : unknownCondition)],
  ['statistic', () => ({ on: 'chance' })],
])

function findValue(name: string, options: readonly string[]): string | undefined {
  return options.includes(name) ? options[options.indexOf(name) + 1] : undefined
}

function readReversePath(options: readonly string[]): Condition {
  // A loose test only fails without any route to the client. Other findings report that, so it never fails here.
  const missing: Condition = options.includes('--loose') ? never : { on: 'reverse path' }
  return options.includes('--invert') ? missing : { ...missing, not: true }
}

function readConnlimit(options: readonly string[]): Condition {
  const max = findValue('--connlimit-upto', options)
  const isShared = findValue('--connlimit-mask', options) === '0' || options.includes('--connlimit-daddr')
  return {
    on: 'connections',
    above: Number(max ?? findValue('--connlimit-above', options)),
    ...(isShared && { isShared }),
    ...(max !== undefined && { not: true }),
  }
}

function readHashlimit(options: readonly string[]): Condition {
  const max = findValue('--hashlimit-upto', options)
  const perSecond = readRate(max ?? findValue('--hashlimit-above', options) ?? '')
  const mode = findValue('--hashlimit-mode', options) ?? ''
  // A limit of bytes, or one for each connection.
  if (Number.isNaN(perSecond) || mode.includes('srcport')) return unknownCondition
  if (!mode.includes('srcip')) return { on: 'limit', perSecond, ...(max === undefined && { not: true }) }
  const above = Math.max(perSecond, Number(findValue('--hashlimit-burst', options) ?? 5))
  return { on: 'connections', above, ...(max !== undefined && { not: true }) }
}

/** Parses the options of the module recent. Without a port or a number of hits, it is a list of banned clients. */
function readRecent(options: readonly string[], rule: readonly string[]): Condition {
  if (options.includes('--set')) return always
  if (options.includes('--rdest')) return unknownCondition
  const hits = findValue('--hitcount', options)
  const hasPort = rule.some(word => word.startsWith('--dport'))
  return hits === undefined || !hasPort ? { on: 'listed' } : { on: 'connections', above: Number(hits) - 1 }
}

const secondsPerUnit: Readonly<Record<string, number>> = { s: 1, m: 60, h: 3600, d: 86_400 }

/** `1/min` */
function readRate(text: string): number {
  const [number = '', unit = 's'] = text.split('/')
  return Number(number) / (secondsPerUnit[unit.slice(0, 1)] ?? 1)
}
