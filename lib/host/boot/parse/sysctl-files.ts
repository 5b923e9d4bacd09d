/** A line of a file in sysctl.d. */
export interface SysctlAssignment {
  /** The key as a path below /proc/sys. It may be a pattern. */
  readonly key: string
  /** The value. undefined for `-KEY`, which only excludes this key from the patterns. */
  readonly value: string | undefined
  /** The file and line, such as `/etc/sysctl.d/lvs.conf:3`. */
  readonly place: string
}

/** Reads a file as systemd-sysctl does (sysctl.d(5)). A `#` after a value belongs to this value. */
export function parseSysctlFile(text: string, path: string): SysctlAssignment[] {
  return text.split(/\r\n|\r|\n/).flatMap((raw, at): SysctlAssignment[] => {
    const line: string = raw.trim()
    const equals: number = line.indexOf('=')
    if (/^[#;]/.test(line) || line.length > 1_000 || (equals < 0 && !line.startsWith('-'))) return []
    const name: string = (equals < 0 ? line : line.slice(0, equals)).replace(/^-/, '').trim()
    const value = equals < 0 ? undefined : line.slice(equals + 1).trim()
    return [{ key: toPath(name), value, place: `${path}:${at + 1}` }]
  })
}

/**
 * Converts the name of a sysctl to its path: `net.ipv4.conf.eth0/5.rp_filter` becomes `net/ipv4/conf/eth0.5/rp_filter`.
 * The first separator decides the notation.
 */
export function toPath(name: string): string {
  const path: string = /^[^./]*\./.test(name) ? swapSeparators(name) : name
  return path.split('/').filter(Boolean).join('/')
}

/** Converts the name of a sysctl between its two spellings, with dots and with slashes. */
export function swapSeparators(name: string): string {
  return name.replace(/[./]/g, each => (each === '.' ? '/' : '.'))
}

/**
 * Returns the line that decides a key: the last one with its name, or else the last pattern that matches.
 * `matches` compares one part of a pattern with one part of the key.
 */
export function findAssignment(
  key: string,
  all: readonly SysctlAssignment[],
  matches: (pattern: string, name: string) => boolean,
): SysctlAssignment | undefined {
  const own = all.findLast(each => each.key === key)
  if (own !== undefined) return own.value === undefined ? undefined : own
  const names: string[] = key.split('/')
  const fits = ({ key: pattern }: SysctlAssignment): boolean => {
    const parts: string[] = pattern.split('/')
    return parts.length === names.length && parts.every((part, at) => matches(part, names[at] ?? ''))
  }
  // A pattern that is repeated with the same value keeps its first position.
  const patterns = new Map<string, SysctlAssignment>()
  for (const assignment of all.filter(one => /[*?[]/.test(one.key) && fits(one))) {
    if (patterns.get(assignment.key)?.value !== assignment.value) patterns.delete(assignment.key)
    patterns.set(assignment.key, assignment)
  }
  return [...patterns.values()].findLast(({ value }) => value !== undefined)
}

/** Returns the first `count` numbers of a value, because the kernel ignores the rest. undefined if one of them is no number. */
export function readNumbers(value: string, count: number): string | undefined {
  const words: string[] = value.trim().split(/\s+/).slice(0, count)
  return words.every(word => /^-?\d{1,10}$/.test(word)) ? words.map(Number).join(' ') : undefined
}
