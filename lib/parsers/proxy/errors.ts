/** The errors of programs, in the few words that may leave their host. */
import { shorten } from '../../core/text.ts'

const longest: number = 140

/** Removes what may be a secret: logins and queries of URLs, the values of such keys, and long tokens. */
export function hideSecrets(line: string): string {
  const hidden: string = line
    .slice(0, 1_000)
    .replace(/(?<=\/\/)[^\s/]*@/g, '…@')
    .replace(/(?<=\w)\?[^\s"']+/g, '?…')
    .replace(/\b(bearer|basic) +\S+/gi, '$1 …')
    .replace(
      /(pass|pwd|secret|token|key|credential|auth|cookie|session)([\w-]{0,20}["']? ?[=:] ?)(?:"[^"]*"|'[^']*'|\S+)/gi,
      '$1$2…',
    )
    .replace(
      /\b(password|secret|token|identified by|stats auth) (?:"[^"]*"|'[^']*'|\S*[\d_:!$%]\S*)/gi,
      '$1 …',
    )
    .replace(/[\w+=-]{24,}/g, word => (/\d/.test(word) ? '…' : word))
  return shorten(hidden.trim(), longest)
}

/** Without the level, the time and the process of HAProxy and nginx, and without the request of a client. */
export function trimError(line: string): string {
  return hideSecrets(
    line
      .slice(0, 1_000)
      .replace(/^\[\w+\][ \d/]{0,20}\(\d+\) : (?:config ?: )?(?:parsing )?(?:\[([^\]]+)\] ?:?)?/, (_, at) =>
        at ? `${at}:` : '',
      )
      .replace(/^(?:nginx: |[\d/]{10} [\d:]{8} )\[\w+\] (?:\d+#\d+: )?(?:\*\d+ )?/, '')
      .replace(/, client: .*/, ''),
  )
}

/** Most programs write all lines to the journal with the same priority. */
export function looksLikeError(line: string): boolean {
  return /\b(?:error|fatal|panic|emerg|alert|crit(?:ical)?|cannot|failed|refused|denied)\b|Error\b|Exception\b/i.test(
    line,
  )
}

/** The result of `haproxy -c` or `nginx -t` after a failure. undefined if it may only be due to the user who has run it. */
export function findConfigError(output: string, isRoot: boolean): string | undefined {
  const errors: string[] = output
    .split('\n', 500)
    .filter(line => /^\[ALERT\]|\[emerg\]/.test(line) && !/Error\(s\) found|Fatal errors found/.test(line))
  const needsRights =
    /permi(?:ssion|tted)|\bSSL\b|certificate|private key|\bcrt\b|(?:open|load|read|stat)\w* (?:the )?(?:\w+ )?file/i
  const own = errors.find(line => isRoot || !needsRights.test(line) || /No such file/.test(line))
  return own && trimError(own)
}

/** A line of the error log of nginx. */
export interface NginxError {
  /** Milliseconds since the epoch. nginx writes the local time. */
  readonly time: number
  readonly text: string
  /** `192.0.2.21:80` */
  readonly upstream: string | undefined
}

export function parseNginxErrors(text: string): NginxError[] {
  return text.split('\n').flatMap(whole => {
    const line: string = whole.slice(0, 4_000)
    const [, day, clock] = /^([\d/]{10}) ([\d:]{8}) \[(?:error|crit|alert|emerg)\]/.exec(line) ?? []
    const time: number = Date.parse(`${day?.replaceAll('/', '-')}T${clock}`)
    if (Number.isNaN(time)) return []
    // A client chooses the words of its request, which come before.
    const upstream = [...line.matchAll(/, upstream: "(?:\w+:\/\/)?([^/"]+)/g)].at(-1)?.[1]
    return { time, text: line, upstream }
  })
}
