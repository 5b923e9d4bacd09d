import { basename } from 'node:path'
import { readManual } from '../docs/manual.ts'

/** The pages of docs/rules/, by their name without `.md`. */
export type Pages = ReadonlyMap<string, string>

export function readPages(): Pages {
  const pages: [string, string][] = [...readManual()].filter(([path]) => path.startsWith('rules/'))
  return new Map(pages.map(([path, text]) => [basename(path, '.md'), text]))
}
