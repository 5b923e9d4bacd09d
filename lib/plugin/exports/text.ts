export {
  blameLookalike,
  explainLookalike,
  findLookalikes,
  hasTypographicQuotes,
  type Lookalike,
  listPastedLines,
  type PastedLine,
  toAscii,
  writeFix,
} from '../text/lookalike.ts'
export { advise, nearest } from '../text/nearest.ts'
export { formatCount, formatSize } from '../text/numbers.ts'
export { hidePassword } from '../text/password.ts'
export { decodeSavedText, undecodable } from '../text/saved-text.ts'
export { quoteWord, quoteWords, splitWords } from '../text/shell-word.ts'
export { codeOf, describeSystemError } from '../text/system-error.ts'
export {
  clean,
  count,
  joinWords,
  listSome,
  plural,
  quote,
  shorten,
  upperFirst,
  withVerb,
} from '../text/text.ts'
