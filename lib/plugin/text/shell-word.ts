/**
 * Quotes a word for a shell, if it needs quotes.
 * The result never looks like two sentences, because a hint is split after a full stop.
 */
export function quoteWord(word = ''): string {
  if (/^[\w@%+=:,./-]+$/.test(word)) return word
  return `'${word.replaceAll("'", "'\\''").replace(/\.(?= [A-Z])/g, ".''")}'`
}

/** Writes a command line for a shell. */
export function quoteWords(words: readonly string[]): string {
  return words.map(quoteWord).join(' ')
}

/** Splits a command line as a shell does, but expands nothing. */
export function splitWords(line: string): string[] {
  const words = line.match(/(?:[^\s'"\\]|\\.|'[^']*'|"(?:[^"\\]|\\.)*")+/g) ?? []
  return words.map(word =>
    word.replace(/\\(.)|'([^']*)'|"((?:[^"\\]|\\.)*)"/g, (_, escaped, plain, quoted) =>
      quoted === undefined ? (escaped ?? plain) : quoted.replace(/\\(["\\$`])/g, '$1'),
    ),
  )
}
