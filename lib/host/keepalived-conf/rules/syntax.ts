import { type ConfigRules, losesBlocks, notReported, onlyLogged } from '../config-rule.ts'

/**
 * Problems of lines, words and blocks: lib/host/keepalived-conf/syntax. `losesBlocks` is CRITICAL. `leavesBlock`: the effect
 * may concern the whole file. `isFatal`: keepalived exits. `silence`: why the rule matters although `keepalived -t` is silent.
 */
export const syntaxRules = {
  'missing-brace': {
    ...losesBlocks,
    leavesBlock: true,
    when: 'a block has no closing brace, so it swallows what follows',
  },
  'missing-open-brace': {
    ...losesBlocks,
    leavesBlock: true,
    when: 'a block has no opening brace, so its lines fall out of it',
  },
  'extra-brace': {
    ...losesBlocks,
    leavesBlock: true,
    when: 'a closing brace ends no block, or the wrong one',
  },
  'unexpected-brace': {
    ...losesBlocks,
    leavesBlock: true,
    when: 'an opening brace begins no block',
  },
  'unknown-block': {
    ...losesBlocks,
    leavesBlock: true,
    when: 'keepalived does not know a block, so its lines fall into the enclosing block',
  },
  'unknown-keyword': {
    state: 'WARNING',
    when: 'keepalived does not know a keyword and ignores its line',
  },
  'keyword-not-checked': {
    state: 'advice',
    when: 'keepalived is newer than these checks, and the file has a keyword that they do not know',
    silence: 'keepalived reports nothing if it knows the keyword.',
  },
  'unmatched-quote': {
    ...losesBlocks,
    when: 'a line has an odd number of double quotes',
  },
  'missing-parameter': {
    ...losesBlocks,
    isFatal: true,
    leavesBlock: true,
    when: 'a keyword has no value, so keepalived exits',
  },
  'value-before-brace': {
    state: 'WARNING',
    breaks: [],
    when: 'a list of values has a word before its brace, and keepalived ignores it',
  },
  'missing-value-brace': {
    ...losesBlocks,
    leavesBlock: true,
    when: 'a list of values has no opening brace',
    silence: 'keepalived only logs it.',
  },
  'bad-sequence': {
    ...losesBlocks,
    when: 'keepalived cannot read a ~SEQ or ~LST, so its line is lost',
  },
  'undefined-definition': {
    state: 'WARNING',
    when: 'a $NAME is used that is not defined, or that keepalived does not replace because of what follows it',
    silence: notReported,
  },
  'definition-loop': {
    ...losesBlocks,
    leavesBlock: true,
    when: 'a definition uses itself',
    silence: 'keepalived hangs, and does not report why.',
  },
  'substitution-too-long': {
    ...losesBlocks,
    when: 'keepalived does not replace a definition because the line would be too long',
    silence: 'keepalived only logs it.',
  },
  'too-much': {
    state: 'UNKNOWN',
    leavesBlock: true,
    when: 'sequences and includes make more lines than this check reads',
    silence: 'keepalived would read for a very long time, with an unknown result.',
  },
  'include-missing': {
    ...losesBlocks,
    when: 'an included file does not exist',
    silence: onlyLogged,
  },
  'include-no-match': {
    state: 'advice',
    when: 'no file matches the pattern of an include',
    silence: onlyLogged,
  },
  'include-skipped': {
    ...losesBlocks,
    when: 'an included file is executable, a directory or not a regular file',
    silence: onlyLogged,
  },
  'include-unreadable': {
    state: 'UNKNOWN',
    when: 'this user cannot read an included file',
    silence: 'keepalived runs as root and can read it: only this check cannot.',
  },
  'include-cycle': {
    ...losesBlocks,
    leavesBlock: true,
    when: 'a file includes itself, directly or through others',
    silence: 'keepalived opens the files until the system allows no more.',
  },
} as const satisfies ConfigRules
