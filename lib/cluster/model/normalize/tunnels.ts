import { familyOf, uniqueBy } from '@lvs/checks/core'
import type { Device, Tunnelled } from '@lvs/checks/facts'
import type { Finding } from '#rules/findings.ts'
import type { View } from '#wire/answer.ts'
import type { Snapshot } from '#wire/snapshot.ts'
import type { Parts } from '../parts.ts'
import type { Problem } from '../problem.ts'

/** Tunnels has what the directors send to each real server, and what this server unpacks. */
export type Tunnels = ReadonlyMap<
  string,
  NonNullable<View['tunnelEnds']> & { readonly sent: readonly Tunnelled[] }
>

export function indexTunnels({ views }: Snapshot, { index }: Parts): Tunnels {
  const byHost = Map.groupBy(listSent(views), ({ rip = '' }) => index.nameOf(rip))
  return new Map(
    views.flatMap(({ host, tunnelEnds }) => {
      const sent: Tunnelled[] | undefined = byHost.get(host)
      return sent === undefined || tunnelEnds === undefined ? [] : [[host, { ...tunnelEnds, sent }]]
    }),
  )
}

/** The check of a real server has to assume the type of its tunnel, but the directors have sent it. */
export function isOfKnownTunnel(finding: Problem, tunnels: Tunnels): boolean {
  const own = tunnels.get(finding.host)
  return (
    own !== undefined &&
    dependsOnTunnelType(finding, own.devices) &&
    (finding.about.vips ?? []).every(vip => own.sent.some(({ vips }) => vips.includes(vip)))
  )
}

export function dependsOnTunnelType(
  { rule, values }: Pick<Finding, 'rule' | 'values'>,
  devices: readonly Device[],
): boolean {
  return (
    rule === 'tunnel-down' || (rule === 'rp-filter' && devices.some(({ name }) => name === values?.interface))
  )
}

/** Usually all directors send the same. */
function listSent(views: readonly View[]): Tunnelled[] {
  const tunnels = uniqueBy(
    views.flatMap(({ tunnels = [] }) => tunnels),
    each => JSON.stringify(each),
  )
  return tunnels.flatMap(({ tunnel, inner, vips, services, realServers }) => {
    const about = { vips: vips.length === 0 ? undefined : vips, services }
    return realServers.map(rip => ({ tunnel, inner, outer: familyOf(rip), rip, vips, about }))
  })
}
