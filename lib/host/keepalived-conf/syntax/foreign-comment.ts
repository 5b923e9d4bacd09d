/** Recognizes comments in keepalived.conf that do not begin with # or !, and that keepalived therefore reads as words. */

import { fix } from '#findings/action.ts'
import type { Diagnostic } from '../diagnostic.ts'
import type { ReportDiagnostic } from '../report.ts'
import type { Word } from '../tree.ts'

/** True if a word begins a comment in the style of another language (`//`, `--`, `;`), or a note in a non-Latin script. */
export function beginsComment(word: string): boolean {
  return /^(?:\/\/|--|;|[^\s -~]{2})/.test(word)
}

/** Reports a comment that lacks `#`. The message does not quote the comment, which may contain a password. */
export function describeForeignComment({ mark }: Word): Diagnostic {
  return {
    rule: 'foreign-comment',
    text: 'this text looks like a comment, but lacks #: keepalived ignores it',
    mark,
    hint: [fix('Begin the comment with #')],
  }
}

/** Reports a comment that lacks `#` and follows a value. */
export function reportForeignComment(report: ReportDiagnostic, word: Word): void {
  const { rule, mark, text, hint } = describeForeignComment(word)
  report(rule, mark, text, hint)
}
