import type { KeywordBlocks } from '../keyword-index.ts'
import { type Statement, textOf } from '../tree.ts'
import type { Reading, Stranger } from './reading.ts'

/**
 * True if a line is in the wrong block, but each block that it may be meant for has the same line. These are the blocks
 * that know its keyword, within the nearest enclosing block that has any.
 */
export function isRedundant(
  stranger: Stranger,
  places: KeywordBlocks,
  readings: readonly Reading[],
): boolean {
  const homes: readonly string[] = places.get(stranger.word.text) ?? []
  if (homes.length === 0) return false
  const listHomes = (statements: readonly Statement[]): Statement[] =>
    statements.flatMap(each =>
      homes.includes(each.keyword) ? [each] : listHomes(each.block?.statements ?? []),
    )
  const scopes = [
    ...stranger.path.toReversed().map(each => [each]),
    readings.flatMap(each => each.statements),
  ]
  const meant: Statement[] | undefined = scopes
    .values()
    .map(listHomes)
    .find(({ length }) => length > 0)
  const line: string = textOf(stranger.words)
  const hasLine = ({ block }: Statement): boolean =>
    block?.statements.some(({ words }) => textOf(words) === line) === true
  return meant?.every(hasLine) === true
}
