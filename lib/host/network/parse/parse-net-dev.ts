/**
 * Parses /proc/net/dev (the kernel's net/core/net-procfs.c) into the number of packets that each interface has received.
 * It has two lines of titles, then one line for each interface.
 */
export function parseNetDev(text: string): ReadonlyMap<string, number> {
  const lines = text.matchAll(/^ *([^\s:]+):(?: *\d+ +(\d+))?/gm)
  return new Map(lines.map(([, name = '', packets = 0]) => [name, Number(packets)]))
}
