import { fix } from '#core/action.ts'
import type { Diagnostic } from '../diagnostic.ts'
import type { Report } from '../report.ts'
import type { Word } from '../tree.ts'

/** Whether a word begins a comment in the style of another language, or a note in another script than that of keywords. */
export function beginsComment(word: string): boolean {
  return /^(?:\/\/|--|;|[^\s -~]{2})/.test(word)
}

/** It does not quote the comment, which may contain a password. */
export function describeForeignComment({ mark }: Word): Diagnostic {
  return {
    rule: 'foreign-comment',
    text: 'this text looks like a comment, but lacks #: keepalived ignores it',
    mark,
    hint: [fix('Begin the comment with #')],
  }
}

/** For a comment after a value. */
export function reportForeignComment(report: Report, word: Word): void {
  const { rule, mark, text, hint } = describeForeignComment(word)
  report(rule, mark, text, hint)
}
