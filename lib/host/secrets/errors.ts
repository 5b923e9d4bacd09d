/** Reduces the error messages of programs to the few words that may leave their host. */
import { findDeclared, redactText, withheld } from './redact.ts'

export const unknownError: string = 'an unknown error'

/**
 * Returns the recognised parts of an error line.
 * In the log of nginx, a client chooses the words after its address, and the names of files, so these are removed.
 * `declared` has the websites and directories that the configuration of the program names.
 */
export function nameError(line: string, declared?: ReadonlySet<string>): string {
  // nginx writes `[error] PID#TID: *CONNECTION` before an error of a request.
  const isOfRequest: boolean = /\] \d+#\d+: \*\d/.test(line.slice(0, 80))
  const keepDeclared = (quoted: string): string =>
    `${findDeclared(quoted.split('"')[1] ?? '', declared) ?? ''} ${withheld}`
  const message: string = line
    .slice(0, 1_000)
    .replace(/, client: .*/s, '')
    .replace(/"(?:.*"|.*)/s, quoted => (isOfRequest ? keepDeclared(quoted) : quoted))
    .replace(/\[(\/[^[\]]+:\d+)\] ?:/, '$1:')
  const shown: string = redactText(message, undefined, declared)
  return shown === withheld ? unknownError : shown.replace(/ \u2026$/, '')
}

/** True if the words of a line suggest an error. Most programs write all lines to the journal with the same priority. */
export function looksLikeError(line: string): boolean {
  return /\b(?:error|fatal|panic|emerg|alert|crit(?:ical)?|cannot|failed|refused|denied)\b|Error\b|Exception\b/i.test(
    line,
  )
}

/**
 * Returns the redacted error from the output of a failed `haproxy -c` or `nginx -t`. undefined if it may only be due to the
 * permissions of the user who has run it.
 */
export function findConfigError(
  output: string,
  isRoot: boolean,
  declared?: ReadonlySet<string>,
): string | undefined {
  const errors: string[] = output
    .split('\n', 500)
    .filter(line => /^\[ALERT\]|\[emerg\]/.test(line) && !/Error\(s\) found|Fatal errors found/.test(line))
  const needsRights =
    /permi(?:ssion|tted)|\bSSL\b|certificate|private key|\bcrt\b|(?:open|load|read|stat)\w* (?:the )?(?:\w+ )?file/i
  const own = errors.find(line => isRoot || !needsRights.test(line) || /No such file/.test(line))
  return own && nameError(own, declared)
}
