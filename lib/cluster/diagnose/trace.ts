import { isExplained, type Link, link, type Scene } from './link-causes.ts'
import { effectsOf } from './rule-index.ts'
import type { Statement } from './statements.ts'

/** Follows each statement back to the causes that nothing else explains. Such a cause is its own origin. */
export function traceOrigins(
  statements: readonly Statement[],
  scene: Scene,
): Map<Statement, ReadonlySet<Statement>> {
  const links = linkAll(statements, scene)
  const linksOf = (statement: Statement) => links.get(statement) ?? []
  const origins = new Map<Statement, ReadonlySet<Statement>>()
  const begin = (statement: Statement) => origins.set(statement, new Set([statement]))
  for (const each of statements) if (!isExplained(each, linksOf(each), scene)) begin(each)
  while (origins.size < statements.length) {
    const open = statements.filter(each => !origins.has(each))
    const settled = open.flatMap(each => {
      const known = linksOf(each).filter(({ cause }) => origins.has(cause))
      // If no packet gets as far as the real servers, their faults are not the cause.
      const whole = known.filter(({ servers }) => servers === undefined)
      const found = () =>
        new Set((whole.length > 0 ? whole : known).flatMap(({ cause }) => [...(origins.get(cause) ?? [])]))
      return isExplained(each, known, scene) ? [[each, found()] as const] : []
    })
    for (const [statement, found] of settled) origins.set(statement, found)
    if (settled.length > 0) continue
    // These explain each other, as two services with the same broken real server do. One of them stands for all.
    const isMutual = (each: Statement) =>
      linksOf(each).some(({ cause }) => linksOf(cause).some(back => back.cause === each))
    for (const each of [open.find(isMutual) ?? open.slice(0, 1)].flat()) begin(each)
  }
  return origins
}

function linkAll(statements: readonly Statement[], scene: Scene): Map<Statement, Link[]> {
  const byRule = Map.groupBy(statements, ({ rule }) => rule)
  const links = new Map<Statement, Link[]>()
  for (const cause of statements) {
    for (const effect of effectsOf(cause)) {
      const rules = new Set(effect.rules.map(rule => rule.split(':', 1)[0] ?? ''))
      for (const statement of [...rules].flatMap(rule => byRule.get(rule) ?? [])) {
        const found = link(cause, effect, statement, scene)
        if (found !== undefined) links.getOrInsert(statement, []).push(found)
      }
    }
  }
  return links
}
