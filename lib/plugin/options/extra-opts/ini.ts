import { blameLookalike, toAscii } from '../../text/lookalike.ts'

/** A line of a section. Without `=`, its value is empty. */
export interface IniEntry {
  readonly line: number
  readonly key: string
  readonly value: string
}

/** The entries by section, or the first line that is outside any section. */
export type Ini =
  | { readonly ok: true; readonly sections: ReadonlyMap<string, readonly IniEntry[]> }
  | { readonly ok: false; readonly line: number }

/**
 * Reads an INI file as the Monitoring Plugins do. Sections and keys may repeat. A value ends with its line: quotes, `#`
 * and `;` belong to it, because passwords contain them.
 */
export function parseIni(text: string): Ini {
  const sections = new Map<string, IniEntry[]>()
  let entries: IniEntry[] | undefined
  for (const [at, written] of text.split('\n').entries()) {
    const content = written.trim()
    if (content === '' || content.startsWith('#') || content.startsWith(';')) continue
    const name = /^\[([^\]]*)\]\s*(?:[#;]|$)/.exec(content)?.[1]?.trim()
    if (name !== undefined) {
      entries = sections.getOrInsert(name, [])
      continue
    }
    if (entries === undefined) return { ok: false, line: at + 1 }
    const [key = ''] = content.split('=', 1)
    entries.push({ line: at + 1, key: key.trimEnd(), value: content.slice(key.length + 1).trimStart() })
  }
  return { ok: true, sections }
}

/** Names a lookalike in a section name, in a key with its `=`, or as a comment sign. The rest of a line may be secret. */
export function explainPastedSyntax(line: string = ''): string | undefined {
  const content: string = line.trim().slice(0, 200)
  const [syntax = ''] = /^(?:[#;]|\[[^\]]*.?|[^=:]*[=:])/.exec(toAscii(content, 'visible')) ?? []
  const cause = blameLookalike(content.slice(0, syntax.length), plain => plain.startsWith('['))
  return cause && `it ${cause}`
}
