/** Translates one rule in the JSON output of nft into the conditions and actions of the firewall model. */

import { type Fields, isObject, numberIn, textIn } from '#data/json.ts'
import { type Condition, type FirewallAction, type FirewallRule, unknownCondition } from '../ruleset.ts'
import { type FindNamed, listOf, readCondition, readValue } from './nft-condition.ts'

/** Statements that only count, log or copy. */
const harmless = ['counter', 'log', 'last', 'comment', 'dup', 'flow', 'ct helper', 'secmark']

/** Parses a rule of nft. One with a verdict map becomes a rule for each verdict. */
export function readRule({ expr, handle, family }: Fields, findNamed: FindNamed): FirewallRule[] {
  const text = `handle ${numberIn(handle) ?? 0}`
  const conditions: Condition[] = []
  const actions: FirewallAction[] = []
  const statements = Array.isArray(expr) ? expr : []
  for (const statement of statements) {
    // nft prints a statement as text if it has no JSON for it.
    const [name = '', content] = (isObject(statement) ? Object.entries(statement)[0] : undefined) ?? []
    if (harmless.includes(name)) continue
    const tests = readTests(name, content, findNamed)
    // The model has all conditions before the actions, so it cannot express a condition after an action.
    if (tests !== undefined && actions.length > 0) actions.push({ do: 'unknown' })
    else if (tests !== undefined) conditions.push(...tests)
    else if (name === 'vmap' && isObject(content) && actions.length === 0)
      return readVerdicts(content, findNamed).map(verdict => ({
        text,
        ...verdict,
        conditions: [...conditions, ...verdict.conditions],
      }))
    else {
      const implied = findImplied(content, family)
      const isStated = () =>
        conditions.some(condition => JSON.stringify(condition) === JSON.stringify(implied))
      if (implied !== undefined && !isStated()) conditions.push(implied)
      // A map without an element for the packet ends the rule, so the rest of it is not certain.
      if (
        isObject(content) &&
        isObject(content.value) &&
        'map' in content.value &&
        statement !== statements.at(-1)
      )
        conditions.push(unknownCondition)
      actions.push(...readAction(name, content))
    }
  }
  // The copies save memory: an array that has grown has room for 17 items, but its copy has none to spare.
  return [{ text, conditions: conditions.slice(), actions: actions.slice() }]
}

/** Returns the conditions of a statement that may end its rule; undefined for other statements. */
function readTests(name: string, content: unknown, findNamed: FindNamed): readonly Condition[] | undefined {
  const fields = isObject(content) ? content : {}
  switch (name) {
    case 'match':
      return isObject(fields.left) && 'numgen' in fields.left
        ? [{ on: 'chance' }]
        : readCondition(fields, findNamed)
    case 'limit':
      return [readLimit(typeof content === 'string' ? findNamed(`limit ${content}`) : content)]
    case 'ct count':
      return [readCount(fields)]
    case 'meter':
    case 'set':
      return readMeter(fields, findNamed)
    case 'quota':
      return [unknownCondition]
    default:
      return undefined
  }
}

/**
 * Returns the condition that a statement implies, and that nft hides:
 * `reject with icmp …` applies only to IPv4, and `reject with tcp reset` only to TCP.
 */
function findImplied(content: unknown, family: unknown): Condition | undefined {
  const word = isObject(content) ? (content.type ?? content.family) : undefined
  if (word === 'tcp reset') return { on: 'protocol', values: ['tcp'] }
  if (family === 'ip' || family === 'ip6') return undefined
  if (word === 'icmp' || word === 'ip') return { on: 'family', values: ['4'] }
  return word === 'icmpv6' || word === 'ip6' ? { on: 'family', values: ['6'] } : undefined
}

/** Parses a limit for each client: `add @flood { ip saddr limit rate over 100/second }`. In the JSON, `inv` means "over". */
function readMeter({ key, elem, stmt, set }: Fields, findNamed: FindNamed): readonly Condition[] {
  const left = readValue(key ?? elem)
  const isClient = isObject(left) && isObject(left.payload) && left.payload.field === 'saddr'
  const [own, ...others] = listOf(stmt).filter(each => !(isObject(each) && 'counter' in each))
  // The set itself may have a limit for each element.
  if (!isClient || others.length > 0 || findNamed(`statements of ${set}`) !== undefined)
    return [unknownCondition]
  // Keep only the condition that the key implies: `ip saddr` implies IPv4.
  const family = readCondition({ left }, findNamed).slice(0, -1)
  if (own === undefined) return family
  const { limit, 'ct count': count } = isObject(own) ? own : ({} as Fields)
  if (isObject(count))
    return [
      ...family,
      { on: 'connections', above: numberIn(count.val) ?? 0, ...(count.inv !== true && { not: true }) },
    ]
  const rate = readLimit(limit)
  if (rate.on !== 'limit' || !isObject(limit)) return [...family, unknownCondition]
  const above = Math.max(rate.perSecond, numberIn(limit.burst) ?? 5)
  return [...family, { on: 'connections', above, ...(rate.not !== true && { not: true }) }]
}

const seconds: Readonly<Record<string, number>> = {
  second: 1,
  minute: 60,
  hour: 3600,
  day: 86_400,
  week: 604_800,
}

function readLimit(limit: unknown): Condition {
  if (!isObject(limit)) return unknownCondition
  const { rate, rate_unit: unit = 'packets', per, inv } = limit
  if (unit !== 'packets') return unknownCondition
  const time = seconds[textIn(per) ?? 'second'] ?? 1
  return { on: 'limit', perSecond: (numberIn(rate) ?? 1) / time, ...(inv === true && { not: true }) }
}

/** `ct count over 20` */
function readCount({ val, inv }: Fields): Condition {
  return { on: 'connections', above: numberIn(val) ?? 0, isShared: true, ...(inv !== true && { not: true }) }
}

/** Converts a verdict map into rules. Values with the same verdict become one rule. */
function readVerdicts({ key, data }: Fields, findNamed: FindNamed): Omit<FirewallRule, 'text'>[] {
  const elements = typeof data === 'string' ? findNamed(data) : isObject(data) ? data.set : undefined
  if (!Array.isArray(elements)) return [{ conditions: [], actions: [{ do: 'unknown' }] }]
  const pairs = elements.filter(Array.isArray).map((pair: readonly unknown[]) => ({
    value: readValue(pair[0]),
    verdict: isObject(pair[1]) ? pair[1] : {},
  }))
  return [...Map.groupBy(pairs, ({ verdict }) => JSON.stringify(verdict))].map(([text, same]) => {
    const [name = '', content] = Object.entries(same[0]?.verdict ?? {})[0] ?? []
    const values = same.map(({ value }) => value)
    // The element * stands for all values that the map does not name.
    const others = () =>
      pairs.filter(({ verdict }) => JSON.stringify(verdict) !== text).map(({ value }) => value)
    const match = values.includes('*')
      ? { op: '!=', right: { set: others() } }
      : { op: '==', right: { set: values } }
    return {
      conditions: readCondition({ ...match, left: key }, findNamed),
      actions: readAction(name, content),
    }
  })
}

function readAction(name: string, content: unknown): FirewallAction[] {
  const fields = isObject(content) ? content : {}
  switch (name) {
    case 'accept':
    case 'drop':
    case 'return':
    case 'notrack':
      return [{ do: name }]
    case 'reject':
      return [{ do: 'drop' }]
    case 'continue':
      return []
    case 'jump':
    case 'goto':
      return [{ do: name, chain: textIn(fields.target) ?? '' }]
    case 'queue':
      return numberIn(fields.num) === undefined || listOf(fields.flags).includes('bypass')
        ? [{ do: 'unknown' }]
        : [{ do: 'queue', number: numberIn(fields.num) ?? 0 }]
    case 'mangle':
      return readChange(fields)
    case 'dnat':
      return [{ do: 'redirect', to: nameDestination(fields) }]
    case 'redirect':
      return [
        { do: 'redirect', to: numberIn(fields.port) === undefined ? 'this host' : `port ${fields.port}` },
      ]
    case 'snat':
    case 'masquerade':
      return [{ do: 'source' }]
    default:
      return [{ do: 'unknown' }]
  }
}

/** Formats the destination of DNAT as iptables writes it: `192.0.2.21`, `:8080`, `[2001:db8::21]:8080`. */
function nameDestination({ addr, port }: Fields): string {
  const address: string = listOf(addr).join()
  if (port === undefined) return address
  return `${address.includes(':') ? `[${address}]` : address}:${listOf(port).join()}`
}

/** Matches the fields whose changes have no effect on the path of a packet. */
const unimportant =
  /^(?:ct (?:mark|label|helper|event|secmark)|meta (?:nftrace|priority|secmark)|payload (?:dscp|ecn|ttl|hoplimit|flowlabel)|tcp option size)$/

function nameField(field: unknown): string {
  const [kind, content] = (isObject(field) ? Object.entries(field)[0] : undefined) ?? []
  return isObject(content) ? `${kind} ${textIn(content.key ?? content.field)}` : ''
}

/** `meta mark set 1`, `meta mark set mark and 0xffffff00 or 1` */
function readChange({ key, value }: Fields): FirewallAction[] {
  if (nameField(key) !== 'meta mark') return unimportant.test(nameField(key)) ? [] : [{ do: 'unknown' }]
  const whole = numberIn(value)
  if (whole !== undefined) return [{ do: 'mark', value: whole, mask: 0xffff_ffff }]
  const [kept, set] = isObject(value) && Array.isArray(value['|']) ? value['|'] : [value, 0]
  // `mark or 1` keeps all other bits.
  const [old, keep] = isObject(kept) && Array.isArray(kept['&']) ? kept['&'] : [kept, 0xffff_ffff]
  const [bits, mask] = [numberIn(set), numberIn(keep)]
  if (bits !== undefined && mask !== undefined && nameField(old) === 'meta mark')
    return [{ do: 'mark', value: bits, mask: (~mask | bits) >>> 0 }]
  return [{ do: 'restore mark' }]
}
