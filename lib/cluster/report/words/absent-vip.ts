import { allowAbsent } from '@lvs/checks/advice'
import { addLastingSteps, familyOf, type Hint } from '@lvs/checks/core'
import type { Cluster } from '#model/cluster.ts'
import type { Problem } from '#model/problem.ts'

/** A standby cannot find the files of every program that has failed to start. The holder shows that it listens on the VIP itself. */
export function adviseOnAbsentVip(
  problem: Problem,
  { findVip, findDirector, settings }: Cluster,
): Hint | undefined {
  const { host, values, actions, services = [] } = problem
  if (values.role !== 'standby' || values.reason !== 'service-down') return undefined
  if (values.unit !== undefined || actions[0]?.command !== undefined) return undefined
  const sysctls = settings.read(settings.of(host).sections.find(({ kind }) => kind === 'sysctl')) ?? []
  const isForbidden = (vip: string): boolean =>
    sysctls.some(({ name, value }) => name === `net.ipv${familyOf(vip)}.ip_nonlocal_bind` && value === '0')
  const vips: string[] = [...services].flatMap(({ key, vip }) => {
    const held = findDirector(findVip(vip).holders[0])?.sockets.find(each => each.key === key)
    return vip !== undefined && held?.socket === 'VIP only' && isForbidden(vip) ? vip : []
  })
  return vips.length === 0 ? undefined : addLastingSteps([allowAbsent(vips, undefined)])
}
