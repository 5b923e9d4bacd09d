import type { Keywords } from './keyword.ts'

/** Maps each keyword to the blocks that may contain it. The top level is ''. */
export type KeywordBlocks = ReadonlyMap<string, readonly string[]>

export function indexKeywords(root: Keywords): KeywordBlocks {
  const places = new Map<string, string[]>()
  const walk = (keywords: Keywords, block: string) => {
    for (const [name, { children }] of Object.entries(keywords)) {
      const known = places.getOrInsert(name, [])
      if (!known.includes(block)) known.push(block)
      if (children !== undefined) walk(children, name)
    }
  }
  walk(root, '')
  return places
}
