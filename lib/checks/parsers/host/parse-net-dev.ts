/**
 * The interfaces in /proc/net/dev, each with the number of packets that it has received (the kernel's net/core/net-procfs.c):
 * two lines of titles, then a line each.
 */
export function parseNetDev(text: string): ReadonlyMap<string, number> {
  const lines = text.matchAll(/^ *([^\s:]+):(?: *\d+ +(\d+))?/gm)
  return new Map(lines.map(([, name = '', packets = 0]) => [name, Number(packets)]))
}
