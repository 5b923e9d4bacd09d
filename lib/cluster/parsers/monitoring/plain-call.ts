import { splitWords } from '@lvs/plugin/text'

/** Escaped characters, and quoted texts in which a shell expands nothing. */
const literal = /\\.|'[^']*'|"(?:[^"\\$`]|\\.)*"/g

/**
 * The words of a command line that Nagios would run without a shell (runcmd_cmd2strv() of its lib/runcmd.c). Returns
 * undefined for all others: pipes, variables, patterns, open quotes.
 */
export function parsePlainCall(line: string): string[] | undefined {
  // Nothing else looks at each character more than once.
  if (line.length > 8_192) return undefined
  const isPlain = !/[|<>&;()*?$`'"\\]|[^\S \t]/.test(line.replace(literal, ''))
  return isPlain ? splitWords(line) : undefined
}
