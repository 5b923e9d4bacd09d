import { readLink, readShapers, readSysctl } from '@lvs/host/network'
import type { Outcome, Probes } from '@lvs/host/probes'
import type { Deadline } from '@lvs/plugin'
import type { SlowLink } from './facts.ts'

/** Finds settings of these interfaces that lose or delay packets. */
export async function findSlowLinks(
  names: readonly string[],
  probes: Probes,
  deadline: Deadline,
): Promise<readonly SlowLink[]> {
  const halves = names.map(async name => {
    const read = (file: string) => readLink(name, file, probes)
    return (await read('duplex')) === 'half' ? [{ name, halfDuplex: Number(await read('speed')) }] : []
  })
  return (await Promise.all([readShapers(names, probes, deadline), ...halves])).flat()
}

type SysctlProbes = Pick<Probes, 'readFile'>

/** The entries of the connection tracking table, and their limit. undefined if the kernel does not track connections. */
export async function readConntrack(
  probes: SysctlProbes,
): Promise<Record<'count' | 'max', Outcome<number>> | undefined> {
  const read = (name: string) => readSysctl(['net', 'netfilter', name], probes)
  const [count, max] = await Promise.all([read('nf_conntrack_count'), read('nf_conntrack_max')])
  return !count.ok && count.kind === 'missing' ? undefined : { count, max }
}

/** Reads the sysctl `disable_ipv6` of an interface. Fails with `missing` if the interface has no IPv6 at all. */
export function readDisableIpv6(link: string, probes: SysctlProbes): Promise<Outcome<number>> {
  return readSysctl(['net', 'ipv6', 'conf', link, 'disable_ipv6'], probes)
}
