/** Finds the places where source code tests for a rule by its id. */

import { parseAst } from 'vitest/node'

/** A node of the syntax tree, in the format of ESTree. */
interface SyntaxNode {
  readonly type: string
  readonly start: number
  readonly end: number
  readonly [key: string]: unknown
}

export interface RuleIdUse {
  readonly id: string
  readonly line: number
}

/** Matches the end of an expression that has a rule id as its value, such as `values.reason`. */
const holdsRuleId: RegExp = /(?:rule|reason|concern)\W*$/i

/**
 * Lists the rule ids in the comparisons, `case` labels, lists and regular expressions of a TypeScript source.
 * The definition of a rule, a table with rule ids as keys, and the call that reports a rule are none of these.
 * An id of one word, such as `slow`, is also a common value. It only counts if it is compared with a rule, or stands among other ids.
 */
export function listRuleIdUses(source: string, ids: ReadonlySet<string>): RuleIdUse[] {
  const textOf = (node: unknown): string => (isNode(node) ? source.slice(node.start, node.end) : '')
  const select = (words: readonly string[], operands: readonly unknown[] = []): string[] => {
    const found: string[] = words.map(word => word.replace(/:.*/, '')).filter(word => ids.has(word))
    const isOfRules: boolean = found.length * 2 > words.length && found.some(id => id.includes('-'))
    return isOfRules || operands.some(operand => holdsRuleId.test(textOf(operand))) ? found : []
  }
  const findIds = (node: SyntaxNode): string[] => {
    const children: SyntaxNode[] = listChildren(node)
    switch (node.type) {
      case 'BinaryExpression':
        return /^[!=]==?$/.test(`${node.operator}`) ? select(children.flatMap(readStrings), children) : []
      case 'SwitchStatement':
        return select(
          children.flatMap(child => readStrings(child.test)),
          [node.discriminant],
        )
      case 'ArrayExpression':
        return select(children.flatMap(readStrings))
      case 'CallExpression':
        return /\.(?:has|includes|startsWith|endsWith)$/.test(textOf(node.callee))
          ? select(children.flatMap(readStrings))
          : []
      case 'Literal':
        return node.regex ? select(textOf(node).match(/[a-z][a-z\d-]+/g) ?? []) : []
      default:
        return []
    }
  }
  const visit = (node: SyntaxNode, outer: SyntaxNode): RuleIdUse[] => {
    const statement: SyntaxNode = /Statement$|Declaration$/.test(node.type) ? node : outer
    const own = findIds(node).map(id => ({
      id,
      line: source.slice(0, node.start).split('\n').length,
    }))
    // `explains` is a field in the definition of a rule.
    const isDefinition: boolean =
      textOf(node.key) === 'explains' && /as const satisfies/.test(textOf(statement))
    return isDefinition ? [] : [...own, ...listChildren(node).flatMap(child => visit(child, statement))]
  }
  const program: unknown = parseAst(source, { lang: 'ts' })
  return isNode(program) ? visit(program, program) : []
}

function isNode(value: unknown): value is SyntaxNode {
  return typeof value === 'object' && value !== null && 'type' in value
}

function listChildren(node: SyntaxNode): SyntaxNode[] {
  return Object.values(node).flat().filter(isNode)
}

/** Returns the strings that an expression can have as its value, as far as they are literals. */
function readStrings(node: unknown): string[] {
  if (!isNode(node)) return []
  if (node.type === 'ConditionalExpression') return [node.consequent, node.alternate].flatMap(readStrings)
  return node.type === 'Literal' && typeof node.value === 'string' ? [node.value] : []
}
