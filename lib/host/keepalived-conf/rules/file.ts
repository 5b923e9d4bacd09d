import { type ConfigRules, losesBlocks, onlyLogged } from '../config-rule.ts'

const takenForLetter = 'keepalived reads it as a letter: the word is not the one that you see on the screen.'
const endsAtNul = 'keepalived ends each line at the first NUL and may have nothing to complain about.'

/**
 * Problems in the bytes of a file, whatever it contains: lib/host/keepalived-conf/file/lint.ts. `losesBlocks` is CRITICAL.
 * `leavesBlock`: the effect may concern the whole file. `silence`: why the rule matters although `keepalived -t` is silent.
 */
export const fileRules = {
  'utf-16': {
    state: 'UNKNOWN',
    leavesBlock: true,
    when: 'a file is UTF-16, as some editors on Windows write it: keepalived reads nothing from it',
    silence: endsAtNul,
  },
  'not-text': {
    state: 'UNKNOWN',
    leavesBlock: true,
    when: 'a file is compressed or binary',
    silence: endsAtNul,
  },
  'nul-byte': {
    ...losesBlocks,
    when: 'a line contains a NUL byte: keepalived ignores the line, or what follows the byte',
    silence: 'Before 2.4.0, keepalived does not report it.',
  },
  'byte-order-mark': {
    ...losesBlocks,
    leavesBlock: true,
    when: 'a file begins with a byte order mark, so keepalived loses its first block',
  },
  'byte-order-mark-alone': {
    state: 'advice',
    leavesBlock: true,
    when: 'a file begins with a byte order mark, but only a comment or nothing follows: nothing is lost yet',
  },
  'carriage-return': {
    state: 'UNKNOWN',
    leavesBlock: true,
    when: 'lines end in CR alone, or a line contains a CR: keepalived reads them as one line',
    silence:
      'keepalived reads a CR inside a line as a blank, and the text after it as more words of that line.',
  },
  crlf: {
    state: 'advice',
    leavesBlock: true,
    when: 'lines end in CR LF, which keepalived accepts but scripts that read the file may not',
    silence: 'keepalived removes CR from the ends of lines.',
  },
  'foreign-space': {
    ...losesBlocks,
    when: 'a line contains a no-break, full-width or other special space outside of comments',
    silence: takenForLetter,
  },
  'invisible-character': {
    ...losesBlocks,
    when: 'a line contains an invisible character outside of comments: a zero width space, a soft hyphen, a text direction mark',
    silence: takenForLetter,
  },
  'typographic-character': {
    state: 'WARNING',
    when: 'a line contains a typographic quote or dash outside of comments and quotes, a typographic dash before an option of a script, or a full-width character in an interface, a virtualhost or a path',
    silence: takenForLetter,
  },
  'long-line': {
    ...losesBlocks,
    when: 'a line has more than 1023 bytes: keepalived reads the rest, even of a comment, as a new line',
    silence: 'Before 2.4.0, keepalived does not report the length, only unknown keywords in the rest.',
  },
  'comment-in-word': {
    state: 'WARNING',
    when: 'a comment character (# or !) outside of double quotes cuts off a path, a password or another word',
    silence: 'keepalived uses the part before the comment as the whole word.',
  },
  'main-executable': {
    ...losesBlocks,
    when: 'the file is executable, so keepalived skips it and runs with an empty configuration',
    silence: onlyLogged,
  },
} as const satisfies ConfigRules
