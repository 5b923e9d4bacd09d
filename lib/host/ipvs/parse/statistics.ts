/** Counters for all traffic of IPVS since the last reset. */
export interface IpvsTrafficCounters {
  readonly connections: number
  readonly packetsIn: number
  readonly packetsOut: number
  readonly bytesIn: number
  readonly bytesOut: number
}

/** Builds the counters from five numbers in the order of their columns. */
export function toIpvsTrafficCounters([
  connections = 0,
  packetsIn = 0,
  packetsOut = 0,
  bytesIn = 0,
  bytesOut = 0,
]: readonly number[]): IpvsTrafficCounters {
  return { connections, packetsIn, packetsOut, bytesIn, bytesOut }
}

/**
 * Reads `/proc/net/ip_vs_stats`: two lines of titles, and the counters in hexadecimal (ip_vs_stats_show in ip_vs_ctl.c).
 * undefined for any other text. From 2^28 connections on, the first counter fills its column, and no blank precedes it.
 */
export function parseStatistics(text: string): IpvsTrafficCounters | undefined {
  return addRows(
    /^ +Total Incoming Outgoing .*\n +Conns +Packets +Packets +Bytes +Bytes\n( *[\dA-F]{1,16}(?: +[\dA-F]{1,16}){4}\n)/i,
    text,
  )
}

/** Adds up the rows of `/proc/net/ip_vs_stats_percpu` (ip_vs_stats_percpu_show in ip_vs_ctl.c). undefined for any other text. */
export function parseProcessorStatistics(text: string): IpvsTrafficCounters | undefined {
  return addRows(
    /^ +Total Incoming Outgoing .*\nCPU +Conns +Packets +Packets +Bytes +Bytes\n((?: *[\dA-F]+(?: +[\dA-F]{1,16}){5}\n)+) +~ /,
    text,
  )
}

/** Adds up the last five columns of the rows that the pattern captures. */
function addRows(pattern: RegExp, text: string): IpvsTrafficCounters | undefined {
  const lines = pattern.exec(text)?.[1]?.trim().split('\n')
  const rows = lines?.map(line => line.split(/ +/).slice(-5))
  const add = (column: number): number =>
    rows?.reduce((sum, row) => sum + Number.parseInt(row[column] ?? '0', 16), 0) ?? 0
  return rows && toIpvsTrafficCounters([0, 1, 2, 3, 4].map(add))
}
