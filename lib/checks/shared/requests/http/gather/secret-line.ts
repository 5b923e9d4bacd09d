import { fix } from '@lvs/host/findings'
import { failure, type Outcome, success } from '@lvs/host/probes'
import {
  blameLookalike,
  decodeSavedText,
  explainLookalike,
  hasTypographicQuotes,
  quote,
  undecodable,
} from '@lvs/plugin/text'

/**
 * Returns the first line of a file that is neither empty nor a comment, without the blanks around it.
 * No error message shows the line.
 */
export function findSecret(bytes: Buffer, path: string): Outcome<string> {
  const line: string | undefined = decodeSavedText(bytes)
    .split('\n')
    .map(line => line.trim())
    .find(each => !/^(?:#\s|#?$)/.test(each))
  if (line === undefined) return failure('malformed', `${quote(path)} is empty, or it has only comments`)
  if (line.includes(undecodable) || line.includes('\0'))
    return failure('malformed', `${quote(path)} is not UTF-8`, [fix('Save the file as UTF-8')])
  const isTypographic: boolean = hasTypographicQuotes(line)
  if (isTypographic || /^(["']).*\1$/.test(line))
    return failure(
      'malformed',
      `the text in ${quote(path)} is in ${isTypographic ? 'typographic ' : ''}quotes`,
      [fix('Remove the quotes')],
    )
  // trim() leaves this character, which a copy from a web page often includes.
  if (/^\u200b|\u200b$/.test(line))
    return failure('malformed', `${quote(path)} ${explainLookalike('\u200b')}`)
  return success(line)
}

/** Names the first lookalike character that keeps a secret from matching `form`, as the end of a message. */
export function addPastedCause(secret: string, form: RegExp): string {
  const cause: string | undefined = blameLookalike(secret, plain => form.test(plain), true)
  return cause === undefined ? '' : `. It ${cause}`
}
