import {
  type Device,
  judgeUnpacking,
  type Tunnelled,
} from '../../../checks/lvs-realserver/tunnel/unpacking.ts'
import { familyOf } from '../../../core/address.ts'
import { toOwnReport } from '../../agent/summarize.ts'
import type { Report, SentProblem, View } from '../../wire/answer.ts'
import type { Snapshot } from '../../wire/look.ts'
import type { Parts } from '../parts.ts'

/**
 * The reports of a look, after a comparison of what the directors send with what each real server unpacks. It replaces the
 * findings of checks that had to guess the type of their tunnel.
 */
export function compareTunnels({ reports, views }: Snapshot, { index }: Parts): readonly Report[] {
  const byHost = Map.groupBy(listSent(views), ({ rip = '' }) => index.nameOf(rip))
  const ends = new Map(views.map(({ host, tunnelEnds }) => [host, tunnelEnds]))
  const found = [...byHost].flatMap(([host, sent]) => {
    const own = ends.get(host)
    const findings =
      own === undefined ? [] : sent.flatMap(each => judgeUnpacking(each, own.devices, own.ports))
    return findings.map((each): Report => ({ ...toOwnReport(host, each), check: 'check_lvs_realserver' }))
  })
  const correct = (report: Report): Report => {
    const sent = byHost.get(report.host)
    const devices = ends.get(report.host)?.devices
    if (sent === undefined || devices === undefined) return report
    const isGuess = (problem: SentProblem): boolean =>
      dependsOnTunnelType(problem, devices) &&
      (problem.about?.vips ?? []).every(vip => sent.some(({ vips }) => vips.includes(vip)))
    return { ...report, problems: report.problems.filter(each => !isGuess(each)) }
  }
  return [...reports.map(correct), ...found]
}

export function dependsOnTunnelType({ rule, values }: SentProblem, devices: readonly Device[]): boolean {
  return (
    rule === 'tunnel-down' || (rule === 'rp-filter' && devices.some(({ name }) => name === values?.interface))
  )
}

/** Usually all directors send the same. */
function listSent(views: readonly View[]): Tunnelled[] {
  const tunnels = new Map(
    views.flatMap(({ tunnels = [] }) => tunnels).map(each => [JSON.stringify(each), each]),
  )
  return [...tunnels.values()].flatMap(({ tunnel, inner, vips, services, realServers }) => {
    const about = { vips: vips.length === 0 ? undefined : vips, services }
    return realServers.map(rip => ({ tunnel, inner, outer: familyOf(rip), rip, vips, about }))
  })
}
