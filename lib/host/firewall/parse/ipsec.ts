import { familyOf } from '#addresses/address.ts'
import { nameProtocol } from '../protocols.ts'
import { type Condition, type FirewallRule, type Hook, type Ruleset, unknownCondition } from '../ruleset.ts'

const hooks: Readonly<Record<string, Hook>> = { in: 'input', fwd: 'forward', out: 'output' }

/**
 * Parses the output of `ip xfrm policy`, which contains no secrets, into firewall chains.
 * If `hasKeys` is false, a policy that demands encryption drops its packets.
 */
export function parseIpsecPolicies(text: string, hasKeys: boolean): Ruleset {
  const policies = text.split(/^(?=src )/m).flatMap(part => readPolicy(part, hasKeys) ?? [])
  const sorted = policies.toSorted((one, other) => one.priority - other.priority)
  return [...Map.groupBy(sorted, ({ hook }) => hook)].map(([hook, own]) => ({
    table: 'IPsec',
    name: 'policy',
    families: [4, 6],
    base: { hook, priority: 1000, isNat: false, drops: false },
    rules: own.map(({ rule }) => rule),
  }))
}

function readPolicy(text: string, hasKeys: boolean) {
  const [, selector = '', direction = '', priority] = /^(.*)\n\tdir (\w+) .*priority (\d+)/.exec(text) ?? []
  const hook = hooks[direction]
  if (hook === undefined) return undefined
  const conditions: Condition[] = [
    { on: 'family', values: [String(familyOf(selector))] },
    ...[...selector.matchAll(/(?<!\S)(\S+) (\S+)/g)].flatMap(
      ([, name = '', value = '']) => readSelector(name, value) ?? [],
    ),
    ...(/\t(?:mark|if_id) /.test(text) ? [unknownCondition] : []),
  ]
  // `tmpl` demands encryption, unless its level is `use`.
  const drops =
    text.includes(' action block') || (!hasKeys && text.includes('\ttmpl ') && !text.includes('level use'))
  const rule: FirewallRule = {
    text: `${selector.trim()} dir ${direction}`,
    conditions,
    actions: [{ do: drops ? 'drop' : text.includes('\ttmpl ') ? 'unknown' : 'return' }],
  }
  return { hook, priority: Number(priority), rule }
}

function readSelector(name: string, value: string): Condition | undefined {
  if (value.endsWith('/0')) return undefined
  if (name === 'src' || name === 'dst') return { on: name === 'src' ? 'source' : 'address', values: [value] }
  if (name === 'proto') return { on: 'protocol', values: [nameProtocol(value)] }
  if (name !== 'sport' && name !== 'dport') return unknownCondition
  return { on: name === 'sport' ? 'source port' : 'port', ranges: [[Number(value), Number(value)]] }
}
