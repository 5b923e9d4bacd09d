/**
 * Finds proxies that cannot start, because they must listen on a VIP that their host lacks.
 * Their files show that without any log.
 */

import { familyOf, parseAddress } from '@lvs/host/addresses'
import { readSysctl } from '@lvs/host/network'
import type { Probes } from '@lvs/host/probes'
import { namesPort, readSettings } from '@lvs/host/system'
import { balancers } from '#registry.ts'

/** A proxy that cannot start, and the VIPs that it must listen on although its host lacks them. */
export interface AbsentVips {
  /** The name of the balancer. */
  readonly program: string
  /** Those of the closed ports that its files name. */
  readonly ports: readonly number[]
  readonly vips: readonly string[]
}

/** Lists the proxies whose files name one of the `closed` ports, and one of the `absent` VIPs, which this host does not have. */
export async function findAbsentVips(
  closed: readonly number[],
  absent: readonly string[],
  probes: Probes,
): Promise<AbsentVips[]> {
  if (closed.length === 0 || absent.length === 0) return []
  const found = balancers.map(async ({ name, proxy }): Promise<AbsentVips[]> => {
    const lines: string[] = proxy === undefined ? [] : await readSettings([`/etc/${proxy.process}`], probes)
    // With an address alone, nginx listens on port 80.
    const hasUsualPort: boolean = lines.some(line => /listen\s+(?:\d+\.[\d.]+|\[[\w:]+\])(?:\s|$)/.test(line))
    const ports: number[] = closed.filter(port => namesPort('', lines, port) || (port === 80 && hasUsualPort))
    const named: string[] = absent.filter(
      vip => ports.length > 0 && lines.some(line => needsAddress(line, vip)),
    )
    const isForbidden: boolean[] = await Promise.all(named.map(vip => forbidsAbsent(vip, probes)))
    const vips: string[] = named.filter((_, at) => isForbidden[at])
    return vips.length === 0 ? [] : [{ program: name, ports, vips }]
  })
  return (await Promise.all(found)).flat()
}

/** True if a line of the configuration needs the VIP on this host. With `transparent`, HAProxy may listen on any address. */
function needsAddress(line: string, vip: string): boolean {
  const words: string[] = line.replace(/[[\]]/g, '').split(/[\s,;@"']+/)
  return (
    !words.includes('transparent') &&
    words.some(word => [word, word.replace(/:[\d-]+$/, '')].some(each => parseAddress(each)?.text === vip))
  )
}

async function forbidsAbsent(vip: string, probes: Probes): Promise<boolean> {
  const setting = await readSysctl(['net', `ipv${familyOf(vip)}`, 'ip_nonlocal_bind'], probes)
  return setting.ok && setting.value === 0
}
