/** Parses the hand-written files and commands for nftables that a host loads at boot. */

import { nameProtocol, parseRulePort } from '#firewall/protocols.ts'
import {
  type FirewallAction as Action,
  type Chain,
  type ChainBase,
  type Condition,
  type FirewallRule,
  type Hook,
  type Ruleset,
  unknownCondition,
  type ValueRange,
} from '#firewall/ruleset.ts'

const familiesOf: Readonly<Record<string, readonly (4 | 6)[]>> = { ip: [4], ip6: [6], inet: [4, 6] }

const priorities: Readonly<Record<string, number>> = {
  raw: -300,
  mangle: -150,
  dstnat: -100,
  filter: 0,
  srcnat: 100,
}

/**
 * Parses a file for `nft -f`, with the texts of its includes.
 * Returns undefined if it has a command that the agent does not know.
 */
export function parseSavedNft(text: string): Ruleset | undefined {
  const chains = new Map<
    string,
    Omit<Chain, 'base' | 'rules'> & { base?: ChainBase; rules: FirewallRule[] }
  >()
  const open = (table: string, name: string) =>
    chains.getOrInsert(`${table} ${name}`, {
      table: `nft ${table}`,
      name,
      families: familiesOf[table.split(' ')[0] ?? ''] ?? [],
      rules: [],
    })
  const variables = new Map<string, string>()
  // The open blocks, outermost first: `ip filter` for a table, `ip filter input` for a chain, '' for a set or the like.
  const blocks: string[] = []
  for (const written of listStatements(text)) {
    const line: string = written.replace(/\$(\w+)/g, (all, name: string) => variables.get(name) ?? all)
    const [, verb, family = 'ip', table = '', name = '', rest = ''] =
      /^(add rule|insert rule|(?:add )?chain|(?:add )?table) (?:(ip6?|inet|arp|bridge|netdev) )?(\w[\w-]*)(?: ([\w-]+))?(?: (.*))?$/.exec(
        line,
      ) ?? []
    const [, variable, value = ''] = /^define (\w+) ?= ?(.{1,1000})$/.exec(line) ?? []
    const [, owner, chain] = /^(\S+ \S+) (\S+)$/.exec(blocks.at(-1) ?? '') ?? []
    const opens: boolean = line.endsWith('{')
    if (variable !== undefined) variables.set(variable, value)
    else if (line === '}') {
      if (blocks.pop() === undefined) return undefined
    } else if (blocks.length > 0 && opens) blocks.push(verb === 'chain' ? `${blocks[0]} ${table}` : '')
    else if (owner !== undefined && chain !== undefined) readInChain(line, open(owner, chain))
    else if (blocks.length > 0) continue
    else if (line === 'flush ruleset') chains.clear()
    else if (verb === undefined) return undefined
    else if (verb === 'add rule') open(`${family} ${table}`, name).rules.push(readRule(rest))
    else if (verb === 'insert rule') open(`${family} ${table}`, name).rules.unshift(readRule(rest))
    else if (opens) blocks.push(`${family} ${table} ${name}`.trim())
  }
  return blocks.length === 0 ? [...chains.values()] : undefined
}

/** Splits an nft file into statements. Each brace of a block ends one. A set stays in its rule: `{ 1, 2 }` becomes `(1,2)`. */
function listStatements(text: string): string[] {
  return text
    .replace(/comment "[^"\n]{0,200}"|#.*|\\\n/g, ' ')
    .replace(/\s+/g, blanks => (blanks.includes('\n') ? '\n' : ' '))
    .replace(/\b((?:table|chain|set|map|flowtable) [\w -]{1,100})\n?\{/g, '$1 \0\n')
    .replace(/\{([^{}\0]*)\}/g, (_, items: string) => `(${items.replace(/\s?([,-])\s?/g, '$1').trim()})`)
    .replaceAll('\0', '{')
    .replaceAll('}', '\n}\n')
    .split(/[;\n]/)
    .map(line => line.replace(/ +/g, ' ').trim())
    .filter(Boolean)
}

function readInChain(line: string, chain: { base?: ChainBase; rules: FirewallRule[] }): void {
  const [, type, hook, priority = '', offset = '0'] =
    /^type (\w+) hook (\w+) (?:device \S+ )?priority (-?\w+)(?: ([+-] \d+))?$/.exec(line) ?? []
  const number: number = (priorities[priority] ?? Number(priority)) + Number(offset.replace(' ', ''))
  if (hook !== undefined)
    chain.base = { hook: hook as Hook, priority: number, isNat: type === 'nat', drops: false }
  else if (line.startsWith('policy ') && chain.base)
    chain.base = { ...chain.base, drops: line.endsWith('drop') }
  else chain.rules.push(readRule(line))
}

const fields: Readonly<Record<string, 'address' | 'source' | 'protocol' | 'in' | 'out' | 'state'>> = {
  ...{ daddr: 'address', saddr: 'source', protocol: 'protocol', nexthdr: 'protocol', l4proto: 'protocol' },
  ...{ iif: 'in', iifname: 'in', oif: 'out', oifname: 'out', state: 'state' },
}

/** Matches one expression of an nft rule. `readRule` names the groups. The last group takes all that the parser does not know. */
const expression =
  / ?(?:(?:(ip6?|tcp|udp|sctp|icmp|icmpv6|meta|ct) )?(daddr|saddr|protocol|nexthdr|l4proto|[io]if(?:name)?|state|dport|sport|type) (!= )?(?!vmap)(\S+)|(?:meta )?mark set (\w+)$|(accept|drop|return|reject)(?: with .*)?$|(jump|goto) (\S+)$|redirect to :(\d+)$|(snat|masquerade)\b.*|counter(?: packets \d+ bytes \d+)?|log(?: prefix "[^"]*")?|(.+?)(?= accept$| drop$|$))/g

function readRule(text: string): FirewallRule {
  const [conditions, actions]: [Condition[], Action[]] = [[], []]
  for (const part of text.slice(0, 2_000).replace(/, /g, ',').matchAll(expression)) {
    const [, layer = '', field, not, value = '', mark, verdict, jump, chain = '', port, masks, other] = part
    if (field !== undefined)
      conditions.push(...readLayer(layer), { ...readCondition(field, value), ...(not && { not: true }) })
    if (mark !== undefined) actions.push({ do: 'mark', value: Number(mark), mask: 0xffff_ffff })
    if (verdict !== undefined)
      actions.push({ do: verdict === 'accept' || verdict === 'return' ? verdict : 'drop' })
    if (jump !== undefined) actions.push({ do: jump === 'jump' ? jump : 'goto', chain })
    if (port !== undefined) actions.push({ do: 'redirect', to: `port ${port}` })
    if (masks !== undefined) actions.push({ do: 'source' })
    if (other === undefined) continue
    conditions.push(unknownCondition)
    if (/\b(?:vmap|jump|goto|reject|queue|[ds]nat|masquerade|redirect|mark set)\b/.test(other))
      actions.push({ do: 'unknown' })
  }
  return { text, conditions, actions }
}

function readLayer(layer: string): Condition[] {
  if (layer.startsWith('ip')) return [{ on: 'family', values: [layer === 'ip' ? '4' : '6'] }]
  return /^(?:meta|ct|)$/.test(layer) ? [] : [{ on: 'protocol', values: [layer] }]
}

function readCondition(field: string, text: string): Condition {
  const values: string[] = text.replace(/[()"]/g, '').split(',').filter(Boolean)
  const on = fields[field]
  if (/[@$]/.test(text) || field === 'type') return unknownCondition
  if (on !== undefined) return { on, values: on === 'protocol' ? values.map(nameProtocol) : values }
  const ranges = values.map((each): ValueRange => {
    const [from = NaN, to = from] = each.split('-').map(parseRulePort)
    return [from, to]
  })
  if (!ranges.flat().every(Number.isInteger)) return unknownCondition
  return { on: field === 'dport' ? 'port' : 'source port', ranges }
}
