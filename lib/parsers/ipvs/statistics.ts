/** Counters for all traffic of IPVS since the last reset. */
export interface Forwarded {
  readonly connections: number
  readonly packetsIn: number
  readonly packetsOut: number
  readonly bytesIn: number
  readonly bytesOut: number
}

/**
 * Reads `/proc/net/ip_vs_stats`: two lines of titles, and the counters in hexadecimal (ip_vs_stats_show in ip_vs_ctl.c).
 * undefined for any other text.
 */
export function parseStatistics(text: string): Forwarded | undefined {
  const counters =
    /^ +Total Incoming Outgoing .*\n +Conns +Packets +Packets +Bytes +Bytes\n((?: +[0-9A-F]{1,16}){5})\n/i.exec(
      text,
    )
  const numbers = counters?.[1]
    ?.trim()
    .split(/ +/)
    .map(word => Number.parseInt(word, 16))
  const [connections = 0, packetsIn = 0, packetsOut = 0, bytesIn = 0, bytesOut = 0] = numbers ?? []
  return numbers === undefined ? undefined : { connections, packetsIn, packetsOut, bytesIn, bytesOut }
}

/** Adds up the rows of `/proc/net/ip_vs_stats_percpu` (ip_vs_stats_percpu_show in ip_vs_ctl.c). undefined for any other text. */
export function parseProcessorStatistics(text: string): Forwarded | undefined {
  const [, rows] =
    /^ +Total Incoming Outgoing .*\nCPU +Conns +Packets +Packets +Bytes +Bytes\n((?: *[0-9A-F]+(?: +[0-9A-F]{1,16}){5}\n)+) +~ /.exec(
      text,
    ) ?? []
  if (rows === undefined) return undefined
  const words: string[][] = rows
    .trim()
    .split('\n')
    .map(row => row.trim().split(/ +/))
  const add = (column: number): number =>
    words.reduce((sum, row) => sum + Number.parseInt(row[column] ?? '0', 16), 0)
  return { connections: add(1), packetsIn: add(2), packetsOut: add(3), bytesIn: add(4), bytesOut: add(5) }
}
