/** The syntax of haproxy.cfg (configuration.txt of HAProxy, chapter 2). */

/** The words of one line, without quotes, backslashes and comments. */
export type HaproxyLine = readonly string[]

export interface HaproxySection {
  readonly kind: string
  readonly name: string
  readonly defaults: HaproxySection | undefined
  readonly lines: HaproxyLine[]
}

export const sectionKinds =
  /^(?:global|defaults|frontend|backend|listen|peers|resolvers|userlist|mailers|program|cache|ring|http-errors|log-forward|log-profile|fcgi-app|crt-store|traces|acme)$/

/** Splits haproxy.cfg into sections. Each one links to the `defaults` section that applies to it. */
export function readSections(text: string): HaproxySection[] {
  const sections: HaproxySection[] = []
  const named = new Map<string, HaproxySection>()
  let last: HaproxySection | undefined
  let depth: number = 0
  for (const row of text.split('\n')) {
    const line: HaproxyLine = splitLine(row)
    const [kind, name = '', third] = line
    if (kind === '.if' || kind === '.endif') depth = Math.max(0, depth + (kind === '.if' ? 1 : -1))
    if (kind === undefined) continue
    if (!sectionKinds.test(kind)) {
      // A line in a conditional block gets the extra first word `.if`: the environment decides whether it applies.
      sections.at(-1)?.lines.push(depth > 0 ? ['.if', ...line] : line)
      continue
    }
    const parent = line.at(-2) === 'from' ? named.get(line.at(-1) ?? '') : last
    // An address after the name, as in `listen web 192.0.2.10:80`, counts as a bind line.
    const lines: HaproxyLine[] = third?.includes(':') ? [['bind', third]] : []
    const section: HaproxySection = { kind, name, defaults: kind === 'defaults' ? undefined : parent, lines }
    if (kind === 'defaults') {
      if (line.includes('from')) lines.push(...(parent?.lines.slice(0, 200) ?? []))
      named.set(name, section)
      last = section
    }
    sections.push(section)
  }
  return sections
}

export function splitLine(row: string): HaproxyLine {
  const words: string[] = row.slice(0, 4_000).match(/#.*|(?:\\.|"[^"]*"|'[^']*'|[^\s#"'\\])+/g) ?? []
  return words.flatMap(word => (word.startsWith('#') ? [] : word.replace(/\\(.)|["']/g, '$1')))
}

/** The rest of each line that begins with these words. */
export function select(lines: readonly HaproxyLine[], ...start: readonly string[]): HaproxyLine[] {
  return lines.flatMap(line =>
    start.every((word, at) => line[at] === word) ? [line.slice(start.length)] : [],
  )
}

export function findValue(words: HaproxyLine, key: string): string | undefined {
  const at: number = words.lastIndexOf(key)
  return at < 0 ? undefined : words[at + 1]
}

/** Returns the lines of a section, after the first 200 lines of its defaults. */
export function inherit({ defaults, lines }: HaproxySection): HaproxyLine[] {
  return [...(defaults?.lines.slice(0, 200) ?? []), ...lines]
}

/** True if the file depends on environment variables: it has one between double quotes, or a conditional block. */
export function usesEnvironment(text: string): boolean {
  return text.split('\n').some(row => /^\s*\.if\b|^[^#"]*"[^#]*\$\{?[A-Za-z_]/.test(row.slice(0, 1_000)))
}

/** Each word that follows this key. */
export function listFollowing(words: HaproxyLine, key: string): string[] {
  return words.filter((_, at) => words[at - 1] === key)
}
