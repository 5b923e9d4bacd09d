/**
 * Reads the network sysctls directly.
 * They are hundreds of small files: through `readFile`, they would cost as much as a whole check.
 */

import { readdirSync } from 'node:fs'
import { attempt, readSystemFile } from '#probes/attempt.ts'

/**
 * Matches the sysctls to skip: secrets, counters, aliases, and lists of modules.
 * The kernel logs a warning if somebody reads one of the last two in this pattern.
 */
const skipped: RegExp =
  /key|secret|seed|_available_|^(?:nf_conntrack_count|nf_log|flush|unres_qlen|mtu|base_reachable_time|retrans_time)$/

/**
 * Returns all readable values below /proc/sys/net, by their names for sysctl.
 * It skips the directories of interfaces that are not in `links`.
 */
export function readNetworkSysctls(links: readonly string[], usesIpv6: boolean): Map<string, string> {
  const values = new Map<string, string>()
  const readDirectory = (path: string, prefix: string): void => {
    const hasLinks: boolean = /\.(?:conf|neigh)$/.test(prefix)
    for (const entry of attempt(() => readdirSync(path, { withFileTypes: true })) ?? []) {
      const name: string = `${prefix}.${entry.name.replaceAll('.', '/')}`
      // Beside `links`, read conf/all and neigh/default. Only the latter has the limits of the neighbour table.
      const common: string = prefix.endsWith('.neigh') ? 'default' : 'all'
      if (hasLinks ? entry.name !== common && !links.includes(entry.name) : skipped.test(entry.name)) continue
      if (entry.isDirectory()) readDirectory(`${path}/${entry.name}`, name)
      else if (
        usesIpv6 ||
        !prefix.startsWith('net.ipv6') ||
        /^(?:disable_ipv6|bindv6only)$/.test(entry.name)
      ) {
        const text: string | undefined = readSystemFile(`${path}/${entry.name}`)
        if (text !== undefined) values.set(name, text.trim().replaceAll('\t', ' '))
      }
    }
  }
  readDirectory('/proc/sys/net', 'net')
  // These two are aliases of net.netfilter.nf_conntrack_max and net.ipv4.ip_forward.
  values.delete('net.nf_conntrack_max')
  values.delete('net.ipv4.conf.all.forwarding')
  return values
}
