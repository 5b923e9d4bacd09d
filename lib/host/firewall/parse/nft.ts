import { uniq } from 'es-toolkit/array'
import { type Fields, isObject, numberIn, objectsIn, parseJson, textIn } from '#data/json.ts'
import { type ArpRule, readNftArpRule } from '../arp-rules.ts'
import {
  type Chain,
  type ChainBase,
  type Condition,
  type FirewallRule,
  type Hook,
  type Ruleset,
  unknownCondition,
} from '../ruleset.ts'
import { listOf } from './nft-condition.ts'
import { readRule } from './nft-rule.ts'

const familiesOf: Readonly<Record<string, readonly (4 | 6)[]>> = {
  ip: [4],
  ip6: [6],
  inet: [4, 6],
  netdev: [4, 6],
  bridge: [4, 6],
}
const hooks: readonly string[] = ['prerouting', 'input', 'forward', 'output', 'postrouting'] satisfies Hook[]

export interface ParsedNftRuleset {
  /** Returns the chains, without those that iptables-save has shown, such as `ip filter INPUT`. */
  readonly readRuleset: (shown?: ReadonlySet<string>) => Ruleset
  /** The base chains, which are attached to a hook. A table without one has no effect. */
  readonly hooked: readonly { readonly table: string; readonly name: string }[]
  /** Tables of iptables-nft, such as `ip filter`: only iptables-save shows their rules completely. */
  readonly foreign: readonly string[]
  /** The tables with matches or targets of iptables, of which nft shows only the name. */
  readonly opaque: readonly string[]
  /** Rules that may suppress ARP for a VIP, in place of sysctls. */
  readonly arpRules: readonly ArpRule[]
}

/** Parses the output of `nft -j list ruleset`, or of a part of it (libnftables-json(5)); undefined for any other text. */
export function parseNftRuleset(text: string): ParsedNftRuleset | undefined {
  const chains: Fields[] = []
  // The named objects, by table and name: `ip filter @SET`, `… statements of @SET`, `… limit NAME`, and `… flags` of the table.
  const sets = new Map<string, unknown>()
  const withMatches = new Set<string>()
  const arpRules: Fields[] = []
  const isUnderstood = visitItems(text, ({ table, chain, rule, set, map, limit }) => {
    const named = set ?? map
    if (isObject(chain)) chains.push(chain)
    if (isObject(named)) sets.set(`${tableOf(named)} @${textIn(named.name)}`, named.elem ?? [])
    if (isObject(named) && named.stmt !== undefined && !isCounting(named.stmt))
      sets.set(`${tableOf(named)} statements of @${textIn(named.name)}`, named.stmt)
    if (isObject(limit)) sets.set(`${tableOf(limit)} limit ${textIn(limit.name)}`, limit)
    if (isObject(table) && 'flags' in table)
      sets.set(`${tableOf({ ...table, table: table.name })} flags`, table.flags)
    if (isObject(rule) && isForeign(rule)) withMatches.add(tableOf(rule))
    if (isObject(rule) && (rule.family === 'arp' || rule.family === 'netdev')) arpRules.push(rule)
  })
  if (!isUnderstood) return undefined
  const hooked = chains.filter(({ hook }) => hook !== undefined)
  return {
    readRuleset: (shown = new Set()) => readChains(selectUnshown(chains, shown), text, sets),
    hooked: hooked.map(chain => ({ table: tableOf(chain), name: textIn(chain.name) ?? '' })),
    foreign: uniq([...withMatches, ...chains.filter(hasForeignName).map(tableOf)]),
    opaque: [...withMatches].filter(each => /^ip6? /.test(each)),
    arpRules: arpRules.flatMap(rule => {
      const table = tableOf(rule)
      const chain = hooked.find(each => tableOf(each) === table && each.name === rule.chain)
      return readNftArpRule(rule, textIn(chain?.hook) ?? '', set => sets.get(`${table} ${set}`))
    }),
  }
}

/** Selects the chains that must be read from nft, because iptables-save has not shown them. */
function selectUnshown(chains: readonly Fields[], shown: ReadonlySet<string>): Fields[] {
  const isShown = (chain: Fields) => shown.has(`${tableOf(chain)} ${textIn(chain.name)}`)
  const replaced = new Set(chains.filter(isShown).map(tableOf))
  const rest = new Set(chains.filter(chain => chain.hook !== undefined && !isShown(chain)).map(tableOf))
  // While a table has an unshown base chain, all its regular chains stay, because that chain may jump to them.
  return chains.filter(
    chain =>
      !replaced.has(tableOf(chain)) ||
      (chain.hook === undefined ? rest.has(tableOf(chain)) : !isShown(chain)),
  )
}

function readChains(chains: readonly Fields[], text: string, sets: ReadonlyMap<string, unknown>): Chain[] {
  const read = new Map<string, Chain & { readonly rules: FirewallRule[] }>()
  const reaches = new Map<string, Condition | undefined>()
  for (const chain of chains) {
    const [table, name] = [tableOf(chain), textIn(chain.name) ?? '']
    const families = familiesOf[textIn(chain.family) ?? '']
    const flags = sets.get(`${table} flags`)
    if (families === undefined || listOf(flags).includes('dormant')) continue
    const base = readBase(chain)
    if (base !== undefined) reaches.set(`${table} ${name}`, readReach(chain, flags))
    read.set(`${table} ${name}`, { table: `nft ${table}`, name, families, rules: [], ...(base && { base }) })
  }
  if (read.size === 0) return []
  visitItems(text, ({ rule }) => {
    if (!isObject(rule)) return
    const table = tableOf(rule)
    const rules = read.get(`${table} ${textIn(rule.chain)}`)?.rules
    if (rules !== undefined)
      for (const each of readRule(rule, set => sets.get(`${table} ${set}`)))
        rules.push(rule.family === 'bridge' ? withoutLinks(each) : each)
  })
  return [...read].map(([key, chain]) => restrict(chain, reaches.get(key)))
}

function isCounting(statements: unknown): boolean {
  return listOf(statements).every(each => isObject(each) && 'counter' in each)
}

/** Returns the condition under which a packet enters a base chain; undefined if all do. `flags` are those of its table. */
function readReach({ family, table, hook, dev }: Fields, flags: unknown): Condition | undefined {
  // nft 1.0.6 prints a random value in place of a single flag. That may be `dormant` (table off), except with firewalld.
  const names = listOf(flags)
  const isKnown = names.length > 0 && names.every(name => name === 'owner' || name === 'persist')
  if (flags !== undefined && !isKnown && table !== 'firewalld') return unknownCondition
  if (family === 'bridge') return unknownCondition
  if (hook !== 'ingress' && hook !== 'egress') return undefined
  // nft 1.0.6 does not print the device. Another device may be below that of the packet, as in a bond.
  const condition: Condition = { on: hook === 'ingress' ? 'in' : 'out', values: listOf(dev).map(String) }
  return { on: 'any', lists: [[condition], [unknownCondition]] }
}

/** Adds a first rule with which packets that do not meet the condition `reach` skip the chain. */
function restrict(chain: Chain, reach: Condition | undefined): Chain {
  if (reach === undefined) return chain
  const skip: FirewallRule = { text: '', conditions: [{ ...reach, not: true }], actions: [{ do: 'accept' }] }
  return { ...chain, rules: [skip, ...chain.rules] }
}

/**
 * Makes the interface conditions of a bridge rule unknown.
 * They name ports of the bridge, but the check knows only the bridge of a packet.
 */
function withoutLinks(rule: FirewallRule): FirewallRule {
  return {
    ...rule,
    conditions: rule.conditions.map(condition =>
      condition.on === 'in' || condition.on === 'out' ? unknownCondition : condition,
    ),
  }
}

/** The text at which the JSON can be split. No JSON string can contain it, because its quotation marks would be escaped. */
const nextRule = ', {"rule": {'
const pieceSize = 65_536

/**
 * Calls `visit` for each item of the ruleset, and returns whether the whole text has the known format.
 * It parses in pieces, because the objects need five times the memory of the text.
 */
function visitItems(text: string, visit: (item: Fields) => void): boolean {
  for (let start = 0; ; ) {
    const end = text.indexOf(nextRule, start + pieceSize)
    const piece = end < 0 ? text.slice(start) : `${text.slice(start, end)}]}`
    const items = readItems(start === 0 ? piece : `{"nftables": [${piece}`)
    if (items === undefined) return false
    for (const item of items) visit(item)
    if (end < 0) return true
    start = end + 1
  }
}

function readItems(text: string): readonly Fields[] | undefined {
  const value = parseJson(text)
  if (!isObject(value) || !Array.isArray(value.nftables)) return undefined
  const items = objectsIn(value.nftables)
  return items.length === value.nftables.length && items.every(isKnown) ? items : undefined
}

/** True if the item has the known format. A chain or a rule without its table or chain would be lost. */
function isKnown({ metainfo, chain, rule }: Fields): boolean {
  const hasTexts = (item: unknown, ...keys: readonly string[]) =>
    item === undefined || (isObject(item) && keys.every(key => textIn(item[key]) !== undefined))
  return (
    (!isObject(metainfo) || (metainfo.json_schema_version ?? 1) === 1) &&
    hasTexts(chain, 'family', 'table', 'name') &&
    hasTexts(rule, 'family', 'table', 'chain')
  )
}

/** `inet filter` */
function tableOf({ family, table }: Fields): string {
  return `${textIn(family)} ${textIn(table)}`
}

/** True if the rule has a match or target of iptables, which nft shows only by its name. */
function isForeign({ expr }: Fields): boolean {
  return objectsIn(expr).some(each => 'xt' in each)
}

/** True if a base chain is named after its hook in capitals, as those of iptables are. */
function hasForeignName({ family, name, hook }: Fields): boolean {
  const isIp = family === 'ip' || family === 'ip6'
  return isIp && textIn(hook) !== undefined && name === textIn(hook)?.toUpperCase()
}

/** The priority offset for the hooks of devices and bridges, which come before and after all those of IP. */
const outer = 1e10

function readBase({ family, hook, type, prio, policy }: Fields): ChainBase | undefined {
  const name = textIn(hook) ?? ''
  const isBridge = family === 'bridge'
  const isFirst = name === 'ingress' || (isBridge && (name === 'prerouting' || name === 'input'))
  const isLast = name === 'egress' || (isBridge && (name === 'output' || name === 'postrouting'))
  if (!isFirst && !isLast && (isBridge || !hooks.includes(name))) return undefined
  return {
    hook: isFirst ? 'prerouting' : isLast ? 'postrouting' : (name as Hook),
    priority: (numberIn(prio) ?? 0) + (isFirst ? -outer : isLast ? outer : 0),
    isNat: type === 'nat',
    drops: policy === 'drop',
  }
}
