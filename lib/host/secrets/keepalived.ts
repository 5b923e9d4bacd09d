import { looksLikeKeyword } from '#keepalived-conf/file/known-words.ts'
import { isPlainWord, redactCommandLine, redactText, withheld } from './redact.ts'

/** Messages that may be shown in full: keepalived fills them only with names, numbers and the path of a program. */
const sentences: RegExp = new RegExp(
  String.raw`^(?:\([\w.-]{1,60}\):? )?(?:${[
    String.raw`WARNING - interface [\w.@-]{1,20} for vrrp_instance [\w.-]{1,60} doesn't exist`,
    String.raw`number '-?\d{1,3}' outside range \[-?\d+, \d+\]`,
    String.raw`key \d{1,3} length \d{1,4} not in range \[\d+, \d+\]`,
    String.raw`[\w.-]{1,60} and [\w.-]{1,60} both use VRID \d{1,3} with IPv[46] on interface [\w.@-]{1,20}`,
    String.raw`There are \d+ missing '\}'s or extra '\{'s`,
    String.raw`Config files missing '/[\w./*-]{1,200}'\.?`,
    String.raw`Virtual server (?:\[[\da-f.:]+\]:\w{1,4}:\d+|FWM \d+): no (?:protocol set - defaulting to UDP|scheduler set, setting default '[a-z]+')`,
    String.raw`PARSER : unknown \[[A-Za-z]{2,3}\] routing method for (?:virtual|real|sorry) server\.`,
    String.raw`master changed from [\da-f.:]+ to [\da-f.:]+`,
    "Unknown keyword '[{}]'|daemon is already running",
  ].join('|')})$`,
)

/**
 * Redacts a message of keepalived, which quotes whole lines of its configuration, and the commands of scripts with their
 * arguments.
 */
export function redactKeepalivedMessage(message: string): string {
  if (sentences.test(message)) return message
  const [, instance = '', rest = ''] = /^(\([\w.-]{1,60}\):? )?(.*)/s.exec(message) ?? []
  const [, before, command = ''] = /^(.{0,100}?\bscript) '?(\/.*?)'?$/is.exec(rest) ?? []
  const shown: string = redactText(before ?? rest, isOwnWord)
  return (
    instance +
    (before === undefined || shown.endsWith(withheld) ? shown : `${shown} ${redactCommandLine(command)}`)
  )
}

/**
 * True if keepalived has written this word itself.
 * A word in quotes comes from the file, so it must be a keyword, or a typo of one.
 */
function isOwnWord(word: string): boolean {
  const [, quoted] = /^'(.*?)[:=]?'$/.exec(word) ?? []
  if (quoted !== undefined) return looksLikeKeyword(quoted)
  // Without quotes, a keyword must be exact: 0 typos are allowed.
  return isPlainWord(word) || (word.includes('_') && looksLikeKeyword(word, 0))
}
