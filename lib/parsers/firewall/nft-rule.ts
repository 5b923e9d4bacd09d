import { type Fields, isObject, numberIn, textIn } from '../host/json.ts'
import { listOf, readCondition, readValue } from './nft-condition.ts'
import type { Action, Condition, Rule } from './ruleset.ts'

export type FindSet = (name: string) => unknown

/** Statements that only count, log or copy. */
const harmless = ['counter', 'log', 'last', 'comment', 'dup', 'flow', 'ct helper', 'secmark']

/** A rule of nft. One with a verdict map becomes a rule for each verdict. */
export function readRule({ expr, handle }: Fields, findSet: FindSet): Rule[] {
  const text = `handle ${numberIn(handle) ?? 0}`
  const conditions: Condition[] = []
  const actions: Action[] = []
  const rules: Rule[] = []
  for (const statement of Array.isArray(expr) ? expr : []) {
    // nft prints a statement as text if it has no JSON for it.
    const [name = '', content] = (isObject(statement) ? Object.entries(statement)[0] : undefined) ?? []
    if (name === 'match' && isObject(content) && isReversePath(content))
      conditions.push({ on: 'reverse path' })
    else if (name === 'match' && isObject(content) && isObject(content.left) && 'numgen' in content.left)
      conditions.push({ on: 'chance' })
    else if (name === 'match' && isObject(content)) {
      // The new value of a field that a rule has just changed is unknown.
      conditions.push(
        ...(actions.length > 0 ? [{ on: 'unknown' } as const] : readCondition(content, findSet)),
      )
    } else if (name === 'limit' && isObject(content)) conditions.push(readLimit(content))
    else if (name === 'ct count' && isObject(content)) conditions.push(readCount(content))
    // `add @flood { ip saddr limit rate over 100/second } drop` drops only some packets.
    else if (name === 'set' || name === 'quota') conditions.push({ on: 'unknown' })
    else if (name === 'vmap' && isObject(content)) {
      const verdicts = readVerdicts(content, findSet)
      rules.push(
        ...verdicts.map(each => ({ text, ...each, conditions: [...conditions, ...each.conditions] })),
      )
    } else if (!harmless.includes(name)) actions.push(...readAction(name, content))
  }
  // An array that has grown has room for 17 items, but its copy has none to spare.
  return rules.length > 0 && actions.length === 0
    ? rules
    : [...rules, { text, conditions: conditions.slice(), actions: actions.slice() }]
}

/** `fib saddr . iif oif missing`, as firewalld writes it for IPv6. */
function isReversePath({ op, left, right }: Fields): boolean {
  const { result, flags } = isObject(left) && isObject(left.fib) ? left.fib : ({} as Fields)
  return (
    op === '==' &&
    right === false &&
    result === 'oif' &&
    ['saddr', 'iif'].every(each => listOf(flags).includes(each))
  )
}

const seconds: Readonly<Record<string, number>> = { second: 1, minute: 60, hour: 3600, day: 86_400 }

function readLimit({ rate, rate_unit: unit = 'packets', per, inv }: Fields): Condition {
  if (unit !== 'packets') return { on: 'unknown' }
  const time = seconds[textIn(per) ?? 'second'] ?? 1
  return { on: 'limit', perSecond: (numberIn(rate) ?? 1) / time, ...(inv === true && { not: true }) }
}

/** `ct count over 20` */
function readCount({ val, inv }: Fields): Condition {
  return { on: 'connections', above: numberIn(val) ?? 0, isShared: true, ...(inv !== true && { not: true }) }
}

/** Values with the same verdict become one rule. */
function readVerdicts({ key, data }: Fields, findSet: FindSet): Omit<Rule, 'text'>[] {
  const elements = typeof data === 'string' ? findSet(data) : isObject(data) ? data.set : undefined
  if (!Array.isArray(elements)) return [{ conditions: [], actions: [{ do: 'unknown' }] }]
  const pairs = elements.filter(Array.isArray).map((pair: readonly unknown[]) => ({
    value: readValue(pair[0]),
    verdict: isObject(pair[1]) ? pair[1] : {},
  }))
  return [...Map.groupBy(pairs, ({ verdict }) => JSON.stringify(verdict)).values()].map(same => {
    const [name = '', content] = Object.entries(same[0]?.verdict ?? {})[0] ?? []
    const match = { op: '==', left: key, right: { set: same.map(({ value }) => value) } }
    return { conditions: readCondition(match, findSet), actions: readAction(name, content) }
  })
}

function readAction(name: string, content: unknown): Action[] {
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
      return readMark(fields)
    case 'dnat':
      return [{ do: 'redirect', to: [fields.addr, fields.port].flatMap(each => listOf(each)).join(':') }]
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

/** `meta mark set 1`, `meta mark set mark and 0xffffff00 or 1`; other fields do not matter. */
function readMark({ key, value }: Fields): Action[] {
  if (!isObject(key) || !isObject(key.meta) || key.meta.key !== 'mark') return []
  const whole = numberIn(value)
  if (whole !== undefined) return [{ do: 'mark', value: whole, mask: 0xffff_ffff }]
  const [kept, set] = isObject(value) && Array.isArray(value['|']) ? value['|'] : []
  const [, keep] = isObject(kept) && Array.isArray(kept['&']) ? kept['&'] : []
  const [bits, mask] = [numberIn(set), numberIn(keep)]
  if (bits === undefined) return [{ do: 'restore mark' }]
  // `mark or 1` keeps all other bits.
  return [{ do: 'mark', value: bits, mask: mask === undefined ? bits : (~mask | bits) >>> 0 }]
}
