/** `@lvs/plugin/text` builds the sentences of a result, and makes text from outside safe to print. */

export {
  addPlace,
  type Folded,
  findLeadingPlace,
  fold,
  isAside,
  isContinuation,
  maxFirstLineLength,
  separateBrackets,
  splitSentences,
  tidy,
} from '../output/fold.ts'
export { cleanCommand, cleanStep, fitsFirstLine, numberCommands } from '../output/show-command.ts'
export { formatAction, formatHint } from '../result/action.ts'
export { mentionGaps } from '../result/gap.ts'
export { formatPhrase, joinPhrases, type Phrase, type Placeholder, say } from '../result/phrase.ts'
export { describeRange, formatNumber, parseDecimal } from '../result/range.ts'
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
export { hidePassword, hideTokens, mayHoldSecret } from '../text/password.ts'
export { decodeSavedText, findEncoding, undecodable } from '../text/saved-text.ts'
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
export { hidePath, hideUrl, isPlainPath } from '../text/url-path.ts'
