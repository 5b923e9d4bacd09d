import type { Condition, FirewallAction, FirewallRule } from './ruleset.ts'

const names: Readonly<Record<string, string>> = {
  address: 'daddr',
  source: 'saddr',
  port: 'dport',
  'source port': 'sport',
  in: 'iifname',
  out: 'oifname',
  state: 'ct state',
  length: 'length',
  hops: 'ttl',
}

/** Formats a rule of nft in a few words, because its JSON has no text: `tcp dport 80 drop`. */
export function describeRule({ conditions, actions }: Omit<FirewallRule, 'text'>): string {
  return [...conditions.flatMap(describeCondition), ...actions.map(describeAction)].join(' ')
}

function describeCondition(condition: Condition): string[] {
  const not = condition.not === true ? '!= ' : ''
  switch (condition.on) {
    // The family is left out, because an address shows it.
    case 'family':
      return []
    case 'protocol':
      return [`${not}${condition.values.join(',')}`]
    case 'hops':
    case 'length':
    case 'port':
    case 'source port': {
      const ranges = condition.ranges.map(([from, to]) => (from === to ? `${from}` : `${from}-${to}`))
      return [`${names[condition.on]} ${not}${list(ranges)}`]
    }
    case 'flags':
      return [`flags ${not}${condition.set.join(',')}`]
    case 'mark':
      return [`mark ${not}${condition.value}`]
    case 'limit':
      return [
        `limit ${condition.not ? 'over ' : ''}${condition.perSecond < 1 ? `${condition.perSecond * 60}/minute` : `${condition.perSecond}/second`}`,
      ]
    case 'connections':
      return [`ct count ${condition.not ? '' : 'over '}${condition.above}`]
    case 'bytes':
      // 1 kbit is 125 bytes.
      return [`police rate ${condition.perSecond / 125}kbit`]
    case 'reverse path':
      return [`fib saddr . iif oif ${condition.not ? 'exists' : 'missing'}`]
    case 'chance':
      return ['random']
    case 'any':
    case 'listed':
    case 'unknown':
      return ['…']
    default:
      return [`${names[condition.on] ?? condition.on} ${not}${list(condition.values)}`]
  }
}

function list(values: readonly string[]): string {
  return values.length > 3 ? `${values.slice(0, 3).join(',')},…` : values.join(',')
}

function describeAction(action: FirewallAction): string {
  if ('chain' in action) return `${action.do} ${action.chain}`
  return 'to' in action && action.to !== undefined ? `${action.do} to ${action.to}` : action.do
}
