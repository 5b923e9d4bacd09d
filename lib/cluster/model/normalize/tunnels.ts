/** Pairs the tunnels that the directors use with the tunnel devices of each real server. */

import type { TunnelDevice, TunnelTraffic } from '@lvs/checks/facts'
import { familyOf } from '@lvs/host/addresses'
import { undefinedIfEmpty, uniqueBy } from '@lvs/host/data'
import type { Finding } from '#rules/findings.ts'
import type { HostView } from '#wire/answer.ts'
import type { Snapshot } from '#wire/snapshot.ts'
import type { ClusterParts } from '../parts.ts'
import type { Problem } from '../problem.ts'

/** For each real server: the tunnels through which the directors send to it, and what it decapsulates. */
export type Tunnels = ReadonlyMap<
  string,
  NonNullable<HostView['tunnelEnds']> & { readonly sent: readonly TunnelTraffic[] }
>

export function indexTunnels({ views }: Snapshot, { index }: ClusterParts): Tunnels {
  const byHost = Map.groupBy(listSent(views), ({ rip = '' }) => index.nameOf(rip))
  return new Map(
    views.flatMap(({ host, tunnelEnds }) => {
      const sent: TunnelTraffic[] | undefined = byHost.get(host)
      return sent === undefined || tunnelEnds === undefined ? [] : [[host, { ...tunnelEnds, sent }]]
    }),
  )
}

/**
 * True if a finding of a real server depends on the type of a tunnel that the directors have described.
 * The check of a real server can only assume that type.
 */
export function isOfKnownTunnel(finding: Problem, tunnels: Tunnels): boolean {
  const own = tunnels.get(finding.host)
  return (
    own !== undefined &&
    dependsOnTunnelType(finding, own.devices) &&
    (finding.about.vips ?? []).every(vip => own.sent.some(({ vips }) => vips.includes(vip)))
  )
}

/** True if a finding is about a tunnel device, which is only needed for one type of tunnel. */
export function dependsOnTunnelType(
  { rule, values }: Pick<Finding, 'rule' | 'values'>,
  devices: readonly TunnelDevice[],
): boolean {
  return (
    rule === 'tunnel-down' || (rule === 'rp-filter' && devices.some(({ name }) => name === values?.interface))
  )
}

/** Lists the tunnels to each real server without duplicates. Usually all directors send the same ones. */
function listSent(views: readonly HostView[]): TunnelTraffic[] {
  const tunnels = uniqueBy(
    views.flatMap(({ tunnels = [] }) => tunnels),
    each => JSON.stringify(each),
  )
  return tunnels.flatMap(({ tunnel, inner, vips, services, realServers }) => {
    const about = { vips: undefinedIfEmpty(vips), services }
    return realServers.map(rip => ({ tunnel, inner, outer: familyOf(rip), rip, vips, about }))
  })
}
