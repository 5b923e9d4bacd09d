import type { Diagnostic } from '../diagnostic.ts'
import { bfdKeywords } from '../keywords/bfd.ts'
import { readLines } from '../reader.ts'
import { collect } from '../report.ts'
import type { Tree } from '../tree.ts'

/** What is wrong with the bfd_instance blocks, from the tree of the BFD process. */
export function lintBfd(tree: Tree, version: string): Diagnostic[] {
  const rule = 'bfd-value'
  const { diagnostics, report } = collect(
    { value: rule, misread: rule, again: rule, deprecated: rule },
    version,
  )
  const world = { owner: '', taken: new Map(), report, names: new Set<string>(), sessions: new Map() }
  readLines(tree.statements, bfdKeywords, world)
  return diagnostics
}
