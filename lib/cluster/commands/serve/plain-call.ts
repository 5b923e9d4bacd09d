import { splitWords } from '@lvs/plugin/text'

/** Escaped characters, and quoted texts in which a shell expands nothing. */
const literal = /\\.|'[^']*'|"(?:[^"\\$`]|\\.)*"/g

/**
 * Splits a command line that Nagios would run without a shell (runcmd_cmd2strv() in its lib/runcmd.c) into words.
 * Returns undefined for all others: pipes, variables, patterns, open quotes.
 */
export function parsePlainCall(line: string): string[] | undefined {
  // Limit the length, because only this parser may scan a character more than once.
  if (line.length > 8_192) return undefined
  const isPlain = !/[|<>&;()*?$`'"\\]|[^\S \t]/.test(line.replace(literal, ''))
  return isPlain ? splitWords(line) : undefined
}
