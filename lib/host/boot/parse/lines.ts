/** A line of a configuration file, without comments and surplus blanks. */
export interface BootFileLine {
  readonly text: string
  /** The file and line, such as `/etc/rc.local:12`. */
  readonly place: string
}

const maxLineLength = 2_000

/**
 * Splits a file into lines, and joins continued ones.
 * A `#` only starts a comment at the beginning of a line, as for systemd, ifupdown and cron.
 */
export function listLines(text: string, path: string): BootFileLine[] {
  let begun = ''
  return text.split('\n').flatMap((raw, at) => {
    if (/^[#;]/.test(raw.trimStart())) return []
    const joined: string = `${begun}${raw.trimEnd()}`.slice(0, maxLineLength)
    begun = joined.endsWith('\\') ? `${joined.slice(0, -1)} ` : ''
    const plain: string = joined.replace(/\s+/g, ' ').trim()
    return begun === '' && plain !== '' ? { text: plain, place: `${path}:${at + 1}` } : []
  })
}

/** A `key=value` line in a file of systemd. */
export interface SystemdEntry {
  /** The key with its section, such as `Service.ExecStart`. */
  readonly key: string
  readonly value: string
  readonly place: string
}

export function listEntries(lines: readonly BootFileLine[]): SystemdEntry[] {
  let section = ''
  return lines.flatMap(({ text, place }) => {
    section = /^\[(.*)\]$/.exec(text)?.[1] ?? section
    const [, key, value = ''] = /^([\w-]+) ?= ?(.*)$/.exec(text) ?? []
    return key === undefined ? [] : { key: `${section}.${key}`, value, place }
  })
}

/** Returns the entries of a key that are in effect. An empty value removes the earlier ones. */
export function selectEntries(entries: readonly SystemdEntry[], key: string): SystemdEntry[] {
  const all: SystemdEntry[] = entries.filter(entry => entry.key === key)
  return all.slice(all.findLastIndex(({ value }) => value === '') + 1)
}

export function findValue(entries: readonly SystemdEntry[], key: string): string | undefined {
  return selectEntries(entries, key).at(-1)?.value
}

export function isYes(value: string | undefined): boolean {
  return /^(?:yes|true|on|1)$/i.test(value ?? '')
}
