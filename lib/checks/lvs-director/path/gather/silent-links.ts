import { familyOf } from '../../../../core/address.ts'
import { type Deadline, remaining } from '../../../../probe/deadline.ts'
import { askWhoAnswers } from '../../../../probe/host/first-hop.ts'
import { readLink } from '../../../../probe/host/link.ts'
import { pause } from '../../../../probe/pause.ts'
import type { Probes } from '../../../../probe/probes.ts'
import { locateVips, roleOf } from '../../roles/vip-locations.ts'
import type { WayFacts } from '../facts.ts'
import type { PathRequest } from './request.ts'

/**
 * Interfaces with a carrier on which nothing arrives, although several hosts should send: real servers that this host looks for,
 * or a MASTER.
 * @param working the interfaces to real servers that pass their health checks
 */
export async function findSilentLinks(
  { expected, vips }: PathRequest,
  ways: readonly WayFacts[],
  working: ReadonlySet<string>,
  probes: Probes,
  deadline: Deadline,
): Promise<string[]> {
  const near = ways.filter(
    ({ network }) => network?.isRunning && !network.isWithoutArp && !working.has(network.interface),
  )
  const found = [...Map.groupBy(near, ({ network }) => network?.interface ?? '')].map(async ([link, own]) => {
    const backup = expected.instances.find(
      each => each.interface === link && roleOf(locateVips(each, vips)) === 'BACKUP',
    )
    const hosts = own.filter(({ address }) => familyOf(address) === 4)
    const wait = 1_500 * (backup?.advertInterval ?? 1)
    if ((backup === undefined && hosts.length < 2) || remaining(deadline) < wait + 3_000) return []
    const count = () => readLink(link, 'statistics/rx_packets', probes)
    const before = await count()
    // A packet filter on a real server lets ARP pass.
    const asked = hosts
      .slice(0, 2)
      .map(({ address }) => askWhoAnswers({ address, device: link }, probes, deadline))
    const [answers] = await Promise.all([Promise.all(asked), pause(wait, deadline)])
    const isAsked = backup !== undefined || answers.every(macs => macs?.length === 0)
    return isAsked && before !== undefined && before === (await count()) ? [link] : []
  })
  return (await Promise.all(found)).flat()
}
