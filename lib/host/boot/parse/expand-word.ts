/** The placeholder for a part of a word whose value only the running script knows. */
export const unknown = '\0'

/** Matches one part of a word: 'literal', a double quote, \x, ${name}, $name, another substitution, or one character. */
const part = /'([^']*)'|"|\\(.)|\$\{(\w+)\}|\$([a-z_]\w*|[\d@*#?$!])|\$\{[^}]{0,500}\}|\$\(.*\)|`[^`]*`|./gis

/**
 * Expands one word of a shell script (quotes, escapes, variables) into the arguments that a program gets.
 * A command substitution becomes `unknown`, and so does a whole result that grows too large. `lookUp` returns a variable.
 */
export function expandWord(raw: string, lookUp: (name: string) => string): string[] {
  const words: string[] = []
  let current: string | undefined
  let isQuoted = false
  for (const [whole, literal, escaped, braced, bare] of raw.matchAll(part)) {
    const name = braced ?? bare
    if (whole === '"') [isQuoted, current] = [!isQuoted, current ?? '']
    else if (name === undefined) {
      const isPlain: boolean = whole.length === 1 || (isQuoted && literal?.includes('$') === false)
      current = `${current ?? ''}${isPlain ? whole : ((isQuoted ? undefined : literal) ?? escaped ?? unknown)}`
    } else
      for (const [at, piece] of (isQuoted && name !== '@'
        ? [lookUp(name)]
        : lookUp(name).split(/\s+/)
      ).entries()) {
        if (at > 0 && current !== undefined) words.push(current)
        if (at > 0) current = undefined
        if (piece !== '') current = `${current ?? ''}${piece}`
      }
    if ((current?.length ?? 0) > 10_000 || words.length > 2_000) return [unknown]
  }
  return current === undefined ? words : [...words, current]
}
