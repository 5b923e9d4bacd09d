/**
 * Escapes a word of a command for sudoers, so that it matches only itself. sudo reads the word twice: as a line of its
 * file, then as a pattern. Quotation marks stay as they are: an escaped one is a syntax error. sudo-rs rejects
 * the escapes that only the pattern needs, so `!`, `]` and `^` get none where they have no meaning.
 * @see sudoers(5), "Other special characters and reserved words"; a test compares this with sudo 1.9.13
 * @throws RangeError for an empty word, a line break, or a blank at the end: sudoers has no way to write them
 */
export function sudoersWord(word: string): string {
  if (word === '') throw new RangeError('sudoers cannot contain an empty word')
  if (/[\n\r\0]/.test(word)) throw new RangeError('sudoers cannot contain a word with a line break')
  if (/[ \t]$/.test(word)) throw new RangeError('sudoers cannot contain a word that ends with a blank')
  return word.replace(/[\\,:=#\t *?[]|^\^/g, character =>
    character === '\\' ? '\\\\\\\\' : `\\${character}`,
  )
}

/** Escapes the name of a user, such as `EXAMPLE\nagios` or `nagios agent` of a directory server. */
export function sudoersUser(name: string): string {
  return name.replace(/[\\!=:,() #"]/g, '\\$&')
}

/** A line of sudoers that allows exactly this command, as root and without a password. Without `""`, any arguments would be allowed. */
export function sudoersRule(user: string, path: string, argv: readonly string[]): string {
  return `${user.split(',').map(sudoersUser).join(',')} ALL=(root) NOPASSWD: ${sudoersWord(path)} ${argv.map(sudoersWord).join(' ') || '""'}`
}

/**
 * Wraps a program in timeout(1), for sudo. The user of a check cannot kill a process of root.
 * But sudo passes SIGTERM on to timeout(1), which then kills the program and its children. It also does so after a minute.
 */
export function withTimeout(path: string, argv: readonly string[]): [string, ...string[]] {
  return ['/usr/bin/timeout', '-k', '0.1', ...(path.endsWith('/timeout') ? argv : ['60', path, ...argv])]
}
