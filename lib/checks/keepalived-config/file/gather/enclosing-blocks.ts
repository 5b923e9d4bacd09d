import type { Mark } from '../../../../core/mark.ts'
import type { Config } from '../../../../parsers/keepalived/read-config.ts'
import type { Statement } from '../../../../parsers/keepalived/tree.ts'

/** A statement after the blocks that enclose it, the outermost first. */
export type Nesting = readonly Statement[]

/**
 * Finds the blocks that enclose some marks, in one pass over the statements.
 * @param limit a line keeps at most this many statements
 * @returns the innermost statements at the line of a mark. A sequence or a definition can put several on one line
 */
export function indexNestings(
  configs: readonly Pick<Config, 'read'>[],
  marks: readonly Mark[],
  limit: number,
): (mark: Mark) => readonly Nesting[] {
  const files = new Map<string, Map<number, Nesting[]>>()
  for (const { file, line } of marks) files.set(file, (files.get(file) ?? new Map()).set(line, []))
  const open: Statement[] = []
  const visit = (statement: Statement) => {
    const { file, line } = statement.words[0].mark
    const { statements = [], close } = statement.block ?? {}
    open.push(statement)
    // Inner statements may be in an included file, so no block can be skipped.
    for (const inner of statements) visit(inner)
    const lines = files.get(file)
    const last = close?.file === file ? close.line : line
    for (let at = line; lines !== undefined && at <= last; at++) {
      const found = lines.get(at)
      if (found !== undefined && found.length < limit && !found.at(-1)?.includes(statement))
        found.push([...open])
    }
    open.pop()
  }
  for (const { read } of marks.length === 0 ? [] : configs) {
    const { vrrp, checker, bfd } = read.parsed.trees
    for (const statement of [vrrp, checker, bfd].flatMap(tree => tree.statements)) visit(statement)
  }
  return ({ file, line }) => files.get(file)?.get(line) ?? []
}
