/** Parses the rules of arptables and nft that keep a real server from answering ARP for a VIP, or from announcing it. */

import { type Fields, isObject, objectsIn, textIn } from '#data/json.ts'
import { type FindNamed, listOf, readAddress, readValue } from './parse/nft-condition.ts'

/** A rule that drops or rewrites ARP packets about some addresses of this host. Plain JSON. */
export interface ArpRule {
  readonly addresses: readonly string[]
  /** The rule is negated: it applies to all other addresses. */
  readonly not?: true
  /** What the rule prevents. `announcements` are the requests of this host, which name their sender. */
  readonly stops: readonly ('answers' | 'announcements')[]
}

interface ArpMatch {
  /** `input`, `output`, or anything else for a chain that only other chains lead to. */
  readonly hook: string
  readonly field: 'sender' | 'target'
  readonly addresses: readonly string[]
  readonly isNegated: boolean
  readonly operation: 'request' | 'reply' | undefined
}

/**
 * Converts a match into a rule, if it can suppress ARP for a VIP.
 * The VIP is the target of incoming requests and the sender of outgoing packets, so other pairs of hook and field give no rule.
 */
function toRule({ hook, field, addresses, isNegated, operation }: ArpMatch): ArpRule[] {
  if (hook === (field === 'target' ? 'output' : 'input') || hook === 'forward') return []
  const answers = operation !== (field === 'target' ? 'reply' : 'request')
  const announcements = field === 'sender' && operation !== 'reply'
  const stops = [
    ...(answers ? ['answers' as const] : []),
    ...(announcements ? ['announcements' as const] : []),
  ]
  return [{ addresses, ...(isNegated && { not: true }), stops }]
}

/** Parses the output of `arptables -L -n`, of both variants; undefined for any other text. */
export function parseArptables(text: string): ArpRule[] | undefined {
  const [before, ...chains] = text.split(/^Chain /m)
  if (before?.trim() !== '' || (text !== '' && !text.endsWith('\n'))) return undefined
  return chains.flatMap(chain => {
    const [title = '', ...lines] = chain.split('\n')
    const hook: string = title.split(' ', 1).join().toLowerCase()
    return lines
      .filter(line => /^-j (?!ACCEPT|RETURN|CONTINUE)/.test(line))
      .flatMap(line => readLine(line, hook))
  })
}

function readLine(line: string, hook: string): ArpRule[] {
  const code = / --opcode (\w+)/.exec(line)?.[1]?.toLowerCase()
  const operation = ({ 1: 'request', request: 'request', 2: 'reply', reply: 'reply' } as const)[code ?? '']
  return [...line.matchAll(/ (! )?-([sd]) ([\d./]+)/g)].flatMap(([, not, letter, address = '']) =>
    toRule({
      hook,
      field: letter === 's' ? 'sender' : 'target',
      addresses: [address],
      isNegated: not !== undefined,
      operation,
    }),
  )
}

/** Parses a rule of nft in a table of the family arp or netdev. */
export function readNftArpRule({ expr }: Fields, hook: string, findNamed: FindNamed): ArpRule[] {
  const statements = objectsIn(expr)
  if (!statements.some(statement => ['drop', 'mangle', 'xt', 'jump', 'goto'].some(name => name in statement)))
    return []
  const matches = statements.flatMap(({ match }) =>
    isObject(match) && isObject(match.left) && isObject(match.left.payload)
      ? { field: match.left.payload.field, op: match.op, right: match.right }
      : [],
  )
  const code = matches.find(({ field, op }) => field === 'operation' && op === '==')?.right
  return matches.flatMap(({ field, op, right }) => {
    if (field !== 'saddr ip' && field !== 'daddr ip') return []
    const values = textIn(right)?.startsWith('@') ? findNamed(String(right)) : isObject(right) && right.set
    return toRule({
      hook: { ingress: 'input', egress: 'output' }[hook] ?? hook,
      field: field === 'saddr ip' ? 'sender' : 'target',
      addresses: listOf(values || right).flatMap(each => readAddress(readValue(each)) ?? []),
      isNegated: op === '!=',
      operation: code === 'request' || code === 'reply' ? code : undefined,
    })
  })
}
