import { sumBy } from 'es-toolkit/math'

/**
 * Parses the counters of /proc/net/snmp and /proc/net/netstat (the kernel's net/ipv4/proc.c): pairs of lines, `TcpExt:
 * ListenDrops …` and `TcpExt: 12 …`.
 */
export function parseCounters(text: string): ReadonlyMap<string, number> {
  const lines = text.split('\n')
  const counters = new Map<string, number>()
  for (let at = 0; at + 1 < lines.length; at += 2) {
    const [names = [], values = []] = lines.slice(at, at + 2).map(line => line.split(' '))
    if (names[0] !== values[0]) break
    for (const [column, name] of names.entries()) if (column > 0) counters.set(name, Number(values[column]))
  }
  return counters
}

/** Parses /proc/net/snmp6: a name and a value in each line. */
export function parseCounters6(text: string): ReadonlyMap<string, number> {
  const lines = text.matchAll(/^(\w+)\s+(\d+)$/gm)
  return new Map([...lines].map(([, name = '', value]) => [name, Number(value)]))
}

/**
 * Sums the columns of a file in /proc/net/stat such as nf_conntrack: a line of titles, then one line of hexadecimal numbers
 * for each processor.
 */
export function parseStatistics(text: string): ReadonlyMap<string, number> {
  const [titles = '', ...lines] = text.trim().split('\n')
  const rows = lines.map(line => line.trim().split(/\s+/))
  return new Map(
    titles
      .trim()
      .split(/\s+/)
      .map((name, at) => [name, sumBy(rows, row => Number.parseInt(row[at] ?? '0', 16))]),
  )
}
